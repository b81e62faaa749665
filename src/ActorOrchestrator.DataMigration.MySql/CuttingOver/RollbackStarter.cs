using ActorOrchestrator.DataMigration.Commands;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.MySql.Verifying;
using ActorOrchestrator.DataMigration.Scheduling;
using ActorOrchestrator.MySql.Connecting;

namespace ActorOrchestrator.DataMigration.MySql.CuttingOver;

/// <summary>Prepares the former sources for the rollback tasks, and starts those. Each step can be repeated.</summary>
/// <remarks>
/// The former sources keep <c>read_only</c>, and the tasks write through it by privilege. The migration task is marked
/// and paused by now, so no row travels in a loop. It is removed only afterwards, because an interrupted cutover is
/// continued from its record.
/// </remarks>
internal sealed class RollbackStarter(
    MigrationClient client, ConnectedTask task, SourceTopology topology, TaskCutover cutover, RollbackFiles files)
{
    /// <summary>What would keep <see cref="StartAsync"/> from working, and what to do about it.</summary>
    public async Task<ImmutableArray<string>> FindObstaclesAsync(SchemaObjects objects, CancellationToken stop)
    {
        List<string> obstacles =
            [.. FindInCluster(await client.ReadAsync(stop).ConfigureAwait(false)), .. objects.Blind];
        foreach (ComparedSource source in task.Servers.Sources)
        {
            SourceServer primary = topology.PrimaryOf(source);
            if (topology.MayBeReplica(primary))
            {
                obstacles.Add($"The rollback task has no single primary to write to: {primary.Name} may be a replica.");
            }

            obstacles.AddRange(
                await FindMissingPrivilegesAsync(primary, WritersOf(source, objects), stop).ConfigureAwait(false));
        }

        foreach (SourceServer primary in topology.Primaries)
        {
            if (await primary.AccessAsync(stop).ConfigureAwait(false) is WriteAccess.None)
            {
                obstacles.Add(primary.SuperReadOnlyAdvice);
            }
        }

        obstacles.AddRange(
            from program in objects.Originals
            where IsWriter(program) && !HasCopy(program, objects, countsPlanned: !cutover.SkipObjects)
            select NoCopy(program));
        return [.. obstacles.Distinct(StringComparer.Ordinal)];
    }

    /// <returns>The names of the tasks, which have caught up.</returns>
    public async Task<ImmutableArray<string>> StartAsync(
        SchemaObjects objects, TaskWaiter waiter, CancellationToken stop)
    {
        await task.StoreAsync(task.Record with { Cutover = task.Record.Cutover! with { StartsRollback = true } }, stop)
            .ConfigureAwait(false);
        SourceConfig target = files.Source;
        MigrationPicture cluster = await client.ReadAsync(stop).ConfigureAwait(false);
        if (cluster.View.Source(target.SourceId) is null)
        {
            await cutover.SendAsync(new MigrationCommand.AddSource(target), stop).ConfigureAwait(false);
        }

        string unserved = $"Waiting for a worker to serve the source {target.SourceId}.";
        await waiter.UntilAsync(unserved, WhyUnservedAsync, stop).ConfigureAwait(false);
        List<string> names = [];
        foreach (ComparedSource source in task.Servers.Sources)
        {
            await DropWritersAsync(source, objects, waiter, stop).ConfigureAwait(false);
            TaskConfig config = files.TaskOf(source);
            if (!HasTask(cluster, config.Name))
            {
                // The checkpoint of an earlier rollback task of this name would take precedence over the position.
                await cutover.SendAsync(new MigrationCommand.StartTask(config, RemoveMeta: true), stop)
                    .ConfigureAwait(false);
                cutover.Report($"   Started the rollback task {config.Name}.");
            }

            names.Add(config.Name);
        }

        foreach (string name in names)
        {
            cutover.Report($"   Waiting until task {name} has caught up.");
            await client.WaitAsync(name, TaskGoal.CaughtUp, cutover.Timeout, progress: null, stop)
                .ConfigureAwait(false);
        }

        return [.. names];

        async Task<string?> WhyUnservedAsync(CancellationToken token)
        {
            MigrationPicture now = await client.ReadAsync(token).ConfigureAwait(false);
            return now.View.Source(target.SourceId)?.Bound is null ? unserved : null;
        }
    }

    private static bool HasTask(MigrationPicture cluster, string name) =>
        cluster.Tasks.Any(other => other.Name.Equals(name, StringComparison.Ordinal));

    /// <summary>The replicated rows include what the target's triggers and events have written.</summary>
    private static bool IsWriter(MovedProgram program) => program.Object.Kind is ObjectKind.Trigger or ObjectKind.Event;

    /// <summary>The triggers and events of a source, with their names and texts there.</summary>
    private static MissingObject[] WritersOf(ComparedSource source, SchemaObjects objects) =>
        [.. objects.Originals.Where(program => program.Source == source && IsWriter(program)).Select(OriginalOf)];

    private static MissingObject OriginalOf(MovedProgram program) =>
        new(program.Object.Kind, program.Original, program.Text?.Sql ?? "");

    /// <summary>Whether the target has the same text, from which a cutover back creates the object again.</summary>
    private static bool HasCopy(MovedProgram program, SchemaObjects objects, bool countsPlanned)
    {
        MissingObject copy = objects.Programs.Select(merged => merged.Object)
            .First(merged => merged.Kind == program.Object.Kind && merged.Name == program.Object.Name);
        return copy.Problem is null && !objects.DifferingTexts.ContainsKey(copy)
            && (countsPlanned || !objects.Missing.Contains(copy));
    }

    private static string NoCopy(MovedProgram program) =>
        $"Starting the rollback task would drop {OriginalOf(program)} on the {program.Source.Server.Name}, and the "
        + "target gets no exact copy of it.";

    private static bool HasRoom(WorkerView worker) =>
        worker is { IsOnline: true, Relay: "", Plan: { Cordon: false, Drain: false } } && worker.Used < worker.Capacity;

    private IEnumerable<string> FindInCluster(MigrationPicture cluster)
    {
        SourceConfig wanted = files.Source;
        SourceView? existing = cluster.View.Source(wanted.SourceId);
        bool isUsable = existing?.Config is { Enable: true, Filters: [], From.Server: { } login }
            && login.Address.Is(wanted.From.Server!.Address) && login.User.Is(wanted.From.Server.User);
        if (existing is not null && !isUsable)
        {
            yield return $"The rollback task needs the source id {wanted.SourceId}, which has another configuration. "
                + $"Run `ao source remove {ShellWord.Of(wanted.SourceId)}`.";
        }
        else if (existing?.Bound is null && !cluster.View.Workers.Any(HasRoom))
        {
            yield return "No worker has free capacity for the source of the rollback task. Start another `ao node`, "
                + "or restart one with a higher --capacity.";
        }

        bool mayBeStarted = task.Record.Cutover is { StartsRollback: true };
        foreach (string name in task.Servers.Sources.Select(source => files.TaskOf(source).Name))
        {
            if (!mayBeStarted && HasTask(cluster, name))
            {
                yield return $"The rollback task needs the name {name}, which another task has.";
            }
        }
    }

    private async Task<List<string>> FindMissingPrivilegesAsync(
        SourceServer primary, MissingObject[] writers, CancellationToken stop)
    {
        ComparedServer server = primary.Connection;
        Grants grants = await server.GrantsAsync(stop).ConfigureAwait(false);
        List<string[]> rows = await server
            .QueryAsync("SELECT CURRENT_USER(),@@log_bin AND NOT @@log_bin_trust_function_creators", stop)
            .ConfigureAwait(false);
        (string account, bool triggersNeedSuper) = (Grants.AccountOf(rows[0][0]), rows[0][1] is "1");
        bool staysWritable = cutover is { SourcesClosed: true, SetReadOnly: false }
            && await primary.AccessAsync(stop).ConfigureAwait(false) is WriteAccess.All;
        List<string> missing = [];
        if (!staysWritable && !primary.ReadOnlyOverrides.Any(privilege => grants.Has(privilege)))
        {
            missing.Add($"The rollback task has to write to {primary.Name} while read_only is on. Run there: GRANT "
                + $"{primary.ReadOnlyOverrides[0]} ON *.* TO {account};");
        }

        if (triggersNeedSuper && !grants.Has("SUPER") && writers.Any(writer => writer.Kind is ObjectKind.Trigger))
        {
            missing.Add($"The account may not drop triggers on {primary.Name}. Run there: SET GLOBAL "
                + "log_bin_trust_function_creators = 1;");
        }

        if (!server.Profile.IsMariaDb && server.Profile.Version >= new Version(8, 0, 16) && !grants.Has("SYSTEM_USER")
            && await ObjectPrivileges.HasSystemDefinerAsync(server, writers, stop).ConfigureAwait(false))
        {
            missing.Add($"The account may not drop the triggers and events of a system account on {primary.Name}. "
                + $"Run there: GRANT SYSTEM_USER ON *.* TO {account};");
        }

        return missing;
    }

    private async Task DropWritersAsync(
        ComparedSource source, SchemaObjects objects, TaskWaiter waiter, CancellationToken stop)
    {
        SourceServer primary = topology.PrimaryOf(source);
        foreach (MovedProgram program in objects.Originals.Where(one => one.Source == source && IsWriter(one)))
        {
            if (!HasCopy(program, objects, countsPlanned: false))
            {
                throw new MigrationException(CutoverRunner.RefusedCode, NoCopy(program));
            }

            MissingObject original = OriginalOf(program);
            string sql = $"DROP {original.Kind.ToString().ToUpperInvariant()} IF EXISTS {original.Name}";
            await waiter.UntilAsync(
                $"An open transaction on {primary.Name} keeps {original} from being dropped.",
                async token =>
                {
                    await primary.Connection.QueryAsync(sql, token).ConfigureAwait(false);
                    return null;
                },
                stop).ConfigureAwait(false);
            cutover.Report($"   Dropped {original} on {primary.Name}.");
        }
    }
}
