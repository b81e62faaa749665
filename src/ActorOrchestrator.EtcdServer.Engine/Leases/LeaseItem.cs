namespace ActorOrchestrator.EtcdServer.Leases;

/// <summary>A lease in a snapshot. Its keys are attached when they are restored.</summary>
/// <param name="Id">Any number but 0.</param>
/// <param name="Ttl">The granted time in seconds.</param>
/// <param name="Remaining">What was left of it at the last checkpoint, in seconds; 0 if that is all of it.</param>
internal readonly record struct LeaseItem(long Id, long Ttl, long Remaining);
