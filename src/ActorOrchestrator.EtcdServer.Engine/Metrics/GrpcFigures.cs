using ActorOrchestrator.EtcdServer.Grpc;

namespace ActorOrchestrator.EtcdServer.Metrics;

/// <summary>How many calls there were, by method and by how they ended. Thread-safe.</summary>
internal sealed class GrpcFigures
{
    private const int Statuses = (int)GrpcStatusCode.Unauthenticated + 1;

    private readonly long[] _started = new long[ServedMethods.All.Length];
    private readonly long[] _handled = new long[ServedMethods.All.Length * Statuses];

    /// <summary>A call has begun.</summary>
    public void Started(ServedMethod method) => Interlocked.Increment(ref _started[method.Number]);

    /// <summary>A call has ended.</summary>
    public void Handled(ServedMethod method, GrpcStatusCode status) =>
        Interlocked.Increment(ref _handled[(method.Number * Statuses) + (int)status]);

    /// <summary>How many calls of a method have begun.</summary>
    public long StartedOf(ServedMethod method) => Volatile.Read(ref _started[method.Number]);

    /// <summary>How many calls of a method have ended with a status.</summary>
    public long HandledOf(ServedMethod method, GrpcStatusCode status) =>
        Volatile.Read(ref _handled[(method.Number * Statuses) + (int)status]);
}
