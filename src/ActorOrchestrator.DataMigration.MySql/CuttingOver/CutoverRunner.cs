using ActorOrchestrator.DataMigration.Commands;
using ActorOrchestrator.DataMigration.Connectors;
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

    private static readonly TimeSpan WatchTime = TimeSpan.FromSeconds(1);

    private readonly TaskWaiter _waiter = new(task.Time, cutover.Timeout, cutover.Progress);
    private readonly TargetObjects _objects = new(task, cutover);
    private readonly List<string> _warnings = [];
    private TimeSpan _outage;
    private bool _hasLateWrites;
    private string? _noRollbackReason;
    private ImmutableArray<(string Name, string Text)> _rollbackFiles = [];

    private TaskServers Servers => task.Servers;

    private WriterControl Writers => field ??= new WriterControl(task, topology, cutover, _waiter);

    private BinlogCheckpoint? TargetPosition =>
        task.Record.Cutover?.TargetPosition is { } text ? BinlogCheckpoint.Parse(text) : null;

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

        return [.. plan.Describe(keyless, await WayBack.WhyNotAsync(Servers, stop).ConfigureAwait(false))];
    }

    public async Task<CutoverReport> RunAsync(CancellationToken stop)
    {
        CutoverPlan plan = await PlanAsync(stop).ConfigureAwait(false);
        if (cutover.RollbackFolder is { } folder)
        {
            // A folder that cannot be created is better found before the outage.
            Directory.CreateDirectory(folder);
        }

        while (!plan.Steps.IsEmpty)
        {
            plan = ThrowIfRefused(plan.After(await ExecuteAsync(plan, stop).ConfigureAwait(false)));
        }

        return new CutoverReport
        {
            Verdict = _hasLateWrites ? Verdict.Differs : VerdictOf(task.Record.Cutover!),
            Outage = _outage,
            TargetPosition = TargetPosition,
            ManualSteps = _objects.ManualSteps,
            Warnings = [.. _warnings],
            RollbackFiles = _rollbackFiles,
            NoRollbackReason = _noRollbackReason,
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
        var facts = new CutoverFacts(task.View)
        {
            HasRecentVerification = Verified is { } last && VerifyJob.IsRecent(last, task.Time),
            WritableSources = await Writers.FindWritableAsync(stop).ConfigureAwait(false),
            UnknownWriters = [.. topology.Unknown],
            PrivilegedWriters = await Writers.FindPrivilegedWritersAsync(stop).ConfigureAwait(false),
            IsMarked = task.Record.Cutover?.Logs is not null && await task.IsMarkedAsync(stop).ConfigureAwait(false),
        };
        if (!cutover.SkipObjects)
        {
            SchemaObjects objects = await _objects.FindAsync(stop).ConfigureAwait(false);
            MissingObject[] creatable = [.. objects.Missing.Where(missing => missing.Problem is null)];
            ImmutableArray<string> privileges =
                await ObjectPrivileges.MissingAsync(Servers.Target, creatable, stop).ConfigureAwait(false);
            facts = facts with { Objects = objects, MissingPrivileges = privileges };
        }

        var options = new CutoverOptions(
            cutover.SetReadOnly, cutover.AllowIncomplete, cutover.SkipObjects, cutover.SourcesClosed);
        return ThrowIfRefused(CutoverPlan.Of(facts, options));
    }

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
        CutoverStep.PrepareRollback => PrepareRollbackAsync(stop),
        CutoverStep.MarkTarget => task.MarkCutoverAsync(stop),
        CutoverStep.EnableEvents => EnableEventsAsync(stop),
        CutoverStep.StopTask => StopTaskAsync(stop),
        CutoverStep.WatchSources => WatchSourcesAsync(stop),
        _ => throw new InvalidOperationException($"Unexpected step {step}."),
    };

    private async Task CatchUpAsync(CancellationToken stop)
    {
        cutover.Report("1. No error, lock or known difference is open. Comparing while the sources take writes.");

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
        cutover.Report("3. Waiting until the task has committed the end of each log.");
        await Writers.DrainAsync(stop).ConfigureAwait(false);
        await task.CatchUpAsync(_waiter, stop).ConfigureAwait(false);
    }

    private async Task<StepOutcome> CompareAllAsync(CancellationToken stop)
    {
        var job = new VerifyJob(task, Comparison, cutover.Progress);
        VerifyResult result = await job.AllAsync(job.Interrupted, stop).ConfigureAwait(false);
        return new StepOutcome { Tables = [.. job.Tables, .. result.Findings] };
    }

    private async Task<StepOutcome> CompareChangesAsync(
        VerifyOptions options, bool retryOpenTables, CancellationToken stop)
    {
        var job = new VerifyJob(task, options, progress: null);
        VerifyResult result = await job.ChangesAsync(
            Verified!, retryOpenTables, (table, why) => cutover.Report($"   {table} is compared whole: {why}."), stop)
            .ConfigureAwait(false);
        cutover.Report($"   {VerifyText.Count(job.Tables.Sum(table => table.Rows), "row")} compared.");
        return new StepOutcome { Tables = [.. job.Tables, .. result.Findings] };
    }

    private async Task<StepOutcome> CheckForWritesAsync(
        ImmutableSortedDictionary<string, string> since, CancellationToken stop)
    {
        await Writers.DrainAsync(stop).ConfigureAwait(false);
        return new StepOutcome { HasNewWrites = await HasNewWritesAsync(since, stop).ConfigureAwait(false) };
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

    private async Task PrepareRollbackAsync(CancellationToken stop)
    {
        _noRollbackReason = await WayBack.WhyNotAsync(Servers, stop).ConfigureAwait(false)
            ?? (TargetPosition is null ? "the position of the target's binlog was not known at the cutover" : null);
        if (_noRollbackReason is null)
        {
            _rollbackFiles = [.. WayBack.Files(Servers, TargetPosition!.Position!.Value, topology.PrimaryOf)];
        }

        if (cutover.RollbackFolder is { } folder)
        {
            foreach ((string name, string text) in _rollbackFiles)
            {
                await File.WriteAllTextAsync(Path.Combine(folder, name), text, stop).ConfigureAwait(false);
            }
        }
    }

    private Task EnableEventsAsync(CancellationToken stop)
    {
        cutover.Report("6. Enabling events, and stopping the task.");
        return _objects.EnableEventsAsync(topology, stop);
    }

    private async Task StopTaskAsync(CancellationToken stop)
    {
        var command = new MigrationCommand.StopTask(task.View.Name);
        MigrationReply reply = await client.AskAsync(command, cutover.CommandTimeout, stop).ConfigureAwait(false);
        if (reply is MigrationReply.Refused refused)
        {
            throw new MigrationException(refused.Code, refused.Message, refused.Details);
        }
    }

    // The task is gone, so the command cannot be repeated, and no failure may keep its report from the operator.
    private async Task WatchSourcesAsync(CancellationToken stop)
    {
        cutover.Report("7. Watching the sources for a late write.");
        ImmutableSortedDictionary<string, string> compared = task.Record.Cutover!.Logs!;
        try
        {
            await Task.Delay(WatchTime, task.Time, stop).ConfigureAwait(false);
            _hasLateWrites = await HasNewWritesAsync(compared, stop).ConfigureAwait(false);
            _warnings.AddRange(await Writers.FindPrivilegedWritersAsync(stop).ConfigureAwait(false));
        }
        catch (Exception failure) when (failure is RunnerException or OperationCanceledException)
        {
            _warnings.Add($"The sources could not be watched for a late write. {failure.Message}");
        }

        if (_hasLateWrites)
        {
            IEnumerable<string> places =
                compared.Select(log => $"{log.Key} at {LogPlace.Parse(log.Value).At.Position}");
            _warnings.Insert(0, "A source was written to after the final comparison, and the target may lack that "
                + $"write. Stop its writer, and look at the binlog of {string.Join(", ", places)}.");
        }

        _outage = task.Time.GetElapsedTime(Writers.ClosedAt!.Value);
    }

    private CutoverPlan ThrowIfRefused(CutoverPlan plan) => plan.Refusals.IsEmpty
        ? plan
        : throw new MigrationException(
            RefusedCode, $"The cutover of task {task.View.Name} was refused.", plan.Refusals);
}
