using System.Diagnostics;
using ActorOrchestrator;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.TestSupport;
using Benchmarks.Core;

namespace Benchmarks.Entities;

/// <summary>Transfers through faults. The row fails unless the accounts agree with the <see cref="Ledger"/>.</summary>
internal static class FaultsRow
{
    private const int Callers = 32;
    private const int TransfersBetweenFaults = 200;

    public static async IAsyncEnumerable<Figure> RunAsync(int faults, int seed)
    {
        var random = new Random(seed);
        Fault[] kinds = Enum.GetValues<Fault>();
        Fault[] plan = [.. Enumerable.Range(0, faults).Select(number => kinds[number % kinds.Length])];
        random.Shuffle(plan);

        await using EtcdDeployment etcd = await EtcdDeployment.StartRecommendedAsync(BankHost.Root);
        foreach (ServerProcess member in etcd.Cluster.Members)
        {
            // Applies from the member's first restart. By default, each restart would replay up to 100,000 entries.
            member.Flags = member.Flags.Add("--snapshot-count=1000");
        }

        using var injector = new FaultInjector(etcd, random);
        await injector.EnsureHostsAsync();
        await using BankHost client =
            await BankHost.StartAsync(new("caller", etcd.ConnectionString) { IsClient = true, ExpectsFaults = true });
        var ledger = new Ledger(client.Accounts);
        using var stop = new CancellationTokenSource();
        Task[] callers =
            [.. Enumerable.Range(0, Callers).Select(_ => ledger.TransferAsync(new Random(random.Next()), stop.Token))];
        try
        {
            await UntilProgressAsync(etcd, ledger, callers);
            foreach ((int index, Fault fault) in plan.Index())
            {
                var clock = Stopwatch.StartNew();
                await injector.InjectAsync(fault);
                await UntilProgressAsync(etcd, ledger, callers);
                string what = $"{index + 1}. {fault}, and {TransfersBetweenFaults} transfers after it";
                yield return new Figure(what, clock.Elapsed.TotalSeconds, "s");
            }
        }
        finally
        {
            await stop.CancelAsync();
        }

        await Task.WhenAll(callers);
        await ledger.CheckAsync();
        yield return new Figure("transfers, each applied once", ledger.Applied, "calls");
        yield return new Figure("transfers that were refused, and changed nothing", ledger.Refused, "calls");
        yield return new Figure("retries of calls without an outcome", ledger.Retries, "calls");
        yield return new Figure("repeats of finished calls, with equal outcomes", ledger.Repeats, "calls");
    }

    private static async Task UntilProgressAsync(EtcdDeployment etcd, Ledger ledger, Task[] callers)
    {
        int wanted = ledger.Applied + TransfersBetweenFaults;
        try
        {
            // A caller ends early only by failing.
            await await Task.WhenAny([.. callers, RealTime.UntilAsync(() => ledger.Applied >= wanted)]);
        }
        catch (Exception failure) when (failure is TimeoutException or JobException)
        {
            await using var client = EtcdClient.Connect(etcd.ConnectionString);
            IEnumerable<JobStatus> stopped = (await new JobClient(client, KeyPrefix.Of(BankHost.Root)).ListAsync())
                .Where(job => job.State is not JobState.Running);
            throw new InvalidOperationException(
                $"{failure.Message} Partitions that do not run:\n{string.Join('\n', stopped)}", failure);
        }
    }
}
