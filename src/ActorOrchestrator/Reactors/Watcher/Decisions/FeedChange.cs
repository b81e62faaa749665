namespace ActorOrchestrator.Reactors.Watcher;

/// <summary>A key has changed.</summary>
/// <param name="Key">The key.</param>
/// <param name="State">As it is now; null if it was deleted.</param>
/// <param name="Revision">When.</param>
internal readonly record struct FeedChange(EtcdKey Key, KeyState? State, long Revision);
