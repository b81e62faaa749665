namespace ActorOrchestrator;

/// <summary>Who leads.</summary>
/// <param name="Member">What the leader publishes about itself; for a foreign candidate only the key is known.</param>
/// <param name="Token">Proves its tenure.</param>
public sealed record LeaderInfo(MemberInfo Member, FenceToken Token);
