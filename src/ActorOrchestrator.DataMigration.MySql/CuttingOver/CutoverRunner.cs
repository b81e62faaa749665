using ActorOrchestrator.DataMigration.Commands;
using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.MySql.Verifying;
using ActorOrchestrator.MySql.Positions;

namespace ActorOrchestrator.DataMigration.MySql.CuttingOver;

/// <summary>One run of a cutover: reads the facts for <see cref="CutoverPlan"/>, and executes its steps.</summary>
internal sealed class CutoverRunner(MigrationClient client, ConnectedTask task, TaskCutover cutover)
{
    public const string RefusedCode = "AO-CHK-4841";

    private readonly TaskWaiter _waiter = new(task.Time, cutover.Timeout, cutover.Progress);
    private readonly List<string> _manualSteps = [];
    private long? _closedAt;
    private string? _noRollbackReason;
    private BinlogCheckpoint? _targetPosition;
    private ImmutableArray<(string Name, string Text)> _rollbackFiles = [];

    private TaskServers Servers => task.Servers;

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
            Verdict = task.Record.Last!.Verdict,
            Outage = task.Time.GetElapsedTime(_closedAt!.Value),
            TargetPosition = _targetPosition,
            ManualSteps = [.. _manualSteps.Distinct(StringComparer.Ordinal)],
            RollbackFiles = _rollbackFiles,
            NoRollbackReason = _noRollbackReason,
        };
    }

    private async Task<CutoverPlan> PlanAsync(CancellationToken stop)
    {
        List<WritableSource> writable = [];
        foreach (ComparedSource source in await WritableSourcesAsync(stop).ConfigureAwait(false))
        {
            bool lacksPrivilege = cutover.SetReadOnly
                && !await ObjectPrivileges.MaySetReadOnlyAsync(source.Server, stop).ConfigureAwait(false);
            writable.Add(new WritableSource(
                source.Config.Source, lacksPrivilege ? ObjectPrivileges.ReadOnlyPrivilege(source.Server) : null));
        }

        var facts = new CutoverFacts(task.View)
        {
            HasRecentVerification = Verified is { } last && VerifyJob.IsRecent(last, task.Time),
            WritableSources = [.. writable],
        };
        if (!cutover.SkipObjects)
        {
            SchemaObjects objects = await FindObjectsAsync(stop).ConfigureAwait(false);
            MissingObject[] creatable = [.. objects.Missing.Where(missing => missing.Problem is null)];
            ImmutableArray<string> privileges =
                await ObjectPrivileges.MissingAsync(Servers.Target, creatable, stop).ConfigureAwait(false);
            facts = facts with { Objects = objects, MissingPrivileges = privileges };
        }

        var options = new CutoverOptions(cutover.SetReadOnly, cutover.AllowIncomplete, cutover.SkipObjects);
        return ThrowIfRefused(CutoverPlan.Of(facts, options));
    }

    private async Task<StepOutcome> ExecuteAsync(CutoverPlan plan, CancellationToken stop)
    {
        switch (plan.Steps[0])
        {
            case CutoverStep.CatchUp:
                Report("1. No error, lock or known difference is open. Comparing while the sources take writes.");
                await task.CatchUpAsync(_waiter, stop).ConfigureAwait(false);
                return StepOutcome.Done;
            case CutoverStep.CompareAll:
                return await CompareAllAsync(stop).ConfigureAwait(false);
            case CutoverStep.CompareChanges:
                return await CompareChangesAsync(Comparison, retryOpenTables: false, stop).ConfigureAwait(false);
            case CutoverStep.CompareChangesAndOpenTables:
                return await CompareChangesAsync(Comparison, retryOpenTables: true, stop).ConfigureAwait(false);
            case CutoverStep.CreateHarmlessObjects:
                return await CreateObjectsAsync(plan, missing => missing.IsHarmless, stop).ConfigureAwait(false);
            case CutoverStep.CloseSources:
                Report($"2. {(cutover.SetReadOnly ? "Setting" : "Waiting for")} read_only on the sources.");
                await CloseSourcesAsync(stop).ConfigureAwait(false);
                return StepOutcome.Done;
            case CutoverStep.FinalCatchUp:
                Report("3. Waiting until the task has committed the end of each log.");
                await task.CatchUpAsync(_waiter, stop).ConfigureAwait(false);
                return StepOutcome.Done;
            case CutoverStep.FinalCompare:
                Report("4. Comparing what has changed.");
                VerifyOptions unthrottled = Comparison with { MaxLoad = 100 };
                return await CompareChangesAsync(unthrottled, retryOpenTables: false, stop).ConfigureAwait(false);
            case CutoverStep.CheckForLateWrites or CutoverStep.CheckForWritesAfterTriggers:
                return new StepOutcome { HasNewWrites = await HasNewWritesAsync(stop).ConfigureAwait(false) };
            case CutoverStep.CreateRemainingObjects:
                Report("5. Raising counters, and creating events and triggers.");
                await Servers.ListAsync(stop).ConfigureAwait(false);
                return await CreateObjectsAsync(plan, _ => true, stop).ConfigureAwait(false);
            case CutoverStep.MarkTarget:
                await task.MarkCutoverAsync(stop).ConfigureAwait(false);
                return StepOutcome.Done;
            case CutoverStep.PrepareRollback:
                await PrepareRollbackAsync(stop).ConfigureAwait(false);
                return StepOutcome.Done;
            case CutoverStep.StopTask:
                Report("6. Stopping the task.");
                await StopTaskAsync(stop).ConfigureAwait(false);
                return StepOutcome.Done;
            default:
                throw new InvalidOperationException($"Unexpected step {plan.Steps[0]}.");
        }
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
            Verified!, retryOpenTables, (table, why) => Report($"   {table} is compared whole: {why}."), stop)
            .ConfigureAwait(false);
        Report($"   {VerifyText.Count(job.Tables.Sum(table => table.Rows), "row")} compared.");
        return new StepOutcome { Tables = [.. job.Tables, .. result.Findings] };
    }

    private async Task<StepOutcome> CreateObjectsAsync(
        CutoverPlan plan, Func<MissingObject, bool> isDue, CancellationToken stop)
    {
        SchemaObjects objects = await FindObjectsAsync(stop).ConfigureAwait(false);
        foreach (MissingObject missing in objects.Missing.Where(isDue))
        {
            if (plan.WhyNotCreated(missing) is { } sentence)
            {
                _manualSteps.Add(sentence);
                continue;
            }

            try
            {
                foreach (string warning in await missing.CreateAsync(Servers.Target, stop).ConfigureAwait(false))
                {
                    _manualSteps.Add($"{warning}. Create that account in the target: {missing} needs it.");
                }
            }
            catch (RunnerException refused) when (ComparedServer.IsRefusal(refused))
            {
                return new StepOutcome { Rejected = (missing, refused.Reason) };
            }

            Report($"   {(missing.Kind is ObjectKind.Counter ? "Raised" : "Created")} {missing}.");
        }

        return StepOutcome.Done;
    }

    private async Task CloseSourcesAsync(CancellationToken stop)
    {
        const string Blocked = "A source does not become read-only: a statement or a lock on it has to end first.";
        await _waiter.UntilAsync(Blocked, TryCloseAsync, stop).ConfigureAwait(false);
        BeginOutage(task.Time.GetTimestamp());

        async Task<string?> TryCloseAsync(CancellationToken token)
        {
            if (cutover.SetReadOnly)
            {
                foreach (ComparedSource source in await WritableSourcesAsync(token).ConfigureAwait(false))
                {
                    // The statement blocks new writes while it waits for the running ones.
                    long began = task.Time.GetTimestamp();
                    await source.Server.QueryAsync("SET GLOBAL read_only = ON", token).ConfigureAwait(false);
                    BeginOutage(began);
                }
            }

            return await WritableSourcesAsync(token).ConfigureAwait(false) is [var writable, ..]
                ? $"Source {writable.Config.Source} takes writes. Stop the applications, and run there: SET GLOBAL "
                    + "read_only = ON;"
                : null;
        }
    }

    private void BeginOutage(long timestamp)
    {
        _closedAt ??= timestamp;
        cutover.HasClosedSources = true;
    }

    private async Task<bool> HasNewWritesAsync(CancellationToken stop)
    {
        var log = new LogChanges(Servers);
        ImmutableSortedDictionary<string, string> ends = await log.EndsAsync(stop).ConfigureAwait(false);
        IEnumerable<TableName> tables = Servers.Tables.Select(table => table.Key);
        ChangedRows changes = await log.ReadAsync(Verified!.Logs, ends, tables, stop).ConfigureAwait(false);
        return !changes.IsEmpty;
    }

    private async Task PrepareRollbackAsync(CancellationToken stop)
    {
        ComparedServer target = Servers.Target;
        _noRollbackReason = await WayBack.WhyNotAsync(Servers, stop).ConfigureAwait(false);
        if (target.Profile.HasLog
            && await target.TryQueryAsync("SHOW BINARY LOGS", stop).ConfigureAwait(false) is not null)
        {
            _targetPosition = await target.Profile.EndAsync(target.QueryAsync, stop).ConfigureAwait(false);
        }

        if (_noRollbackReason is null)
        {
            _rollbackFiles = [.. WayBack.Files(Servers, _targetPosition!.Position!.Value)];
        }

        if (cutover.RollbackFolder is { } folder)
        {
            foreach ((string name, string text) in _rollbackFiles)
            {
                await File.WriteAllTextAsync(Path.Combine(folder, name), text, stop).ConfigureAwait(false);
            }
        }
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

    private async Task<List<ComparedSource>> WritableSourcesAsync(CancellationToken stop)
    {
        List<ComparedSource> writable = [];
        foreach (ComparedSource source in Servers.Sources)
        {
            List<string[]> rows = await source.Server.QueryAsync("SELECT @@GLOBAL.read_only", stop)
                .ConfigureAwait(false);
            if (rows is [["0" or "OFF"]])
            {
                writable.Add(source);
            }
        }

        return writable;
    }

    private Task<SchemaObjects> FindObjectsAsync(CancellationToken stop) =>
        SchemaObjects.FindAsync(Servers, keepsDefiners: !cutover.OwnDefiner, stop);

    private CutoverPlan ThrowIfRefused(CutoverPlan plan) => plan.Refusals.IsEmpty
        ? plan
        : throw new MigrationException(
            RefusedCode, $"The cutover of task {task.View.Name} was refused.", plan.Refusals);

    private void Report(string message) => cutover.Progress?.Report(new MigrationProgress(message));
}
