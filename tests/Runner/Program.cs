using System.Diagnostics;
using System.Runtime.InteropServices;
using ActorOrchestrator.TestRunner;

// .ci/build.cs starts this in the root of the checkout: "prepare [option...]" before the build and "run [option...]"
// after it, or "install" alone, or "bench" to get the servers of the job benchmarks.
const int Interrupted = 130;

Selection selection;
try
{
    selection = Selection.Parse(args.AsSpan(1));
}
catch (FormatException wrong)
{
    await Console.Error.WriteLineAsync(wrong.Message);
    return 2;
}

// "install" is about the system, so what was unpacked into the cache does not count for it.
bool isSystemWide = args[0] is "install";
if (!isSystemWide)
{
    string? path = Environment.GetEnvironmentVariable("PATH");
    Environment.SetEnvironmentVariable("PATH", path + Path.PathSeparator + Path.Combine(Need.Cache, "bin"));
}

ImmutableArray<TestProject> projects = [.. TestProject.FindAll().Where(selection.Covers)];
return args[0] is "run" ? await RunAsync() : Install();

int Install()
{
    var setup = new Setup
    {
        IsCi = Environment.GetEnvironmentVariable("CI")?.ToLowerInvariant() is not (null or "" or "0" or "false"),
        IsSystemWide = isSystemWide,
        Output = Console.Out,
        Keyboard = Console.IsInputRedirected ? null : Console.In,
        HasProgram = Need.Exists,
        Execute = InstallLog.Execute,
    };
    Need[] needs = args[0] switch
    {
        "prepare" => [.. projects.SelectMany(selection.NeedsOf)],
        "bench" => [Need.Etcd, Need.CurrentEtcd],
        _ => [.. projects.SelectMany(project => project.Needs).Where(need => need.Fallback is null)],
    };
    bool mayContinue = setup.Install(needs) && (!isSystemWide || needs.All(need => need.IsInstalled()));
    return mayContinue ? 0 : 1;
}

async Task<int> RunAsync()
{
    using var stop = new CancellationTokenSource();
    using var interrupt = PosixSignalRegistration.Create(PosixSignal.SIGINT, Stop);
    using var terminate = PosixSignalRegistration.Create(PosixSignal.SIGTERM, Stop);

    // Results of an earlier run must not be counted; those of test stay while test --slow runs.
    string folder = Path.Combine("artifacts", selection switch
    {
        { IsSlow: true } => "test-results-slow",
        { IsExtended: true } => "test-results-extended",
        _ => "test-results",
    });
    Directory.CreateDirectory(folder).Delete(recursive: true);
    Directory.CreateDirectory(folder);

    long began = Stopwatch.GetTimestamp();
    ImmutableArray<Job> jobs = Plan.Of(projects, selection, project => TestProject.TiersIn(project.Assembly));
    if (selection is { IsUnit: false, Filter: null }) // For a few tests it costs more than it saves.
    {
        Console.Write("Compiling ahead of time … ");
        string[] programs =
            selection.IsBeyondDefault ? [Path.Combine("tests", "Benchmarks", "bin", "Debug", "net11.0")] : [];
        await new ReadyToRun(Path.Combine("artifacts", "ready-to-run"))
            .ApplyAsync([.. programs, .. jobs.Select(job => Path.GetDirectoryName(job.Project.Assembly)!)]);
        Console.WriteLine($"{Stopwatch.GetElapsedTime(began).TotalSeconds:0.0} s");
    }

    Console.WriteLine($"Testing {jobs.Length} projects; results go to {folder} …");
    using var scratch = ScratchFolder.TryCreate();
    var dotnet = new DotnetTest(folder, scratch?.Path, selection.IsExtended);
    ImmutableArray<ProjectResult> results = await RunJobsAsync(jobs);
    results = results.AddRange(await RunJobsAsync(Plan.Repetitions(jobs, results, selection.Rounds)));
    if (stop.IsCancellationRequested)
    {
        await Console.Error.WriteLineAsync("Interrupted.");
        return Interrupted;
    }

    var report = new Report(results, IsFiltered: selection.Filter is not null);
    Console.WriteLine($"{Stopwatch.GetElapsedTime(began).TotalSeconds,6:0} s  in all");
    Console.WriteLine(string.Join(Environment.NewLine, report.Lines()));
    scratch?.IsKept = !report.HasPassed;
    return report.HasPassed ? 0 : 1;

    Task<ImmutableArray<ProjectResult>> RunJobsAsync(ImmutableArray<Job> some) =>
        Lanes.RunAsync(some, job => dotnet.RunAsync(job, stop.Token), stop.Token, isSerial: selection.IsExtended);

    void Stop(PosixSignalContext signal)
    {
        signal.Cancel = true;
        stop.Cancel();
    }
}
