using ActorOrchestrator.DataMigration.Commands;
using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.MySql.Target.Meta;
using ActorOrchestrator.DataMigration.MySql.Verifying;

namespace ActorOrchestrator.DataMigration.MySql.CuttingOver;

/// <summary>Decides the steps of a cutover, and when it is refused. Pure.</summary>
/// <remarks>
/// The task is stopped only after a comparison that began while the sources were read-only has found no difference,
/// and no source has logged a change since. Everything that takes time in proportion to the rows comes before
/// <see cref="CutoverStep.CloseSources"/>, so the outage depends only on the last changes.
/// </remarks>
internal sealed record CutoverPlan
{
    /// <summary><c>read_only</c> stops neither accounts with SUPER nor a transaction that is committing.</summary>
    private const int MaxFinalRounds = 3;

    private const int MaxDifferencesShown = 10;

    private static readonly ImmutableArray<CutoverStep> FinalRound =
        [CutoverStep.FinalCatchUp, CutoverStep.FinalCompare, CutoverStep.CheckForLateWrites];

    private CutoverPlan(CutoverFacts facts, CutoverOptions options) => (Facts, Options) = (facts, options);

    /// <summary>Why the cutover cannot continue, and what to do about it; empty if it can.</summary>
    public ImmutableArray<string> Refusals { get; private init; } = [];

    /// <summary>The remaining steps; empty when the cutover is complete or refused.</summary>
    public ImmutableArray<CutoverStep> Steps { get; private init; } = [];

    private CutoverFacts Facts { get; }

    private CutoverOptions Options { get; }

    private int Round { get; init; } = 1;

    public static CutoverPlan Of(CutoverFacts facts, CutoverOptions options)
    {
        if (facts.IsMarked)
        {
            // The task may have failed at the mark, and the target's events may have written. Neither is a refusal.
            // Once the sources have lost their triggers, the task cannot continue, so a late write is only reported.
            CutoverStep[] check = facts.HasBegunRollback ? [] : [CutoverStep.CheckForWritesAfterMark];
            var rest = new CutoverPlan(facts, options)
            {
                Steps = [CutoverStep.CloseSources, .. check, .. Ending(options)],
            };
            return rest.RefusedFor([.. WriterRefusals(facts, options), .. RollbackRefusals(facts, options)]);
        }

        // Definitions are compared before objects are created: a missing cascade has left wrong rows behind.
        CutoverStep[] firstComparison = facts.HasRecentVerification
            ? [CutoverStep.CompareChangesAndOpenTables]
            : [CutoverStep.CompareAll, CutoverStep.CompareChanges];
        var plan = new CutoverPlan(facts, options)
        {
            Steps =
            [
                CutoverStep.CatchUp,
                .. firstComparison,
                CutoverStep.CreateHarmlessObjects,
                CutoverStep.Rehearse,
                CutoverStep.CompareChanges,
                CutoverStep.CloseSources,
                .. FinalRound,
                CutoverStep.CreateRemainingObjects,
                CutoverStep.CheckForWritesAfterTriggers,
                CutoverStep.RecordPosition,
                .. Ending(options),
            ],
        };
        return plan.RefusedFor([.. InitialRefusals(facts, options), .. RollbackRefusals(facts, options)]);
    }

    /// <summary>The plan after its first step has been executed.</summary>
    public CutoverPlan After(StepOutcome outcome)
    {
        CutoverPlan rest = this with { Steps = Steps[1..] };
        if (outcome.Rejected is var (rejected, reason))
        {
            return RefusedFor(
                $"The target rejected {rejected}. {reason}",
                "Create it yourself from the SQL of `ao task objects`, or add --skip-objects.");
        }

        return Steps[0] switch
        {
            CutoverStep.CheckForLateWrites when outcome.HasNewWrites && Round < MaxFinalRounds =>
                rest with { Steps = [.. FinalRound, .. rest.Steps], Round = Round + 1 },
            CutoverStep.CheckForLateWrites when outcome.HasNewWrites =>
                RefusedFor("A source still takes writes, from an account that read_only does not stop. Stop it."),
            CutoverStep.CheckForWritesAfterTriggers when outcome.HasNewWrites => RefusedFor(
                "A source was written to while the triggers were created, which may have fired in the target too. End "
                + "those writes, drop the target's triggers, and run `ao task verify --repair`."),
            CutoverStep.CheckForWritesAfterMark when outcome.HasNewWrites => RefusedFor(
            [
                "A source was written to after the interrupted cutover had marked the target. If no application uses "
                + "the target yet, run the statements below there. Then run `ao task cutover --abandon`, `ao task "
                + "resume` and `ao task verify --repair`, and start again.",
                .. Facts.Task.Subtasks.Select(subtask => $"{CutoverMarks.DeleteStatement(subtask.Config)};"),
            ]),
            _ when !outcome.ConnectedWriters.IsEmpty || !outcome.ObjectObstacles.IsEmpty =>
                RefusedFor([.. ConnectionRefusals(outcome.ConnectedWriters), .. outcome.ObjectObstacles]),
            _ => rest.RefusedFor(ComparisonRefusals(outcome.Tables, isFinal: Steps[0] is CutoverStep.FinalCompare)),
        };
    }

    /// <summary>Why an object is left to the operator, as a sentence; null if the cutover creates it.</summary>
    public string? WhyNotCreated(MissingObject missing) => missing switch
    {
        // With a low counter, the target would reuse the ids of deleted rows.
        { Kind: ObjectKind.Counter } => null,
        { Problem: not null } => $"Not created: {missing}. {missing.Problem}",
        _ when Options.SkipObjects => $"Not created: {missing}.",
        _ => null,
    };

    /// <summary>What the cutover would do, for people.</summary>
    /// <param name="keylessTables">The tables whose changed rows the binlog cannot identify.</param>
    public IEnumerable<string> Describe(IReadOnlyList<TableName> keylessTables) =>
        [.. DescribeSteps(keylessTables), .. Facts.Unreadable, .. Facts.Notes, .. DescribeRollback()];

    // Events write, so they start only when the rollback has its position.
    private static CutoverStep[] Ending(CutoverOptions options)
    {
        CutoverStep[] rollback = options.StartRollback ? [CutoverStep.StartRollback] : [];
        return
        [
            CutoverStep.PrepareRollback, CutoverStep.MarkTarget, CutoverStep.EnableEvents, CutoverStep.PauseTask,
            .. rollback, CutoverStep.WatchSources, CutoverStep.StopTask,
        ];
    }

    private ImmutableArray<string> DescribeRollback()
    {
        RollbackFacts rollback = Facts.Rollback;
        string passed = Options switch
        {
            { StartRollback: true } =>
                "The sources' triggers and events are dropped there, and the rollback task is started.",
            { WritesRollbackFiles: true } => "The rollback task has passed its check.",
            _ => "The rollback task has passed its check. To get its files, add --way-back FOLDER.",
        };
        return [.. rollback.Obstacles.DefaultIfEmpty(passed), .. rollback.Warnings];
    }

    private IEnumerable<string> DescribeSteps(IReadOnlyList<TableName> keylessTables)
    {
        if (Facts.IsMarked)
        {
            yield return "An interrupted cutover has compared all rows. Events are enabled; then the task stops.";
            yield break;
        }

        yield return Facts.HasRecentVerification
            ? "The rows that have changed since the last verify are compared."
            : "All rows are compared first, while the sources still take writes.";
        if (!Facts.WritableSources.IsEmpty)
        {
            string sources = string.Join(", ", Facts.WritableSources.Select(source => source.Name));
            yield return $"The cutover {(Options.SetReadOnly ? "sets" : "waits for")} read_only on {sources}.";
        }

        foreach (string sentence in Options.SourcesClosed ? Facts.UnknownWriters : Facts.PrivilegedWriters)
        {
            yield return sentence;
        }

        if (keylessTables.Count > 0)
        {
            string tables = string.Join(", ", keylessTables);
            yield return $"If they have changed, these are compared in full during the outage: {tables}.";
        }

        ImmutableArray<MissingObject> objects = Options.SkipObjects ? [] : Facts.Objects.Missing;
        int creatable = objects.Count(missing => missing.Problem is null);
        yield return $"{VerifyText.Count(creatable, "object")} to create; then the task stops.";
        IEnumerable<string?> events = Options.SkipObjects ? [Facts.Events.Obstacle] : [.. Facts.Events.Dormant];
        foreach (string sentence in objects.Select(WhyNotCreated).Concat(events).OfType<string>())
        {
            yield return sentence;
        }
    }

    private static ImmutableArray<string> RollbackRefusals(CutoverFacts facts, CutoverOptions options) =>
        options.StartRollback && !facts.Rollback.Obstacles.IsEmpty
            ? [.. facts.Rollback.Obstacles, "To cut over without starting the rollback task, omit --start-rollback."]
            : [];

    private static List<string> InitialRefusals(CutoverFacts facts, CutoverOptions options)
    {
        // A task alerts about stopped replication. WriterRefusals decides about that, and a task that has another
        // hindrance does not catch up.
        List<string> refusals =
        [
            .. from subtask in facts.Task.Subtasks
               let isExplained = TaskGoals.WaitsForSource(subtask)
                   && facts.UncheckedReplicas.Contains(subtask.Config.Source, StringComparer.Ordinal)
               let refusal = isExplained ? null : RefusalOf(subtask)
               where refusal is not null
               select refusal,
        ];
        if (facts.Task.Verified?.Findings.Any(table => table.HasWrongRows) is true)
        {
            refusals.Add(facts.Task.Difference!);
            refusals.AddRange(facts.Task.Verified.Findings.Where(table => table.HasCollidingShards)
                .Select(table => $"{table.Table}: {VerifyText.CollidingShards}").Take(MaxDifferencesShown));
        }

        if (!options.AllowIncomplete && !facts.Unreadable.IsEmpty)
        {
            refusals.AddRange(facts.Unreadable.Take(MaxDifferencesShown));
            refusals.Add("To cut over without what the account cannot read, add --allow-incomplete.");
        }

        refusals.AddRange(Explain([.. facts.DifferingDefinitions], isFinal: false));
        refusals.AddRange(WriterRefusals(facts, options));
        refusals.AddRange(
            from difference in facts.Objects.Differences
            from mismatch in difference.Mismatches
            select $"{difference.Table}: {mismatch} If that is intended, add --rows-only.");
        if (!options.SkipObjects)
        {
            refusals.AddRange(facts.Objects.Blind.Select(
                blind => $"{blind} Or create the objects yourself, and add --skip-objects."));
            refusals.AddRange(facts.ObjectObstacles);
            if (facts.Events.Obstacle is { } obstacle)
            {
                refusals.Add(obstacle);
            }
        }

        return refusals;
    }

    private static List<string> WriterRefusals(CutoverFacts facts, CutoverOptions options)
    {
        List<string> refusals =
        [
            .. from source in facts.WritableSources
               where options.SetReadOnly && source.MissingPrivilege is not null
               select $"The account may not set read_only on {source.Name}. Grant it {source.MissingPrivilege}; or "
                   + "leave out --set-read-only, and set it yourself when the cutover waits for it.",
        ];
        if (!options.SourcesClosed && !facts.UnknownWriters.IsEmpty)
        {
            refusals.AddRange(facts.UnknownWriters);
            refusals.Add("Otherwise stop the writes on every primary yourself, wait until they have committed and the "
                + "sources have received them, and add --sources-closed.");
        }

        refusals.AddRange(ConnectionRefusals(options.SourcesClosed ? [] : facts.ConnectedWriters));
        return refusals;
    }

    private static ImmutableArray<string> ConnectionRefusals(ImmutableArray<string> writers) => writers.IsEmpty
        ? []
        : [.. writers, "If you have made sure that they no longer write, add --sources-closed."];

    private static string? RefusalOf(SubtaskView subtask) => subtask switch
    {
        { Config.Mode: TaskMode.Full } => "The task does not follow the binlog. Start it again as incremental.",
        { Alert: { } alert } => alert,
        _ when TaskGoals.HaltOf(subtask) is { } halt => $"On {subtask.Config.Source} the task {halt}.",
        _ when !TaskGoals.IsLoaded(subtask) => $"The full copy of {subtask.Config.Source} is not loaded yet.",
        _ => null,
    };

    private static string AdviceFor(TableResult[] tables, bool isFinal) => tables switch
    {
        _ when tables.All(table => table.HasCollidingShards) => "`ao task verify` shows all differences.",
        _ when tables.Any(table => table.HasWrongRows) =>
            "`ao task verify` shows all differences, and its option --repair fixes the rows.",
        _ when tables.Any(table => !table.Mismatches.IsEmpty) =>
            "Alter the target's definitions, or if the differences are intended, add --rows-only.",
        _ when isFinal && tables.Any(table => table.Undecided > 0) =>
            "End all writes to the sources, let the task run, and run the command again.",
        _ => "To continue although some data cannot be compared, add --allow-incomplete.",
    };

    private static ImmutableArray<string> Explain(TableResult[] blocking, bool isFinal)
    {
        if (blocking is [])
        {
            return [];
        }

        IEnumerable<string> findings =
            from table in blocking
            from detail in VerifyText.Details(table with { Remarks = [] })
            select $"{VerifyText.NameOf(table)}: {detail}";
        return [.. findings.Take(MaxDifferencesShown), AdviceFor(blocking, isFinal)];
    }

    private ImmutableArray<string> ComparisonRefusals(ImmutableArray<TableResult> compared, bool isFinal)
    {
        return Explain([.. compared.Where(IsBlocking).DistinctBy(table => table.Table)], isFinal);

        // A key that keeps changing is expected for as long as the sources take writes.
        bool IsBlocking(TableResult table) => table.Verdict is Verdict.Differs
            || (isFinal && table.Undecided > 0)
            || (!Options.AllowIncomplete && !table.Gaps.IsEmpty);
    }

    private CutoverPlan RefusedFor(params ImmutableArray<string> refusals) =>
        refusals.IsEmpty ? this : this with { Refusals = refusals, Steps = [] };
}
