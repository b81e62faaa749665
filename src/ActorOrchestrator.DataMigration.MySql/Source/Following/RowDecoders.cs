using System.Globalization;
using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.MySql.Rows;

namespace ActorOrchestrator.DataMigration.MySql.Source.Following;

/// <summary>Finds the decoder for logged rows, after checking that they have the columns that the subtask tracks.
/// </summary>
internal sealed class RowDecoders(SourceScope scope, bool isMariaDb)
{
    private readonly Dictionary<TableName, RowDecoder> _decoders = [];
    private readonly HashSet<TableName> _sequences = [];

    /// <returns>Null if the rows can be skipped.</returns>
    /// <exception cref="RunnerException">AO-SRC-4613, or the table is not tracked.</exception>
    public async ValueTask<RowDecoder?> FindAsync(
        TableName table, TableMap map, LogCursor cursor, CancellationToken stop)
    {
        if (_decoders.Count + _sequences.Count >= SourceLimits.CachedMax)
        {
            _decoders.Clear();
            _sequences.Clear();
        }

        TableDefinition? definition;
        try
        {
            definition = scope.Tracker.Find(table, cursor.RunEnd);
        }
        catch (RunnerException untracked)
            when (untracked.Unknown is not null && isMariaDb && LoggedColumns.LookLikeSequence(map))
        {
            // MariaDB logs the state of a sequence as a row.
            if (!_sequences.Contains(table)
                && await CountAsync("TABLES", "TABLE_TYPE <> 'SEQUENCE'", table, stop).ConfigureAwait(false) > 0)
            {
                throw;
            }

            _sequences.Add(table);
            return null;
        }

        if (definition is null)
        {
            return null;
        }

        if (_decoders.TryGetValue(table, out RowDecoder? known) && ReferenceEquals(known.Definition, definition)
            && ReferenceEquals(known.Map, map))
        {
            return known;
        }

        return await DifferenceAsync(table, definition.Schema, map, stop).ConfigureAwait(false) is { } difference
            ? throw new RunnerException(
                "AO-SRC-4613",
                $"The rows of {table} at {cursor.Position} {difference}. A DDL was skipped or not logged. Copy "
                + $"the table again with {Remedy.Copy(table)}. Or alter the "
                + $"target's table, give the source's definition with ao dm schema set, and {scope.Resume}")
            {
                Redefined = table,
            }
            : _decoders[table] = new RowDecoder(scope, definition, map);
    }

    private async Task<string?> DifferenceAsync(
        TableName table, TableSchema schema, TableMap map, CancellationToken stop)
    {
        int extra = map.Columns.Length - schema.Columns.Length;
        if (extra < 0
            || (extra > 0 && !await AreHiddenAsync(table, schema, map.Columns[^extra..], stop).ConfigureAwait(false)))
        {
            return string.Create(
                CultureInfo.InvariantCulture,
                $"have {map.Columns.Length} columns, but the task knows {schema.Columns.Length}");
        }

        return schema.Columns.Where((column, at) => !LoggedColumns.Fit(column, map.Columns[at]))
            .Select(column =>
                $"have a different column where the task expects {Quoted.Write(column.Name)} {column.Type}")
            .FirstOrDefault();
    }

    /// <summary>MySQL logs a column for each expression in an index, MariaDB one for each unique hash.</summary>
    private async Task<bool> AreHiddenAsync(
        TableName table, TableSchema schema, ImmutableArray<TableColumn> extra, CancellationToken stop)
    {
        const string Hashes = "INDEX_TYPE = 'HASH' AND NON_UNIQUE = 0 AND SEQ_IN_INDEX = 1 AND INDEX_NAME <> 'PRIMARY'";
        return isMariaDb
            ? extra.All(column => column.Type is BinlogType.BigInt)
                && (extra.Length <= LoggedColumns.Hashes(schema)
                    || extra.Length == await CountAsync("STATISTICS", Hashes, table, stop).ConfigureAwait(false))
            : extra.Length == LoggedColumns.Expressions(schema);
    }

    private async Task<long> CountAsync(string view, string condition, TableName table, CancellationToken stop)
    {
        string sql = $"SELECT COUNT(*) FROM information_schema.{view} WHERE {Queries.About(table)} AND {condition}";
        return Queries.Number((await scope.AskAsync(sql, stop).ConfigureAwait(false))[0][0]);
    }
}
