using System.Diagnostics;
using System.Runtime.CompilerServices;
using ActorOrchestrator.Activations;
using ActorOrchestrator.Context;
using ActorOrchestrator.Entities.Projections;
using ActorOrchestrator.Entities.States;
using ActorOrchestrator.Entities.Typed;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Inboxes;
using ActorOrchestrator.Keys;
using ActorOrchestrator.Keys.Json;
using ActorOrchestrator.Messaging;
using Google.Protobuf;

namespace ActorOrchestrator.Entities;

/// <summary>The entities of one kind. It finds that kind at its first use, when the orchestrators have started.
/// </summary>
/// <param name="kind">Null for the only one with this state.</param>
internal class EntityClient<TState>(
    Func<IEnumerable<(OrchestratorSetting Setting, MessageSender Sender)>> find, string? kind) : IEntities<TState>
{
    /// <summary>Whether it turns to another orchestrator when its own is no longer found, as a test needs.</summary>
    public bool FollowsHosts { get; init; }

    private Bound Own
    {
        get
        {
            Bound? own = field;
            bool isLost = FollowsHosts && !find().Any(started => ReferenceEquals(started.Setting, own?.Calls.Setting));
            return own is null || isLost ? field = Bind() : own;
        }
    }

    public EntityCallClient Calls => Own.Calls;

    public ICodec<TState> Codec => Own.Codec;

    private EntityStoreClient Store => Own.Calls.Store;

    public IEntity<TState> this[string entityId] => new TypedEntity<TState>(this, entityId);

    public Task<TReply> CallAsync<TReply>(string entityId, object command, string? id, CancellationToken cancel) =>
        CallAsync<TReply>(entityId, command, id, deadline: null, cancel);

    public async Task<TReply> CallAsync<TReply>(
        string entityId, object command, string? id, DateTimeOffset? deadline, CancellationToken cancel)
    {
        EntityCallClient calls = Own.Calls;
        Envelope packed = calls.Pack(entityId, command, deadline) with { NeedsReply = true };
        ByteString reply = await calls.CallAsync(packed, id, cancel).ConfigureAwait(false);
        return calls.ReaderFor(command, typeof(TState)).Read<TReply>(reply);
    }

    public async Task CallAsync(string entityId, object command, string? id, CancellationToken cancel) =>
        await Own.Calls.CallAsync(Own.Calls.Pack(entityId, command), id, cancel).ConfigureAwait(false);

    public async Task<bool> EnqueueAsync(string entityId, object command, string? id, CancellationToken cancel) =>
        await Own.Calls.EnqueueAsync(Own.Calls.Pack(entityId, command), id, cancel).ConfigureAwait(false);

    public async Task<bool> DeleteAsync(string entityId, CancellationToken cancel)
    {
        Envelope order = EntityOrders.Of(Store.Kind, entityId, EntityOrders.Delete);
        return await Store.WhenFull.DeleteAsync(entityId, () => Calls.OrderAsync(order, cancel), cancel)
            .ConfigureAwait(false);
    }

    public Akka.Actor.IActorRef RefOf(string entityId) => Own.References.Value.Of(entityId);

    public async Task<TState?> GetStateAsync(string entityId, CancellationToken cancel)
    {
        JobAddress.RequireName(entityId, "id of an entity");
        Task<KeyValue?> reading = Own.Calls.Setting.Reads.GetAsync(Store.Keys.Record(entityId));
        KeyValue? stored =
            await JobClient.Guarded(mayWrite: false, () => reading.WaitAsync(cancel)).ConfigureAwait(false);
        ByteString? state = EntityRecord.Of(stored).State;
        return state is null ? default : StoredValues.Read(Own.Codec, state, "state");
    }

    public async Task<ImmutableArray<string>> ListPageAsync(int limit, string? after, CancellationToken cancel)
    {
        ArgumentOutOfRangeException.ThrowIfGreaterThan(limit, 10_000);
        return await Store.ListPageAsync(limit, after, cancel).ConfigureAwait(false);
    }

    public async IAsyncEnumerable<EntityChange<TState>> ReadAllAsync([EnumeratorCancellation] CancellationToken cancel)
    {
        Bound own = Own;
        StateScanClient states = Store.States;
        long revision = await states.ReadRevisionAsync(cancel).ConfigureAwait(false);
        await foreach (IEnumerable<StoredState> page in states.ReadPagesAsync(revision, cancel).ConfigureAwait(false))
        {
            foreach (StoredState stored in page)
            {
                cancel.ThrowIfCancellationRequested();
                yield return stored.Decode(own.Kind, own.Codec);
            }
        }
    }

    public async Task<long> RewriteAllAsync(CancellationToken cancel) =>
        Codec is CheckedJson<TState> { Versions: { Current: > 1 } versions }
            ? await new RewriteClient(Calls, versions.Written).RunAsync(cancel).ConfigureAwait(false)
            : throw new InvalidOperationException($"{typeof(TState).Name} has no upgrades. Implement IVersioned.");

    public async Task RebuildProjectionAsync(string name, CancellationToken cancel)
    {
        ArgumentException.ThrowIfNullOrEmpty(name);
        OrchestratorSetting setting = Calls.Setting;
        RangeResponse[] read =
            await Store.ReadAsync([Op.Get(Store.Keys.Inbox.Projection(name))], cancel).ConfigureAwait(false);

        // Any other job would lose its checkpoint.
        string? projected = ProjectionNumbering.Decode(read[0].Kvs.FirstOrDefault()?.Value)?.Kind;
        if (!Store.Kind.Equals(projected, StringComparison.Ordinal))
        {
            throw new JobException("AO-JOB-0301", $"No projection \"{name}\" of {Store.Kind} has ever run.");
        }

        await new JobClient(setting.Etcd, setting.Root, setting.Options.Advanced.ReservedPath, setting.Continuations)
            .ResetAsync(name, name, checkpoint: null, setting.Time, setting.ForwardTimeout, cancel)
            .ConfigureAwait(false);
    }

    public async Task<InboxStatus> GetInboxAsync(string entityId, CancellationToken cancel) =>
        (await Store.GetAsync(entityId, cancel).ConfigureAwait(false)).Inbox;

    public Task<ImmutableArray<InboxEntry>> ListDeadLettersAsync(int limit, string? after, CancellationToken cancel)
    {
        ArgumentOutOfRangeException.ThrowIfGreaterThan(limit, 100);
        return Store.ListDeadLettersAsync(limit, after, cancel);
    }

    public Task<int> RetryDeadLettersAsync(string? key, CancellationToken cancel) =>
        Store.Repairs.RetryAsync(entity: null, key, cancel);

    public Task<int> DiscardDeadLettersAsync(string? key, CancellationToken cancel) =>
        Store.Repairs.DiscardAsync(entity: null, key, cancel);

    private Bound Bind()
    {
        Bound[] fitting =
        [
            .. from started in find()
               from added in started.Setting.Options.Jobs
               let options = added.Entities as EntityOptions<TState>
               where options is not null
               where kind is null || kind.Equals(added.Name, StringComparison.Ordinal)
               select new Bound(new(started.Setting, added, options.CallTimeout), options.Codec),
        ];
        string type = typeof(TState).Name;
        return fitting switch
        {
            [var only] => only,
            [] => throw new InvalidOperationException(
                $"No orchestrator that has started has such entities. Check that {type} is their state and not their "
                + $"actor. Call o.AddEntities<MyActor, {type}>(\"{kind ?? "kind"}\") or AddEntityClient, and use them "
                + "after the host has started."),
            _ => throw new InvalidOperationException(
                $"Several kinds of entities have {type}: {ListText.Of(fitting.Select(one => one.Kind))}. Name "
                + $"one: [FromKeyedServices(\"{fitting[0].Kind}\")] IEntities<{type}> entities."),
        };
    }

    private sealed record Bound(EntityCallClient Calls, ICodec<TState> Codec)
    {
        public string Kind => Calls.Kind.Name;

        public Lazy<ActorReferences> References { get; } = new(() => new(Calls, typeof(TState)));
    }
}
