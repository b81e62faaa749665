namespace ActorOrchestrator.Campaign;

/// <summary>What lets a tree write. It belongs to one tenure or session.</summary>
/// <param name="Incarnation">New for each session.</param>
/// <param name="Fence">What every transaction proves; null for a standalone tree.</param>
/// <param name="Gate">Asked before each request.</param>
/// <param name="Lease">Of the markers, and of keys that are bound to the session.</param>
internal sealed record WritePermit(string Incarnation, FenceToken? Fence, FenceGate Gate, long Lease);
