using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.DataMigration.MySql.Verifying;

namespace ActorOrchestrator.DataMigration.MySql.CuttingOver;

/// <summary>Creates, starts and drops the objects of a cutover in its target.</summary>
internal sealed class TargetObjects(ConnectedTask task, TaskCutover cutover)
{
    private const int MaxEquivalent = 10_000;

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
        IEnumerable<string> digests =
            found.DifferingTexts.Where(one => _created.Contains(one.Key)).Select(one => one.Value);
        await RecordEquivalentAsync([.. digests], stop).ConfigureAwait(false);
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

            if (missing.Kind is ObjectKind.Check
                && await task.Servers.FindAsync(missing.Name, stop).ConfigureAwait(false) is { } table)
            {
                await RecordEquivalentAsync([.. CheckComparison.DigestsOfCreated(table, missing.Constraint)], stop)
                    .ConfigureAwait(false);
            }

            _created.Add(missing);
            cutover.Report($"   {(missing.Kind is ObjectKind.Counter ? "Raised" : "Created")} {missing}.");
        }

        return StepOutcome.Done;
    }

    /// <summary>Why the objects that were last found cannot be created as they are, as sentences.</summary>
    public async Task<ImmutableArray<string>> RehearseAsync(SourceTopology topology, CancellationToken stop)
    {
        if (cutover.SkipObjects)
        {
            return [];
        }

        ComparedServer target = task.Servers.Target;
        SchemaObjects objects = _found ?? await FindAsync(stop).ConfigureAwait(false);
        MissingObject[] creatable = [.. objects.Missing.Where(missing => missing.Problem is null)];
        List<string> obstacles =
        [
            .. await ObjectPrivileges.MissingAsync(target, creatable, stop).ConfigureAwait(false),
            .. await Rehearsal.TryObjectsAsync(target, objects, stop).ConfigureAwait(false),
            .. await new EventZones(task, topology).FindShiftsAsync(objects, stop).ConfigureAwait(false),
        ];
        return [.. obstacles.Distinct(StringComparer.Ordinal)];
    }

    /// <summary>Foresees what <see cref="EnableEventsAsync"/> will find.</summary>
    public async Task<EventFacts> CheckEventsAsync(SourceTopology topology, CancellationToken stop)
    {
        MovedProgram[] events = await EventsAsync(stop).ConfigureAwait(false);
        if (events is [])
        {
            return new EventFacts();
        }

        List<EventActivity> upstream = await ReadActivityAsync(topology, stop).ConfigureAwait(false);
        ILookup<bool, MovedProgram> byRunning = events.ToLookup(one => Runs(one, upstream));
        return new EventFacts
        {
            Obstacle = byRunning[true].Select(one => WhyTargetCannotRun(one.Object)).FirstOrDefault(),
            Dormant = [.. byRunning[false].Where(one => IsEnabled(one, upstream)).Select(one => Dormant(one.Object))],
        };
    }

    /// <summary>Enables the events that run on a source or its primary. A replica has all of them disabled.</summary>
    public async Task EnableEventsAsync(SourceTopology topology, CancellationToken stop)
    {
        MovedProgram[] events = await EventsAsync(stop).ConfigureAwait(false);
        if (events is [])
        {
            return;
        }

        List<EventActivity> upstream = await ReadActivityAsync(topology, stop).ConfigureAwait(false);
        if (Array.Find(events, one => Runs(one, upstream)) is { } running
            && WhyTargetCannotRun(running.Object) is { } obstacle)
        {
            _manualSteps.Add(obstacle);
        }

        if (cutover.SkipObjects)
        {
            return;
        }

        EventActivity there = await EventActivity.ReadAsync(task.Servers.Target, stop).ConfigureAwait(false);
        foreach (MovedProgram one in events.Where(one => there.IsDisabled(one.Object.Name)))
        {
            if (Runs(one, upstream))
            {
                await EnableAsync(one.Object, stop).ConfigureAwait(false);
            }
            else if (IsEnabled(one, upstream))
            {
                _manualSteps.Add(Dormant(one.Object));
            }
            else if (!upstream.Exists(server => server.IsDisabled(one.Original)))
            {
                _manualSteps.Add($"Not enabled: {one.Object}. Enable it if it ran on the source's primary.");
            }
        }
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

    private static bool Runs(MovedProgram one, List<EventActivity> upstream) =>
        upstream.Exists(server => server.Runs(one.Original));

    private static bool IsEnabled(MovedProgram one, List<EventActivity> upstream) =>
        upstream.Exists(server => server.IsEnabled(one.Original));

    private static string Dormant(MissingObject one) =>
        $"Not enabled: {one}. It does not run on the source, whose event_scheduler is off. If it should run in the "
        + $"target, run there after the cutover: ALTER EVENT {one.Name} ENABLE;";

    private static async Task<List<EventActivity>> ReadActivityAsync(SourceTopology topology, CancellationToken stop)
    {
        List<EventActivity> servers = [];
        foreach (SourceServer server in topology.Servers)
        {
            servers.Add(await EventActivity.ReadAsync(server.Connection, stop).ConfigureAwait(false));
        }

        return servers;
    }

    private async Task RecordEquivalentAsync(string[] digests, CancellationToken stop)
    {
        if (digests is not [])
        {
            ImmutableArray<string> all = [.. task.Record.EquivalentObjects.Union(digests, StringComparer.Ordinal)];
            await task.StoreAsync(task.Record with { EquivalentObjects = [.. all.TakeLast(MaxEquivalent)] }, stop)
                .ConfigureAwait(false);
        }
    }

    private async Task<MovedProgram[]> EventsAsync(CancellationToken stop) =>
    [
        .. (_found ?? await FindAsync(stop).ConfigureAwait(false)).Programs
            .Where(one => one.Object is { Kind: ObjectKind.Event, Problem: null }),
    ];

    private string? WhyTargetCannotRun(MissingObject running)
    {
        ComparedServer target = task.Servers.Target;
        string scheduler = target.Profile["event_scheduler"];
        if (scheduler is "ON" || !target.Traits.HasStoredPrograms)
        {
            return null;
        }

        string remedy = (scheduler, target.Profile.IsRds) switch
        {
            (_, true) => "Set it to ON in the parameter group.",
            ("DISABLED", _) => "Set it to ON in the option file, and restart the target.",
            _ => "Set it to ON in the option file, and run there: SET GLOBAL event_scheduler = ON;",
        };
        return $"The source runs events, such as {running}, but the target's event_scheduler is {scheduler}. {remedy}";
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
