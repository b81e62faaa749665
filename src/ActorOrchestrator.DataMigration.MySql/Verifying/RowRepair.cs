using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.DataMigration.MySql.Target;

namespace ActorOrchestrator.DataMigration.MySql.Verifying;

/// <summary>Copies the rows of keys that differ once more (decision 0029).</summary>
/// <remarks>It holds the lock of the subtasks' checkpoints, with which each of their batches begins, and under it reads
/// the sources' rows again. Only a key that still has the rows that the task had got to is written. So each earlier
/// change of it is in the target already, and each later one comes after the repair.</remarks>
internal sealed class RowRepair(TableReader reader, TaskProgress progress)
{
    /// <summary>The workers wait for each transaction.</summary>
    private const int KeysOfTransaction = 100;

    private readonly ComparedTable _table = reader.Table;

    /// <summary>Why the target has refused a row; null if it has not.</summary>
    public string? Refusal { get; private set; }

    private ComparedServer Target => _table.Target.Server;

    /// <summary>What it has achieved is known only by comparing again.</summary>
    public async Task RunAsync(IEnumerable<Difference> differences, CancellationToken stop)
    {
        // A row may need a unique value that another wrong row has, so extra rows go first, and the refused ones are
        // tried once more, together.
        List<Difference> refused = [];
        foreach (Difference[] some in differences.OrderBy(one => !one.IsExtra).Chunk(KeysOfTransaction))
        {
            if (await TryWriteAsync(some, stop).ConfigureAwait(false) is null)
            {
                continue;
            }

            foreach (Difference one in some)
            {
                if (await TryWriteAsync([one], stop).ConfigureAwait(false) is not null)
                {
                    refused.Add(one);
                }
            }
        }

        Refusal = refused is [] ? null : await TryWriteAsync([.. refused], stop).ConfigureAwait(false);
    }

    /// <summary>Writes keys in one transaction, so that their rows can exchange unique values.</summary>
    /// <returns>The server's refusal; null for none.</returns>
    public async Task<string?> TryWriteAsync(Difference[] differences, CancellationToken stop)
    {
        try
        {
            string fence = progress.FenceSql(_table.Shards.Select(shard => shard.Source));
            await Target.QueryAsync($"SET foreign_key_checks=0;BEGIN;{fence}", stop).ConfigureAwait(false);
            foreach (string statement in await StatementsAsync(differences, stop).ConfigureAwait(false))
            {
                await Target.QueryAsync(statement, stop).ConfigureAwait(false);
            }

            await Target.QueryAsync($"COMMIT;SET sql_mode={ComparedServer.Mode}", stop).ConfigureAwait(false);
            return null;
        }
        catch (RunnerException refusal) when (ComparedServer.IsRefusal(refusal))
        {
            // After any other failure the connection is closed, which ends the transaction too.
            await Target.QueryAsync($"ROLLBACK;SET sql_mode={ComparedServer.Mode}", stop).ConfigureAwait(false);
            return refusal.Reason;
        }
    }

    private async Task<List<string>> StatementsAsync(Difference[] differences, CancellationToken stop)
    {
        string[] keys = [.. differences.Select(one => one.Key)];
        TableSql sql = reader.Sql;
        IEnumerable<object[]> rows = await reader
            .AskSourcesAsync(side => sql.Values(side, sql.WithKeys(side, keys)), stop).ConfigureAwait(false);
        ILookup<string, object[]> values = rows.ToLookup(row => ComparedServer.TextOf(row[0]), StringComparer.Ordinal);
        Dictionary<string, KeyRows> now = await reader.SourceRowsAsync(keys, stop).ConfigureAwait(false);
        Difference[] still = [.. differences.Where(one => one.TakesLatest
            || (now.GetValueOrDefault(one.Key) == one.Source && values[one.Key].Count() == one.Source.Count))];

        // An update keeps the values in the columns that only the target has.
        bool hasMore = _table.Target.Columns.Any(column => !column.IsGenerated && _table.Column(column.Name) is null);
        ILookup<bool, Difference> isUpdated =
            still.ToLookup(one => hasMore && one is { Source.Count: 1, Target.Count: 1 });
        string[] deleted = [.. isUpdated[false].Where(one => !one.IsMissing).Select(one => one.Key)];
        string table = $"{_table.Target.Name}";
        return
        [
            .. deleted is [] ? [] : new[] { $"DELETE FROM {table} WHERE {sql.WithKeys(_table.TargetSide, deleted)}" },
            .. from one in isUpdated[true]
               select Write($"UPDATE {table}", values[one.Key].First())
                   + $" WHERE {sql.WithKeys(_table.TargetSide, [one.Key])}",
            .. isUpdated[false].SelectMany(one => values[one.Key]).Select(row => Write($"INSERT INTO {table}", row)),
        ];
    }

    private string Write(string verb, object[] row)
    {
        (ComparedColumn Column, byte[]? Form)[] cells =
        [
            .. _table.Columns.Select((column, at) => (column, row[at + 1] as byte[]))
                .Where(cell => !cell.column.Target.IsGenerated),
        ];

        // Strict mode refuses the error value of an ENUM.
        bool isLenient = cells.Any(cell => cell is { Column.Target.Type.Family: ColumnFamily.Enum, Form: [] });
        return $"SET sql_mode={(isLenient ? ServerTraits.LenientMode : ServerTraits.StrictMode)};{verb} SET "
            + string.Join(',', cells.Select(cell => $"{cell.Column.Target.Sql}={cell.Column.Value(cell.Form)}"));
    }
}
