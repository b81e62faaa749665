namespace ActorOrchestrator.EtcdServer.Consensus;

/// <summary>Ids of requests that never repeat, also over restarts.</summary>
/// <param name="member">Its low 16 bits come first.</param>
/// <param name="start">When the member was started: 40 bits of milliseconds, and 8 to count in.</param>
internal sealed class RequestIds(ulong member, DateTimeOffset start)
{
    private const int MemberBits = 48, CounterBits = 8;

    private long _next = (start.ToUnixTimeMilliseconds() & ((1L << (MemberBits - CounterBits)) - 1)) << CounterBits;

    /// <summary>A number above those of earlier calls and, unless the clock was set back, of earlier lives.</summary>
    public long NextNumber() => Interlocked.Increment(ref _next);

    /// <summary>The next one. Thread-safe.</summary>
    public ulong Next() =>
        (member << MemberBits) | ((ulong)Interlocked.Increment(ref _next) & ((1UL << MemberBits) - 1));
}
