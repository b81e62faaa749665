namespace ActorOrchestrator;

/// <summary>The change of one key.</summary>
/// <param name="Key">The key.</param>
/// <param name="Before">As it was; null if it was absent.</param>
/// <param name="After">As it is; null if it is absent.</param>
/// <param name="IsInitial">Whether it was found when the tree started, and not changed since.</param>
public readonly record struct KeyChange(EtcdKey Key, KeyState? Before, KeyState? After, bool IsInitial);
