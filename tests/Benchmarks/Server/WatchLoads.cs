using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using Benchmarks.Core;
using Google.Protobuf;

namespace Benchmarks.Server;

/// <summary>Rows about watches. Events count where a client has them.</summary>
internal static class WatchLoads
{
    private const int Watchers = 1_000;
    private const int PrefixWatchers = 10;
    private const int PutsAtOnce = 100;
    private const int HistoryKeys = 1_000;
    private const int History = 20_000;

    private static readonly ByteString Value = ByteString.CopyFrom(new byte[256]);

    public static ImmutableArray<Load> All { get; } =
    [
        new("watch", "put until its event arrives, 1 client", 1, 1.0, 1.5, (target, _) =>
            TellAsync(target, "one/", 1, 1)),
        new("list", "put until its event arrives, beside lists of 5 MB", 1 + KeyLoads.LargeReaders, 1.0, 1.3,
            TellBesideListsAsync),
        new("watch", "watch get: create, first event, cancel", 1, 1.0, 1.3, GetAsync),
        new("watch", $"one put to {Watchers:N0} watchers (events)", 1, 1.0, 2,
            (target, _) => TellAsync(target, "fan/", Watchers, 1)),
        new("watch", $"prefix under load, {PrefixWatchers} watchers (events)", 1, 1.0, 1.5,
            (target, _) => TellAsync(target, "load/", PrefixWatchers, PutsAtOnce)),
        new("watch", "catch-up of a late watcher (revisions)", 1, 1.0, 5, CatchUpAsync),
    ];

    /// <summary>Puts, and waits until every watcher has every event.</summary>
    private static async Task<Func<int, Task<int>>> TellAsync(Target target, string prefix, int watchers, int puts)
    {
        EtcdClient client = target.Connection(0);
        var all = new IAsyncEnumerator<WatchBatch>[watchers];
        for (int i = 0; i < watchers; i++)
        {
            IEtcdWatcher watcher = client.Watch.Open(new WatchSpec(KeyRange.Prefix(prefix)));
            await watcher.Created.ConfigureAwait(false);
            all[i] = watcher.ReadAllAsync().GetAsyncEnumerator();
        }

        return async _ =>
        {
            await Task.WhenAll(Enumerable.Range(0, puts).Select(i => client.Kv.PutAsync(new PutRequest
            {
                Key = Store.Key(prefix, i),
                Value = Value,
            }).AsTask())).ConfigureAwait(false);
            foreach (IAsyncEnumerator<WatchBatch> events in all)
            {
                for (int seen = 0; seen < puts; seen += events.Current.Events.Count)
                {
                    await events.MoveNextAsync().ConfigureAwait(false);
                }
            }

            return watchers * puts;
        };
    }

    // All on one connection. Only the events count.
    private static async Task<Func<int, Task<int>>> TellBesideListsAsync(Target target, int seed)
    {
        Func<int, Task<int>> list = await KeyLoads.LargeListAsync(target, seed).ConfigureAwait(false);
        Func<int, Task<int>> tell = await TellAsync(target, "beside/", 1, 1).ConfigureAwait(false);
        return async client =>
        {
            await (client == 0 ? tell : list)(client).ConfigureAwait(false);
            return client == 0 ? 1 : 0;
        };
    }

    private static async Task<Func<int, Task<int>>> GetAsync(Target target, int seed)
    {
        EtcdClient client = target.Connection(0);
        long revision = (await client.Kv.PutAsync("watched", "1").ConfigureAwait(false)).Header.Revision;
        return async _ => await ReadAsync(client, KeyRange.Single("watched"), revision, 1).ConfigureAwait(false);
    }

    // Single puts: each is a revision, as in a store that has lived.
    private static async Task<Func<int, Task<int>>> CatchUpAsync(Target target, int seed)
    {
        EtcdClient client = target.Connection(0);
        long first = (await client.Kv.PutAsync("old/", "").ConfigureAwait(false)).Header.Revision + 1;
        await Parallel.ForAsync(0, History, new ParallelOptions { MaxDegreeOfParallelism = 100 }, async (i, stop) =>
        {
            var put = new PutRequest { Key = Store.Key("old/", i % HistoryKeys), Value = Value };
            await client.Kv.PutAsync(put, cancellationToken: stop).ConfigureAwait(false);
        }).ConfigureAwait(false);
        return async _ => await ReadAsync(client, KeyRange.Prefix("old/"), first, History).ConfigureAwait(false);
    }

    private static async Task<int> ReadAsync(EtcdClient client, KeyRange range, long start, int events)
    {
        await using IEtcdWatcher watcher = client.Watch.Open(new WatchSpec(range) { StartRevision = start });
        int seen = 0;
        await foreach (WatchBatch batch in watcher.ReadAllAsync().ConfigureAwait(false))
        {
            seen += batch.Events.Count;
            if (seen >= events)
            {
                break;
            }
        }

        return seen;
    }
}
