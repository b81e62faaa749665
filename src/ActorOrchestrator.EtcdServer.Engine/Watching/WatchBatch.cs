using ActorOrchestrator.EtcdServer.Mvcc;
using Google.Protobuf;

namespace ActorOrchestrator.EtcdServer.Watching;

/// <summary>The events of one revision, shared by all streams that want some of them. It holds its own data, so a
/// compaction takes nothing from it.</summary>
internal sealed class WatchBatch
{
    private byte[]? _header;

    /// <param name="changes">A whole revision.</param>
    public WatchBatch(ReadOnlySpan<Record> changes)
    {
        Revision = changes[0].Main;
        Events = new List<WatchEvent>(changes.Length);
        foreach (Record change in changes)
        {
            var told = WatchEvent.Of(change, compactRevision: -1);
            Events.Add(told);
            Weight += told.Weight;
        }
    }

    public long Revision { get; }

    /// <summary>In the order of operations. Never changes.</summary>
    public List<WatchEvent> Events { get; }

    /// <summary>An estimate of the memory that it keeps, in bytes.</summary>
    public long Weight { get; }

    /// <summary>The encoded header of the responses, made by the first stream that needs it.</summary>
    public byte[] HeaderFrom(IWatchAccess access) => _header ??= access.Header(Revision).ToByteArray();
}
