using ActorOrchestrator.EtcdServer.Grpc;
using ActorOrchestrator.EtcdServer.Watching;
using Google.Protobuf;

namespace ActorOrchestrator.EtcdServer.Services;

/// <summary>Tells watches who may watch what.</summary>
internal sealed class WatchAccess(Answers answers) : IWatchAccess
{
    /// <inheritdoc/>
    public CancellationToken LeaderLost => answers.Core.LeaderLost;

    /// <inheritdoc/>
    public ResponseHeader Header(long revision) => answers.Core.Header(revision);

    /// <inheritdoc/>
    public string? RefusalOf(ServerCall call, ReadOnlyMemory<byte> key, ReadOnlyMemory<byte> end)
    {
        // Who may watch is who may read.
        var read = new RangeRequest
        {
            Key = UnsafeByteOperations.UnsafeWrap(key),
            RangeEnd = UnsafeByteOperations.UnsafeWrap(end),
        };
        try
        {
            answers.Admit(call, read);
            return null;
        }
        catch (RefusedException refused)
        {
            return $"rpc error: code = {refused.Error.Status} desc = {refused.Error.Text}";
        }
    }
}
