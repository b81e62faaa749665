using System.Runtime.CompilerServices;
using System.Text;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Hosting;
using ActorOrchestrator.Hosting.Root;
using ActorOrchestrator.Reactors.Mirror;
using Akka;
using Akka.Actor;
using Akka.Streams.Dsl;

namespace ActorOrchestrator;

/// <summary>Reads and watches keys through an orchestrator, on any process. It needs etcd, but no leader.</summary>
/// <remarks>A read is linearizable: it sees every write that was done before it began, on whichever process.</remarks>
/// <example><code>
/// app.MapGet("/orders/{id}", async (string id, IOrchestrator shop) =>
///     (await shop.GetAsync(Orders, id)).TryGet(out Order? order) ? Results.Ok(order) : Results.NotFound());
/// </code></example>
public static class ReadClient
{
    /// <summary>Reads the value of an id.</summary>
    /// <exception cref="EtcdException">etcd refused, or was not reached.</exception>
    public static Task<Lookup<T>> GetAsync<TId, T>(
        this IOrchestrator orchestrator, KeyFamily<TId, T> family, TId id, CancellationToken cancel = default)
        where TId : notnull, ISpanParsable<TId>
    {
        ArgumentNullException.ThrowIfNull(family);
        return orchestrator.GetAsync(family.At(id), cancel);
    }

    /// <summary>Reads the value of a key.</summary>
    /// <exception cref="EtcdException">etcd refused, or was not reached.</exception>
    public static async Task<Lookup<T>> GetAsync<T>(
        this IOrchestrator orchestrator, SingleKey<T> key, CancellationToken cancel = default)
    {
        ArgumentNullException.ThrowIfNull(key);
        RangeResponse read = await Orchestrator.Behind(orchestrator).Setting.Etcd.Kv
            .RangeAsync(new RangeRequest { Key = key.Key.Bytes }, default, cancel).ConfigureAwait(false);
        return read.Kvs is [var kv] && KeyState.Of(kv) is { IsHold: false } state
            ? state.Read(key.Form)
            : Lookup<T>.Absent.Instance;
    }

    /// <summary>Reads all ids of a family with their values, at one revision, in the order of keys.</summary>
    /// <exception cref="MalformedKeyException">A value cannot be read. A watch gives the others, too.</exception>
    /// <exception cref="EtcdException">etcd refused, or was not reached.</exception>
    public static async Task<ImmutableArray<KeyValuePair<TId, T>>> ListAsync<TId, T>(
        this IOrchestrator orchestrator, KeyFamily<TId, T> family, CancellationToken cancel = default)
        where TId : notnull, ISpanParsable<TId>
    {
        ArgumentNullException.ThrowIfNull(family);
        Context.OrchestratorSetting setting = Orchestrator.Behind(orchestrator).Setting;
        Snapshot all = await Snapshot
            .ReadAsync(
                setting.Etcd, PrefixOf(family), setting.Reserved, setting.Options.Advanced.MemberCodec, null, cancel)
            .ConfigureAwait(false);
        return [.. all.Lookups(family).Select(entry => KeyValuePair.Create(entry.Key, entry.Value.OrElse(default!)))];
    }

    /// <summary>Gives all keys of a family, and then each change, until it is cancelled.</summary>
    /// <remarks>It outlives sessions, leaders, compactions and restores; after a gap it gives the differences. While
    /// etcd is away it waits. A slow reader skips to the latest value of each key. Each watch keeps the family's keys
    /// in memory. </remarks>
    /// <exception cref="InvalidOperationException">etcd refuses the watch, or the orchestrator has ended.</exception>
    public static async IAsyncEnumerable<KeyUpdate<TId, T>> WatchAsync<TId, T>(
        this IOrchestrator orchestrator, KeyFamily<TId, T> family,
        [EnumeratorCancellation] CancellationToken cancel = default)
        where TId : notnull, ISpanParsable<TId>
    {
        ArgumentNullException.ThrowIfNull(family);
        var own = Orchestrator.Behind(orchestrator);
        var buffer = new WatchBuffer();
        var mirror = new MirrorSpec(own.Setting, "watch", PrefixOf(family), buffer.Add);
        using CancellationTokenRegistration ended = own.Ended.Register(() => buffer.Add(new MirrorProtocol.Closed()));
        own.Ref.Tell(new Mirrors.Open(mirror), ActorRefs.NoSender);
        try
        {
            while (true)
            {
                KeyChange change = await buffer.TakeAsync(cancel).ConfigureAwait(false);
                if (!own.Setting.Reserved.Has(change.Key) && family.TryParse(change.Key, out TId? id))
                {
                    yield return new(id, change.After?.Read(family.Form) ?? Lookup<T>.Absent.Instance);
                }
            }
        }
        finally
        {
            own.Ref.Tell(new Mirrors.Close(mirror), ActorRefs.NoSender);
        }
    }

    /// <summary><see cref="WatchAsync"/> as a source of Akka.Streams. Each materialization is a watch of its own.
    /// </summary>
    /// <example><code>shop.WatchSource(Orders).RunForeach(update => Console.WriteLine(update.Id), system);</code>
    /// </example>
    public static Source<KeyUpdate<TId, T>, NotUsed> WatchSource<TId, T>(
        this IOrchestrator orchestrator, KeyFamily<TId, T> family)
        where TId : notnull, ISpanParsable<TId>
    {
        ArgumentNullException.ThrowIfNull(orchestrator);
        ArgumentNullException.ThrowIfNull(family);
        return Source.From(() => orchestrator.WatchAsync(family));
    }

    // What stands before the id of a template is whole segments.
    private static KeyPrefix PrefixOf<TId, T>(KeyFamily<TId, T> family)
        where TId : notnull, ISpanParsable<TId> =>
        family.Head.IsEmpty ? KeyPrefix.EntireStore() : KeyPrefix.Own(Encoding.UTF8.GetString(family.Head[..^1]));
}
