namespace ActorOrchestrator;

/// <summary>Proves a tenure, or a member's session: the store can check it, and so can any system that receives it.
/// </summary>
/// <param name="Key">The leader key or the member key.</param>
/// <param name="CreateRevision">The create revision of the key; strictly larger in each tenure.</param>
/// <param name="LeaseId">The lease that the key ends with.</param>
public sealed record FenceToken(EtcdKey Key, long CreateRevision, long LeaseId);
