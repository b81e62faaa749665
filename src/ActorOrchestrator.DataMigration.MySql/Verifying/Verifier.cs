using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.DataMigration.Keys;

namespace ActorOrchestrator.DataMigration.MySql.Verifying;

/// <summary>Compares the tables of a task with their sources: definitions first, then rows.</summary>
/// <param name="servers">Of the task.</param>
/// <param name="progress">Of the task.</param>
/// <param name="options">How.</param>
/// <param name="time">The clock.</param>
internal sealed class Verifier(TaskServers servers, TaskProgress progress, VerifyOptions options, TimeProvider time)
{
    /// <summary>A DDL may change a table while it is compared.</summary>
    private const int MaxAttempts = 3;

    /// <summary>The first keys that differ in the table that was compared last, with the columns that they are of.
    /// </summary>
    public (string[] Columns, IReadOnlySet<string> Values)? LastDifferences { get; private set; }

    /// <summary>Compares all rows of a table of the target.</summary>
    /// <param name="name">Which.</param>
    /// <param name="begun">What an interrupted run has found in it; null for nothing.</param>
    /// <param name="stop">Gives up.</param>
    public Task<TableResult> CompareAsync(TableName name, TableResult? begun, CancellationToken stop) => CompareAsync(
        name,
        isDescribed: false,
        (rows, start, isFirst) => rows.AllAsync(
            isFirst && begun is { Bound: not null }
                ? begun with
                {
                    Mismatches = start.Mismatches,
                    Remarks = start.Remarks,
                    Gaps = [.. begun.Gaps.Union(start.Gaps, StringComparer.Ordinal)],
                }
                : start,
            stop),
        stop);

    /// <summary>Compares the rows that have some values. The table must not have changed since it was described.
    /// </summary>
    public Task<TableResult> CompareAsync(
        TableName name, IReadOnlyCollection<(string[] Columns, IReadOnlySet<string> Values)> lookups,
        CancellationToken stop) =>
        CompareAsync(
            name,
            isDescribed: true,
            (rows, start, isFirst) => isFirst ? rows.SomeAsync(start, lookups, stop) : rows.AllAsync(start, stop),
            stop);

    /// <summary>Compares no rows, and waits for the task only if the definitions differ.</summary>
    public async Task<ImmutableArray<string>> FindMismatchesAsync(TableName name, CancellationToken stop)
    {
        ComparedTable? table = await servers.FindAsync(name, stop).ConfigureAwait(false);
        if (Judge(name, table).Mismatches.IsEmpty)
        {
            return [];
        }

        (_, TableResult result) = await CompareDefinitionsAsync(name, table, stop).ConfigureAwait(false);
        return result.Mismatches;
    }

    private async Task<TableResult> CompareAsync(
        TableName name, bool isDescribed, Func<TableComparison, TableResult, bool, Task<TableResult>> compare,
        CancellationToken stop)
    {
        LastDifferences = null;
        for (int attempt = 1; ; attempt++)
        {
            try
            {
                ComparedTable? known = await (isDescribed && attempt is 1
                    ? servers.FindAsync(name, stop)
                    : servers.DescribeAsync(name, stop)).ConfigureAwait(false);
                (ComparedTable? table, TableResult start) = await CompareDefinitionsAsync(name, known, stop)
                    .ConfigureAwait(false);
                if (servers.WhyShardIsHidden(name) is { } hidden)
                {
                    start = start.WithGap($"Only its readable shards are compared: {hidden}.");
                }

                if (table is null || table.Columns.IsEmpty)
                {
                    return start;
                }

                var rows = new TableComparison(servers, progress, new TableReader(table), options, time);
                bool isSame = known is not null && known.Columns.Select(one => one.Name)
                    .SequenceEqual(table.Columns.Select(one => one.Name), StringComparer.Ordinal);
                TableResult result = await compare(rows, start, attempt is 1 && isSame).ConfigureAwait(false);
                LastDifferences = table.Key.IsEmpty || rows.DifferingKeys.Count is 0
                    ? null
                    : ([.. table.Key.Select(column => column.Name)],
                        rows.DifferingKeys.ToHashSet(StringComparer.Ordinal));
                return result;
            }
            catch (RunnerException changed) when (ComparedServer.IsOutdated(changed) && attempt < MaxAttempts)
            {
                await progress.WaitAsync(name, stop).ConfigureAwait(false);
            }
            catch (RunnerException refused)
                when (ComparedServer.IsRefusal(refused) || ComparedServer.IsOutdated(refused))
            {
                return new TableResult(name).WithGap($"Its rows cannot be read. {refused.Reason}");
            }
        }
    }

    /// <summary>Like a row, a definition is only suspected until the task has got to the end of the log.</summary>
    private async Task<(ComparedTable?, TableResult)> CompareDefinitionsAsync(
        TableName name, ComparedTable? table, CancellationToken stop)
    {
        TableResult result = Judge(name, table);
        for (int round = 0; result.Verdict is not Verdict.Equal && round < MaxAttempts; round++)
        {
            if (await progress.WaitAsync(name, stop).ConfigureAwait(false) is { } behind)
            {
                return (table, result.Mismatches.Aggregate(
                    result with { Mismatches = [] },
                    (open, mismatch) => open.WithGap($"{mismatch} This may be temporary: {behind}.")));
            }

            TableResult earlier = result;
            table = await servers.DescribeAsync(name, stop).ConfigureAwait(false);
            result = table is null && !await HasSourceAsync(name, stop).ConfigureAwait(false)
                ? new TableResult(name)
                : Judge(name, table);
            if (result.Mismatches.SequenceEqual(earlier.Mismatches) && result.Gaps.SequenceEqual(earlier.Gaps))
            {
                break;
            }
        }

        return options.ComparesOnlyRows && table is not null
            ? (table, result with { Mismatches = [], Remarks = [.. result.Mismatches, .. result.Remarks] })
            : (table, result);
    }

    private TableResult Judge(TableName name, ComparedTable? table) => table is null
        ? new TableResult(name) { Mismatches = ["The target lacks the table. Copy it with `ao task copy`."] }
        : new Definitions(table, servers.Collations, options.EquivalentObjects).Compare();

    private async Task<bool> HasSourceAsync(TableName name, CancellationToken stop)
    {
        foreach ((ComparedSource source, TableName shard) in servers.Tables[name])
        {
            if (await ShownTable.ReadAsync(source.Server, shard, stop).ConfigureAwait(false) is not null)
            {
                return true;
            }
        }

        return false;
    }
}
