using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Configuration.Rules;
using ActorOrchestrator.DataMigration.Configuration.Secrets;
using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.DataMigration.MySql.Connecting;
using ActorOrchestrator.DataMigration.MySql.Target;
using ActorOrchestrator.DataMigration.Workers.Running;
using ActorOrchestrator.MySql.Sources;
using MySqlConnector;

namespace ActorOrchestrator.DataMigration.MySql.Checking;

/// <summary>Connects to the servers of a task and checks them, as <c>ao task check</c> does. It writes nothing,
/// unless <see cref="CreatesProbeTable"/> is set.</summary>
public sealed class MySqlCheck
{
    /// <summary>Decrypts the passwords of sources that were read from the store.</summary>
    /// <value>The default is null: the secret that <c>AO_SECRET_KEY_FILE</c> names, or else the user's own.</value>
    public SecretKey? SecretKey { get; init; }

    /// <summary>
    /// Whether the task will discard its checkpoints. Otherwise <c>meta</c>, the full copy and shard compatibility are
    /// checked only where the target has no checkpoint.
    /// </summary>
    /// <value>The default is false.</value>
    public bool RemoveMeta { get; init; }

    /// <summary>
    /// Whether a check that has found no error also tries cascades, CHECK constraints and tables without a key on
    /// the target, as far as the task needs them. It creates and drops the table <c>ao_probe</c> in the meta schema,
    /// and creates that schema if it is missing. <c>ao task start</c> does this.
    /// </summary>
    /// <value>The default is false.</value>
    public bool CreatesProbeTable { get; init; }

    /// <summary>Only these sources are visited; none means all.</summary>
    internal ImmutableArray<string> Only { get; init; } = [];

    /// <inheritdoc cref="CheckReport.IsRollback"/>
    internal bool IsRollback { get; init; }

    /// <summary>The sources that have the task already.</summary>
    internal ImmutableArray<string> Running { get; init; } = [];

    /// <summary>For an update: the subtasks that it replaces, as far as they have a full copy or have moved rows.
    /// </summary>
    internal ImmutableArray<SubtaskConfig> Replaced { get; init; } = [];

    /// <summary>Checks one server after the other. A login may take 15 seconds, and each query a minute.</summary>
    /// <param name="task">The task.</param>
    /// <param name="sources">At least the sources that the task names.</param>
    /// <param name="cancellationToken">Cancels the check.</param>
    /// <returns>Errors, then warnings; ten of a kind at most. An unreachable server is a finding, too.</returns>
    public async Task<ImmutableArray<CheckFinding>> RunAsync(
        TaskConfig task, IEnumerable<SourceConfig> sources, CancellationToken cancellationToken = default) =>
        (await ReportAsync(task, sources, cancellationToken).ConfigureAwait(false)).Findings;

    /// <summary>The same, with the tables of the sources.</summary>
    internal async Task<CheckReport> ReportAsync(
        TaskConfig task, IEnumerable<SourceConfig> sources, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(task);
        ArgumentNullException.ThrowIfNull(sources);
        ILookup<string, SourceConfig> known = sources.ToLookup(source => source.SourceId, StringComparer.Ordinal);
        ImmutableHashSet<string> ignored = CheckItems.Ignored(task);
        var report = new CheckReport(ignored) { IsRollback = IsRollback };
        foreach (ConfigError error in TaskCheck.Run(task, id => known[id].FirstOrDefault()))
        {
            report.Error(error.Code, "", $"{error.Message} {error.Fix}");
        }

        try
        {
            // A stored task may have a rule that is refused today, and its tables can still be listed.
            if (report.Findings.All(one => one.Code is WithholdingRules.Code)
                && !ignored.Contains(CheckItems.Everything))
            {
                SubtaskConfig[] subtasks =
                [
                    .. TaskSplitter.Split(task, id => known[id].First())
                        .Select(subtask => StoredSecrets.Decrypted(subtask, KeyFor(subtask))),
                ];
                await CheckAsync(task, subtasks, report, cancellationToken).ConfigureAwait(false);
                new RuleCheck(task, report.Sources, report).Run();
                CheckAdded(report);
            }
        }
        catch (RunnerException failure)
        {
            report.Error(failure.Code, "", Remedy.WithNames(failure.Reason, task.Name));
        }
        catch (RouteException conflict)
        {
            report.Error(RouteException.Code, "", conflict.Reason);
        }

        return report;
    }

    private static async Task<List<MovedTable>> CheckSourceAsync(
        CheckedServer server, SubtaskConfig subtask, bool isNew, CheckReport report, CancellationToken stop)
    {
        List<MovedTable> tables =
            await new TableCheck(server, subtask, isNew, report).RunAsync(stop).ConfigureAwait(false);
        if (subtask.Mode is TaskMode.All or TaskMode.Incremental)
        {
            await new BinlogCheck(server, subtask, report).RunAsync(tables, isNew, stop).ConfigureAwait(false);
        }

        return tables;
    }

    private static async Task<ReplicationFilter?> FindReturnAsync(
        CheckedServer source, CheckedServer target, CancellationToken stop)
    {
        try
        {
            return await OwnWrites.FindReturnAsync(target.QueryAsync, source.Connection, stop).ConfigureAwait(false);
        }
        catch (MySqlException refusal) when (ServerErrors.IsRefusal(refusal))
        {
            // FeatureCheck reports a target that has no named locks, and no worker can write there.
            return null;
        }
    }

    // A file's own passwords need no key, so its check must not depend on one.
    private SecretKey? KeyFor(SubtaskConfig subtask)
    {
        bool isEncrypted = StoredSecrets.SecretsOf(subtask.From.Server)
            .Concat(StoredSecrets.SecretsOf(subtask.To.Server)).Any(secret => secret.KeyId is not null);
        return SecretKey ?? (isEncrypted ? SecretKey.OfCluster(() => null) : null);
    }

    private void CheckAdded(CheckReport report)
    {
        foreach (SubtaskConfig earlier in Replaced)
        {
            if (report.Sources.TryGetValue(earlier.Source, out RoutedTables? source)
                && source.AddedSince(earlier).ToArray() is [_, ..] added)
            {
                report.Warn(
                    "AO-CHK-4833", "",
                    $"Source {earlier.Source}: the update adds {AddedTables.List(added)}. "
                    + AddedTables.Advice(earlier));
            }
        }
    }

    private async Task CheckAsync(TaskConfig task, SubtaskConfig[] subtasks, CheckReport report, CancellationToken stop)
    {
        var restart = new RestartCheck(report);
        List<MovedTable>? tables = null;
        if (subtasks[0].To.Server is { } login)
        {
            await CheckedServer.VisitAsync("The target", login, report, WithTargetAsync, stop).ConfigureAwait(false);
        }

        if (tables is null)
        {
            await SourcesAsync([with(StringComparer.Ordinal), .. Running.Where(_ => !RemoveMeta)], target: null)
                .ConfigureAwait(false);
        }

        async Task WithTargetAsync(CheckedServer server)
        {
            var target = new TargetCheck(server, task, report);
            HashSet<string> started = RemoveMeta
                ? [with(StringComparer.Ordinal)]
                : [with(StringComparer.Ordinal), .. await target.StartedAsync(stop).ConfigureAwait(false)];
            foreach (string source in Running.Where(source => !RemoveMeta && !started.Contains(source)))
            {
                report.Warn(
                    "AO-CHK-4809", CheckItems.MetaPosition,
                    $"The target has no checkpoint for {source}, so the task starts over there. If this is a different "
                    + $"server than before, copy the tables and {Quoted.Write(task.MetaSchema)} to it first.");
            }

            IEnumerable<SubtaskConfig> restarted =
                subtasks.Where(one => started.Contains(one.Source) && !Running.Any(one.Source.Is));
            await restart.ReadTargetAsync(server, restarted, stop).ConfigureAwait(false);
            tables = await SourcesAsync(started, server).ConfigureAwait(false);
            List<MovedTable> written = task.TaskMode is TaskMode.Dump ? [] : tables;
            target.CheckAccess(written, started.Count is 0);
            MovedTable[] missing =
                await target.CheckTablesAsync(written, started.Count is 0, stop).ConfigureAwait(false);
            if (started.Count is 0 && task.TaskMode is not TaskMode.Dump)
            {
                await target.CheckContentsAsync(tables, stop).ConfigureAwait(false);
            }

            await new FeatureCheck(server, task, written, missing, report).RunAsync(CreatesProbeTable, stop)
                .ConfigureAwait(false);
        }

        async Task<List<MovedTable>> SourcesAsync(HashSet<string> started, CheckedServer? target)
        {
            var all = new List<MovedTable>();
            List<(SubtaskConfig Subtask, ReplicationFilter Returning)> onTarget = [];
            foreach (SubtaskConfig one in subtasks.Where(one => Only.IsEmpty || Only.Any(one.Source.Is)))
            {
                if (one.From.Server is { } source)
                {
                    bool isNew = !started.Contains(one.Source);
                    await CheckedServer.VisitAsync(
                        $"Source {one.Source}", source, report,
                        async server =>
                        {
                            await restart.CheckSourceAsync(server, one, stop).ConfigureAwait(false);
                            all.AddRange(
                                await CheckSourceAsync(server, one, isNew, report, stop).ConfigureAwait(false));
                            if (target is not null && OwnWrites.CanLoop(one)
                                && await FindReturnAsync(server, target, stop).ConfigureAwait(false) is { } returning)
                            {
                                onTarget.Add((one, returning));
                            }
                        },
                        stop).ConfigureAwait(false);
                }
            }

            foreach (string loop in onTarget
                .Select(one => OwnWrites.FindLoop(one.Subtask, all.Select(table => table.Target), one.Returning))
                .OfType<string>())
            {
                report.Error(OwnWrites.Code, "", loop);
            }

            // Shards of a running task differ for as long as a DDL waits.
            ShardCheck.Run(task, all.Where(table => !started.Contains(table.Source)), report);
            await new SharedTableCheck(subtasks, report)
                .RunAsync(all.Where(table => !started.Contains(table.Source)), stop).ConfigureAwait(false);
            return all;
        }
    }
}
