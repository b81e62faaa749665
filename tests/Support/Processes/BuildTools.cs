using System.Diagnostics;

namespace ActorOrchestrator.TestSupport;

/// <summary>Runs the tools that prepare a program which is not part of the solution.</summary>
public static class BuildTools
{
    internal const string Framework = "net11.0";

    /// <summary>Builds the project that has the name of its folder, in the Release configuration.</summary>
    /// <returns>The assembly to start with <c>dotnet</c>.</returns>
    public static async Task<string> BuildAsync(string folder)
    {
        // A node of MSBuild would outlive the build, and keep its output open. The compiler server has its own output.
        await RunAsync(
            folder, "dotnet", "build", "-c", "Release", "-v", "q", "-nodeReuse:false", "-p:RunAnalyzers=false");
        return AssemblyOf(folder);
    }

    /// <summary>Where <see cref="BuildAsync"/> puts the assembly.</summary>
    public static string AssemblyOf(string folder) =>
        Path.Combine(folder, "bin", "Release", Framework, $"{Path.GetFileName(folder)}.dll");

    /// <summary>Runs a command in a folder to its end, without a time limit.</summary>
    /// <returns>Its standard output.</returns>
    /// <exception cref="InvalidOperationException">It has failed; the message has its output.</exception>
    public static async Task<string> RunAsync(string folder, params string[] command)
    {
        var start = new ProcessStartInfo(command[0], command[1..])
        {
            WorkingDirectory = folder,
            UseShellExecute = false,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        using Process process = Process.Start(start)!;
        EventHandler kill = (_, _) => process.Kill(entireProcessTree: true);
        AppDomain.CurrentDomain.ProcessExit += kill;
        string[] outputs =
            await Task.WhenAll(process.StandardOutput.ReadToEndAsync(), process.StandardError.ReadToEndAsync());
        await process.WaitForExitAsync();
        AppDomain.CurrentDomain.ProcessExit -= kill;
        if (process.ExitCode != 0)
        {
            throw new InvalidOperationException(
                $"{string.Join(' ', command)} has ended with {process.ExitCode}:\n{string.Concat(outputs)}");
        }

        return outputs[0];
    }
}
