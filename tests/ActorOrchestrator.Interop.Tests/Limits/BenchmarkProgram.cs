namespace ActorOrchestrator.Interop.Tests.Limits;

/// <summary>The benchmarks, as they were built with these tests.</summary>
internal static class BenchmarkProgram
{
    /// <summary>Runs one, which must succeed, and returns its output.</summary>
    public static Task<string> RunAsync(params string[] arguments) => RunAsync(3 * RealTime.Patience, arguments);

    public static async Task<string> RunAsync(TimeSpan limit, params string[] arguments)
    {
        string output = Path.GetRelativePath(
            Checkout.PathOf("tests/ActorOrchestrator.Interop.Tests"), AppContext.BaseDirectory);
        string benchmarks = Path.Combine(Checkout.PathOf("tests/Benchmarks"), output, "Benchmarks.dll");

        await using var run = ToolProcess.Start("dotnet", [benchmarks, .. arguments]);
        await run.ExitAsync().WaitAsync(limit, RealTime.Clock);

        Assert.True(run.ExitCode == 0, run.Output);
        return run.Output;
    }
}
