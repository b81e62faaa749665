using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.DataMigration.MySql.Source.Copying;
using ActorOrchestrator.DataMigration.Workers.Copying;

namespace ActorOrchestrator.DataMigration.MySql.Source.Following;

/// <summary>Of the changes of a table that is partly loaded, keeps what concerns the loaded rows. A later snapshot
/// brings all others as they are then.</summary>
internal sealed class LoadedRows(SourceScope scope) : IAsyncDisposable
{
    private const int KeysPerQuery = 100;

    private (PendingCopy? Pending, KeyBound? Bound) _last;
    private ReaderSession? _session;

    /// <exception cref="RunnerException">The log has too little of a row, so the table has to start over.</exception>
    public async ValueTask<List<LogEvent.Row>> FilterAsync(
        LogEvent.Row run, PendingCopy pending, TableDefinition table, CancellationToken stop)
    {
        _last = ReferenceEquals(_last.Pending, pending) ? _last : (pending, new KeyBound(pending.After));
        KeyBound bound = _last.Bound!;
        LogEvent.Row[] rows = [.. Enumerable.Range(0, run.Run.Count).Select(run.At)];

        // The old and the new key of each row. An insert or a delete has the same for both.
        Cell[][] keys =
        [
            .. from row in rows
               let old = bound.KeyOf((row.Key ?? row.Values)!.Value, null)
               from key in new[] { old, row.Values is { } next ? bound.KeyOf(next, row.Key) : old }
               select key ?? throw Incomplete(run),
        ];
        bool[] isBehind = await CompareAsync(run.Table, bound, keys, stop).ConfigureAwait(false);
        if (!isBehind.Contains(true))
        {
            return [run];
        }

        return
        [
            .. rows.Select((row, at) => (isBehind[2 * at], isBehind[(2 * at) + 1]) switch
            {
                (false, false) => row,
                (false, true) => row with { Values = null, IsOfCopy = true },
                (true, false) when IsWhole(row.Values!.Value, table) => row with { Key = null, IsOfCopy = true },
                (true, false) => throw Incomplete(run),
                (true, true) => null,
            }).OfType<LogEvent.Row>(),
        ];
    }

    public ValueTask DisposeAsync() => Interlocked.Exchange(ref _session, null)?.DisposeAsync() ?? default;

    private static bool IsWhole(RowFields row, TableDefinition table) =>
        !table.Names.Except([.. row.Names, .. table.GeneratedNames], StringComparer.Ordinal).Any();

    private static RunnerException Incomplete(LogEvent.Row run) =>
        CopyJob.Restart($"the binlog has only a part of a row of {run.Table}", spoiled: run.Table);

    private async ValueTask<bool[]> CompareAsync(TableName table, KeyBound bound, Cell[][] keys, CancellationToken stop)
    {
        bool?[] known = Array.ConvertAll(keys, bound.IsBehind);
        foreach (int[] some in Enumerable.Range(0, keys.Length).Where(at => known[at] is null).Chunk(KeysPerQuery))
        {
            _session ??= await ReaderSession.OpenAsync(scope, stop).ConfigureAwait(false);
            string sql = $"SELECT {string.Join(", ", some.Select(at => $"({bound.Behind(keys[at])}) AS k"))}";
            foreach ((int at, string answer) in some.Zip((await _session.RunAsync(sql, stop).ConfigureAwait(false))[0]))
            {
                known[at] = answer is ""
                    ? throw CopyJob.Restart("the server cannot compare a key", spoiled: table)
                    : answer is "1";
            }
        }

        return Array.ConvertAll(known, isBehind => isBehind!.Value);
    }
}
