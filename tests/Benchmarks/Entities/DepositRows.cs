using ActorOrchestrator.TestSupport;
using Benchmarks.Core;
using Benchmarks.Jobs;
using Benchmarks.Jobs.Durable;

namespace Benchmarks.Entities;

/// <summary>A <see cref="DepositLoad"/> on one side at a time, each with a new store, host and caller.</summary>
internal sealed class DepositRows
{
    private static readonly Target[] Targets =
    [
        new(Workload.HundredAccounts, "100 accounts", Embedded: 1.3, Etcd: 0.6),
        new(Workload.HotAccount, "one hot account", Embedded: 0.5, Etcd: 0.25),
        new(Workload.HotAccountThatRunsAhead, "the same with RunAhead", Embedded: 5, Etcd: 2.5),
        new(Workload.NewAccounts, "new accounts", Embedded: 2, Etcd: 1),
    ];

    private List<double>? _orleans;

    public async IAsyncEnumerable<Figure> RunAsync(StoreKind kind)
    {
        _orleans ??= await MeasureOrleansAsync();
        foreach ((Target target, double rate, double peer) in Targets.Zip(await MeasureEntitiesAsync(kind), _orleans))
        {
            double factor = kind is StoreKind.Embedded ? target.Embedded : target.Etcd;
            yield return new Figure($"{target.Name}, at least {factor} times the peer", rate, "1/s") { Peer = peer }
                .AtLeast(factor * peer);
        }
    }

    private static async Task<List<double>> MeasureEntitiesAsync(StoreKind kind)
    {
        using DiskStore store = await DiskStore.ForOneHostAsync(kind);
        string etcd = store.Server?.Endpoint.ToString() ?? $"http://127.0.0.1:{FreePorts.Take(1)[0]}";
        string? folder = kind is StoreKind.Embedded ? store.Folder : null;
        using MemberProcess host = BankProgram.Start(new("host", etcd) { EmbeddedFolder = folder });
        await host.ResultAsync();
        using MemberProcess caller = BankProgram.Start(new("caller", etcd) { IsClient = true });
        return await MeasureAsync(caller);
    }

    private static async Task<List<double>> MeasureOrleansAsync()
    {
        string peers = await BuildTools.BuildAsync(SourceTree.PathOf("Peers"));
        using PostgreSqlProcess server = await PostgreSqlProcess.StartAsync();
        string[] addresses = [server.ConnectionString, .. FreePorts.Take(2).Select(port => $"{port}")];
        using var silo = new MemberProcess("silo", ["orleans", "silo", .. addresses], new Witness(), peers);
        await silo.ResultAsync();
        using var caller = new MemberProcess("caller", ["orleans", "client", .. addresses], new Witness(), peers);
        return await MeasureAsync(caller);
    }

    private static async Task<List<double>> MeasureAsync(MemberProcess caller)
    {
        await caller.ResultAsync();
        List<double> rates = [];
        foreach (Target target in Targets)
        {
            rates.Add(await caller.MeasureAsync($"{target.Workload}"));
        }

        return rates;
    }

    private sealed record Target(Workload Workload, string Name, double Embedded, double Etcd);
}
