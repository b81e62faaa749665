using System.Buffers;
using ActorOrchestrator.Etcd.Channels;
using Google.Protobuf;

namespace ActorOrchestrator.Etcd.Leasing;

/// <summary>One gRPC stream of a <see cref="KeepAliveLine"/>, and the requests that it has not answered yet. Its state
/// is guarded by its owner's lock.</summary>
internal sealed class KeepAliveCall(KeepAliveStream owner, KeepAliveLine line, CallOptions options, TimeSpan createdAt)
    : IStreamSink
{
    private readonly List<(KeptLease Lease, TimeSpan SentAt)> _unanswered = [];

    public KeepAliveLine Line => line;

    public CallOptions Options => options;

    /// <summary>Null until the stream is open.</summary>
    public OpenStream? Open { get; set; }

    /// <summary>When its last answer came; null before the first.</summary>
    public TimeSpan? AnsweredAt { get; private set; }

    /// <summary>Whether its first request has been sent on another stream too.</summary>
    public bool IsFirstRequestCopied { get; set; }

    /// <summary>The number of requests without an answer.</summary>
    public int Load => _unanswered.Count;

    /// <summary>The leases of these requests, oldest first.</summary>
    public IEnumerable<KeptLease> Leases => _unanswered.Select(request => request.Lease);

    public bool IsUnused(TimeSpan now) => Load == 0 && now - (AnsweredAt ?? createdAt) >= Limits.IdleStream;

    public bool IsOverdue(TimeSpan now) =>
        Load > 0 && now - _unanswered[0].SentAt >= _unanswered[0].Lease.Schedule.Patience;

    public void Sent(KeptLease lease, TimeSpan now) => _unanswered.Add((lease, now));

    /// <summary>Pairs an answer with its request. A lease can have requests on several streams, and an answer proves
    /// only that the lease lived when its own request was sent (L2).</summary>
    /// <returns>When that request was sent; null if there is none.</returns>
    public TimeSpan? Answered(long leaseId, TimeSpan now)
    {
        AnsweredAt = now;
        int index = _unanswered.FindIndex(request => request.Lease.Session.LeaseId == leaseId);
        if (index < 0)
        {
            return null;
        }

        TimeSpan sentAt = _unanswered[index].SentAt;
        _unanswered.RemoveAt(index);
        return sentAt;
    }

    /// <summary>Not under the owner's lock.</summary>
    public void Abort() => Open?.Call.Abort();

    public void OnMessage(ReadOnlySequence<byte> message)
    {
        try
        {
            owner.Answered(this, LeaseKeepAliveResponse.Parser.ParseFrom(message));
        }
        catch (InvalidProtocolBufferException broken)
        {
            owner.Ended(this, $"an answer that cannot be read: {broken.Message}");
            Abort();
        }
    }

    public void OnEnd(EtcdException? failure) => owner.Ended(this, failure?.Message ?? "ended by the server", failure);
}
