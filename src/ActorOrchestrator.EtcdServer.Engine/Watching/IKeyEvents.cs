using ActorOrchestrator.EtcdServer.Mvcc;

namespace ActorOrchestrator.EtcdServer.Watching;

/// <summary>Watches for the server itself: elections and locks wait by it.</summary>
internal interface IKeyEvents
{
    /// <summary>All changes in a range of keys, whole revisions, in order and each once.</summary>
    /// <param name="key">The first key.</param>
    /// <param name="end">As <c>range_end</c>; empty for one key.</param>
    /// <param name="start">The first revision that is wanted; 1 or more.</param>
    /// <param name="stop">Ends it.</param>
    /// <exception cref="RefusedException">The revisions were compacted meanwhile: read the keys anew.</exception>
    IAsyncEnumerable<IReadOnlyList<Record>> WatchAsync(
        ReadOnlyMemory<byte> key, ReadOnlyMemory<byte> end, long start, CancellationToken stop);
}
