using ActorOrchestrator.EtcdServer.Services;

namespace ActorOrchestrator.EtcdServer.Hosting;

/// <summary>Divides the memory that the process may use. The store and the recent log are both on the heap. Pure.
/// </summary>
/// <param name="AvailableBytes">The limit of the heap: that of the container or the runtime, or else all memory.
/// </param>
internal sealed record MemoryBudget(long AvailableBytes)
{
    /// <summary>The most log that is kept for other members, or that a start has to read after the last snapshot.
    /// </summary>
    public long LogBytes => AvailableBytes / 16;

    /// <summary>A quarter of the memory, or up to half for a store that is larger already, so that an upgrade does not
    /// make it read-only. At most etcd's default.</summary>
    /// <param name="storeBytes">How much of the store has to stay, at the start.</param>
    public long DefaultQuota(long storeBytes) => Math.Min(
        EtcdServerOptions.DefaultQuota,
        Math.Clamp((long)(storeBytes / SpaceRules.UsualShare), AvailableBytes / 4, MaxQuota));

    /// <summary>A larger store leaves too little for its log, its readers and the garbage collector.</summary>
    public long MaxQuota => AvailableBytes / 2;

    public ServerException Exhausted(OutOfMemoryException cause) =>
        new("AO-SRV-7017", $"The process may use {AvailableBytes >> 20} MiB.", cause);
}
