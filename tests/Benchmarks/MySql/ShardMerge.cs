using System.Diagnostics;
using System.Globalization;
using ActorOrchestrator;
using ActorOrchestrator.Cli.LocalServers;
using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.EtcdServer;
using Benchmarks.Core;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Benchmarks.MySql;

/// <summary>Shards with disjoint keys in shop.orders, whose binlogs are merged into one table of a target.</summary>
internal sealed class ShardMerge : IAsyncDisposable
{
    private const int TransactionRows = 1000;

    /// <summary>The last transaction of each shard inserts a row with a negative id.</summary>
    private const string CountEnds = "SELECT COUNT(*) FROM shop.orders WHERE id<0";

    private const string Checksum =
        "SELECT COUNT(*),SUM(CRC32(CONCAT_WS(',',id,customer,name,amount,created,note))) FROM shop.orders";

    private readonly List<LocalServer> _shards = [];
    private readonly LocalServer _target;
    private int _changes;

    private ShardMerge(LocalServer target) => _target = target;

    /// <summary>Starts the servers, and fills the binlog of each shard with inserts, updates and deletes.</summary>
    public static async Task<ShardMerge> StartAsync(int shards, int rowsOfEach)
    {
        var merge = new ShardMerge(await ServerPair.StartServerAsync(ServerKind.MariaDb));
        try
        {
            for (int number = 1; number <= shards; number++)
            {
                await merge.AddShardAsync(number, rowsOfEach);
            }

            return merge;
        }
        catch
        {
            await merge.DisposeAsync();
            throw;
        }
    }

    /// <summary>MariaDB's multi-source replication, with one thread for each shard.</summary>
    public async Task<MergeCost> ReplicateAsync()
    {
        await ResetTargetAsync();
        foreach ((int at, LocalServer shard) in _shards.Index())
        {
            await _target.ExecuteAsync(
                $"CHANGE MASTER 's{at}' TO MASTER_HOST='{shard.Host}',MASTER_PORT={shard.Port},"
                + $"MASTER_USER='{shard.User}',MASTER_PASSWORD='{shard.Password}',"
                + $"MASTER_LOG_FILE='{ServerPair.Log}',MASTER_LOG_POS=4,MASTER_USE_GTID=no");
        }

        MergeCost cost = await MeasureAsync(() => _target.ExecuteAsync("START ALL SLAVES"));
        await _target.ExecuteAsync(
            "STOP ALL SLAVES" + string.Concat(_shards.Select((_, at) => $";RESET SLAVE 's{at}' ALL")));
        return cost;
    }

    /// <summary>A task with <c>shard-mode: pessimistic</c>, on a host with the master, one worker and etcd.</summary>
    /// <returns>The cost from the command that starts the task.</returns>
    public async Task<MergeCost> MigrateAsync()
    {
        await ResetTargetAsync();
        var worker = new MigrationWorkerOptions("one", Path.Combine(_target.Folder, Path.GetRandomFileName()))
        {
            Capacity = _shards.Count,
        };
        HostApplicationBuilder builder = Host.CreateEmptyApplicationBuilder(settings: null);
        builder.Services.AddInMemoryEtcd();
        builder.Services.AddActorOrchestrator(
            "migration", o => o.UseEmbeddedEtcd().AddMigrationMaster().AddMigrationWorker(worker.WithMySql()));
        builder.Services.AddMigrationClient("migration");
        using IHost host = builder.Build();
        await host.StartAsync();
        try
        {
            MigrationClient client = host.Services.GetRequiredService<MigrationClient>();
            await AddSourcesAsync(client);
            TaskConfig task = ReadTask();
            return await MeasureAsync(() => SendAsync(client, new MigrationCommand.StartTask(task)));
        }
        finally
        {
            await host.StopAsync();
        }
    }

    public async ValueTask DisposeAsync()
    {
        foreach (LocalServer server in _shards.Prepend(_target))
        {
            await server.DisposeAsync();
        }
    }

    private static async Task SendAsync(MigrationClient client, MigrationCommand command)
    {
        if (await client.AskAsync(command) is MigrationReply.Refused refused)
        {
            throw new InvalidOperationException($"{refused.Code} {refused.Message}");
        }
    }

    private static async Task<(decimal Rows, decimal Sum)> ChecksumAsync(LocalServer server)
    {
        string?[] row = (await server.QueryAsync(Checksum))[0];
        return (Parse(row[0]!), Parse(row[1]!));

        static decimal Parse(string text) => decimal.Parse(text, CultureInfo.InvariantCulture);
    }

    private static TimeSpan CpuOf(LocalServer server)
    {
        using var process = Process.GetProcessById(server.ProcessId!.Value);
        return process.TotalProcessorTime;
    }

    private async Task AddShardAsync(int number, int rows)
    {
        LocalServer shard = await ServerPair.StartServerAsync(ServerKind.MariaDb);
        _shards.Add(shard);
        await shard.ExecuteAsync($"{ServerPair.Schema};SET GLOBAL gtid_domain_id={number};RESET MASTER");
        var pair = new ServerPair(shard, _target);
        await pair.InsertAsync(number * rows, rows, TransactionRows);
        _changes += rows + await pair.ChangeAsync(rows, TransactionRows, first: number * rows) + 1;
        await shard.ExecuteAsync($"INSERT shop.orders (id) VALUES (-{number})");
    }

    private async Task AddSourcesAsync(MigrationClient client)
    {
        foreach ((int at, LocalServer shard) in _shards.Index())
        {
            SourceConfig source =
                SourceFile.Read($"source-id: s{at}\nfrom: {ServerPair.Login(shard)}", "source").Value!;
            await SendAsync(client, new MigrationCommand.AddSource(source));
        }

        await ServerPair.UntilAsync(
            "the worker serves all sources",
            async () => (await client.ReadAsync(default)).View.Sources.Count(source => source.Bound is not null)
                == _shards.Count);
    }

    private TaskConfig ReadTask()
    {
        IEnumerable<string> instances = _shards.Select((_, at) =>
            $"{{ source-id: s{at}, block-allow-list: shop, meta: {{ binlog-name: {ServerPair.Log} }} }}");
        string text = $$"""
            name: merge
            task-mode: incremental
            shard-mode: pessimistic
            target-database: {{ServerPair.Login(_target)}}
            mysql-instances: [{{string.Join(", ", instances)}}]
            block-allow-list: { shop: { do-dbs: [shop] } }
            """;
        return TaskFile.Read(text, "task").Value!;
    }

    private Task ResetTargetAsync() => _target.ExecuteAsync(
        $"DROP DATABASE IF EXISTS shop;DROP DATABASE IF EXISTS dm_meta;{ServerPair.Schema};RESET MASTER");

    /// <summary>Both sides are timed alike: until the target has the last row of each shard.</summary>
    private async Task<MergeCost> MeasureAsync(Func<Task> start)
    {
        GC.Collect();
        double[] before = CpuForEachRow();
        long began = Stopwatch.GetTimestamp();
        await start();
        await ServerPair.UntilAsync(
            "the target has the end of each binlog",
            async () => string.Equals(
                await _target.ScalarAsync(CountEnds), $"{_shards.Count}", StringComparison.Ordinal));
        TimeSpan elapsed = Stopwatch.GetElapsedTime(began);
        double[] cpu = [.. CpuForEachRow().Zip(before, (now, then) => now - then)];

        (decimal Rows, decimal Sum)[] shards = await Task.WhenAll(_shards.Select(ChecksumAsync));
        (decimal, decimal) expected = (shards.Sum(one => one.Rows), shards.Sum(one => one.Sum));

        // The connections of a batch commit one after the other, so the last row may be visible a moment early.
        await ServerPair.UntilAsync(
            "the target equals its shards", async () => await ChecksumAsync(_target) == expected);
        return new MergeCost(_changes / elapsed.TotalSeconds, Own: cpu[0], Target: cpu[1], Shards: cpu[2..].Sum());
    }

    private double[] CpuForEachRow() =>
    [
        .. _shards.Prepend(_target).Select(CpuOf).Prepend(Figure.Cpu).Select(cpu => cpu.TotalMicroseconds / _changes),
    ];
}

/// <summary>Rows a second, and the microseconds of CPU time that each row costs this process and the servers.</summary>
internal sealed record MergeCost(double Rate, double Own, double Target, double Shards);
