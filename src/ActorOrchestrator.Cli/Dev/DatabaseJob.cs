using ActorOrchestrator.Cli.LocalServers;
using MySqlConnector;

namespace ActorOrchestrator.Cli.Dev;

/// <summary>The work of <c>ao dev --databases</c>: two servers' tables are merged into a third while they change.
/// </summary>
internal sealed class DatabaseJob(DevDatabases databases, string folder, DevSetting setting, TimeProvider time)
    : IDevJob
{
    private readonly ShopWorkload _workload = new(setting.Rows);
    private volatile bool _isFed;

    public string Subject => "two MariaDB servers into a third";

    public long EventCount => EventsBySource.Values.Sum() * ShopWorkload.Tables.Length;

    public ImmutableSortedDictionary<string, long> EventsBySource => databases.Sources.ToImmutableSortedDictionary(
        source => source.Id, _ => _workload.Events, StringComparer.Ordinal);

    public bool IsFed => _isFed;

    public async Task StartAsync(IEtcdClient etcd, CancellationToken stop)
    {
        Directory.CreateDirectory(folder);
        foreach ((int shop, (string id, LocalServer server)) in databases.Sources.Index())
        {
            await server.ExecuteAsync(_workload.Create(shop), stop);
            string source = $"source-id: {id}\nenable-gtid: true\nfrom: {Login(server)}\n";
            await File.WriteAllTextAsync(Path.Combine(folder, $"source-{id}.yaml"), source, stop);
        }

        foreach ((string table, string mode) in ShopWorkload.Tables)
        {
            string task = $$"""
                name: {{table}}
                task-mode: all
                shard-mode: {{mode}}
                target-database: {{Login(databases.Target)}}
                mysql-instances:
                  - { source-id: east, block-allow-list: one }
                  - { source-id: west, block-allow-list: one }
                block-allow-list:
                  one: { do-tables: [{ db-name: shop, tbl-name: {{table}} }] }

                """;
            await File.WriteAllTextAsync(Path.Combine(folder, $"task-{table}.yaml"), task, stop);
        }

        await JobFiles.SubmitAsync(folder, etcd, setting.Migration, time, stop);
    }

    public async Task FeedAsync(IEtcdClient etcd, TimeSpan pace, CancellationToken stop)
    {
        // Shards must have the same schema when they are copied.
        await UntilMergedAsync(0, stop);
        for (int step = 1; step <= ShopWorkload.Steps; step++)
        {
            foreach ((int shop, (_, LocalServer server)) in databases.Sources.Index())
            {
                await server.ExecuteAsync(_workload.Step(shop, step), stop);
            }

            await Task.Delay(pace, time, stop);
        }

        // A subtask that reports the end of its log may not have seen the last step yet.
        await UntilMergedAsync(ShopWorkload.Steps, stop);
        _isFed = true;
    }

    public async Task<(int Rows, ImmutableArray<string> Faults)> CompareAsync(CancellationToken stop)
    {
        List<string> faults = [];
        int count = 0;
        foreach ((string table, _) in ShopWorkload.Tables)
        {
            string select = $"SELECT * FROM shop.{table}";
            List<string?[]> expected = [];
            foreach ((_, LocalServer server) in databases.Sources)
            {
                expected.AddRange(await server.QueryAsync(select, stop));
            }

            count += expected.Count;
            IReadOnlyList<string?[]> merged = await databases.Target.QueryAsync(select, stop);
            faults.AddRange(Differences(table, expected, merged).Take(Limits.FaultsShown - faults.Count));
        }

        return (count, [.. faults]);
    }

    /// <summary>Compares rows by their first column.</summary>
    public static IEnumerable<string> Differences(
        string table, IEnumerable<string?[]> expected, IEnumerable<string?[]> merged)
    {
        static string Shown(IEnumerable<string?[]> rows) => string.Join(" and ", rows
            .Select(row => $"({string.Join(", ", row.Select(value => value is null ? "NULL" : $"'{value}'"))})")
            .DefaultIfEmpty("absent"));

        ILookup<string?, string?[]> wanted = expected.ToLookup(row => row[0], StringComparer.Ordinal);
        ILookup<string?, string?[]> found = merged.ToLookup(row => row[0], StringComparer.Ordinal);
        return from id in wanted.Concat(found).Select(rows => rows.Key).Distinct(StringComparer.Ordinal)
               where !Shown(found[id]).Equals(Shown(wanted[id]), StringComparison.Ordinal)
               select $"{table}: row {id} is {Shown(found[id])}, but should be {Shown(wanted[id])}.";
    }

    private async Task UntilMergedAsync(int step, CancellationToken stop)
    {
        long since = time.GetTimestamp();
        foreach ((string table, _) in ShopWorkload.Tables)
        {
            while (!await HasArrivedAsync(table, step, stop))
            {
                // In the live view, people may pause a task for as long as they like.
                if (setting.IsOnce && time.GetElapsedTime(since) > Limits.DevMerge)
                {
                    throw new CliException(
                        "AO-CLI-9114", details: [$"Rows of {table} did not reach the target in {Limits.DevMerge}."]);
                }

                await Task.Delay(Limits.LookPause, time, stop);
            }
        }
    }

    private async Task<bool> HasArrivedAsync(string table, int step, CancellationToken stop)
    {
        try
        {
            string count = $"SELECT COUNT(*) FROM shop.{table} WHERE id IN ({_workload.LastIds(step)})";
            return await databases.Target.ScalarAsync(count, stop) is "2";
        }
        catch (MySqlException early) when (
            early.ErrorCode is MySqlErrorCode.NoSuchTable or MySqlErrorCode.TableDefinitionChanged)
        {
            return false;
        }
    }

    private static string Login(LocalServer server) =>
        $"{{ host: {server.Host}, port: {server.Port}, user: {server.User}, password: '{server.Password}' }}";
}
