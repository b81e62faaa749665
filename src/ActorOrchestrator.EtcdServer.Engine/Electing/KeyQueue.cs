using ActorOrchestrator.EtcdServer.Grpc;
using ActorOrchestrator.EtcdServer.Watching;
using Google.Protobuf;

namespace ActorOrchestrator.EtcdServer.Electing;

/// <summary>The queue behind elections and locks (Q2, Q3).</summary>
internal sealed class KeyQueue(IEtcdServices services, IKeyEvents events, TimeProvider time)
{
    // Section 22: the lease of a caller that has none. Two renewals may fail.
    private const long OwnTtl = 60;

    private static readonly TimeSpan RenewalInterval = TimeSpan.FromSeconds(OwnTtl / 3);

    // Q8: after that the lease does it.
    private static readonly TimeSpan LeavingMax = TimeSpan.FromSeconds(5);

    private readonly InnerCalls _calls = new(services);

    /// <summary>Takes a place in a queue, and waits until it is the first.</summary>
    /// <param name="name">The queue.</param>
    /// <param name="lease">Holds the place; 0 for one that is made here, and kept alive while this waits.</param>
    /// <param name="value">The value of the key.</param>
    /// <param name="call">Who waits. If he goes away, the place is given up.</param>
    /// <exception cref="RefusedException">The key was deleted meanwhile, or the caller may not.</exception>
    public async Task<Place> EnterAsync(ByteString name, long lease, ByteString value, ServerCall call)
    {
        if (lease != 0)
        {
            return await StandAsync(name, lease, value, call).ConfigureAwait(false);
        }

        LeaseGrantResponse own = await _calls
            .AskAsync(EtcdMethods.LeaseGrant, new LeaseGrantRequest { TTL = OwnTtl }, call).ConfigureAwait(false);
        using var waiting = CancellationTokenSource.CreateLinkedTokenSource(call.Cancelled);

        // The server keeps its own lease: the caller's token may expire while the caller waits.
        Task renewal = KeepAliveAsync(own.ID, new ServerCall { IsInternal = true, Cancelled = waiting.Token });
        try
        {
            return await StandAsync(name, own.ID, value, call).ConfigureAwait(false);
        }
        finally
        {
            waiting.Cancel();
            await renewal.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private static ServerCall Uncancelled(ServerCall call) => new()
    {
        Token = call.Token,
        CertifiedName = call.CertifiedName,
        RequiresLeader = call.RequiresLeader,
        IsInternal = call.IsInternal,
    };

    private async Task<Place> StandAsync(ByteString name, long lease, ByteString value, ServerCall call)
    {
        Place place = await JoinAsync(name, lease, value, call).ConfigureAwait(false);
        bool isFirst = false;
        try
        {
            place = await WaitAsync(place, call).ConfigureAwait(false);
            isFirst = true;
            return place;
        }
        finally
        {
            if (!isFirst)
            {
                await LeaveAsync(place).ConfigureAwait(false);
            }
        }
    }

    // A key that an earlier try with this lease has left is taken over. Who goes away now is not heard before it is
    // clear whether the key is there: it must not stay without anybody who waits.
    private async Task<Place> JoinAsync(ByteString name, long lease, ByteString value, ServerCall call)
    {
        call.Cancelled.ThrowIfCancellationRequested();
        call = Uncancelled(call);
        ByteString key = QueueRecipe.KeyOf(name, lease);
        TxnRequest join = QueueRecipe.Enter(key, value, lease);
        TxnResponse joined = await _calls.AskAsync(EtcdMethods.Txn, join, call).ConfigureAwait(false);
        if (joined.Succeeded)
        {
            return new Place(name, key, joined.Header.Revision, lease, joined.Header);
        }

        KeyValue found = joined.Responses[0].ResponseRange.Kvs[0];
        if (found.Lease != lease || !found.Value.Equals(value))
        {
            // Should it be deleted first, the wait will see it.
            TxnRequest change = QueueRecipe.Proclaim(found.CreateRevision, key, value, lease);
            await _calls.AskAsync(EtcdMethods.Txn, change, call).ConfigureAwait(false);
        }

        return new Place(name, key, found.CreateRevision, lease, joined.Header);
    }

    // Q3: each look proves that the own key is still there, at the same revision at which it finds nobody before it.
    private async Task<Place> WaitAsync(Place place, ServerCall call)
    {
        RangeRequest before = QueueRecipe.Predecessor(QueueRecipe.RangeOf(place.Name), place.Revision);
        TxnRequest look = QueueRecipe.IfCreatedAt(place.Revision, place.Key, new RequestOp { RequestRange = before });
        while (true)
        {
            TxnResponse seen = await _calls.AskAsync(EtcdMethods.Txn, look.Clone(), call).ConfigureAwait(false);
            if (!seen.Succeeded)
            {
                throw new RefusedException(EtcdErrorTexts.ElectionNotLeader);
            }

            if (seen.Responses[0].ResponseRange.Kvs is not [var previous, ..])
            {
                return place with { Header = seen.Header };
            }

            await EitherGoesAsync(previous.Key, place.Key, seen.Header.Revision + 1, call.Cancelled)
                .ConfigureAwait(false);
        }
    }

    // Q2: a waiter watches two keys, however many wait.
    private async Task EitherGoesAsync(ByteString one, ByteString other, long start, CancellationToken cancelled)
    {
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancelled);
        Task[] both = [GoesAsync(one, start, stop.Token), GoesAsync(other, start, stop.Token)];
        Task first = await Task.WhenAny(both).ConfigureAwait(false);
        stop.Cancel();
        await Task.WhenAll(both).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await first.ConfigureAwait(false);
    }

    private async Task GoesAsync(ByteString key, long start, CancellationToken stop)
    {
        try
        {
            await foreach (IReadOnlyList<Mvcc.Record> changes in events.WatchAsync(key.Memory, default, start, stop)
                .ConfigureAwait(false))
            {
                if (changes.Any(change => change.IsTombstone))
                {
                    return;
                }
            }
        }
        catch (RefusedException)
        {
            // Compacted meanwhile: the next look shows what has become of it.
        }
    }

    private async Task KeepAliveAsync(long lease, ServerCall call)
    {
        while (true)
        {
            await Task.Delay(RenewalInterval, time, CancellationToken.None).WaitAsync(call.Cancelled)
                .ConfigureAwait(false);
            try
            {
                await _calls.KeepAliveAsync(lease, call).ConfigureAwait(false);
            }
            catch (RefusedException)
            {
                // No leader, perhaps. If that lasts, the lease ends, and the wait sees it.
            }
        }
    }

    // Who has gone away must not come to lead.
    private async Task LeaveAsync(Place place)
    {
        using var limit = new CancellationTokenSource(LeavingMax, time);
        TxnRequest leave = QueueRecipe.Resign(place.Revision, place.Key);
        try
        {
            await _calls.AskAsync(EtcdMethods.Txn, leave, new ServerCall { IsInternal = true, Cancelled = limit.Token })
                .ConfigureAwait(false);
        }
        catch (Exception failure) when (failure is RefusedException or OperationCanceledException)
        {
            // Then the key goes with its lease.
        }
    }

    /// <summary>A place in a queue.</summary>
    /// <param name="Name">The queue.</param>
    /// <param name="Key">The key that is the place.</param>
    /// <param name="Revision">At which the key was created: the order of the queue.</param>
    /// <param name="Lease">Holds the key.</param>
    /// <param name="Header">Of the last answer about it.</param>
    internal sealed record Place(ByteString Name, ByteString Key, long Revision, long Lease, ResponseHeader Header);
}
