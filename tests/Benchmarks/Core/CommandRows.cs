using System.Diagnostics;
using ActorOrchestrator;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using Benchmarks.Etcd;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Benchmarks.Core;

/// <summary>What an application's commands cost with etcd 2 ms away. It uses only the public API, with default options
/// but for the timeouts, so it can measure any release.</summary>
internal static class CommandRows
{
    private const int Callers = 64;
    private const int JobsTakenOver = 200_000;

    private static readonly TimeSpan Distance = TimeSpan.FromMilliseconds(2);
    private static readonly TimeSpan Burst = TimeSpan.FromSeconds(1);
    private static readonly KeyPrefix Prefix = KeyPrefix.Of("/commands/");
    private static readonly KeyFamily<string, string> Jobs =
        KeySchema.Under(Prefix).Table<string, string>("job/{id}", Codec.Utf8);

    /// <summary>Writes of new keys through the leader and through a follower, beside bare puts.</summary>
    public static async IAsyncEnumerable<Figure> WritesAsync(int seed)
    {
        using EtcdProcess etcd = await EtcdProcess.StartAsync().ConfigureAwait(false);
        using var far = new DelayProxy(etcd.Endpoint.Port, Distance);
        await using var bare = EtcdClient.Connect(far.Url);
        await using Member leader = await Member.StartAsync(far, "a", new Idle()).ConfigureAwait(false);
        await leader.Orchestrator.Leadership.WaitAsync().ConfigureAwait(false);
        await using Member follower = await Member.StartAsync(far, "b", new Idle()).ConfigureAwait(false);
        string value = $"{seed}".PadRight(100, 'v');
        int written = 0;
        Func<Task>[] ways =
        [
            () => bare.Kv.PutAsync($"/bare/{NextId()}", value).AsTask(),
            () => leader.PutAsync(NextId(), value),
            () => follower.PutAsync(NextId(), value),
        ];

        double[] many = await Rounds.MediansAsync(5, () => MeasureAsync(ways, Callers)).ConfigureAwait(false);
        yield return new Figure("64 callers on the leader", many[2], "writes/s") { Peer = many[0] }
            .AtLeast(0.5 * many[0]);
        yield return new Figure("64 callers on a follower", many[4], "writes/s") { Peer = many[0] }
            .AtLeast(0.3 * many[0]);
        yield return new Figure("  processor time on the leader", many[3], "µs/write") { Peer = many[1] };
        yield return new Figure("  processor time of follower and leader", many[5], "µs/write") { Peer = many[1] };

        double[] one = await Rounds.MediansAsync(1, () => MeasureAsync([ways[0], ways[2]], 1)).ConfigureAwait(false);
        double roundTrip = 1000 / one[0];
        yield return new Figure("one write on a follower, beside one bare put", 1000 / one[2], "ms")
        {
            Peer = roundTrip,
        }.AtMost(5 * roundTrip);

        string NextId() => $"{Interlocked.Increment(ref written)}";
    }

    /// <summary>A key that is written as a member takes over many settled ones, beside one list of them.</summary>
    public static async IAsyncEnumerable<Figure> TakeOverAsync(int seed)
    {
        using EtcdProcess etcd = await EtcdProcess.StartAsync().ConfigureAwait(false);
        using var far = new DelayProxy(etcd.Endpoint.Port, Distance);
        await using var bare = EtcdClient.Connect(far.Url);

        // The first leader of a prefix has work of its own, which is not a take-over.
        var first = new Idle();
        await using (await Member.StartAsync(far, "first", first).ConfigureAwait(false))
        {
            await first.Ticked.Task.ConfigureAwait(false);
        }

        string settled = $"{seed}".PadRight(100, 'v');
        for (int from = 0; from < JobsTakenOver; from += 100)
        {
            await Txn.Of([.. Enumerable.Range(from, 100).Select(i => Op.Put($"{Prefix}job/{i:000000}", settled))])
                .CommitAsync(bare.Kv, Store.Slow).ConfigureAwait(false);
        }

        int round = 0;
        double[] times = await Rounds.MediansAsync(3, async () =>
        [
            await NewKeyAsync(far, bare, $"new-{++round}").ConfigureAwait(false),
            await Rounds.MillisecondsAsync(() => bare.Kv.RangeAsync(
                new RangeRequest { Key = Prefix.Range.Key, RangeEnd = Prefix.Range.End }, Store.Slow).AsTask())
                .ConfigureAwait(false),
        ]).ConfigureAwait(false);
        yield return new Figure("from the election to the look at a new key", times[0], "ms") { Peer = times[1] }
            .AtMost(2 * times[1]);
    }

    // The key is written when the reactor has begun, so that it is a change and not a part of the first list.
    private static async Task<double> NewKeyAsync(DelayProxy far, EtcdClient bare, string id)
    {
        GC.Collect();
        var reactor = new Worker(id);
        await using Member next = await Member.StartAsync(far, id, reactor).ConfigureAwait(false);
        await next.Orchestrator.Leadership.WaitAsync().ConfigureAwait(false);
        long elected = Stopwatch.GetTimestamp();
        await reactor.Began.Task.ConfigureAwait(false);
        await bare.Kv.PutAsync($"{Prefix}job/{id}", "new").ConfigureAwait(false);
        await reactor.Found.Task.ConfigureAwait(false);
        return Stopwatch.GetElapsedTime(elected).TotalMilliseconds;
    }

    /// <returns>For each way: writes a second, and microseconds of this process for each.</returns>
    private static async Task<double[]> MeasureAsync(Func<Task>[] ways, int callers)
    {
        List<double> figures = [];
        foreach (Func<Task> write in ways)
        {
            GC.Collect();
            (long start, TimeSpan cpu, int writes) = (Stopwatch.GetTimestamp(), Figure.Cpu, 0);
            await Task.WhenAll(Enumerable.Range(0, callers).Select(async _ =>
            {
                while (Stopwatch.GetElapsedTime(start) < Burst)
                {
                    await write().ConfigureAwait(false);
                    Interlocked.Increment(ref writes);
                }
            })).ConfigureAwait(false);
            figures.Add(writes / Stopwatch.GetElapsedTime(start).TotalSeconds);
            figures.Add((Figure.Cpu - cpu).TotalMicroseconds / writes);
        }

        return [.. figures];
    }

    private sealed class Member(IHost host) : IAsyncDisposable
    {
        public IOrchestrator Orchestrator { get; } = host.Services.GetRequiredService<IOrchestrator>();

        public static async Task<Member> StartAsync(DelayProxy far, string id, IReactor reactor)
        {
            HostApplicationBuilder builder = Host.CreateEmptyApplicationBuilder(new());
            builder.Services.AddActorOrchestrator("commands", o =>
            {
                o.MemberId = id;
                o.SessionTtl = o.Advanced.AskTimeout = TimeSpan.FromMinutes(1);
                o.UseEtcd(far.Url).AddReactor("jobs", Prefix, () => reactor);
            });
            IHost host = builder.Build();
            await host.StartAsync().ConfigureAwait(false);
            return new Member(host);
        }

        public async Task PutAsync(string id, string value)
        {
            if (await Orchestrator.PutAsync(Jobs, id, value).ConfigureAwait(false) is { IsDone: false } failed)
            {
                throw new InvalidOperationException($"A write was not done: {failed}");
            }
        }

        public async ValueTask DisposeAsync()
        {
            await host.StopAsync().ConfigureAwait(false);
            host.Dispose();
        }
    }

    private sealed class Idle : IReactor
    {
        public TaskCompletionSource Ticked { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public TickResult Tick(Snapshot snapshot, TickContext context)
        {
            Ticked.TrySetResult();
            return TickResult.Nothing;
        }
    }

    private sealed class Worker(string awaited) : KeyReactor<string, string>(Jobs)
    {
        public TaskCompletionSource Began { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public TaskCompletionSource Found { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        protected override KeyResult Reconcile(string id, string value, Snapshot snapshot, TickContext context)
        {
            Began.TrySetResult();
            if (id.Equals(awaited, StringComparison.Ordinal))
            {
                Found.TrySetResult();
            }

            return KeyResult.Done;
        }
    }
}
