namespace ActorOrchestrator;

/// <summary>
/// A fencing token for a leader's tenure or a member's session: the store can check it, and so can any system that
/// receives it.
/// </summary>
/// <param name="Key">The leader key or the member key.</param>
/// <param name="CreateRevision">The create revision of the key; strictly larger in each tenure.</param>
/// <param name="LeaseId">The lease that the key is attached to.</param>
public sealed record FenceToken(EtcdKey Key, long CreateRevision, long LeaseId);
