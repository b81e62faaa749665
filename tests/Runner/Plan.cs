namespace ActorOrchestrator.TestRunner;

/// <summary>One start of <c>dotnet test</c>.</summary>
/// <param name="Project">What it runs.</param>
/// <param name="Filter">Null runs all.</param>
internal sealed record Job(TestProject Project, string? Filter);

/// <summary>What a run starts, and what it has to leave out.</summary>
/// <param name="Jobs">At most one for each project.</param>
/// <param name="NotRun">One line for each project whose programs are missing.</param>
internal sealed record Plan(ImmutableArray<Job> Jobs, ImmutableArray<string> NotRun)
{
    public static Plan Of(
        IEnumerable<TestProject> projects, Selection selection, Func<TestProject, IReadOnlySet<string>> tiersOf)
    {
        Plan plan = new([], []);
        foreach (TestProject project in projects)
        {
            IReadOnlySet<string> tiers = tiersOf(project);
            if (!selection.Includes(project, tiers))
            {
                continue;
            }

            string[] missing = selection.IsUnit
                ? []
                : [.. project.Needs.Where(need => (selection.IsSlow || !need.IsSlow) && !need.IsInstalled())
                    .Select(need => need.Name)];
            if (missing is [])
            {
                plan = plan with { Jobs = plan.Jobs.Add(new Job(project, selection.ExpressionFor(project))) };
                continue;
            }

            // Classes that need no server run all the same.
            Selection unit = selection with { IsUnit = true };
            bool hasUnit = !selection.IsSlow && unit.Includes(project, tiers);
            plan = new Plan(
                hasUnit ? plan.Jobs.Add(new Job(project, unit.ExpressionFor(project))) : plan.Jobs,
                plan.NotRun.Add($"{Report.Short(project.Name)}{(hasUnit ? ", except its unit tests" : "")}. "
                    + $"Missing: {string.Join(", ", missing)}."));
        }

        return plan;
    }
}
