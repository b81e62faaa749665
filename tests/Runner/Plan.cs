namespace ActorOrchestrator.TestRunner;

/// <summary>One start of <c>dotnet test</c>.</summary>
/// <param name="Round">Counts the repetitions of <c>--repeat</c>, from 1.</param>
internal sealed record Job(TestProject Project, Lane Lane, string Filter, int Round = 1)
{
    /// <summary>The same in each round.</summary>
    public string Name => Lane is Lane.Alone ? $"{Project.Name}.Alone" : Project.Name;

    /// <summary>The name of its result files, without an extension.</summary>
    public string FileName => Round == 1 ? Name : $"{Name}.{Round}";
}

/// <summary>What a run starts. A missing server changes nothing here: its tests report themselves as skipped.</summary>
internal static class Plan
{
    /// <summary>For each project, one job for the tests that run alone, and one for the others.</summary>
    public static ImmutableArray<Job> Of(
        IEnumerable<TestProject> projects, Selection selection, Func<TestProject, IReadOnlySet<string>> tiersOf)
    {
        List<Job> jobs = [];

        // A run of the default tests has not built the slow projects.
        foreach (TestProject project in projects.Where(project => !project.IsSlow || selection.ReachesSlowTier))
        {
            IReadOnlySet<string> tiers = tiersOf(project);
            if (selection.Includes(project, tiers))
            {
                Lane lane = project.OnlyComputes ? Lane.Background : Lane.Shared;
                jobs.Add(new Job(project, lane, selection.ExpressionFor(project)));
            }

            if (selection.ReachesSlowTier && tiers.Contains("Alone"))
            {
                jobs.Add(new Job(project, Lane.Alone, selection.AloneExpression));
            }
        }

        return [.. jobs];
    }

    /// <summary>The rounds after the first, for the jobs in which the first found tests.</summary>
    /// <remarks>Passed and failed tests are repeated alike, and every failure counts: this finds races, and never
    /// hides one. Two rounds run side by side, which puts each under load, unless their tests run alone.</remarks>
    public static ImmutableArray<Job> Repetitions(
        ImmutableArray<Job> first, ImmutableArray<ProjectResult> results, int rounds)
    {
        var found = results.Where(result => result.Tests.Any(test => !test.WasSkipped))
            .Select(result => result.Project).ToHashSet(StringComparer.Ordinal);
        return
        [
            .. from round in Enumerable.Range(2, rounds - 1)
               from job in first
               where found.Contains(job.Name)
               select job with { Round = round },
        ];
    }
}
