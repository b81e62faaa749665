using System.Diagnostics;
using ActorOrchestrator.TestSupport;
using Benchmarks.Core;
using Benchmarks.Jobs;
using Benchmarks.Jobs.Durable;

namespace Benchmarks.Entities;

/// <summary>A <see cref="DepositLoad"/> on one side at a time, each with a new store, host and caller.</summary>
internal sealed class DepositRows
{
    private const double MaxPeakMegabytes = 400;

    private static readonly Target[] Targets =
    [
        new(Caller.Remote, Workload.HundredAccounts, "100 accounts", Embedded: 2, Etcd: 1.1),
        new(Caller.Remote, Workload.AsyncHandlers, "the same with async handlers", Embedded: 0, Etcd: 0),
        new(Caller.Remote, Workload.HotAccount, "one hot account", Embedded: 0, Etcd: 0),
        new(Caller.Remote, Workload.HotAccountThatRunsAhead, "the same with RunAhead", Embedded: 12, Etcd: 8),
        new(Caller.Remote, Workload.NewAccounts, "new accounts", Embedded: 3, Etcd: 1.8),
        new(Caller.Host, Workload.HundredAccounts, "100 accounts within one process", Embedded: 1.6, Etcd: 0.9),
        new(Caller.Storing, Workload.HundredAccounts, "100 accounts without direct calls", Embedded: 0.6, Etcd: 0.4),
    ];

    private List<double>? _orleans;

    private enum Caller
    {
        Remote,
        Host,
        Storing,
    }

    public static async IAsyncEnumerable<Figure> MemoryAsync()
    {
        using DiskStore store = await DiskStore.ForOneHostAsync(StoreKind.Embedded);
        string etcd = EndpointOf(store);
        using MemberProcess host = await StartAsync(new("host", etcd) { EmbeddedFolder = store.Folder });
        using MemberProcess caller = await StartAsync(new("caller", etcd) { IsClient = true });
        await caller.MeasureAsync($"{Workload.Memory}");
        using var process = Process.GetProcessById(host.Id);
        yield return new Figure("the host's peak working set", process.PeakWorkingSet64 / 1e6, "MB")
            .AtMost(MaxPeakMegabytes);
    }

    public async IAsyncEnumerable<Figure> RunAsync(StoreKind kind)
    {
        _orleans ??= await MeasureOrleansAsync();
        foreach ((Target target, double rate, double peer) in Targets.Zip(await MeasureEntitiesAsync(kind), _orleans))
        {
            double factor = kind is StoreKind.Embedded ? target.Embedded : target.Etcd;
            yield return factor == 0
                ? new Figure(target.Name, rate, "1/s") { Peer = peer }
                : new Figure($"{target.Name}, at least {factor} times the peer", rate, "1/s") { Peer = peer }
                    .AtLeast(factor * peer);
        }
    }

    private static string EndpointOf(DiskStore store) =>
        store.Server?.Endpoint.ToString() ?? $"https://127.0.0.1:{FreePorts.Take(1)[0]}";

    private static async Task<MemberProcess> StartAsync(BankSettings settings)
    {
        MemberProcess process = BankProgram.Start(settings);
        await process.ResultAsync();
        return process;
    }

    private static async Task<List<double>> MeasureEntitiesAsync(StoreKind kind)
    {
        using DiskStore store = await DiskStore.ForOneHostAsync(kind);
        string etcd = EndpointOf(store);
        string? folder = kind is StoreKind.Embedded ? store.Folder : null;
        using MemberProcess host = await StartAsync(new("host", etcd) { EmbeddedFolder = folder });
        using MemberProcess caller = await StartAsync(new("caller", etcd) { IsClient = true });
        using MemberProcess storing = await StartAsync(new("storing", etcd) { IsClient = true, StoresCalls = true });
        return await MeasureAsync(Targets, host, caller, storing);
    }

    private static async Task<List<double>> MeasureOrleansAsync()
    {
        string peers = await BuildTools.BuildAsync(SourceTree.PathOf("Peers"));
        using PostgreSqlProcess server = await PostgreSqlProcess.StartAsync(DiskStore.NewFolder());
        string[] addresses = [server.ConnectionString, .. FreePorts.Take(2).Select(port => $"{port}")];
        using var silo = new MemberProcess("silo", ["orleans", "silo", .. addresses], new Witness(), peers);
        await silo.ResultAsync();
        using var caller = new MemberProcess("caller", ["orleans", "client", .. addresses], new Witness(), peers);
        await caller.ResultAsync();

        // The last row has the peer of the first.
        List<double> rates = await MeasureAsync(Targets[..^1], silo, caller, storing: null);
        return [.. rates, rates[0]];
    }

    private static async Task<List<double>> MeasureAsync(
        Target[] targets, MemberProcess host, MemberProcess remote, MemberProcess? storing)
    {
        List<double> rates = [];
        foreach (Target target in targets)
        {
            MemberProcess caller = target.Caller switch
            {
                Caller.Host => host,
                Caller.Remote => remote,
                _ => storing!,
            };
            rates.Add(await caller.MeasureAsync($"{target.Workload}"));
        }

        return rates;
    }

    /// <param name="Embedded">The goal as a multiple of the peer; 0 for none.</param>
    private sealed record Target(Caller Caller, Workload Workload, string Name, double Embedded, double Etcd);
}
