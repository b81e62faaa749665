using ActorOrchestrator.EtcdServer.Grpc;
using ActorOrchestrator.EtcdServer.Snapshots;
using Google.Protobuf;

namespace ActorOrchestrator.EtcdServer.Services;

/// <summary>Streams backups.</summary>
internal sealed class SnapshotService(Answers answers)
{
    private const int BlobBytes = 32 << 10;

    /// <summary>Sends everything that is stored, and its digest last.</summary>
    public async Task SnapshotAsync(IServerStream stream, ServerCall call)
    {
        if (await stream.ReadAsync().ConfigureAwait(false) is not { } request)
        {
            return;
        }

        answers.Admit(call, request);
        using SnapshotImage image = await answers.Core.OpenImageAsync().ConfigureAwait(false);
        while (true)
        {
            byte[] blob = new byte[BlobBytes];
            int length = image.Read(blob);
            if (length == 0)
            {
                return;
            }

            stream.Write(new(new SnapshotResponse
            {
                RemainingBytes = (ulong)image.Remaining,
                Blob = UnsafeByteOperations.UnsafeWrap(blob.AsMemory(0, length)),
            }));
            await stream.FlushAsync().ConfigureAwait(false);
        }
    }
}
