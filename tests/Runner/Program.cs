using System.Diagnostics;
using System.Runtime.InteropServices;
using ActorOrchestrator.TestRunner;

// .ci/build.cs starts this in the root of the checkout: "prepare [option...]" before the build and "run [option...]"
// after it, or "install" alone, or "bench" to get the servers of the job benchmarks.
const int Interrupted = 130;

Selection selection;
ImmutableArray<TestProject> projects;
try
{
    selection = Selection.Parse(args.AsSpan(1));
    projects = [.. TestProject.FindAll().Where(selection.Covers)];
    if (args[0] is "run" && selection.Since is { } commit)
    {
        ImmutableHashSet<string> affected = await Changes.AffectedSinceAsync(commit);
        projects = projects.RemoveAll(project => !affected.Contains(project.Name));
    }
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

bool isCi = Environment.GetEnvironmentVariable("CI")?.ToLowerInvariant() is not (null or "" or "0" or "false");
return args[0] is "run" ? await RunAsync() : Install();

int Install()
{
    var setup = new Setup
    {
        IsCi = isCi,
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
    ImmutableArray<Job> jobs = Plan.Of(projects, selection, project => TestProject.TiersIn(project.Assembly));
    if (jobs.IsEmpty && selection.Since is not null)
    {
        Console.WriteLine($"No change after {selection.Since} affects these tests. --since names an earlier commit.");
        return 0;
    }

    using var stop = new CancellationTokenSource();
    using var interrupt = PosixSignalRegistration.Create(PosixSignal.SIGINT, Stop);
    using var terminate = PosixSignalRegistration.Create(PosixSignal.SIGTERM, Stop);

    // Results of an earlier run must not be counted; those of test stay while test --slow runs.
    string folder = Path.Combine("artifacts", selection.IsSlow ? "test-results-slow" : "test-results");
    Directory.CreateDirectory(folder).Delete(recursive: true);
    Directory.CreateDirectory(folder);

    if (selection is { IsUnit: false, Filter: null }) // For a few tests it costs more than it saves.
    {
        Console.Write("Compiling ahead of time … ");
        long compiling = Stopwatch.GetTimestamp();
        string[] programs = [.. Directory.GetDirectories("samples"), "src/ActorOrchestrator.Cli", "tests/Benchmarks"];
        await new ReadyToRun(Path.Combine("artifacts", "ready-to-run")).ApplyAsync(
        [
            .. jobs.Select(job => Path.GetDirectoryName(job.Project.Assembly)!).Distinct(StringComparer.Ordinal),
            .. programs.Select(TestProject.OutputOf).Where(Directory.Exists),
        ]);
        Console.WriteLine($"{Stopwatch.GetElapsedTime(compiling).TotalSeconds:0.0} s");
    }

    Console.WriteLine($"Testing {jobs.DistinctBy(job => job.Project).Count()} projects; results go to {folder} …");
    long began = Stopwatch.GetTimestamp();
    using var scratch = ScratchFolder.TryCreate();
    var dotnet = new DotnetTest(folder, scratch?.Path);
    ImmutableArray<ProjectResult> results = await RunJobsAsync(jobs);
    results = results.AddRange(await RunJobsAsync(Plan.Repetitions(jobs, results, selection.Rounds)));
    if (stop.IsCancellationRequested)
    {
        await Console.Error.WriteLineAsync("Interrupted.");
        return Interrupted;
    }

    // Other systems skip the tests that need Linux.
    var report = new Report(results, selection.IsFiltered) { RequiresAll = isCi && OperatingSystem.IsLinux() };
    Console.WriteLine(report.LineOfAll(Stopwatch.GetElapsedTime(began), Environment.ProcessorCount));
    Console.WriteLine(string.Join(Environment.NewLine, report.Lines()));
    scratch?.IsKept = !report.HasPassed;
    return report.HasPassed ? 0 : 1;

    Task<ImmutableArray<ProjectResult>> RunJobsAsync(ImmutableArray<Job> some) =>
        Lanes.RunAsync(some, selection.SharedLanes, job => dotnet.RunAsync(job, stop.Token), stop.Token);

    void Stop(PosixSignalContext signal)
    {
        signal.Cancel = true;
        stop.Cancel();
    }
}
