using ActorOrchestrator.Etcd;
using Benchmarks.Etcd;

namespace Benchmarks.Core;

/// <summary>The orchestrator, each row beside its peer in the same run.</summary>
internal static class CoreBenchmarks
{
    private static readonly Row[] Rows =
    [
        new("sync", "the first tick on 200,000 keys of 256 bytes", SyncRow.RunAsync),
        new("commit", "from tick to commit to tick", CommitRow.RunAsync),
        new("failover", "from one leader to the next", FailoverRow.RunAsync),
        new("idle", "a leader that has nothing to do", IdleRow.RunAsync),
        new("writes", "writes of an application, with etcd 2 ms away", CommandRows.WritesAsync),
        new("takeover", "a KeyReactor takes 200,000 keys over, with etcd 2 ms away", CommandRows.TakeOverAsync),
    ];

    /// <summary>Runs the rows that are named; all if none is.</summary>
    public static Task<int> RunAsync(string[] names) => RowTable.RunAsync(Rows, names, EtcdAsync);

    /// <summary>Says which etcd the rows run on.</summary>
    public static async Task<string> EtcdAsync()
    {
        using EtcdProcess etcd = await EtcdProcess.StartAsync().ConfigureAwait(false);
        await using EtcdClient client = etcd.Client();
        return "etcd " + (await client.Maintenance.StatusAsync().ConfigureAwait(false)).Version;
    }
}
