namespace ActorOrchestrator.Entities.Bounds;

/// <summary>The memory that all entities of an orchestrator may use in this process. Thread-safe.</summary>
/// <remarks>Waiting commands have their own quarter. Otherwise a backlog could leave no room for working it off.
/// </remarks>
internal sealed class EntityMemory(long limitBytes)
{
    private long _activeBytes;
    private long _bodyBytes;
    private int _partitions;

    /// <summary>Of the active entities and their uncommitted turns.</summary>
    public long ActiveBytes => Volatile.Read(ref _activeBytes);

    /// <summary>Of the bodies of waiting commands.</summary>
    public long BodyBytes => Volatile.Read(ref _bodyBytes);

    public long BodyLimit { get; } = limitBytes / 4;

    public long ActiveLimit => limitBytes - BodyLimit;

    /// <summary>The part of <see cref="ActiveLimit"/> that each partition may use, whatever the others do.</summary>
    public long FairShare => ActiveLimit / Math.Max(1, Volatile.Read(ref _partitions));

    public void AddPartitions(int count) => Interlocked.Add(ref _partitions, count);

    public void AddActive(long bytes) => Interlocked.Add(ref _activeBytes, bytes);

    public void AddBodies(long bytes) => Interlocked.Add(ref _bodyBytes, bytes);
}
