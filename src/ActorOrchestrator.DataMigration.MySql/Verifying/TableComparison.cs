using ActorOrchestrator.DataMigration.Keys;

namespace ActorOrchestrator.DataMigration.MySql.Verifying;

/// <summary>Compares the rows of one table with those of its shards, range by range (decision 0029).</summary>
/// <param name="servers">Of the task.</param>
/// <param name="progress">Of the task.</param>
/// <param name="reader">Of the table.</param>
/// <param name="options">How.</param>
/// <param name="time">The clock.</param>
internal sealed class TableComparison(
    TaskServers servers, TaskProgress progress, TableReader reader, VerifyOptions options, TimeProvider time)
{
    private const int FirstRangeRows = 10_000;
    private const int MaxRangeRows = 2_000_000;

    /// <summary>Keys that are in memory at once; fewer where their documents are too.</summary>
    private const int ListedRows = 20_000;
    private const int ListedDocuments = 1_000;
    private const int KeysOfQuery = 2_000;

    /// <summary>Rejected keys that are tried again in one transaction, for which the workers wait.</summary>
    private const int MaxRejected = 10_000;

    /// <summary>Of a range's query: short enough that no purge and no DDL waits long for it.</summary>
    private static readonly TimeSpan RangeTime = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan BoundInterval = TimeSpan.FromSeconds(5);

    private readonly ComparedTable _table = reader.Table;
    private readonly Recheck _recheck = new(servers, progress, reader, time);

    /// <summary>Keys that were not the same on both sides, each with the condition by which it was found.</summary>
    private readonly Dictionary<string, Func<int, string>> _suspects = new(StringComparer.Ordinal);
    private readonly DifferenceBook _book = new(reader, options);
    private readonly List<Difference> _rejected = [];

    /// <summary>The first keys that differ.</summary>
    public IReadOnlyList<string> DifferingKeys => _book.Keys;

    private int MaxListed => _table.HasDocuments ? ListedDocuments : ListedRows;

    /// <param name="start">The result so far; with a bound it continues behind that.</param>
    /// <param name="stop">Gives up.</param>
    public async Task<TableResult> AllAsync(TableResult start, CancellationToken stop)
    {
        _book.Result = start with { Bound = null };
        string? after = start.Bound?.Split(',').Length == _table.Order.Length ? start.Bound : null;
        long boundAt = time.GetTimestamp();
        int rows = Math.Min(FirstRangeRows, MaxListed);
        do
        {
            long began = time.GetTimestamp();
            (string? from, string? until) = (after, await BoundAsync(after, rows, stop).ConfigureAwait(false));
            TimeSpan summing = await CompareAsync(side => reader.Sql.Range(side, from, until), stop)
                .ConfigureAwait(false);
            TimeSpan took = time.GetElapsedTime(began);
            rows = (int)Math.Clamp(
                rows * Math.Min(4, RangeTime / (summing + TimeSpan.FromMilliseconds(1))),
                1,
                _table.HasDocuments ? ListedDocuments : MaxRangeRows);
            after = until;

            bool isDue = until is null || time.GetElapsedTime(boundAt) >= BoundInterval;
            if (isDue)
            {
                await DecideAsync(stop).ConfigureAwait(false);
                boundAt = time.GetTimestamp();
            }

            await options.OnProgress(_book.Result with { Bound = isDue ? until : null }, stop).ConfigureAwait(false);
            await Task.Delay(took * (100 - options.MaxLoad) / options.MaxLoad, time, stop).ConfigureAwait(false);
        }
        while (after is not null);

        await RepairRejectedAsync(stop).ConfigureAwait(false);
        return _book.Result;
    }

    /// <summary>Compares only the rows that have some values in some columns.</summary>
    public async Task<TableResult> SomeAsync(
        TableResult start, IEnumerable<(string[] Columns, IReadOnlySet<string> Values)> lookups, CancellationToken stop)
    {
        _book.Result = start;
        foreach ((string[] names, IReadOnlySet<string> values) in lookups)
        {
            ImmutableArray<ComparedColumn> columns = [.. names.Select(name => _table.Column(name)!)];
            foreach (string[] some in values.Chunk(Math.Min(KeysOfQuery, MaxListed)))
            {
                await CompareAsync(side => TableSql.With(side, columns, some), stop).ConfigureAwait(false);
            }
        }

        await DecideAsync(stop).ConfigureAwait(false);
        return _book.Result;
    }

    /// <summary>A missing row that changes all the time would stay undecided, and stop the task again. It is written
    /// ahead of the task: replaying its older changes ends with the right values, or is skipped and repaired again.
    /// </summary>
    private static Rechecked WithBusyRows(Rechecked found) => found with
    {
        Differences = [.. found.Differences, .. found.BusyAndMissing.Select(one => one with { TakesLatest = true })],
        Undecided = found.Undecided - found.BusyAndMissing.Count,
    };

    /// <returns>Null for the last range.</returns>
    private async Task<string?> BoundAsync(string? after, int rows, CancellationToken stop)
    {
        // Only the target has the rows of all shards; but a source has them even if the target has lost them.
        int side = _table.Shards.Length > 1 || _table.Order.Any(column => column.IsOfRoute) ? _table.TargetSide : 0;
        return _table.Order.IsEmpty
            ? null
            : (await _table.Sides[side].Server
                .QueryAsync(reader.Sql.Bound(side, reader.Sql.Range(side, after, null), rows), stop)
                .ConfigureAwait(false)).FirstOrDefault()?[0];
    }

    /// <returns>How long the first query took.</returns>
    private async Task<TimeSpan> CompareAsync(Func<int, string> among, CancellationToken stop)
    {
        string Condition(int side) => reader.Sql.Copied(among(side));

        long began = time.GetTimestamp();
        (RowSum source, RowSum target) = await reader.SumAsync(Condition, stop).ConfigureAwait(false);
        TimeSpan summing = time.GetElapsedTime(began);
        _book.Result = _book.Result with { Rows = _book.Result.Rows + source.Rows };
        if (source == target && !_table.HasDocuments)
        {
            return summing;
        }

        if (Math.Max(source.Rows, target.Rows) <= MaxListed)
        {
            await ListAsync(Condition, stop).ConfigureAwait(false);
            return summing;
        }

        List<int> buckets = [];
        long rows = 0;
        foreach ((int bucket, long count) in await reader.UnequalBucketsAsync(Condition, stop).ConfigureAwait(false))
        {
            if (buckets.Count > 0 && rows + count > MaxListed)
            {
                await ListBucketsAsync().ConfigureAwait(false);
            }

            buckets.Add(bucket);
            rows += count;
        }

        await (buckets is [] ? Task.CompletedTask : ListBucketsAsync()).ConfigureAwait(false);
        return summing;

        async Task ListBucketsAsync()
        {
            List<int> some = buckets;
            await ListAsync(side => $"({Condition(side)}) AND {reader.Sql.InBuckets(side, some)}", stop)
                .ConfigureAwait(false);
            (buckets, rows) = ([], 0);
        }
    }

    private async Task ListAsync(Func<int, string> condition, CancellationToken stop)
    {
        foreach (string key in await reader.UnequalKeysAsync(condition, stop).ConfigureAwait(false))
        {
            _suspects[key] = condition;
        }

        if (_suspects.Count >= KeysOfQuery)
        {
            await DecideAsync(stop).ConfigureAwait(false);
        }
    }

    private async Task DecideAsync(CancellationToken stop)
    {
        foreach (string[] keys in _suspects.Keys.Chunk(KeysOfQuery))
        {
            Rechecked found = _book.Excuse(await _recheck.RunAsync(keys, stop).ConfigureAwait(false));
            if (options.SkipsConflicts(_table.Target.Name) && !_table.Key.IsEmpty)
            {
                found = WithBusyRows(found);
            }

            await ProveGoneAsync(found.Gone, stop).ConfigureAwait(false);
            await _book.SampleAsync(found.Differences, stop).ConfigureAwait(false);
            _book.Count(options.Repairs ? await RepairAsync(found, stop).ConfigureAwait(false) : found);
        }

        _suspects.Clear();
    }

    /// <summary>A row that is not found by its key was deleted meanwhile, or the search is blind to it.</summary>
    private async Task ProveGoneAsync(IReadOnlyList<string> keys, CancellationToken stop)
    {
        foreach (IGrouping<Func<int, string>, string> range in keys.GroupBy(key => _suspects[key]))
        {
            if (!_table.Key.IsEmpty && await reader.HidesAsync(range.Key, [.. range], stop).ConfigureAwait(false))
            {
                _book.Result = _book.Result.WithGap(
                    "Rows may differ: a server does not find them by their key. Run CHECK TABLE on both sides.");
            }
        }
    }

    /// <summary>The unique value that a row needs may have been held by a wrong row of a later range.</summary>
    private async Task RepairRejectedAsync(CancellationToken stop)
    {
        if (_rejected is [])
        {
            return;
        }

        string[] keys = [.. _rejected.Select(one => one.Key)];
        Rechecked now = await _recheck.RunAsync(keys, stop).ConfigureAwait(false);
        if (now.Differences.Where(_book.IsSurelyOurs).ToArray() is [_, ..] ours)
        {
            if (await new RowRepair(reader, progress).TryWriteAsync(ours, stop).ConfigureAwait(false) is not null)
            {
                // They stay counted as differences, and the first rejection is reported.
                return;
            }

            now = await _recheck.RunAsync(keys, stop).ConfigureAwait(false);
        }

        IEnumerable<string> open = now.Differences.Select(one => one.Key).Concat(now.UndecidedKeys);
        _book.RepairedLater([.. _rejected.ExceptBy(open, one => one.Key, StringComparer.Ordinal)]);
    }

    /// <returns>What is left.</returns>
    private async Task<Rechecked> RepairAsync(Rechecked found, CancellationToken stop)
    {
        ILookup<bool, Difference> isOurs = found.Differences.ToLookup(_book.IsSurelyOurs);
        if (!isOurs[true].Any())
        {
            return found;
        }

        var repair = new RowRepair(reader, progress);
        await repair.RunAsync(isOurs[true], stop).ConfigureAwait(false);
        Rechecked left = await _recheck.RunAsync(isOurs[true].Select(one => one.Key), stop).ConfigureAwait(false);
        _book.Repaired(isOurs[true].Count() - left.Differences.Count - left.Undecided, repair.Refusal);
        if (repair.Refusal is not null)
        {
            _rejected.AddRange(left.Differences.Take(MaxRejected - _rejected.Count));
        }

        return new Rechecked(
            [.. left.Differences, .. isOurs[false]], found.Undecided + left.Undecided, found.Halt ?? left.Halt);
    }
}
