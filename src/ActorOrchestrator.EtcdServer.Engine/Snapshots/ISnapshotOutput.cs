namespace ActorOrchestrator.EtcdServer.Snapshots;

/// <summary>Where the bytes of a snapshot go: into a file, or to another member.</summary>
internal interface ISnapshotOutput : IDisposable
{
    /// <summary>Adds the next bytes.</summary>
    /// <exception cref="ServerException">They cannot be written; the member can go on.</exception>
    void Write(ReadOnlySpan<byte> bytes);

    /// <summary>All bytes were added.</summary>
    /// <exception cref="ServerException">They cannot be written; the member can go on.</exception>
    void Complete();
}
