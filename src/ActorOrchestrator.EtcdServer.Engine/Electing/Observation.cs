using ActorOrchestrator.EtcdServer.Grpc;
using ActorOrchestrator.EtcdServer.Watching;
using Google.Protobuf;

namespace ActorOrchestrator.EtcdServer.Electing;

/// <summary>Tells an observer each leader of an election and each of its values, in order (Q6).</summary>
/// <remarks>
/// <para>The leader at one revision is read, then its key is watched from there until it goes, then who led at that
/// revision is read. So nothing is missed, unless a compaction is faster: then who leads now is read.</para>
/// </remarks>
internal sealed class Observation(InnerCalls calls, IKeyEvents events, IServerStream stream, ServerCall call)
{
    private KeyValue? _told;

    /// <summary>Runs until the call is over.</summary>
    /// <exception cref="OperationCanceledException">The call is over.</exception>
    /// <exception cref="RefusedException">The caller may not read the keys.</exception>
    public async Task RunAsync(ByteString name)
    {
        long revision = 0;
        while (true)
        {
            RangeResponse first = await LookAsync(name, revision).ConfigureAwait(false);
            revision = revision == 0 ? first.Header.Revision : revision;
            if (first.Kvs is [var leader, ..])
            {
                await TellAsync(leader, first.Header).ConfigureAwait(false);
                revision = await FollowAsync(leader.Key, ByteString.Empty, revision + 1, first.Header)
                    .ConfigureAwait(false);
            }
            else
            {
                RangeRequest all = QueueRecipe.First(QueueRecipe.RangeOf(name));
                revision = await FollowAsync(all.Key, all.RangeEnd, revision + 1, null).ConfigureAwait(false);
            }
        }
    }

    // At a revision, or now if that is 0 or compacted.
    private async Task<RangeResponse> LookAsync(ByteString name, long revision)
    {
        RangeRequest first = QueueRecipe.First(QueueRecipe.RangeOf(name));
        first.Revision = revision;
        try
        {
            return await calls.AskAsync(EtcdMethods.Range, first, call).ConfigureAwait(false);
        }
        catch (RefusedException refusal) when (revision != 0 && IsCompacted(refusal))
        {
            return await LookAsync(name, 0).ConfigureAwait(false);
        }
    }

    private static bool IsCompacted(RefusedException refusal) =>
        refusal.Error.Code.Equals(EtcdErrorTexts.Compacted.Code, StringComparison.Ordinal);

    /// <summary>Tells the values of a leader until it goes; without one, waits for a candidate.</summary>
    /// <returns>The revision at which that happened; 0 if it was compacted.</returns>
    private async Task<long> FollowAsync(ByteString key, ByteString end, long start, ResponseHeader? leaderSeen)
    {
        try
        {
            await foreach (IReadOnlyList<Mvcc.Record> changes in events
                .WatchAsync(key.Memory, end.Memory, start, call.Cancelled).ConfigureAwait(false))
            {
                foreach (Mvcc.Record change in changes)
                {
                    if (leaderSeen is null || change.IsTombstone)
                    {
                        return change.Main;
                    }

                    await TellAsync(change.ToMessage(), leaderSeen).ConfigureAwait(false);
                }
            }
        }
        catch (RefusedException)
        {
            // Compacted meanwhile: who leads now is read anew.
        }

        return 0;
    }

    private async Task TellAsync(KeyValue leader, ResponseHeader seen)
    {
        // What is read anew may have been told.
        if (!leader.Equals(_told))
        {
            _told = leader;
            ResponseHeader header = seen.Clone();
            header.Revision = Math.Max(header.Revision, leader.ModRevision);
            stream.Write(new Reply(new LeaderResponse { Header = header, Kv = leader }));
            await stream.FlushAsync().ConfigureAwait(false);
        }
    }
}
