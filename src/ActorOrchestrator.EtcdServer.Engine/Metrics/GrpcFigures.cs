using ActorOrchestrator.EtcdServer.Grpc;

namespace ActorOrchestrator.EtcdServer.Metrics;

/// <summary>How many calls there were, by method and by how they ended. Thread-safe.</summary>
internal sealed class GrpcFigures
{
    private const int Statuses = (int)GrpcStatusCode.Unauthenticated + 1;

    private readonly long[] _started = new long[ServedMethods.All.Length];
    private readonly long[] _handled = new long[ServedMethods.All.Length * Statuses];
    private readonly long[] _received = new long[ServedMethods.All.Length];
    private readonly long[] _sent = new long[ServedMethods.All.Length];

    private readonly Durations[] _handling =
        [.. ServedMethods.All.Select(_ => new Durations(TimeSpan.FromMicroseconds(250), 16))];

    /// <summary>A call has begun.</summary>
    public void Started(ServedMethod method) => Interlocked.Increment(ref _started[method.Number]);

    /// <summary>A call has ended.</summary>
    public void Handled(ServedMethod method, GrpcStatusCode status) =>
        Interlocked.Increment(ref _handled[(method.Number * Statuses) + (int)status]);

    /// <summary>A stream has read a message.</summary>
    public void Received(ServedMethod method) => Interlocked.Increment(ref _received[method.Number]);

    /// <summary>A stream has written a message.</summary>
    public void Sent(ServedMethod method) => Interlocked.Increment(ref _sent[method.Number]);

    /// <summary>How long the calls of a unary method took.</summary>
    public Durations HandlingOf(ServedMethod method) => _handling[method.Number];

    /// <summary>How many requests a method has read. A unary call is one, and is not counted twice.</summary>
    public long ReceivedOf(ServedMethod method) =>
        method.IsUnary ? StartedOf(method) : Volatile.Read(ref _received[method.Number]);

    /// <summary>How many responses a method has written. A unary call that succeeds is one.</summary>
    public long SentOf(ServedMethod method) =>
        method.IsUnary ? HandledOf(method, GrpcStatusCode.OK) : Volatile.Read(ref _sent[method.Number]);

    /// <summary>How many calls of a method have begun and not ended.</summary>
    public long RunningOf(ServedMethod method)
    {
        // The ends first, so that none is counted without its beginning.
        long ended = Enum.GetValues<GrpcStatusCode>().Sum(status => HandledOf(method, status));
        return StartedOf(method) - ended;
    }

    /// <summary>How many calls of a method have begun.</summary>
    public long StartedOf(ServedMethod method) => Volatile.Read(ref _started[method.Number]);

    /// <summary>How many calls of a method have ended with a status.</summary>
    public long HandledOf(ServedMethod method, GrpcStatusCode status) =>
        Volatile.Read(ref _handled[(method.Number * Statuses) + (int)status]);
}
