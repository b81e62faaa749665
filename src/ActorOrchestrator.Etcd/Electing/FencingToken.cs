using Google.Protobuf;

namespace ActorOrchestrator.Etcd;

/// <summary>Identifies one leadership tenure or lock acquisition. Each token is higher than all earlier ones.</summary>
/// <remarks>
/// A resource outside etcd should remember the highest <see cref="CreateRevision"/> that it has seen, and reject
/// requests with a lower one. The token stays the same when the value of the key changes.
/// </remarks>
/// <param name="Key">The candidate key.</param>
/// <param name="CreateRevision">The store revision at which the key was created; it rises from holder to
/// holder.</param>
/// <param name="LeaseId">The lease that the key is attached to.</param>
public sealed record FencingToken(ByteString Key, long CreateRevision, long LeaseId)
{
    /// <summary>
    /// A condition that holds while the tenure lasts: it makes a transaction fail once the key is gone.
    /// </summary>
    public Compare Guard() => QueueRecipe.CreatedAt(CreateRevision, Key);
}
