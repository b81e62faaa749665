using System.Security.Cryptography;
using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.MySql.Target;
using ActorOrchestrator.DataMigration.MySql.Target.Meta;

namespace ActorOrchestrator.DataMigration.MySql.Verifying;

/// <summary>Lets a task skip, for a while, the changes that a damaged target rejects (decision 0047).</summary>
/// <remarks>A skipped change can leave wrong rows in its table and in the tables that its cascades reach. So a table
/// gets a permit only if the repair can fix all of those, and its mark is cleared only after all of them were
/// compared, by a comparison that began after the last skipped change.</remarks>
internal sealed class RepairPermits(TaskServers servers, TaskProgress progress, Func<TableName, string?> whyShared)
{
    /// <summary>A pass is repeated only for tables whose damaged rows were changed again during it.</summary>
    private const int MaxRepeats = 5;

    private readonly RepairMarks _marks = new(servers.Sources[0].Config);
    private readonly string _lock = $"ao:repair:{RandomNumberGenerator.GetHexString(32)}";
    private readonly HashSet<(TableName Parent, TableName Child)> _cascades = [];
    private Dictionary<TableName, SkipPermit> _permits = [];

    /// <summary>The skipped changes of each table when its latest comparison began.</summary>
    private Dictionary<TableName, long> _covered = [];

    /// <summary>Whether the task now skips all rejected changes of a table.</summary>
    public bool SkipsConflicts(TableName table) => _permits.GetValueOrDefault(table) is SkipPermit.Conflicts;

    /// <summary>The number of skipped changes in each table that has any.</summary>
    public async Task<Dictionary<TableName, long>> SkippedAsync(CancellationToken stop)
    {
        try
        {
            List<string[]> rows = await servers.Target.QueryAsync(_marks.SkippedSql, stop).ConfigureAwait(false);
            return rows.ToDictionary(row => new TableName(row[0], row[1]), row => TargetSession.Number(row[2]));
        }
        catch (RunnerException noTable) when (ComparedServer.IsOutdated(noTable))
        {
            return [];
        }
    }

    /// <summary>Issues the permits. They last until <see cref="CloseAsync"/>, or until the connection ends.</summary>
    /// <param name="chosen">The target tables to repair; empty for all.</param>
    /// <param name="stop">Cancels the queries.</param>
    public async Task OpenAsync(IReadOnlyList<TableName> chosen, CancellationToken stop)
    {
        await ReadCascadesAsync(stop).ConfigureAwait(false);
        var own = servers.Tables.Select(table => table.Key).ToDictionary(
            name => name, name => chosen.Count is 0 || chosen.Contains(name) ? PermitOf(name) : SkipPermit.None);
        _permits = own
            .Where(table => ChildrenOf(table.Key).All(child => own[child] is SkipPermit.Conflicts)).ToDictionary();
        if (own.Values.All(permit => permit is SkipPermit.Conflicts))
        {
            // The backlog drops these tables, or renames them to any of the others.
            foreach (TableName gone in await progress.TrackedTargetsAsync(stop).ConfigureAwait(false))
            {
                _permits.TryAdd(gone, SkipPermit.Conflicts);
            }
        }

        await servers.Target.QueryAsync($"{_marks.CreateSql};DO GET_LOCK('{_lock}',0)", stop).ConfigureAwait(false);
        foreach ((TableName table, SkipPermit permit) in _permits.Where(one => one.Value is not SkipPermit.None))
        {
            await servers.Target.QueryAsync(_marks.PermitSql(table, permit, _lock), stop).ConfigureAwait(false);
        }
    }

    /// <summary>Call this when the task has caught up, just before the tables are compared.</summary>
    public async Task BeginComparisonAsync(CancellationToken stop)
    {
        // The backlog may have had DDLs.
        await servers.ListAsync(stop).ConfigureAwait(false);
        _covered = await SkippedAsync(stop).ConfigureAwait(false);
    }

    /// <summary>Repairs tables again if changes were skipped during their comparison, and ends the permits.</summary>
    /// <param name="compared">The results of the comparison.</param>
    /// <param name="repair">Compares and repairs one of those tables again.</param>
    /// <param name="stop">Cancels the repair.</param>
    /// <returns>The tables whose skipped changes are not repaired.</returns>
    public async Task<TableName[]> CloseAsync(
        IEnumerable<TableResult> compared, Func<TableName, Task<TableResult>> repair, CancellationToken stop)
    {
        var results = compared.ToDictionary(table => table.Table);
        for (int repeat = 0; repeat < MaxRepeats; repeat++)
        {
            if (!await RepeatAsync().ConfigureAwait(false))
            {
                break;
            }
        }

        _permits.Clear();

        // The fence waits for a batch that has read the permits and has not committed yet.
        await servers.Target
            .QueryAsync($"DO RELEASE_LOCK('{_lock}');BEGIN;{progress.FenceSql(servers.Sources)};COMMIT", stop)
            .ConfigureAwait(false);
        await RepeatAsync().ConfigureAwait(false);
        foreach ((TableName table, long count) in _covered)
        {
            if (AffectedBy(table).All(name => IsRepaired(results.GetValueOrDefault(name))))
            {
                await servers.Target.QueryAsync(_marks.ClearSql(table, count), stop).ConfigureAwait(false);
            }
        }

        await servers.Target.QueryAsync(_marks.DeleteUnusedSql, stop).ConfigureAwait(false);
        return [.. (await SkippedAsync(stop).ConfigureAwait(false)).Keys];

        async Task<bool> RepeatAsync()
        {
            Dictionary<TableName, long> earlier = _covered;
            _covered = await SkippedAsync(stop).ConfigureAwait(false);
            TableName[] outdated = [.. _covered.Except(earlier).SelectMany(one => AffectedBy(one.Key)).Distinct()];
            foreach (TableName table in outdated.Where(results.ContainsKey))
            {
                results[table] = await repair(table).ConfigureAwait(false);
            }

            return outdated is not [];
        }
    }

    /// <summary>Undecided keys without a gap are rows that change all the time. With a gap, the task did not catch up.
    /// A gap without rows is a table that could not be read.</summary>
    private static bool IsRepaired(TableResult? result) =>
        result is { HasWrongRows: false } and ({ Gaps.IsEmpty: true } or { Undecided: 0, Rows: > 0 });

    private SkipPermit PermitOf(TableName table)
    {
        if (RowFilters.WhyAny(servers.Tables[table]) is not null
            || servers.Tables[table].Any(shard => shard.Source.Config.Settings.Where is not null))
        {
            return SkipPermit.None;
        }

        // A row that is in the way may be there by right, and a repair deletes no extra rows of such a table.
        bool mayHaveOtherRows = (whyShared(table) ?? RowFilters.WhyMore(servers.Tables[table])) is not null;
        return mayHaveOtherRows ? SkipPermit.MissingRows : SkipPermit.Conflicts;
    }

    /// <summary>The target's foreign keys act in the backlog, and the source's by its end.</summary>
    private async Task ReadCascadesAsync(CancellationToken stop)
    {
        foreach (TableName child in servers.Tables.Select(table => table.Key))
        {
            if (await servers.FindAsync(child, stop).ConfigureAwait(false) is { } table)
            {
                _cascades.UnionWith(
                    table.Target.ForeignKeys.Where(key => key.Cascades).Select(key => ((TableName)key.Parent, child)));
                _cascades.UnionWith(
                    from shard in table.Shards
                    from key in shard.Table.ForeignKeys
                    let parent = shard.Source.Tables.TargetOf(key.Parent)
                    where key.Cascades && parent is not null
                    select (parent.Value, child));
            }
        }
    }

    /// <summary>A table that is gone may have become any other by a rename.</summary>
    private IEnumerable<TableName> AffectedBy(TableName table) => servers.Tables.Contains(table)
        ? ChildrenOf(table).Prepend(table).Where(servers.Tables.Contains)
        : servers.Tables.Select(other => other.Key);

    /// <summary>The tables that its cascades reach, at any depth.</summary>
    private HashSet<TableName> ChildrenOf(TableName table)
    {
        HashSet<TableName> found = [];
        for (var open = new Queue<TableName>([table]); open.TryDequeue(out TableName parent);)
        {
            foreach ((_, TableName child) in _cascades.Where(one => one.Parent == parent && found.Add(one.Child)))
            {
                open.Enqueue(child);
            }
        }

        return found;
    }
}
