namespace ActorOrchestrator.EtcdServer.Metrics;

/// <summary>A number that is shown as a metric. Thread-safe and cheap to change.</summary>
internal sealed class Figure
{
    private long _value;

    /// <summary>What it is now.</summary>
    public long Value
    {
        get => Volatile.Read(ref _value);
        set => Volatile.Write(ref _value, value);
    }

    /// <summary>One more.</summary>
    public void Increment() => Interlocked.Increment(ref _value);

    /// <summary>One less.</summary>
    public void Decrement() => Interlocked.Decrement(ref _value);

    /// <summary>So many more.</summary>
    public void Add(long number) => Interlocked.Add(ref _value, number);
}
