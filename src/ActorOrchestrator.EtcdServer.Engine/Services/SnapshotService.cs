using ActorOrchestrator.EtcdServer.Bolt;
using ActorOrchestrator.EtcdServer.Grpc;
using Google.Protobuf;

namespace ActorOrchestrator.EtcdServer.Services;

/// <summary>Streams backups: the store as of the call, as a database of etcd.</summary>
/// <remarks><para>A backup refers to the store's own records, so it holds up neither writes nor compactions. But it
/// keeps the records alive that a compaction forgets meanwhile. So there are few backups at a time, and one whose
/// reader has stalled is given up.</para></remarks>
internal sealed class SnapshotService(Answers answers, TimeProvider time)
{
    private const string StorageVersion = "3.6.0";
    private const int BackupsMax = 16;

    private static readonly TimeSpan StallTimeout = TimeSpan.FromMinutes(1);

    private static readonly EtcdError Stalled =
        EtcdErrorTexts.DeadlineExceeded with { Text = "etcdserver: the snapshot was not read for a minute" };

    private int _backups;

    /// <summary>Sends everything that is stored, and its digest last.</summary>
    public async Task SnapshotAsync(IServerStream stream, ServerCall call)
    {
        if (await stream.ReadAsync().ConfigureAwait(false) is not { } request)
        {
            return;
        }

        // The caller is checked afterwards: a member that is behind may not know yet that passwords are on.
        bool isConfirmed = await answers.Core.TryCatchUpAsync(call.Cancelled).ConfigureAwait(false);
        answers.Admit(call, request);

        Task? stalled;
        try
        {
            if (Interlocked.Increment(ref _backups) > BackupsMax)
            {
                throw new RefusedException(EtcdErrorTexts.TooManyRequests);
            }

            stalled = await SendAsync(stream, isConfirmed).ConfigureAwait(false);
        }
        finally
        {
            Interlocked.Decrement(ref _backups);
        }

        if (stalled is not null)
        {
            // The records are free by now. The stream cannot be ended while it is being flushed.
            await stalled.ConfigureAwait(false);
            throw new RefusedException(Stalled);
        }
    }

    /// <returns>The flush that the reader has not taken in time; null if everything was sent.</returns>
    private async Task<Task?> SendAsync(IServerStream stream, bool isConfirmed)
    {
        BoltWriter file = EtcdExport.Backup(
            await answers.Core.ReadContentAsync(isConfirmed).ConfigureAwait(false), isConfirmed);
        long remaining = file.Length;
        foreach (ReadOnlyMemory<byte> part in file.Parts())
        {
            // As in etcd, the digest is not counted.
            remaining = Math.Max(0, remaining - part.Length);
            stream.Write(new(new SnapshotResponse
            {
                RemainingBytes = (ulong)remaining,
                Blob = ByteString.CopyFrom(part.Span),
                Version = StorageVersion,
            }));

            Task flush = stream.FlushAsync().AsTask();
            try
            {
                await flush.WaitAsync(StallTimeout, time).ConfigureAwait(false);
            }
            catch (TimeoutException)
            {
                return flush;
            }
        }

        return null;
    }
}
