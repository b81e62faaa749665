using ActorOrchestrator.EtcdServer.Auth;
using ActorOrchestrator.EtcdServer.Grpc;
using ActorOrchestrator.EtcdServer.Mvcc;

namespace ActorOrchestrator.EtcdServer.Services;

/// <summary>Answers a range in chunks, with the permissions and the consistency of <see cref="KvService.Range"/>.
/// </summary>
/// <remarks><para>A slow reader holds one chunk: each is read from the store as it is then, at the revision of the
/// first. So a compaction beyond that revision ends the stream, as in etcd.</para></remarks>
internal sealed class RangeStreamService(Answers answers, ClusterGate gate, int maxRequestBytes)
{
    // etcd's default for requests: well below the 4 MiB that clients of gRPC take unless they are told otherwise.
    private const int MaxChunkBytes = 3 << 19;

    /// <summary>Serves one call.</summary>
    public async Task ServeAsync(IServerStream stream, ServerCall call)
    {
        if (await stream.ReadAsync().ConfigureAwait(false) is not RangeRequest request)
        {
            throw new GrpcFrameException(GrpcStatusCode.Internal, "the call takes one message, but got none");
        }

        if (gate.MustCatchUp(request, call))
        {
            await gate.CatchUpAsync(request, call).ConfigureAwait(false);
        }

        RangeChunks chunks = Begin(request, call);
        answers.Core.Metrics.Ranges.Increment();
        while (!chunks.IsDone)
        {
            answers.Core.DemandRunning();
            stream.Write(chunks.Next(answers.Core.View));
            await stream.FlushAsync().ConfigureAwait(false);
        }
    }

    private RangeChunks Begin(RangeRequest request, ServerCall call)
    {
        RequestCheck.CheckStreamed(request);
        AuthCaller caller = answers.Admit(call, request);
        answers.Core.DemandRunning();
        ResponseHeader header = answers.Header();

        // Who has lost the permission meanwhile must not see what was written since.
        answers.Core.Auth.Check(caller, request);
        return new RangeChunks(request, header, Math.Min(maxRequestBytes, MaxChunkBytes));
    }
}
