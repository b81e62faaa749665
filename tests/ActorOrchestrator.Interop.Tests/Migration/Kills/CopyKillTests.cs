using System.Text.Json.Nodes;
using ActorOrchestrator.Cli.LocalServers;
using Xunit.Abstractions;
using static ActorOrchestrator.Interop.Tests.Migration.Kills.KillableCluster;

namespace ActorOrchestrator.Interop.Tests.Migration.Kills;

/// <summary>
/// Goal: after 20 kills a minute the target equals its source.
/// Method: three nodes move a busy server, and one is killed every three seconds: during the first copy, in the log,
/// and while a table is copied again. <c>ao task verify</c> judges. AO_LONG=1 runs it at full size, and kills
/// until each copy ends; whether it gains on the writer between two kills depends on the machine.
/// </summary>
[Collection(nameof(DatabaseKillTests))]
[Trait(Tier.Name, Tier.Alone)]
public sealed class CopyKillTests(ITestOutputHelper log)
{
    private const int KillsOfShortCopy = 7;

    private static readonly int Doublings = TestRun.IsLong ? 21 : 16;

    // The writer does not wait for the task, which has to catch up with it on a busy machine too.
    private static readonly TimeSpan WritePause = TimeSpan.FromMilliseconds(TestRun.IsLong ? 100 : 300);

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public Task The_target_ends_equal(bool isMariaDb) => RunAsync(isMariaDb ? ServerKind.MariaDb : ServerKind.MySql);

    private static Task FillAsync(LocalServer source) => source.ExecuteAsync($"""
        CREATE DATABASE shop; USE shop;
        CREATE TABLE orders (id INT PRIMARY KEY, n INT, note CHAR(32), KEY (n));
        INSERT orders VALUES (0, 0, '');
        {string.Concat(Enumerable.Range(0, Doublings).Select(
            bit => $"INSERT orders SELECT id + {1 << bit}, id, MD5(id + {1 << bit}) FROM orders;"))}
        CREATE TABLE items (id CHAR(32) PRIMARY KEY, o INT, FOREIGN KEY (o) REFERENCES orders (id) ON DELETE CASCADE);
        INSERT items SELECT note, id FROM orders WHERE id % 8 = 0;
        CREATE TABLE ledger (n INT);
        INSERT ledger SELECT o FROM items
        """);

    private static async Task WriteAsync(LocalServer source, CancellationToken stop)
    {
        var random = new Random(1);
        for (int turn = 1; !stop.IsCancellationRequested; turn++)
        {
            int id = random.Next(1 << Doublings);
            await source.ExecuteAsync(
                $"USE shop; UPDATE orders SET n = n + 1 WHERE id BETWEEN {id} AND {id + 300};"
                + $"DELETE FROM orders WHERE id BETWEEN {id} AND {id + 7}; INSERT orders VALUES ({id}, 0, 'new');"
                + $"UPDATE items SET id = MD5(id) WHERE o BETWEEN {id} AND {id + 40}; INSERT ledger VALUES ({turn})",
                CancellationToken.None);
            await RealTime.DelayAsync(WritePause);
        }
    }

    // Otherwise a short copy would end before the first kill.
    private static void Throttle(TcpProxy network) => network.Up.BytesPerSecond = TestRun.IsLong ? 0 : 300_000;

    private static bool IsInLog(JsonNode subtask) =>
        (string?)subtask["unit"] is "sync" && (string?)subtask["health"] is "normal";

    private async Task RunAsync(ServerKind kind)
    {
        await using ServerProcess etcd = await ServerProcess.StartAsync();
        await using LocalServer source = await Databases.StartAsync(kind);
        await using LocalServer target = await Databases.StartAsync(kind, "--local-infile=1");
        await using var network = new TcpProxy(target.Port);
        await using var cluster = new KillableCluster(etcd.Endpoint);
        await Task.WhenAll(cluster.StartAsync(), FillAsync(source));
        await cluster.ApplyAsync("source", "add", $"source-id: east\nfrom: {Login(source)}");
        using var stop = new CancellationTokenSource();
        Task writing = WriteAsync(source, stop.Token);
        try
        {
            Throttle(network);
            await cluster.ApplyAsync(
                "task",
                "start",
                $"name: shop\ntask-mode: all\ntarget-database: {Login(target, network.Port)}\n"
                + "mysql-instances: [{ source-id: east }]");
            await KillUntilAsync(cluster, network, killsInLog: TestRun.IsLong ? 20 : 3);
            await target.ExecuteAsync("INSERT shop.orders VALUES (-1, 0, 'extra')");
            Throttle(network);
            await cluster.SucceedAsync("task", "copy", "shop", "shop.orders", "--yes");
            await KillUntilAsync(cluster, network, killsInLog: 0);
        }
        finally
        {
            await stop.CancelAsync();
            await writing;
        }

        await cluster.SucceedAsync("task", "wait", "shop", "--caught-up");
        await cluster.SucceedAsync("task", "verify", "shop", "--max-load", "100");
    }

    private async Task KillUntilAsync(KillableCluster cluster, TcpProxy network, int killsInLog)
    {
        using var timer = new PeriodicTimer(TimeSpan.FromSeconds(3), RealTime.Clock);
        (int before, int killsInCopy) = (cluster.Kills, 0);
        for (bool hitsWorker = true; await timer.WaitForNextTickAsync(); hitsWorker = !hitsWorker)
        {
            bool awaitsLog = !TestRun.IsLong && cluster.Kills - before >= KillsOfShortCopy;
            if (awaitsLog)
            {
                network.Up.BytesPerSecond = 0;
            }

            JsonNode subtask =
                (await cluster.UntilAsync(all => all is [var one] && (!awaitsLog || IsInLog(one)), "the task"))[0];
            log.WriteLine($"{RealTime.Clock.GetUtcNow():mm:ss} {cluster.Kills} kills: {subtask["worker"]} "
                + $"{subtask["unit"]} {subtask["copyRows"]} {subtask["reason"]}");
            Assert.True((string?)subtask["health"] is not "failed" && cluster.Kills < 300, $"{subtask}");
            if (IsInLog(subtask) && killsInLog-- is 0)
            {
                Assert.NotEqual(0, killsInCopy);
                network.Up.BytesPerSecond = 0;
                return;
            }

            // A takeover alone lasts two seconds, so every second kill hits another node.
            string worker = (string?)subtask["worker"] ?? "n1";
            killsInCopy += hitsWorker && (string?)subtask["unit"] is not "sync" ? 1 : 0;
            await cluster.KillAsync(hitsWorker ? worker : $"n{1 + ((worker[^1] - '0') % 3)}");
        }
    }
}
