using System.Diagnostics;
using ActorOrchestrator;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Reactors.Watcher;
using Benchmarks.Etcd;
using Google.Protobuf;

namespace Benchmarks.Core;

/// <summary>How fast events become state.</summary>
internal static class IngestRow
{
    private const int Events = 50_000;
    private const int Keys = 10_000;

    // A watch that catches up gets 1,000 revisions at a time. If they have more than 1.5 MB, etcd 3.4 cuts them into
    // fragments, and adds up the size of a fragment anew for each of its events: that would be measured, and no more.
    private const int EventsOfRevision = 8;
    private const int ValueBytes = 100;
    private const int Most = 7;

    private static readonly KeyPrefix Prefix = KeyPrefix.Of("/ingest/");

    public static async IAsyncEnumerable<Figure> RunAsync(int seed)
    {
        foreach (int size in new[] { 1, 100 })
        {
            yield return new Figure($"in memory, {size} at a time", InMemory(size, seed), "events/s").AtLeast(50_000);
        }

        using EtcdProcess etcd = await EtcdProcess.StartAsync().ConfigureAwait(false);
        await using EtcdClient client = etcd.Client();
        long last = await Store.WriteAsync(client, Prefix.Text, Keys, ValueBytes, seed, Events, EventsOfRevision)
            .ConfigureAwait(false);
        double[] medians = await Rounds.MediansAsync(Most, async () =>
        [
            await WatchAsync(client).ConfigureAwait(false),
            await CatchUpAsync(client, last, seed).ConfigureAwait(false),
        ]).ConfigureAwait(false);
        yield return new Figure("catching up; peer: a bare watch", medians[1], "events/s") { Peer = medians[0] }
            .AtLeast(0.8 * medians[0]);
    }

    // From the client's batches on: cursor, state and ticks.
    private static double InMemory(int size, int seed)
    {
        var tree = new HandTree(Prefix, Keys, seed);
        var cursor = new WatchCursor(Prefix);
        var value = ByteString.CopyFrom(new byte[ValueBytes]);
        var random = new Random(seed);
        long revision = 1;
        return Rounds.Medians(Most, () =>
        {
            WatchBatch[] batches = [.. Enumerable.Range(0, Events / size).Select(_ => Batch(size))];
            TimeSpan start = Figure.Cpu;
            foreach (WatchBatch batch in batches)
            {
                ImmutableArray<FeedChange> changes = cursor.Take(batch);
                tree.Take(new WatcherProtocol.Changed(cursor.Watermark, changes));
            }

            return [Events / (Figure.Cpu - start).TotalSeconds];
        })[0];

        WatchBatch Batch(int events) => new(
            [.. Enumerable.Range(0, events).Select(_ => new Event
            {
                Kv = new KeyValue
                {
                    Key = Store.Key(Prefix.Text, random.Next(Keys)),
                    Value = value,
                    CreateRevision = 1,
                    ModRevision = ++revision,
                },
            })],
            new ResponseHeader { Revision = revision },
            IsPartial: false)
        {
            CompleteTo = revision,
        };
    }

    private static async Task<double> WatchAsync(EtcdClient client)
    {
        GC.Collect();
        long start = Stopwatch.GetTimestamp();
        await using IEtcdWatcher watcher = client.Watch.Open(new WatchSpec(Prefix.Range) { StartRevision = 1 });
        int seen = 0;
        await foreach (WatchBatch batch in watcher.ReadAllAsync().ConfigureAwait(false))
        {
            seen += batch.Events.Count;
            if (seen >= Events)
            {
                break;
            }
        }

        return Events / Stopwatch.GetElapsedTime(start).TotalSeconds;
    }

    // The tree is told that the store was empty when it was listed, so it has all events before it.
    private static async Task<double> CatchUpAsync(EtcdClient client, long last, int seed)
    {
        GC.Collect();
        long began = 0;
        var done = new TaskCompletionSource<long>(TaskCreationOptions.RunContinuationsAsynchronously);
        await using var live = new Live("ingest", new BackThen(client, Prefix.Range.Key), seed, o => o.AddReactor(
            "ingest", Prefix,
            () => new Ticks((snapshot, context) =>
            {
                began = context.Tick == 1 ? Stopwatch.GetTimestamp() : began;
                if (snapshot.Revision >= last)
                {
                    done.TrySetResult(Stopwatch.GetTimestamp());
                }

                return TickResult.Nothing;
            }),
            ReactorScope.Unfenced, Ticks.Unlimited));
        live.Start();
        long end = await done.Task.ConfigureAwait(false);
        return Events / Stopwatch.GetElapsedTime(began, end).TotalSeconds;
    }
}
