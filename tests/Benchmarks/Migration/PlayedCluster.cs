using System.Buffers;
using ActorOrchestrator;
using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.EtcdServer;
using Benchmarks.Core;
using Google.Protobuf;

namespace Benchmarks.Migration;

/// <summary>A migration cluster with its store in this process. Its leader is a real one; its workers are played.
/// </summary>
internal sealed class PlayedCluster : IAsyncDisposable
{
    public static readonly DmKeys Keys = DmKeys.Of("default");

    // Values of locks have some kilobytes, and a request takes 1.5 MB.
    private const int OpsMax = 100;
    private const int Ways = 4;

    private readonly EmbeddedEtcd _server;
    private readonly EtcdClient _leaders;
    private readonly int _seed;
    private readonly Dictionary<string, long> _served = new(StringComparer.Ordinal);
    private Spectator? _workers;
    private Live? _leader;
    private int _terms;

    private PlayedCluster(EmbeddedEtcd server, int seed)
    {
        (_server, _seed) = (server, seed);
        (Etcd, _leaders) = (Connect(), Connect());
    }

    /// <summary>For all who are played.</summary>
    public EtcdClient Etcd { get; }

    /// <summary>Starts a store with sources and workers. Nobody leads, and nobody serves anything.</summary>
    public static async Task<PlayedCluster> StartAsync(int seed, int sources, int workers, int capacity)
    {
        var options = new EtcdServerOptions();
        options.ListenClientUrls.Clear();
        var cluster = new PlayedCluster(await EmbeddedEtcd.StartAsync(options).ConfigureAwait(false), seed);
        await cluster.WriteAsync(
        [
            .. Enumerable.Range(0, workers).Select(Worker).SelectMany(worker => new[]
            {
                Put(Keys.Workers, worker, new WorkerRecord(worker, "", capacity)),
                Alive(worker),
            }),
            .. Enumerable.Range(0, sources).Select(Source)
                .Select(source => Put(Keys.Sources, source, new SourceConfig(source))),
        ]).ConfigureAwait(false);
        cluster._workers = workers == 0
            ? null
            : await cluster.WatchAsync("work/bound/", cluster.ServeAsync).ConfigureAwait(false);
        return cluster;
    }

    public static string Source(int index) => $"s{index:D5}";

    public static string Worker(int index) => $"w{index:D4}";

    /// <summary>A worker shows that it lives.</summary>
    public static RequestOp Alive(string worker) => Put(Keys.Alive, worker, new AliveRecord(worker, 0, "1"));

    public static RequestOp Put<TId, T>(KeyFamily<TId, T> family, TId id, T value)
        where TId : notnull, ISpanParsable<TId>
    {
        var bytes = new ArrayBufferWriter<byte>();
        family.Form.Codec.Write(value, bytes);
        return Op.Put(family.At(id).Key.Bytes, ByteString.CopyFrom(bytes.WrittenSpan));
    }

    /// <summary>What was put, with its id.</summary>
    public static IEnumerable<(TId Id, T Value)> Puts<TId, T>(KeyFamily<TId, T> family, IEnumerable<Event> events)
        where TId : notnull, ISpanParsable<TId>
    {
        foreach (KeyValue put in events.Where(one => one.Type is Event.Types.EventType.Put).Select(one => one.Kv))
        {
            if (family.TryParse(new EtcdKey(put.Key), out TId? id))
            {
                yield return (id, family.Form.Codec.Read(put.Value.Span));
            }
        }
    }

    /// <summary>Writes in large transactions, some at the same time.</summary>
    public async Task WriteAsync(IEnumerable<RequestOp> operations)
    {
        RequestOp[][] all = [.. operations.Chunk(OpsMax)];
        int next = -1;
        await Task.WhenAll(Enumerable.Range(0, Ways).Select(async _ =>
        {
            while (Interlocked.Increment(ref next) is var index && index < all.Length)
            {
                await Txn.Of(all[index]).CommitAsync(Etcd.Kv, Store.Slow).ConfigureAwait(false);
            }
        })).ConfigureAwait(false);
    }

    /// <summary>Sees what happens to keys of the cluster.</summary>
    public Task<Spectator> WatchAsync(string path, Func<IReadOnlyList<Event>, ValueTask<bool>> see) =>
        Spectator.BeginAsync(Etcd, $"{Keys.Root}{path}", see);

    /// <summary>Starts a leader; there must be none.</summary>
    public void Lead()
    {
        _leader = new Live($"master-{++_terms}", _leaders, _seed + _terms, o => o.AddMigrationMaster());
        _leader.Start();
    }

    /// <summary>Starts a leader, and waits until it has a worker for each source.</summary>
    /// <returns>Who serves what.</returns>
    public async Task<Dictionary<string, string>> PlaceAsync(int sources)
    {
        var bound = new Dictionary<string, string>(StringComparer.Ordinal);
        await using Spectator all = await WatchAsync("work/bound/", events =>
        {
            foreach ((BoundId id, _) in Puts(Keys.Bounds, events))
            {
                bound[id.Source] = id.Worker;
            }

            return ValueTask.FromResult(bound.Count == sources);
        }).ConfigureAwait(false);
        Lead();
        await all.Over.ConfigureAwait(false);
        return bound;
    }

    /// <summary>The leader resigns.</summary>
    public async Task EndLeaderAsync()
    {
        if (_leader is { } leader)
        {
            _leader = null;
            await leader.DisposeAsync().ConfigureAwait(false);
        }
    }

    public async ValueTask DisposeAsync()
    {
        await EndLeaderAsync().ConfigureAwait(false);
        if (_workers is { } workers)
        {
            await workers.DisposeAsync().ConfigureAwait(false);
        }

        await Etcd.DisposeAsync().ConfigureAwait(false);
        await _leaders.DisposeAsync().ConfigureAwait(false);
        await _server.DisposeAsync().ConfigureAwait(false);
    }

    private EtcdClient Connect() => new(
        new EtcdClientOptions { Endpoints = { new EtcdEndpoint("in-process", 1, Tls: false) } },
        _server.OpenTransport());

    // Workers take what they are to serve. Who hears the same again has it already.
    private async ValueTask<bool> ServeAsync(IReadOnlyList<Event> events)
    {
        var taken = new Dictionary<string, RequestOp>(StringComparer.Ordinal);
        foreach ((BoundId id, BoundRecord bound) in Puts(Keys.Bounds, events))
        {
            if (_served.GetValueOrDefault(id.Source) != bound.Epoch)
            {
                _served[id.Source] = bound.Epoch;
                taken[id.Source] = Put(Keys.Serving, id.Source, new ServingRecord(id.Worker, bound.Epoch, "1"));
            }
        }

        await WriteAsync(taken.Values).ConfigureAwait(false);
        return false;
    }
}
