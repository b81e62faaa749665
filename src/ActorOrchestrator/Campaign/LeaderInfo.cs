namespace ActorOrchestrator;

/// <summary>The current leader.</summary>
/// <param name="Member">What the leader publishes about itself; for a foreign candidate only the key is known.</param>
/// <param name="Token">The fencing token of its tenure.</param>
public sealed record LeaderInfo(MemberInfo Member, FenceToken Token);
