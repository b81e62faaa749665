using System.Globalization;
using System.Text.Json.Nodes;
using ActorOrchestrator.Cli.LocalServers;
using MySqlConnector;
using Xunit.Abstractions;
using static ActorOrchestrator.Interop.Tests.Migration.Kills.KillableCluster;

namespace ActorOrchestrator.Interop.Tests.Migration.Kills;

/// <summary>
/// Goal: whatever is killed, a merge of real servers loses no row, repeats none, and executes each DDL once, without
/// an operator.
/// Method: two MariaDB servers with two shards each under load, and one task in each shard mode. Workers, the leader
/// and all servers get SIGKILL while the shards are altered one by one. The target's own binlog counts the DDLs.
/// AO_LONG=1 runs it at full size.
/// </summary>
[CollectionDefinition(nameof(DatabaseKillTests), DisableParallelization = true)]
[Collection(nameof(DatabaseKillTests))]
[Trait(Tier.Name, Tier.Alone)]
public sealed class DatabaseKillTests(ITestOutputHelper log)
{
    private static readonly string[] Modes = ["pessimistic", "optimistic"];
    private static readonly int Rounds = TestRun.IsLong ? 20 : 3;
    private static readonly int Alters = TestRun.IsLong ? 24 : 4;

    [Fact]
    public async Task A_merge_under_load_is_exact_although_workers_leaders_and_servers_are_killed()
    {
        int seed = Environment.ProcessId;
        log.WriteLine($"seed {seed}");
        await using ServerProcess etcd = await ServerProcess.StartAsync();
        await using LocalServer east = await StartServerAsync();
        await using LocalServer west = await StartServerAsync();
        await using LocalServer target = await StartServerAsync();
        await using var cluster = new KillableCluster(etcd.Endpoint);
        ShardWriter[] shards =
        [
            .. new[] { east, east, west, west }
                .Select((server, at) => new ShardWriter(server, at + 1, TestRun.IsLong ? 100_000 : 15_000, Alters)),
        ];
        await Task.WhenAll([cluster.StartAsync(), .. shards.Select(shard => shard.CreateAsync())]);
        using var stop = new CancellationTokenSource();
        var writing = Task.WhenAll(shards.Select(shard => shard.RunAsync(seed, stop.Token)));

        try
        {
            await StartTasksAsync(cluster, east, west, target);
            Note(await cluster.KillWorkerAsync("east"));
            Note(await cluster.KillWorkerAsync("west", one => (string?)one["unit"] is not "dump"));
            await cluster.UntilAsync(all => all.All(one => (string?)one["unit"] is "sync"), "the end of the loads");
            await KillAndAlterAsync(cluster, shards, [east, target, west], new Random(seed));
        }
        finally
        {
            await stop.CancelAsync();
            await writing;
        }

        JsonNode[] status = await CatchUpAsync(cluster, east, west);
        log.WriteLine($"{cluster.Kills} kills, {shards.Sum(shard => shard.Transactions)} transactions");
        Assert.All(shards, shard => Assert.True(shard.Transactions > 0));
        Assert.All(status, one => Assert.Equal(0, (long)one["unmatched"]!));
        List<string> executed = await AltersAsync(target);
        foreach (string mode in Modes)
        {
            await CompareAsync(target, $"{mode}.t", [.. shards.Select(shard => (shard.Server, shard.Table))]);
            await CompareAsync(target, $"{mode}.ledger", [.. shards.Select(shard => (shard.Server, shard.Ledger))]);
            string[] own = [.. executed.Where(sql => sql.Contains($"`{mode}`", StringComparison.Ordinal))];
            Assert.True(own.Length == Alters, string.Join('\n', own));
            Assert.All(Enumerable.Range(0, Alters), alter =>
                Assert.Single(own, sql => sql.Contains(ShardWriter.NameOf(alter), StringComparison.Ordinal)));
        }
    }

    private async Task KillAndAlterAsync(
        KillableCluster cluster, ShardWriter[] shards, LocalServer[] servers, Random random)
    {
        const int Faults = 4;
        ShardWriter[] order = [.. shards.SelectMany(shard => Enumerable.Repeat(shard, Alters))];
        random.Shuffle(order);
        for (int step = 0, steps = Rounds * Faults; step < steps; step++)
        {
            foreach (ShardWriter shard in order[(order.Length * step / steps)..(order.Length * (step + 1) / steps)])
            {
                await shard.AlterAsync();
            }

            await Task.Delay(TimeSpan.FromMilliseconds(random.Next(800)), RealTime.Clock);
            switch (step % Faults)
            {
                case 0:
                    LocalServer server = servers[step / Faults % servers.Length];
                    await (step / Faults % 4 is 2 ? server.StopAsync() : server.KillAsync());
                    await server.RestartAsync();
                    break;
                case 3:
                    await cluster.KillLeaderAsync();
                    break;
                default:
                    Note(await cluster.KillWorkerAsync(step % Faults is 1 ? "east" : "west"));
                    break;
            }
        }
    }

    private void Note(JsonNode victim) => log.WriteLine(
        $"{RealTime.Clock.GetUtcNow():mm:ss} killed {victim["worker"]}: {victim["task"]} of {victim["source"]}, "
        + $"{victim["unit"]}, {victim["rows"]} rows {victim["reason"]}");

    private static Task<LocalServer> StartServerAsync() =>
        Databases.StartAsync(ServerKind.MariaDb, "--max-binlog-size=4M");

    private static async Task StartTasksAsync(
        KillableCluster cluster, LocalServer east, LocalServer west, LocalServer target)
    {
        await cluster.ApplyAsync("source", "add", $"source-id: east\nenable-gtid: true\nfrom: {Login(east)}");
        await cluster.ApplyAsync("source", "add", $"source-id: west\nfrom: {Login(west)}");
        foreach (string mode in Modes)
        {
            await cluster.ApplyAsync("task", "start", $$"""
                name: {{mode}}
                task-mode: all
                shard-mode: {{mode}}
                target-database: {{Login(target)}}
                mysql-instances:
                  - { source-id: east, block-allow-list: shards, route-rules: [t, l] }
                  - { source-id: west, block-allow-list: shards, route-rules: [t, l] }
                block-allow-list:
                  shards: { do-dbs: [shard] }
                routes:
                  t: { schema-pattern: shard, table-pattern: "t_*", target-schema: {{mode}}, target-table: t }
                  l: { schema-pattern: shard, table-pattern: "ledger_*", target-schema: {{mode}}, target-table: ledger }
                """);
        }
    }

    /// <summary>Waits as an operator does before a cut-over: for the upstream's GTID, and no delay.</summary>
    private static async Task<JsonNode[]> CatchUpAsync(KillableCluster cluster, LocalServer east, LocalServer west)
    {
        const string Query = "SELECT @@gtid_binlog_pos";
        string?[] ends = [await east.ScalarAsync(Query), await west.ScalarAsync(Query)];
        return await cluster.UntilAsync(
            all => all.Length is 4 && all.All(one =>
                ends.Contains((string?)one["gtid"]) && (double?)one["delay"] is 0 && one["reason"] is null),
            string.Join(" and ", ends));
    }

    private async Task CompareAsync(LocalServer target, string table, (LocalServer Server, string Table)[] shards)
    {
        string[] columns = await ColumnsAsync(shards[0].Server, shards[0].Table);
        Assert.Equal(columns, await ColumnsAsync(target, table));
        string row = string.Join(", ", columns.Select(column => $"IFNULL(HEX(CONCAT({column.Split(' ')[0]})), '-')"));
        long[][] sums = await Task.WhenAll(shards.Select(shard => SumAsync(shard.Server, shard.Table)));
        long[] merged = await SumAsync(target, table);
        log.WriteLine($"{table}: {merged[0]} rows, sum {merged[1]}");
        Assert.Equal([sums.Sum(sum => sum[0]), sums.Sum(sum => sum[1])], merged);

        async Task<long[]> SumAsync(LocalServer server, string name) =>
        [
            .. (await server.QueryAsync($"SELECT COUNT(*), SUM(CRC32(CONCAT_WS(',', {row}))) FROM {name}"))[0]
                .Select(value => long.Parse(value!, CultureInfo.InvariantCulture)),
        ];
    }

    private static async Task<string[]> ColumnsAsync(LocalServer server, string table) =>
    [
        .. (await server.QueryAsync($"SHOW COLUMNS FROM {table}")).Select(column => string.Join(' ', column))
            .Order(StringComparer.Ordinal),
    ];

    private static async Task<List<string>> AltersAsync(LocalServer target)
    {
        var alters = new List<string>();
        await using MySqlConnection connection = await target.OpenAsync();
        foreach (string?[] file in await target.QueryAsync("SHOW BINARY LOGS"))
        {
            await using var command = new MySqlCommand($"SHOW BINLOG EVENTS IN '{file[0]}'", connection);
            await using MySqlDataReader events = await command.ExecuteReaderAsync();
            while (await events.ReadAsync())
            {
                if (events.GetString("Event_type") is "Query"
                    && events.GetString("Info").Contains("ALTER TABLE", StringComparison.Ordinal))
                {
                    alters.Add(events.GetString("Info"));
                }
            }
        }

        return alters;
    }
}
