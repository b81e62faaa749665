using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.DataMigration.MySql.Verifying;

namespace ActorOrchestrator.DataMigration.MySql.CuttingOver;

/// <summary>Creates, starts and drops the objects of a cutover in its target.</summary>
internal sealed class TargetObjects(ConnectedTask task, TaskCutover cutover)
{
    private const int MaxEquivalent = 10_000;
    private const string EventStatusSql = "SELECT EVENT_SCHEMA,EVENT_NAME,STATUS FROM information_schema.EVENTS";

    private readonly List<string> _manualSteps = [];
    private readonly HashSet<MissingObject> _created = [];
    private SchemaObjects? _found;

    /// <summary>What is left to the operator.</summary>
    public ImmutableArray<string> ManualSteps => [.. _manualSteps.Distinct(StringComparer.Ordinal)];

    public async Task<SchemaObjects> FindAsync(CancellationToken stop)
    {
        SchemaObjects found = await SchemaObjects
            .FindAsync(task.Servers, keepsDefiners: !cutover.OwnDefiner, stop, task.Record).ConfigureAwait(false);
        return _found = cutover.RowsOnly || cutover.SkipObjects ? found.WithDifferencesAsNotes() : found;
    }

    /// <summary>Creates the objects that do not disturb the running task.</summary>
    /// <remarks>A server may print a view in a way that the comparison does not recognize. So it is told that what was
    /// just created is equal, and stays so until one of the two texts changes.</remarks>
    public async Task<StepOutcome> CreateHarmlessAsync(CutoverPlan plan, CancellationToken stop)
    {
        StepOutcome outcome = await CreateAsync(plan, missing => missing.IsHarmless, stop).ConfigureAwait(false);
        SchemaObjects found = _created.Count > 0 ? await FindAsync(stop).ConfigureAwait(false) : SchemaObjects.None;
        string[] digests = [.. found.DifferingTexts.Where(one => _created.Contains(one.Key)).Select(one => one.Value)];
        if (digests is not [])
        {
            ImmutableArray<string> all = [.. task.Record.EquivalentObjects.AddRange(digests).TakeLast(MaxEquivalent)];
            await task.StoreAsync(task.Record with { EquivalentObjects = all }, stop).ConfigureAwait(false);
        }

        return outcome;
    }

    /// <summary>Creates the missing objects that are due. Events are created disabled.</summary>
    public async Task<StepOutcome> CreateAsync(
        CutoverPlan plan, Func<MissingObject, bool> isDue, CancellationToken stop)
    {
        SchemaObjects objects = await FindAsync(stop).ConfigureAwait(false);
        if (objects.HasDifferences)
        {
            return new StepOutcome { Tables = objects.Differences };
        }

        foreach (MissingObject missing in objects.Missing.Where(isDue))
        {
            if (plan.WhyNotCreated(missing) is { } sentence)
            {
                _manualSteps.Add(sentence);
                continue;
            }

            string sql = missing.Kind is ObjectKind.Event ? ObjectText.Disabled(missing.Sql) : missing.Sql;
            if (await TryExecuteAsync(missing with { Sql = sql }, stop).ConfigureAwait(false) is { } refusal)
            {
                return new StepOutcome { Rejected = (missing, refusal) };
            }

            if (await missing.WasDiscardedAsync(task.Servers, stop).ConfigureAwait(false))
            {
                return new StepOutcome { Rejected = (missing, "The target accepted the statement, but ignored it.") };
            }

            _created.Add(missing);
            cutover.Report($"   {(missing.Kind is ObjectKind.Counter ? "Raised" : "Created")} {missing}.");
        }

        return StepOutcome.Done;
    }

    /// <summary>Enables the events that run on a source or its primary. A replica has all of them disabled.</summary>
    public async Task EnableEventsAsync(SourceTopology topology, CancellationToken stop)
    {
        MovedProgram[] events =
        [
            .. (_found ?? await FindAsync(stop).ConfigureAwait(false)).Programs
                .Where(one => one.Object is { Kind: ObjectKind.Event, Problem: null } && !cutover.SkipObjects),
        ];
        if (events is [])
        {
            return;
        }

        List<string[]> upstream = [];
        foreach (SourceServer server in topology.Servers)
        {
            upstream.AddRange(await server.Connection.QueryAsync(EventStatusSql, stop).ConfigureAwait(false));
        }

        List<string[]> there = await task.Servers.Target.QueryAsync(EventStatusSql, stop).ConfigureAwait(false);
        foreach ((MissingObject created, _, TableName original, _) in events)
        {
            if (Has(there, created.Name, "DISABLED") && Has(upstream, original, "ENABLED"))
            {
                await EnableAsync(created, stop).ConfigureAwait(false);
            }
            else if (Has(there, created.Name, "DISABLED") && !Has(upstream, original, "DISABLED"))
            {
                _manualSteps.Add($"Not enabled: {created}. Enable it if it ran on the source's primary.");
            }
        }

        static bool Has(List<string[]> events, TableName name, string status) => events.Exists(row => row[2].Is(status)
            && $"{new TableName(row[0], row[1])}".Equals($"{name}", StringComparison.OrdinalIgnoreCase));
    }

    /// <summary>Drops the triggers and events that a cutover creates, since the task cannot run beside them.</summary>
    /// <returns>What was done, as sentences.</returns>
    public async Task<List<string>> DropAsync(CancellationToken stop)
    {
        SchemaObjects objects = await FindAsync(stop).ConfigureAwait(false);
        List<string> sentences = [];
        foreach (MissingObject created in objects.Programs.Select(one => one.Object).Except(objects.Missing)
            .Where(one => one is { Kind: ObjectKind.Trigger or ObjectKind.Event, Problem: null }))
        {
            string sql = $"DROP {created.Kind.ToString().ToUpperInvariant()} IF EXISTS {created.Name}";
            await task.Servers.Target.QueryAsync(sql, stop).ConfigureAwait(false);
            sentences.Add($"Dropped {created} in the target.");
        }

        return sentences;
    }

    // The cutover cannot be abandoned any more, so a refusal must not keep it from ending.
    private async Task EnableAsync(MissingObject created, CancellationToken stop)
    {
        MissingObject enabling = created with { Sql = ObjectText.Enabling(created.Sql, created.Name) };
        if (await TryExecuteAsync(enabling, stop).ConfigureAwait(false) is { } refusal)
        {
            _manualSteps.Add($"Not enabled: {created}. {refusal}");
        }
        else
        {
            cutover.Report($"   Enabled {created}.");
        }
    }

    /// <returns>The target's refusal; null if there is none.</returns>
    private async Task<string?> TryExecuteAsync(MissingObject statement, CancellationToken stop)
    {
        try
        {
            foreach (string warning in await statement.CreateAsync(task.Servers.Target, stop).ConfigureAwait(false))
            {
                _manualSteps.Add($"{warning}. Create that account in the target: {statement} needs it.");
            }

            return null;
        }
        catch (RunnerException refused) when (ComparedServer.IsRefusal(refused))
        {
            return refused.Reason;
        }
    }
}
