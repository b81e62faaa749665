namespace Benchmarks.Tests;

/// <summary>The benchmarks, as they were built with these tests.</summary>
internal static class BenchmarkProgram
{
    /// <summary>Runs one, which must succeed, and returns its output.</summary>
    public static async Task<string> RunAsync(params string[] arguments)
    {
        string output = Path.GetRelativePath(Checkout.PathOf("tests/Benchmarks.Tests"), AppContext.BaseDirectory);
        string benchmarks = Path.Combine(Checkout.PathOf("tests/Benchmarks"), output, "Benchmarks.dll");

        await using var run = ToolProcess.Start("dotnet", [benchmarks, .. arguments]);
        await run.ExitAsync().WaitAsync(3 * RealTime.Patience, RealTime.Clock);

        Assert.True(run.ExitCode == 0, run.Output);
        return run.Output;
    }
}
