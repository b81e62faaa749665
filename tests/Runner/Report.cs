namespace ActorOrchestrator.TestRunner;

/// <summary>The end of a run: where the time went, what failed, what was skipped, and the sum.</summary>
/// <param name="Results">Of the projects that were started.</param>
/// <param name="IsFiltered">Whether a project may have no test that was asked for.</param>
internal sealed record Report(ImmutableArray<ProjectResult> Results, bool IsFiltered)
{
    private const int SlowestClasses = 10;

    /// <summary>Whether a skipped test fails the run, whatever its reason.</summary>
    public bool RequiresAll { get; init; }

    public bool HasPassed => !Failures().Any();

    private IEnumerable<TestResult> Tests => Results.SelectMany(result => result.Tests);

    public static string LineOf(ProjectResult result) =>
        $"{Times(result.Elapsed, result.ProcessorTime)}{Short(result.Project),-32}{Sum(result.Tests)}";

    /// <summary>The sum of the processor time, and how much of the machine it has left unused.</summary>
    public string LineOfAll(TimeSpan elapsed, int cores)
    {
        if (Results.Any(result => result.ProcessorTime is null))
        {
            return $"{Times(elapsed, processorTime: null)}in all";
        }

        var used = TimeSpan.FromTicks(Results.Sum(result => result.ProcessorTime.GetValueOrDefault().Ticks));
        double unused = 1 - (used / (elapsed * cores));
        return $"{Times(elapsed, used)}in all; {unused * 100:0}% of {cores} cores were left unused";
    }

    public IEnumerable<string> Lines() =>
    [
        "The slowest classes:",
        .. Results.SelectMany(result => result.Tests.GroupBy(test => test.Class, StringComparer.Ordinal)
                .Select(tests => (result.Project, tests.Key, Seconds: tests.Sum(test => test.Duration.TotalSeconds))))
            .OrderByDescending(one => one.Seconds).Take(SlowestClasses)
            .Select(one => $"{one.Seconds,6:0} s  {Short(one.Project),-32}{one.Key.Split('.')[^1]}"),
        .. Failures(),
        .. Skips(),
        Sum(Tests),
    ];

    private static string Short(string project) =>
        project.StartsWith("ActorOrchestrator.Tests", StringComparison.Ordinal)
            ? project
            : project.Replace("ActorOrchestrator.", "", StringComparison.Ordinal);

    private static string Times(TimeSpan elapsed, TimeSpan? processorTime) =>
        $"{elapsed.TotalSeconds,6:0} s  " + (processorTime is { } used ? $"{used.TotalSeconds,5:0} s of CPU  " : "");

    private static string Sum(IEnumerable<TestResult> tests) =>
        $"{tests.Count(test => test.HasPassed)} passed, {tests.Count(test => test.HasFailed)} failed"
        + (tests.Count(test => test.WasSkipped) is > 0 and int skipped ? $", {skipped} skipped" : "");

    // One line for each reason: a missing server skips hundreds of tests.
    private IEnumerable<string> Skips() => Tests.Where(test => test.WasSkipped)
        .CountBy(test => test.Message ?? test.Name, StringComparer.Ordinal)
        .Select(reason => $"Skipped {reason.Value}: {reason.Key}");

    private IEnumerable<string> Failures()
    {
        foreach (IGrouping<string, TestResult> runs in Tests.GroupBy(test => test.Name, StringComparer.Ordinal))
        {
            if (runs.Count(test => test.HasFailed) is > 0 and int failed)
            {
                yield return $"Failed: {runs.Key}" + (runs.Count() > 1 ? $" ({failed} of {runs.Count()} runs)" : "");
            }
        }

        foreach (ProjectResult result in Results)
        {
            if (result.ExitCode != 0 && !result.Tests.Any(test => test.HasFailed))
            {
                yield return $"Failed: {result.Project} ended with exit code {result.ExitCode}; its output is above.";
            }
            else if (result.Tests.IsEmpty && !IsFiltered)
            {
                yield return $"Failed: {result.Project} produced no results.";
            }
        }

        if (Tests.All(test => test.WasSkipped))
        {
            yield return "Failed: no test ran.";
        }

        foreach (TestResult skipped in Tests.Where(test => test.WasSkipped && RequiresAll))
        {
            yield return $"Failed: {skipped.Name} was skipped, and CI runs every test.";
        }
    }
}
