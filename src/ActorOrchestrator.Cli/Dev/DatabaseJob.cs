using ActorOrchestrator.Cli.LocalServers;
using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.MySql.Verifying;
using MySqlConnector;

namespace ActorOrchestrator.Cli.Dev;

/// <summary>The work of <c>ao dev --databases</c>: two servers' tables are merged into a third while they change.
/// </summary>
internal sealed class DatabaseJob(DevDatabases databases, string folder, DevSetting setting, TimeProvider time)
    : IDevJob
{
    private readonly ShopWorkload _workload = new(setting.Rows);
    private volatile bool _isFed;
    private IEtcdClient? _etcd;

    public string Subject => "two MariaDB servers into a third";

    public long EventCount => EventsBySource.Values.Sum() * ShopWorkload.Tables.Length;

    public ImmutableSortedDictionary<string, long> EventsBySource => databases.Sources.ToImmutableSortedDictionary(
        source => source.Id, _ => _workload.Events, StringComparer.Ordinal);

    public bool IsFed => _isFed;

    /// <summary>The second half of the events is held back until this task completes.</summary>
    public Task SecondHalf { get; init; } = Task.CompletedTask;

    public async Task StartAsync(IEtcdClient etcd, CancellationToken stop)
    {
        _etcd = etcd;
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
            if (step == ShopWorkload.Steps / 2)
            {
                await SecondHalf.WaitAsync(stop);
            }
        }

        // A subtask that reports the end of its log may not have seen the last step yet.
        await UntilMergedAsync(ShopWorkload.Steps, stop);
        _isFed = true;
    }

    /// <summary>By <c>ao task verify</c>.</summary>
    public async Task<(int Rows, ImmutableArray<string> Faults)> CompareAsync(CancellationToken stop)
    {
        List<TableResult> tables = [];
        foreach ((string name, _) in ShopWorkload.Tables)
        {
            var client = new MigrationClient(_etcd!, setting.Migration, time);
            await using ConnectedTask task = await ConnectedTask.OpenAsync(client, name, stop);
            var job = new VerifyJob(task, new VerifyOptions { ShowsValues = true }, progress: null);
            await job.AllAsync(begun: null, stop);
            tables.AddRange(job.Tables);
        }

        IEnumerable<string> faults =
            from table in tables
            where table.Verdict is not Verdict.Equal
            from detail in VerifyText.Details(table)
            select $"{table.Table}: {detail}";
        return ((int)tables.Sum(table => table.Rows), [.. faults.Take(Limits.FaultsShown)]);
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
