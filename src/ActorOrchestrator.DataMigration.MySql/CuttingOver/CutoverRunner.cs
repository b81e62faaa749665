using ActorOrchestrator.DataMigration.Commands;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.MySql.Target.Meta;
using ActorOrchestrator.DataMigration.MySql.Verifying;
using ActorOrchestrator.MySql.Positions;

namespace ActorOrchestrator.DataMigration.MySql.CuttingOver;

/// <summary>One run of a cutover: reads the facts for <see cref="CutoverPlan"/>, and executes its steps.</summary>
internal sealed class CutoverRunner(
    MigrationClient client, ConnectedTask task, SourceTopology topology, TaskCutover cutover)
{
    public const string RefusedCode = "AO-CHK-4841";

    private const string OpenTargetAdvice =
        "The target is read-only. To let the applications write, run there: SET GLOBAL read_only = OFF;";

    private static readonly TimeSpan WatchTime = TimeSpan.FromSeconds(1);

    private readonly TaskWaiter _waiter = new(task.Time, cutover.Timeout, cutover.Progress);
    private readonly TargetObjects _objects = new(task, cutover);
    private readonly List<string> _warnings = [];
    private readonly List<string> _serverSteps = [];
    private readonly CutoverRollback _rollback = new(client, task, topology, cutover);
    private SchemaObjects _planned = SchemaObjects.None;
    private bool _hasLateWrites;

    private TaskServers Servers => task.Servers;

    private WriterControl Writers => field ??= new WriterControl(task, topology, cutover, _waiter);

    private BinlogCheckpoint? TargetPosition =>
        task.Record.Cutover?.TargetPosition is { } text ? BinlogCheckpoint.Parse(text) : null;

    // So is the target of a rollback task that a cutover has started.
    private bool IsTargetReadOnly =>
        Servers.Target.Profile["read_only"] is "ON" && !topology.Servers.Any(server => server.IsTarget);

    private VerifyOptions Comparison => new() { MaxLoad = cutover.MaxLoad, ComparesOnlyRows = cutover.RowsOnly };

    /// <summary>The last comparison of all tables, if it was made under the task's current rules.</summary>
    private VerifyResult? Verified => task.Record.Last is { IsWhole: true } last
        && last.Rules.Equals(task.Rules, StringComparison.Ordinal) ? last : null;

    public async Task<ImmutableArray<string>> DescribeAsync(CancellationToken stop)
    {
        CutoverPlan plan = await PlanAsync(stop).ConfigureAwait(false);
        List<TableName> keyless = [];
        foreach (TableName name in Servers.Tables.Select(table => table.Key))
        {
            if (await Servers.FindAsync(name, stop).ConfigureAwait(false) is { } table
                && LogChanges.LoggedKey(table).IsEmpty)
            {
                keyless.Add(name);
            }
        }

        return [.. plan.Describe(keyless)];
    }

    public async Task<CutoverReport> RunAsync(CancellationToken stop)
    {
        CutoverPlan plan = await PlanAsync(stop).ConfigureAwait(false);
        if (cutover.RollbackFolder is { } folder)
        {
            // A folder that cannot be created is better found before the outage.
            Directory.CreateDirectory(folder);
        }

        ImmutableArray<string> rollbackFindings = [.. _rollback.Facts.Errors, .. _rollback.Facts.Warnings];
        foreach (string finding in cutover.WantsRollback ? rollbackFindings : [])
        {
            cutover.Report(finding);
        }

        while (!plan.Steps.IsEmpty)
        {
            plan = ThrowIfRefused(plan.After(await ExecuteAsync(plan, stop).ConfigureAwait(false)));
        }

        return new CutoverReport
        {
            Verdict = _hasLateWrites ? Verdict.Differs : VerdictOf(task.Record.Cutover!),
            Outage = task.Time.GetElapsedTime(Writers.ClosedAt!.Value),
            TargetPosition = TargetPosition,
            ManualSteps = [.. _objects.ManualSteps, .. _serverSteps],
            Warnings = [.. _warnings],
            RollbackFiles = _rollback.Files,
            NoRollbackReason = _rollback.Facts.WhyImpossible,
            RollbackFindings = rollbackFindings,
            RollbackTasks = _rollback.StartedTasks,
        };
    }

    public async Task<ImmutableArray<string>> AbandonAsync(CancellationToken stop)
    {
        if (await task.IsMarkedAsync(stop).ConfigureAwait(false))
        {
            throw new MigrationException(
                RefusedCode,
                $"The cutover of task {task.View.Name} cannot be abandoned.",
                ["It has marked the target, which may be in production. Complete the cutover, and then roll back."]);
        }

        // The next cutover compares all rows if the triggers may have written some.
        if (await MayHaveFiredTriggersAsync(await _objects.FindAsync(stop).ConfigureAwait(false), stop)
            .ConfigureAwait(false))
        {
            await task.StoreAsync(task.Record with { Last = null }, stop).ConfigureAwait(false);
        }

        // Triggers first: they would fire for the rows that the task writes.
        List<string> done = await _objects.DropAsync(stop).ConfigureAwait(false);
        done.AddRange(await Writers.ReopenAsync(stop).ConfigureAwait(false));
        await task.StoreAsync(task.Record with { Cutover = null }, stop).ConfigureAwait(false);
        return [.. done];
    }

    private static Verdict VerdictOf(CutoverProgress progress) =>
        progress.IsFullyVerified ? Verdict.Equal : Verdict.Incomplete;

    private async Task<CutoverPlan> PlanAsync(CancellationToken stop)
    {
        _planned = await _objects.FindAsync(stop).ConfigureAwait(false);
        cutover.IsMarked =
            task.Record.Cutover?.Logs is not null && await task.IsMarkedAsync(stop).ConfigureAwait(false);
        bool isLoaded = task.View.Subtasks.All(TaskGoals.IsLoaded);
        ImmutableArray<TableResult> differing = isLoaded && !cutover.IsMarked
            ? await new VerifyJob(task, new VerifyOptions(), progress: null).DefinitionsAsync(stop)
                .ConfigureAwait(false)
            : [];
        var facts = new CutoverFacts(task.View)
        {
            DifferingDefinitions = cutover.RowsOnly ? [] : differing,
            HasRecentVerification = !cutover.IsMarked && Verified is { } last && VerifyJob.IsRecent(last, task.Time)
                && !await MayHaveFiredTriggersAsync(_planned, stop).ConfigureAwait(false),
            Unreadable = [.. Servers.Unreadable.SelectMany(schema => schema.Gaps)],
            WritableSources = await Writers.FindWritableAsync(stop).ConfigureAwait(false),
            UnknownWriters = await Writers.FindUnknownWritersAsync(stop).ConfigureAwait(false),
            UncheckedReplicas = [.. topology.UncheckedReplicas],
            PrivilegedWriters = await Writers.FindPrivilegedWritersAsync(stop).ConfigureAwait(false),
            ConnectedWriters = await Writers.FindConnectedWritersAsync(stop).ConfigureAwait(false),
            Events = await _objects.CheckEventsAsync(topology, stop).ConfigureAwait(false),
            IsMarked = cutover.IsMarked,
            HasBegunRollback = task.Record.Cutover is { StartsRollback: true },
            Notes = await FindNotesAsync(cutover.RowsOnly ? differing : [], stop).ConfigureAwait(false),
        };
        _warnings.AddRange([.. facts.Unreadable, .. facts.Notes]);
        if (!cutover.SkipObjects)
        {
            ImmutableArray<string> obstacles = await _objects.RehearseAsync(topology, stop).ConfigureAwait(false);
            facts = facts with { Objects = _planned, ObjectObstacles = obstacles };
        }

        if (cutover.IsMarked || isLoaded)
        {
            facts = facts with { Rollback = await _rollback.CheckAsync(_planned, stop).ConfigureAwait(false) };
        }

        var options = new CutoverOptions(
            cutover.SetReadOnly, cutover.AllowIncomplete, cutover.SkipObjects, cutover.SourcesClosed,
            cutover.StartRollback, WritesRollbackFiles: cutover.RollbackFolder is not null);
        return ThrowIfRefused(CutoverPlan.Of(facts, options));
    }

    private async Task<ImmutableArray<string>> FindNotesAsync(
        ImmutableArray<TableResult> accepted, CancellationToken stop)
    {
        if (task.Record.Cutover is { StartsRollback: true })
        {
            // The sources' triggers and events are gone, so the target's would be reported as extra.
            return cutover.StartRollback
                ? []
                : ["An interrupted cutover has begun to start the rollback task. See `ao task list`."];
        }

        ImmutableArray<TableResult> extra = await ExtraTables.FindAsync(task, _planned, stop).ConfigureAwait(false);
        List<TableResult> keys = [.. accepted.Select(table => table with { Remarks = table.Mismatches })];
        foreach (TableName name in Servers.Tables.Select(table => table.Key))
        {
            if (await Servers.FindAsync(name, stop).ConfigureAwait(false) is { } table)
            {
                keys.Add(ConstraintComparison.Of(table));
            }
        }

        return VerifyText.Notes([.. keys, .. extra, .. _planned.Differences]);
    }

    /// <summary>Whether the task may have applied rows since the last comparison, while the triggers of an interrupted
    /// cutover were in the target. No source's binlog names the rows that those have written.</summary>
    private async Task<bool> MayHaveFiredTriggersAsync(SchemaObjects objects, CancellationToken stop) =>
        Verified is { } last
        && objects.Programs.Select(one => one.Object).Except(objects.Missing).Any(one => one.Kind is ObjectKind.Trigger)
        && await HasNewWritesAsync(last.Logs, stop).ConfigureAwait(false);

    private async Task<StepOutcome> ExecuteAsync(CutoverPlan plan, CancellationToken stop)
    {
        switch (plan.Steps[0])
        {
            case CutoverStep.CompareAll:
                return await CompareAllAsync(stop).ConfigureAwait(false);
            case CutoverStep.CompareChanges:
                return await CompareChangesAsync(Comparison, retryOpenTables: false, stop).ConfigureAwait(false);
            case CutoverStep.CompareChangesAndOpenTables:
                return await CompareChangesAsync(Comparison, retryOpenTables: true, stop).ConfigureAwait(false);
            case CutoverStep.CreateHarmlessObjects:
                return await _objects.CreateHarmlessAsync(plan, stop).ConfigureAwait(false);
            case CutoverStep.Rehearse:
                return new StepOutcome
                {
                    ObjectObstacles = await _objects.RehearseAsync(topology, stop).ConfigureAwait(false),
                    ConnectedWriters = await Writers.FindConnectedWritersAsync(stop).ConfigureAwait(false),
                };
            case CutoverStep.FinalCompare:
                cutover.Report("4. Comparing what has changed.");
                VerifyOptions unthrottled = Comparison with { MaxLoad = 100 };
                return await CompareChangesAsync(unthrottled, retryOpenTables: false, stop).ConfigureAwait(false);
            case CutoverStep.CheckForLateWrites or CutoverStep.CheckForWritesAfterTriggers:
                return await CheckForWritesAsync(Verified!.Logs, stop).ConfigureAwait(false);
            case CutoverStep.CheckForWritesAfterMark:
                return await CheckForWritesAsync(task.Record.Cutover!.Logs!, stop).ConfigureAwait(false);
            case CutoverStep.CreateRemainingObjects:
                cutover.Report("5. Raising counters, and creating triggers and disabled events.");
                return await _objects.CreateAsync(plan, _ => true, stop).ConfigureAwait(false);
            default:
                await ActAsync(plan.Steps[0], stop).ConfigureAwait(false);
                return StepOutcome.Done;
        }
    }

    /// <summary>Executes a step that observes nothing for the plan.</summary>
    private Task ActAsync(CutoverStep step, CancellationToken stop) => step switch
    {
        CutoverStep.CatchUp => CatchUpAsync(stop),
        CutoverStep.CloseSources => CloseSourcesAsync(stop),
        CutoverStep.FinalCatchUp => FinalCatchUpAsync(stop),
        CutoverStep.RecordPosition => RecordPositionAsync(stop),
        CutoverStep.PrepareRollback => _rollback.PrepareAsync(TargetPosition, _planned, stop),
        CutoverStep.MarkTarget => MarkTargetAsync(stop),
        CutoverStep.EnableEvents => EnableEventsAsync(stop),
        CutoverStep.PauseTask => PauseTaskAsync(stop),
        CutoverStep.StartRollback => StartRollbackAsync(stop),
        CutoverStep.WatchSources => WatchSourcesAsync(stop),
        CutoverStep.StopTask => cutover.SendAsync(new MigrationCommand.StopTask(task.View.Name), stop),
        _ => throw new InvalidOperationException($"Unexpected step {step}."),
    };

    private async Task CatchUpAsync(CancellationToken stop)
    {
        cutover.Report("1. Comparing while the sources still accept writes.");

        // A replica's lag would otherwise be part of the outage.
        await Writers.WaitForReplicationAsync(stop).ConfigureAwait(false);
        await task.CatchUpAsync(_waiter, stop).ConfigureAwait(false);
    }

    private Task CloseSourcesAsync(CancellationToken stop)
    {
        cutover.Report((cutover.SetReadOnly, cutover.SourcesClosed) switch
        {
            (true, _) => "2. Setting read_only on the sources.",
            (_, true) => "2. The sources are closed, as you have stated.",
            _ => "2. Waiting for read_only on the sources.",
        });
        return Writers.CloseAsync(stop);
    }

    private async Task FinalCatchUpAsync(CancellationToken stop)
    {
        cutover.Report("3. Waiting until the task has committed the end of each binlog.");
        await Writers.DrainAsync(stop).ConfigureAwait(false);
        await task.CatchUpAsync(_waiter, stop).ConfigureAwait(false);
    }

    private async Task<StepOutcome> CompareAllAsync(CancellationToken stop)
    {
        var job = new VerifyJob(task, Comparison, cutover.Progress);
        VerifyResult result = await job.AllAsync(job.Interrupted, stop).ConfigureAwait(false);
        cutover.Report($"   All tables compared: {VerifyText.Count(result.Rows, "row")}. Comparing new changes.");
        return new StepOutcome { Tables = [.. job.Tables, .. result.Findings] };
    }

    private async Task<StepOutcome> CompareChangesAsync(
        VerifyOptions options, bool retryOpenTables, CancellationToken stop)
    {
        var job = new VerifyJob(task, options, progress: null);
        VerifyResult result = await job.ChangesAsync(
            Verified!, retryOpenTables, (table, why) => cutover.Report($"   {table} is compared in full: {why}."), stop)
            .ConfigureAwait(false);
        cutover.Report($"   {VerifyText.Count(job.Tables.Sum(table => table.Rows), "row")} compared.");
        return new StepOutcome { Tables = [.. job.Tables, .. result.Findings] };
    }

    private async Task<StepOutcome> CheckForWritesAsync(
        ImmutableSortedDictionary<string, string> since, CancellationToken stop)
    {
        await Writers.DrainAsync(stop).ConfigureAwait(false);

        // In this order, a connection that writes and then ends is seen by one of the two.
        return new StepOutcome
        {
            ConnectedWriters = await Writers.FindConnectedWritersAsync(stop).ConfigureAwait(false),
            HasNewWrites = await HasNewWritesAsync(since, stop).ConfigureAwait(false),
        };
    }

    private async Task<bool> HasNewWritesAsync(ImmutableSortedDictionary<string, string> since, CancellationToken stop)
    {
        var log = new LogChanges(Servers);
        ImmutableSortedDictionary<string, string> ends = await log.EndsAsync(stop).ConfigureAwait(false);
        IEnumerable<TableName> tables = Servers.Tables.Select(table => table.Key);
        return !(await log.ReadAsync(since, ends, tables, stop).ConfigureAwait(false)).IsEmpty;
    }

    private async Task RecordPositionAsync(CancellationToken stop)
    {
        ComparedServer target = Servers.Target;
        BinlogCheckpoint? end = target.Profile.HasLog
            && await target.TryQueryAsync("SHOW BINARY LOGS", stop).ConfigureAwait(false) is not null
                ? await target.LogEndAsync(stop).ConfigureAwait(false)
                : null;
        if (end?.Position is { } position)
        {
            await RecordDefinitionsAsync(position, stop).ConfigureAwait(false);
        }

        CutoverProgress progress = (task.Record.Cutover ?? new CutoverProgress()) with
        {
            Logs = Verified!.Logs,
            IsFullyVerified = Verified.Verdict is Verdict.Equal,
            TargetPosition = end?.ToString(),
        };
        await task.StoreAsync(task.Record with { Cutover = progress }, stop).ConfigureAwait(false);
    }

    private async Task RecordDefinitionsAsync(BinlogPosition position, CancellationToken stop)
    {
        List<(TableName, string)> definitions = [];
        foreach (TableName name in Servers.Tables.Select(table => table.Key))
        {
            if (await Servers.FindAsync(name, stop).ConfigureAwait(false) is { } table)
            {
                definitions.Add((name, table.Target.Create));
            }
        }

        string metaSchema = Servers.Sources[0].Config.MetaSchema;
        foreach (string statement in CutoverDefinitions.WriteStatements(metaSchema, position, definitions))
        {
            await Servers.Target.QueryAsync(statement, stop).ConfigureAwait(false);
        }
    }

    private async Task MarkTargetAsync(CancellationToken stop)
    {
        await task.MarkCutoverAsync(stop).ConfigureAwait(false);
        cutover.IsMarked = true;
    }

    private Task EnableEventsAsync(CancellationToken stop)
    {
        cutover.Report("6. Enabling events, and pausing the task.");
        return _objects.EnableEventsAsync(topology, stop);
    }

    private async Task PauseTaskAsync(CancellationToken stop)
    {
        string name = task.View.Name;
        await cutover.SendAsync(new MigrationCommand.SetTaskStage(name, Stage.Paused), stop).ConfigureAwait(false);
        string waiting = $"Waiting until task {name} has paused.";
        await _waiter.UntilAsync(
            waiting,
            async token =>
            {
                TaskView now = (await client.ReadAsync(token).ConfigureAwait(false)).RequireTask(name);
                return now.Subtasks.Any(subtask => subtask.Stage is Stage.Running) ? waiting : null;
            },
            stop).ConfigureAwait(false);
    }

    private async Task StartRollbackAsync(CancellationToken stop) =>
        await _rollback.StartAsync(await _objects.FindAsync(stop).ConfigureAwait(false), _waiter, stop)
            .ConfigureAwait(false);

    private async Task WatchSourcesAsync(CancellationToken stop)
    {
        cutover.Report("7. Watching the sources for a late write, and stopping the task.");
        await Task.Delay(WatchTime, task.Time, stop).ConfigureAwait(false);

        // A late write on a primary shows only when the source has applied it.
        await Writers.WaitForReplicationAsync(stop).ConfigureAwait(false);
        CutoverProgress progress = task.Record.Cutover!;
        _hasLateWrites = await HasLateWritesAsync(progress, stop).ConfigureAwait(false);
        _warnings.AddRange(await Writers.FindPrivilegedWritersAsync(stop).ConfigureAwait(false));
        _serverSteps.AddRange(await Writers.AdviseOnRestartsAsync(stop).ConfigureAwait(false));
        if (IsTargetReadOnly)
        {
            _serverSteps.Add(OpenTargetAdvice);
        }

        if (_hasLateWrites)
        {
            IEnumerable<string> places =
                progress.Logs!.Select(log => $"{log.Key} at {LogPlace.Parse(log.Value).At.Position}");
            _warnings.Insert(0, "A source was written to after the final comparison, and the target may lack that "
                + $"write. Stop its writer, and look at the binlog of {string.Join(", ", places)}.");

            // A process that is killed while the task is removed prints no report.
            cutover.Report(_warnings[0]);
        }
    }

    private async Task<bool> HasLateWritesAsync(CutoverProgress progress, CancellationToken stop)
    {
        if (!progress.StartsRollback)
        {
            return await HasNewWritesAsync(progress.Logs!, stop).ConfigureAwait(false);
        }

        foreach (ComparedSource source in Servers.Sources)
        {
            var compared = LogPlace.Parse(progress.Logs![source.Config.Source]);
            if (await ApplicationWrites.AnyAsync(source, compared, stop).ConfigureAwait(false))
            {
                return true;
            }
        }

        return false;
    }

    private CutoverPlan ThrowIfRefused(CutoverPlan plan) => plan.Refusals.IsEmpty
        ? plan
        : throw new MigrationException(
            RefusedCode, $"The cutover of task {task.View.Name} was refused.", plan.Refusals);
}
