using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.MySql.Target.Rows;

namespace ActorOrchestrator.DataMigration.MySql.Checking;

/// <summary>Finds a table that a new task would merge although all shards have the same rows, such as a list of
/// countries.</summary>
/// <remarks>It compares a checksum of the first rows in storage order, which needs neither a sort nor a scan. A table
/// is no longer asked for once two of its shards differ, so an ordinary merged table costs two queries.</remarks>
/// <param name="subtasks">Of the task.</param>
/// <param name="report">Takes the findings.</param>
internal sealed class SharedTableCheck(SubtaskConfig[] subtasks, CheckReport report)
{
    private const string SampleRows = "300";

    /// <summary>The shards that have rows, by their target; only while all their samples are equal.</summary>
    private readonly Dictionary<TableName, List<(MovedTable Shard, Sample Sample)>> _candidates = [];

    public async Task RunAsync(IEnumerable<MovedTable> tables, CancellationToken stop)
    {
        // The columns that a route adds tell equal rows apart.
        MovedTable[] shards =
        [
            .. tables.Where(table => table.Shard.IsEmpty).GroupBy(table => table.Target)
                .Where(merged => merged.Skip(1).Any()).SelectMany(merged => merged),
        ];
        foreach (MovedTable shard in shards)
        {
            _candidates.TryAdd(shard.Target, []);
        }

        foreach (IGrouping<string, MovedTable> source in shards.GroupBy(shard => shard.Source, StringComparer.Ordinal))
        {
            if (source.Any(shard => _candidates.ContainsKey(shard.Target)))
            {
                await CheckedServer.RevisitAsync(
                    $"Source {source.Key}", ConfigOf(source.First()).From.Server!, report,
                    server => SampleAsync(server, source, stop), stop).ConfigureAwait(false);
            }
        }

        foreach (List<(MovedTable Shard, Sample Sample)> equal in _candidates.Values.Where(all => all.Count > 1))
        {
            Report([.. equal.Select(one => one.Shard)], equal[0].Sample);
        }
    }

    private static string SampleSql(MovedTable shard)
    {
        IEnumerable<string> cells = shard.Schema.Columns.OrderBy(column => column.Name, StringComparer.Ordinal)
            .Select(column => $"IFNULL(CRC32({Quoted.Write(column.Spelled)}),'null')");
        return $"SELECT COUNT(*),SUM(h) FROM (SELECT CRC32(CONCAT_WS(',',{string.Join(',', cells)})) h "
            + $"FROM {shard.Name} LIMIT {SampleRows}) sample";
    }

    private SubtaskConfig ConfigOf(MovedTable shard) => subtasks.First(subtask => subtask.Source.Is(shard.Source));

    private async Task SampleAsync(CheckedServer server, IEnumerable<MovedTable> shards, CancellationToken stop)
    {
        foreach (MovedTable shard in shards)
        {
            if (!_candidates.TryGetValue(shard.Target, out List<(MovedTable Shard, Sample Sample)>? earlier)
                || await server.TryQueryAsync(SampleSql(shard), stop).ConfigureAwait(false)
                    is not [[not "0" and var rows, var checksum]])
            {
                continue;
            }

            var sample = new Sample(rows, checksum);
            if (earlier is [] || earlier[0].Sample == sample)
            {
                earlier.Add((shard, sample));
            }
            else
            {
                _candidates.Remove(shard.Target);
            }
        }
    }

    private void Report(MovedTable[] shards, Sample sample)
    {
        bool stopsCopy = shards.All(shard => shard.Schema.Key is not null && ConfigOf(shard) is
        {
            Mode: TaskMode.All or TaskMode.Full,
            Settings: { OnDuplicate: DuplicateRows.Error, Where: null, SafeMode: false },
        });
        string rows = sample.Rows is SampleRows ? $"first {SampleRows} rows" : "rows";
        report.Add(
            "AO-CHK-4814", stopsCopy, CheckItems.Shards,
            $"{shards.Length} tables with the same {rows} go to {shards[0].Target}, such as {shards[0]} and "
            + $"{shards[1]}. {RowErrors.SharedTableAdvice} To keep the rows of each shard, set "
            + $"{MovedTable.ExtractFieldsFor(shards)} in their route.");
    }

    private sealed record Sample(string Rows, string Checksum);
}
