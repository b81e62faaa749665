using System.Diagnostics;
using System.Xml.Linq;

namespace ActorOrchestrator.TestRunner;

/// <summary>Runs <c>dotnet test</c> for one project, so that a project that crashes or finds nothing is seen.
/// </summary>
/// <param name="folder">Gets the results and the output of each project.</param>
/// <param name="temporary">The temporary folder of the tests; null for that of the system.</param>
internal sealed class DotnetTest(string folder, string? temporary)
{
    public async Task<ProjectResult> RunAsync(Job job, CancellationToken cancellation)
    {
        string name = job.FileName;
        string times = Path.Combine(folder, $"{name}.times");
        string[] serial = job.Lane is Lane.Alone ? ["xUnit.ParallelizeTestCollections=false"] : [];
        string[] command =
        [
            .. UnixLauncher.Of(times, isLowPriority: job.Lane is Lane.Background),
            Environment.GetEnvironmentVariable("DOTNET_HOST_PATH") ?? "dotnet",
            "test", job.Project.Assembly, "--nologo", "--results-directory", folder, "--filter", job.Filter,
            "--logger", $"trx;LogFileName={name}.trx",
            "--", .. serial, .. HangDetection(),
        ];
        var start = new ProcessStartInfo(command[0], command[1..])
        {
            UseShellExecute = false,
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };

        // For the tests, the processes that they start, and the test platform. All are short-lived and share few
        // cores: a thread that spins for work, or compiles lukewarm code once more, takes a core from another.
        start.Environment["DOTNET_TieredPGO"] = "0";
        start.Environment["DOTNET_TC_CallCountThreshold"] = "0x2000";
        start.Environment["DOTNET_ThreadPool_UnfairSemaphoreSpinLimit"] = "0";
        start.Environment["DOTNET_gcConcurrent"] = "0";
        start.Environment["DOTNET_EnableWriteXorExecute"] = "0";

        // After a tenth of a second, the platform would kill a test host that is still exiting, without waiting for it.
        // Its processor time would then be missing from the report.
        start.Environment["VSTEST_TESTHOST_SHUTDOWN_TIMEOUT"] = "30000";
        if (temporary is not null)
        {
            start.Environment["TMPDIR"] = temporary;
        }

        long began = Stopwatch.GetTimestamp();
        using Process process = Process.Start(start)!;
        process.StandardInput.Close();
        string output;
        await using (cancellation.Register(() => process.Kill(entireProcessTree: true)))
        {
            output = string.Concat(await Task.WhenAll(
                process.StandardOutput.ReadToEndAsync(CancellationToken.None),
                process.StandardError.ReadToEndAsync(CancellationToken.None)));
            await process.WaitForExitAsync(CancellationToken.None);
        }

        await File.WriteAllTextAsync(Path.Combine(folder, $"{name}.log"), output, CancellationToken.None);
        string trx = Path.Combine(folder, $"{name}.trx");
        bool hasResults = File.Exists(trx) && !cancellation.IsCancellationRequested;
        var result = new ProjectResult(
            job.Name, process.ExitCode, Stopwatch.GetElapsedTime(began),
            hasResults ? TestResult.Read(XDocument.Load(trx)) : [])
        {
            ProcessorTime = File.Exists(times)
                ? UnixLauncher.ProcessorTimeIn(await File.ReadAllTextAsync(times, CancellationToken.None))
                : null,
        };

        // In one piece, because other lanes print too. A project in which a filter found nothing has no line.
        if (!cancellation.IsCancellationRequested && (result.ExitCode != 0 || !result.Tests.IsEmpty))
        {
            Console.WriteLine((result.ExitCode == 0 ? "" : output) + Report.LineOf(result));
        }

        return result;
    }

    // xunit names a test that runs for five minutes, and the test platform ends the project after an hour.
    // --blame-hang would do both, but its extra process polls all the time.
    private static string[] HangDetection()
    {
        bool isLong = Environment.GetEnvironmentVariable("AO_LONG") is "1"
            || Environment.GetEnvironmentVariable("AO_SEEDS") is { Length: > 0 }
            || Environment.GetEnvironmentVariable("AO_FAULTS") is { Length: > 0 };
        return isLong
            ? []
            :
            [
                "xUnit.DiagnosticMessages=true", "xUnit.LongRunningTestSeconds=300",
                "RunConfiguration.TestSessionTimeout=3600000",
            ];
    }
}
