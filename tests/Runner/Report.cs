namespace ActorOrchestrator.TestRunner;

/// <summary>The end of a run: where the time went, what failed, what did not run, and the sum.</summary>
/// <param name="Results">Of the projects that were started.</param>
/// <param name="NotRun">One line for each project that was left out, wholly or in part.</param>
/// <param name="IsFiltered">Whether a project may have no test that was asked for.</param>
internal sealed record Report(ImmutableArray<ProjectResult> Results, ImmutableArray<string> NotRun, bool IsFiltered)
{
    private const int SlowestClasses = 10;

    public bool HasPassed => !Failures().Any();

    private IEnumerable<TestResult> Tests => Results.SelectMany(result => result.Tests);

    public static string LineOf(ProjectResult result) =>
        $"{result.Elapsed.TotalSeconds,6:0} s  {Short(result.Project),-26}{Sum(result.Tests)}";

    public IEnumerable<string> Lines() =>
    [
        "The slowest classes:",
        .. Results.SelectMany(result => result.Tests.GroupBy(test => test.Class, StringComparer.Ordinal)
                .Select(tests => (result.Project, tests.Key, Seconds: tests.Sum(test => test.Duration.TotalSeconds))))
            .OrderByDescending(one => one.Seconds).Take(SlowestClasses)
            .Select(one => $"{one.Seconds,6:0} s  {Short(one.Project),-26}{one.Key.Split('.')[^1]}"),
        .. Failures(),
        .. Tests.Where(test => test.WasSkipped).Select(test => $"Skipped: {test.Name}"),
        .. NotRun.Select(line => $"Not run: {line}"),
        Sum(Tests),
    ];

    public static string Short(string project) => project is "ActorOrchestrator.Tests"
        ? project
        : project.Replace("ActorOrchestrator.", "", StringComparison.Ordinal);

    private static string Sum(IEnumerable<TestResult> tests) =>
        $"{tests.Count(test => test.HasPassed)} passed, {tests.Count(test => test.HasFailed)} failed"
        + (tests.Count(test => test.WasSkipped) is > 0 and int skipped ? $", {skipped} skipped" : "");

    private IEnumerable<string> Failures()
    {
        foreach (ProjectResult result in Results)
        {
            string[] failed = [.. result.Tests.Where(test => test.HasFailed).Select(test => test.Name)];
            foreach (string name in failed)
            {
                yield return $"Failed: {name}";
            }

            if (result.ExitCode != 0 && failed is [])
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
    }
}
