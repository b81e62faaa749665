using ActorOrchestrator.Etcd.Channels;

namespace ActorOrchestrator.Etcd.Leasing;

/// <summary>One try at renewing the leases at one endpoint: its streams, and which of them takes the next request. Its
/// state is guarded by its owner's lock.</summary>
/// <remarks>
/// <para>etcd serves the requests of a stream strictly in turn, and a follower asks the leader for each of them. So a
/// request takes an idle stream, or else a new one. Only when <see cref="Limits.KeepAliveStreams"/> are busy does it
/// wait behind other requests, and then no stream takes more than its share of the leases.</para>
/// <para>Whatever comes from a line that is not the owner's present one is of no interest any more.</para>
/// </remarks>
internal sealed class KeepAliveLine(KeepAliveStream owner) : IDisposable
{
    private readonly CancellationTokenSource _stop = new();

    /// <summary>Leases whose request waits for a stream.</summary>
    public Queue<KeptLease> Waiting { get; } = [];

    public List<KeepAliveCall> Calls { get; } = [];

    /// <summary>The first stream that was opened; null until then.</summary>
    public OpenStream? Open { get; set; }

    /// <summary>Where it is to be opened; null for the client's current endpoint.</summary>
    public EtcdEndpoint? Endpoint { get; set; }

    /// <summary>The latest round of probes; null unless an answer is overdue.</summary>
    public KeepAliveProbes? Probes { get; set; }

    public TimeSpan NextProbeAt { get; set; } = TimeSpan.MinValue;

    /// <summary>Whether somebody is sending: sends must not overlap, and no lock is held meanwhile.</summary>
    public bool IsSending { get; set; }

    /// <summary>Fires when the line is given up while a stream is being opened.</summary>
    public CancellationToken Stopped => _stop.Token;

    public bool HasAnsweredSince(TimeSpan instant) => Calls.Exists(call => call.AnsweredAt > instant);

    /// <summary>Decides what to do next, and records it.</summary>
    /// <param name="now">The present instant.</param>
    /// <param name="leases">How many leases the client keeps alive.</param>
    /// <returns>A stream and the lease to renew on it, or a stream without a lease, which is to be opened. Null if
    /// nothing can be done until an answer comes or a stream is open.</returns>
    public (KeepAliveCall Call, KeptLease? Lease)? NextStep(TimeSpan now, int leases)
    {
        while (Waiting.TryPeek(out KeptLease? first) && (first.Timer is null || !first.Schedule.WantsSending))
        {
            Waiting.Dequeue();
        }

        KeepAliveCall? call = Calls.Find(call => call.Open is not null && call.Load == 0);
        if (Waiting.Count == 0)
        {
            return call is null ? null : CopyFirstRequest(call, now);
        }

        if (call is null && Calls.Count < Limits.KeepAliveStreams)
        {
            bool isOpening = Calls.Exists(call => call.Open is null);
            return isOpening ? null : (AddCall(now), null);
        }

        call ??= LeastLoaded(now, share: (leases + Limits.KeepAliveStreams - 1) / Limits.KeepAliveStreams);
        if (call is null)
        {
            return null;
        }

        KeptLease lease = Waiting.Dequeue();
        lease.Schedule.Sent(now);
        call.Sent(lease, now);
        return (call, lease);
    }

    /// <summary>Takes out the streams that have not been needed for a while. A proxy would end them after its idle
    /// timeout, and that would look like an outage.</summary>
    /// <returns>The streams to abort.</returns>
    public List<KeepAliveCall> RemoveUnused(TimeSpan now)
    {
        List<KeepAliveCall> unused = Calls.FindAll(call => call.IsUnused(now));
        unused.ForEach(call => Calls.Remove(call));
        return unused;
    }

    /// <summary>Gives all streams up. Not under the owner's lock, and only when it is not the present line.</summary>
    public void Dispose()
    {
        // Not disposed itself: whoever is opening a stream still looks at the token.
        _stop.Cancel();
        Calls.ForEach(call => call.Abort());
        Probes?.Dispose();
    }

    private KeepAliveCall AddCall(TimeSpan now)
    {
        // Further streams use the token of the first, so that they need no login.
        var options = new CallOptions
        {
            RequireLeader = true,
            Endpoint = Open?.Endpoint ?? Endpoint,
            Token = Open?.Token,
        };
        var call = new KeepAliveCall(owner, this, options, now);
        Calls.Add(call);
        return call;
    }

    private KeepAliveCall? LeastLoaded(TimeSpan now, int share) => Calls
        .Where(call => call.AnsweredAt is not null && call.Load < share && !call.IsOverdue(now))
        .MinBy(call => call.Load);

    // A server or proxy may allow fewer streams than the line has opened, and HTTP/2 then holds the others back without
    // an error. So a stream carries only one request until it has answered, and an idle stream repeats that request.
    private (KeepAliveCall Call, KeptLease? Lease)? CopyFirstRequest(KeepAliveCall idle, TimeSpan now)
    {
        if (idle.AnsweredAt is null)
        {
            return null;
        }

        foreach (KeepAliveCall call in Calls)
        {
            if (call.AnsweredAt is null && !call.IsFirstRequestCopied
                && call.Leases.FirstOrDefault() is { Timer: not null } lease)
            {
                call.IsFirstRequestCopied = true;
                idle.Sent(lease, now);
                return (idle, lease);
            }
        }

        return null;
    }
}
