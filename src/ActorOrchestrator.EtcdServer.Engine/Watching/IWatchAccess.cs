using ActorOrchestrator.EtcdServer.Grpc;

namespace ActorOrchestrator.EtcdServer.Watching;

/// <summary>What watches have to ask of the rest of the member.</summary>
/// <remarks><para>Asked by any thread; answers at once.</para></remarks>
internal interface IWatchAccess
{
    /// <summary>H10: cancelled when there was no leader for three election timeouts, and from the start when there is
    /// none now. Asked once a stream, and only if the client wants a leader.</summary>
    CancellationToken LeaderLost { get; }

    /// <summary>The header of a response.</summary>
    /// <param name="revision">0 leaves it out.</param>
    ResponseHeader Header(long revision);

    /// <summary>H1: why a client may not watch some keys.</summary>
    /// <param name="call">Who asks.</param>
    /// <param name="key">The first key; never empty.</param>
    /// <param name="end">As <c>range_end</c>; empty for one key.</param>
    /// <returns>The <c>cancel_reason</c>, such as <c>rpc error: code = PermissionDenied desc = …</c>; null if it
    /// may.</returns>
    string? RefusalOf(ServerCall call, ReadOnlyMemory<byte> key, ReadOnlyMemory<byte> end);
}
