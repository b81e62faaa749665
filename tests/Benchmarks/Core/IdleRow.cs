using System.Diagnostics;
using ActorOrchestrator;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using Benchmarks.Etcd;

namespace Benchmarks.Core;

/// <summary>A leader that has nothing to do: with a reactor that ticks on changes, and with one that polls.</summary>
internal static class IdleRow
{
    private const string Received = "grpc_server_msg_received_total";

    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(50);
    private static readonly TimeSpan Round = TimeSpan.FromSeconds(10);
    private static readonly KeyPrefix Prefix = KeyPrefix.Of("/idle/");

    public static async IAsyncEnumerable<Figure> RunAsync(int seed)
    {
        using EtcdProcess etcd = await EtcdProcess.StartAsync().ConfigureAwait(false);
        await using EtcdClient client = etcd.Client();
        await Store.FillAsync(client, Prefix.Text, 1_000, 256, seed).ConfigureAwait(false);
        double peer;
        await using (await client.Lease.OpenSessionAsync(new SessionOptions { Ttl = TimeSpan.FromSeconds(10) })
            .ConfigureAwait(false))
        {
            using ITimer timer = EtcdDefaults.Clock.CreateTimer(_ => { }, null, Interval, Interval);
            peer = await CpuAsync().ConfigureAwait(false);
        }

        await foreach (Figure figure in OnChangesAsync(client, seed).ConfigureAwait(false))
        {
            yield return figure;
        }

        int ticks = 0;
        await using var live = new Live("idle", client, seed, o => o.AddReactor("idle", Prefix, () => new Ticks(
            (_, _) =>
            {
                ticks++;
                return TickResult.Nothing;
            })));
        live.Start();
        await live.Own.Leadership.WaitAsync().ConfigureAwait(false);
        await Task.Delay(Round, EtcdDefaults.Clock).ConfigureAwait(false);

        int before = ticks;
        long revision = await At(client).ConfigureAwait(false);
        double alive = await Store.CountAsync(etcd, Received, "LeaseKeepAlive").ConfigureAwait(false);
        double watch = await Store.CountAsync(etcd, Received, "Watch").ConfigureAwait(false);
        double cpu = await CpuAsync().ConfigureAwait(false);
        double perSecond = (ticks - before) / Round.TotalSeconds;
        alive = await Store.CountAsync(etcd, Received, "LeaseKeepAlive").ConfigureAwait(false) - alive;
        watch = await Store.CountAsync(etcd, Received, "Watch").ConfigureAwait(false) - watch;
        yield return new Figure("CPU, polling; peer: a timer and a bare session", cpu, "% of core") { Peer = peer }
            .AtMost(1);
        yield return new Figure("ticks", perSecond, "1/s").AtLeast(0.9 / Interval.TotalSeconds);
        yield return new Figure("writes", await At(client).ConfigureAwait(false) - revision, "").AtMost(0);
        yield return new Figure($"keep-alives in {Round.TotalSeconds} s", alive, "").AtMost(4);
        yield return new Figure($"requests on watches in {Round.TotalSeconds} s", watch, "").AtMost(2);
    }

    private static async IAsyncEnumerable<Figure> OnChangesAsync(EtcdClient client, int seed)
    {
        await using Live first = Quiet("first");
        await LeadAsync(first).ConfigureAwait(false);
        await Task.Delay(Round, EtcdDefaults.Clock).ConfigureAwait(false); // Until the runtime has done compiling.
        yield return new Figure("CPU, ticks on changes", await CpuAsync().ConfigureAwait(false), "% of core").AtMost(1);

        // The first one has loaded what all share.
        long nothing = GC.GetTotalMemory(forceFullCollection: true);
        await using Live second = Quiet("second");
        long system = GC.GetTotalMemory(forceFullCollection: true);
        await LeadAsync(second).ConfigureAwait(false);
        long leader = GC.GetTotalMemory(forceFullCollection: true);
        yield return new Figure("heap without keys; peer: its actor system", (leader - system) / 1024.0, "KiB")
        {
            Peer = (system - nothing) / 1024.0,
        }.AtMost(400);

        Live Quiet(string name) => new(name, client, seed, o => o.AddReactor(
            name, KeyPrefix.Of($"/{name}/"), () => new Ticks((_, _) => TickResult.Nothing),
            configure: Ticks.Unlimited));

        static async Task LeadAsync(Live live)
        {
            live.Start();
            await live.Own.Leadership.WaitAsync().ConfigureAwait(false);
            await Task.Delay(TimeSpan.FromSeconds(2), EtcdDefaults.Clock).ConfigureAwait(false);
        }
    }

    private static async Task<long> At(EtcdClient client) =>
        (await client.Kv.RangeAsync(new RangeRequest { Key = Prefix.Range.Key }).ConfigureAwait(false)).Header.Revision;

    private static async Task<double> CpuAsync()
    {
        using var self = Process.GetCurrentProcess();
        TimeSpan before = self.TotalProcessorTime;
        long start = Stopwatch.GetTimestamp();
        await Task.Delay(Round, EtcdDefaults.Clock).ConfigureAwait(false);
        self.Refresh();
        return 100 * (self.TotalProcessorTime - before) / Stopwatch.GetElapsedTime(start);
    }
}
