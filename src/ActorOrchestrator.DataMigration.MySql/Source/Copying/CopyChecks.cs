using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.MySql.Events;
using ActorOrchestrator.MySql.Positions;
using ActorOrchestrator.MySql.Servers;
using MySqlConnector;

namespace ActorOrchestrator.DataMigration.MySql.Source.Copying;

/// <summary>Makes sure that a copy and the log behind its place add up to the upstream tables.</summary>
internal static class CopyChecks
{
    /// <summary>Checks that the definitions just read are those of the place, and that no XA transaction was prepared
    /// there: its rows would be neither in the snapshot nor in the log behind it.</summary>
    /// <returns>How many transactions the log has behind the place.</returns>
    public static async Task<long> AfterSnapshotAsync(
        SourceScope scope, MySqlConnection control, BinlogCheckpoint place, CancellationToken stop)
    {
        // Without the privilege such a transaction stops the subtask when it commits.
        bool wasPrepared = await control.RunIfAllowedAsync("XA RECOVER", stop).ConfigureAwait(false) is [_, ..];
        HashSet<string> started = new(StringComparer.Ordinal);
        long transactions = 0;
        await foreach (BinlogEvent next in scope.ScanAsync(place, stop).ConfigureAwait(false))
        {
            transactions += next is CommitEvent ? 1 : 0;
            wasPrepared |= next is XaEvent xa && started.Add(xa.Xid) && xa.Step is XaStep.Commit;
            if (next is QueryEvent query && new LoggedStatement(query) is { ChangesTables: true } statement
                && statement.Tables.Any(scope.Moves))
            {
                throw CopyJob.Restart($"a DDL changed {statement.Tables.First(scope.Moves)} as it began");
            }
        }

        return wasPrepared
            ? throw CopyJob.Restart("an XA transaction was prepared and not yet decided; XA RECOVER lists them")
            : transactions;
    }

    /// <summary>Repeating changes only leads to the right rows if each names its row and brings all of it.</summary>
    public static void ForSafeMode(
        SourceScope scope, ServerProfile facts, IReadOnlyDictionary<TableName, TableDefinition> tables,
        string? obstacle)
    {
        string? why = !facts.HasGtids ? "gtid_mode is not ON"
            : !facts.HasFullRows ? "binlog_row_image is not FULL"
            : tables.Where(table => table.Value.KeyNames.IsEmpty)
                .Select(table => $"{table.Key} has no primary key").FirstOrDefault();

        // A repeated delete that finds no parent does not cascade to the children that another connection has read.
        why ??= tables.Where(table => !facts.LogsCascades && !scope.Config.Settings.AllowCascades
                && table.Value.Schema.ForeignKeys.Any(key => key.Cascades))
            .Select(table => $"a foreign key changes rows of {table.Key}").FirstOrDefault();
        if (why is not null)
        {
            throw obstacle is null
                ? UpstreamSnapshot.NeedsLock(scope, why)
                : WriterLock.Blocked(scope, $"{obstacle}. It cannot do without, because {why}");
        }

        scope.Warn($"The full copy was made without a lock{(obstacle is null ? "" : $", because {obstacle}")}. The "
            + "changes of its first moments are applied in safe mode.");
    }

    /// <summary>A snapshot does not notice every DDL: not two tables that swap their names, for one.</summary>
    public static async Task AfterReadingAsync(
        SourceScope scope, BinlogCheckpoint place, IReadOnlyList<TableChunk> chunks, CancellationToken stop)
    {
        await foreach (BinlogEvent next in scope.ScanAsync(place, stop).ConfigureAwait(false))
        {
            if (next is QueryEvent query && new LoggedStatement(query) is { ChangesTables: true } statement
                && chunks.FirstOrDefault(chunk => statement.Touches(chunk.Table.Name)
                    && query.Position.CompareTo(chunk.ReadBefore) <= 0) is { } late)
            {
                throw CopyJob.Restart($"a DDL changed {late.Table.Name} before it was read");
            }
        }
    }
}
