namespace ActorOrchestrator.ChangeCapture.Messages;

/// <summary>A change as a broker takes it.</summary>
internal readonly record struct Message(
    string Topic, byte[]? Key, ArraySegment<byte> ValueTail, ImmutableArray<(string Name, string? Value)> Headers)
{
    /// <summary>For <see cref="Partition"/>: a copy goes to each one, if the topic exists.</summary>
    public const int AllPartitions = -1;

    /// <summary>The bytes of the value before <see cref="ValueTail"/>: its schema, which messages share.</summary>
    public byte[] ValueHead { get; init; } = [];

    public bool IsTombstone => ValueTail.Array is null;

    /// <summary>Null for a tombstone. Each call may make a new array.</summary>
    public byte[]? Value => Join(ValueHead, ValueTail);

    public long ValueLength => ValueHead.LongLength + ValueTail.Count;

    /// <summary>Null if the key chooses it.</summary>
    public int? Partition { get; init; }

    /// <summary>Null for the time at which it is sent.</summary>
    public DateTimeOffset? Time { get; init; }

    /// <summary>Null for JSON.</summary>
    public Encoded? KeyIs { get; init; }

    /// <summary>Null for JSON.</summary>
    public Encoded? ValueIs { get; init; }

    /// <returns>Null if the tail has no array. Never an array of a <see cref="ByteArena"/>.</returns>
    public static byte[]? Join(ReadOnlySpan<byte> head, ArraySegment<byte> tail) =>
        head.IsEmpty && tail.Count == (tail.Array?.Length ?? 0) ? tail.Array : [.. head, .. tail.AsSpan()];
}

/// <summary>What a key or a value is, if it is not JSON.</summary>
internal class Encoded
{
    /// <summary>A text or bytes, just as a column has them.</summary>
    public static Encoded Raw { get; } = new();
}
