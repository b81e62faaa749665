namespace ActorOrchestrator.Inboxes;

/// <summary>A delivery that has begun, by the stamp of its entry.</summary>
internal sealed record RunningDelivery(string Stamp, DateTimeOffset Since);
