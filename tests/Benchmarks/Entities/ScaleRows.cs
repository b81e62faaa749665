using ActorOrchestrator.Etcd;
using ActorOrchestrator.TestSupport;
using Benchmarks.Core;

namespace Benchmarks.Entities;

/// <summary>Whether costs grow with the number of passive entities or of members.</summary>
internal static class ScaleRows
{
    public const int FewAccounts = 10_000;

    private const double MaxGrowth = 1.5;

    public static async IAsyncEnumerable<Figure> PassiveAsync(int accounts, int rounds, TimeSpan idleWindow)
    {
        await using var few = new PassiveBank(await EtcdDeployment.StartPlainAsync(EtcdBinary.Current), FewAccounts);
        await using var many = new PassiveBank(await EtcdDeployment.StartPlainAsync(EtcdBinary.Current), accounts);
        await Task.WhenAll(few.FillAsync(), many.FillAsync());
        double[] idle =
            await Task.WhenAll(few.IdleBytesPerSecondAsync(idleWindow), many.IdleBytesPerSecondAsync(idleWindow));
        yield return new Figure("traffic of an idle host", idle[1], "B/s").AtMostTimes(MaxGrowth, idle[0]);

        // The sides alternate, so that other load on the machine affects both.
        List<(HostCosts Few, HostCosts Many)> costs = [];
        while (costs.Count < rounds)
        {
            costs.Add((await few.MeasureAsync(), await many.MeasureAsync()));
        }

        yield return Compare("a host's heap", "MB", cost => cost.Heap);
        yield return Compare("start, until every partition has replied", "ms", cost => cost.Start);
        yield return Compare("takeover after SIGTERM, until the same", "ms", cost => cost.Takeover);
        yield return Compare("a call to a passive entity", "ms", cost => cost.Call);

        Figure Compare(string what, string unit, Func<HostCosts, double> select) =>
            new Figure(what, Figure.Median(costs.Select(round => select(round.Many))), unit)
                .AtMostTimes(MaxGrowth, Figure.Median(costs.Select(round => select(round.Few))));
    }

    public static async IAsyncEnumerable<Figure> WatchesAsync()
    {
        double few = await EventsPerCallAsync(members: 3);
        double many = await EventsPerCallAsync(members: 30);
        yield return new Figure("watch events that etcd sends for a stored call", many, "events") { Peer = few }
            .AtMost(2);
    }

    private static async Task<double> EventsPerCallAsync(int members)
    {
        const int Calls = 60;
        await using EtcdDeployment etcd = await EtcdDeployment.StartPlainAsync(EtcdBinary.Current);
        await using var client = EtcdClient.Connect(etcd.ConnectionString);
        using var http = new HttpClient(new SocketsHttpHandler { UseProxy = false });
        string[] names = [.. Enumerable.Range(0, members).Select(number => $"host{number}")];
        BankHost[] hosts =
            await Task.WhenAll(
                names.Select(name => BankHost.StartAsync(new(name, etcd.ConnectionString) { StoresCalls = true })));
        try
        {
            await BankHost.UntilBalancedAsync(client, names);

            // Every member calls, so that each also watches for replies. The median leaves out periodic writes.
            double[] medians = await Rounds.MediansAsync(9, async () =>
            {
                double before = await EventsAsync();
                for (int call = 0; call < Calls; call++)
                {
                    await hosts[call % members].DepositAsync($"{call}");
                }

                return [(await EventsAsync() - before) / Calls];
            });
            return medians[0] > 0 ? medians[0] : throw new InvalidOperationException("etcd has counted no events.");
        }
        finally
        {
            await Task.WhenAll(hosts.Select(host => host.DisposeAsync().AsTask()));
        }

        Task<double> EventsAsync() =>
            Store.CountAsync(http, etcd.Cluster.Members[0].Endpoint, "etcd_debugging_mvcc_events_total");
    }
}
