namespace ActorOrchestrator.EtcdServer.Bolt;

/// <summary>An element of a leaf. Its bytes are valid until the next one is read.</summary>
/// <param name="Key">Not empty.</param>
/// <param name="Value">What is stored under it.</param>
/// <param name="IsBucket">Whether the value describes a bucket.</param>
internal readonly record struct BoltItem(ReadOnlyMemory<byte> Key, ReadOnlyMemory<byte> Value, bool IsBucket = false)
{
    /// <summary>The order of items in a bucket.</summary>
    public static IComparer<BoltItem> ByKey { get; } =
        Comparer<BoltItem>.Create(static (one, other) => one.Key.Span.SequenceCompareTo(other.Key.Span));
}
