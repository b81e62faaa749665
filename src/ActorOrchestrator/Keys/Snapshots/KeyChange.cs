namespace ActorOrchestrator;

/// <summary>The change of one key.</summary>
/// <param name="Key">The key.</param>
/// <param name="Before">The previous state; null if the key was absent.</param>
/// <param name="After">The new state; null if the key is absent.</param>
/// <param name="IsInitial">Whether it was found when the tree started, and not changed since.</param>
public readonly record struct KeyChange(EtcdKey Key, KeyState? Before, KeyState? After, bool IsInitial);
