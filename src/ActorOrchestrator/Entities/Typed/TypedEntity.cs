using System.Runtime.CompilerServices;
using ActorOrchestrator.Activations;
using ActorOrchestrator.Entities.States;

namespace ActorOrchestrator.Entities.Typed;

/// <summary>One entity of a client. It holds nothing but the id.</summary>
internal sealed class TypedEntity<TState>(EntityClient<TState> client, string entityId) : IEntity<TState>
{
    public Task<TReply> CallAsync<TReply>(
        IEntityCommand<TState, TReply> command, string? id, DateTimeOffset? deadline, CancellationToken cancel) =>
        client.CallAsync<TReply>(entityId, command, id, deadline, cancel);

    public async Task CallAsync(
        IEntityCommand<TState> command, string? id, DateTimeOffset? deadline, CancellationToken cancel) =>
        await client.Calls.CallAsync(client.Calls.Pack(entityId, command, deadline), id, cancel).ConfigureAwait(false);

    public async Task<bool> EnqueueAsync(
        IEntityCommand<TState> command, string? id, DateTimeOffset? deadline, CancellationToken cancel) =>
        await client.Calls.EnqueueAsync(client.Calls.Pack(entityId, command, deadline), id, cancel)
            .ConfigureAwait(false);

    public Task<TState?> GetStateAsync(CancellationToken cancel) => client.GetStateAsync(entityId, cancel);

    public async IAsyncEnumerable<EntityChange<TState>> WatchAsync([EnumeratorCancellation] CancellationToken cancel)
    {
        EntityCallClient calls = client.Calls;
        ICodec<TState> codec = client.Codec;
        Keys.JobAddress.RequireName(entityId, "id of an entity");
        StateWatchClient watch = calls.Setting.Entities.WatchOf(calls.Kind.Name);
        await foreach (StoredState next in watch.WatchAsync(entityId, cancel).ConfigureAwait(false))
        {
            yield return next.Decode(calls.Kind.Name, codec);
        }
    }

    public Task<bool> DeleteAsync(CancellationToken cancel) => client.DeleteAsync(entityId, cancel);

    public async Task<bool> EraseAsync(CancellationToken cancel)
    {
        EntityCallClient calls = client.Calls;
        Envelope order = EntityOrders.Of(calls.Kind.Name, entityId, EntityOrders.Erase);
        return await calls.Store.Erasure.EraseAsync(entityId, () => calls.OrderAsync(order, cancel), cancel)
            .ConfigureAwait(false);
    }
}
