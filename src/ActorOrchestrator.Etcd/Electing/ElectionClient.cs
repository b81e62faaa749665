using ActorOrchestrator.Etcd.Channels;
using Google.Protobuf;

namespace ActorOrchestrator.Etcd.Electing;

/// <summary>Elections: a queue of candidates, and those who look on.</summary>
internal sealed class ElectionClient : IEtcdElection
{
    private readonly QueueCalls _calls;
    private readonly CandidateQueue _queue;

    public ElectionClient(IEtcdCalls calls, IEtcdKv kv, IEtcdWatch watch)
        : this(new QueueCalls(calls, kv, watch), alsoRead: null)
    {
    }

    private ElectionClient(QueueCalls calls, ByteString? alsoRead)
    {
        _calls = calls;
        _queue = new CandidateQueue(calls, alsoRead);
    }

    /// <summary>An election whose winners learn a key's value with their win, which saves them a round trip.</summary>
    public ElectionClient Reading(ByteString key) => new(_calls, key);

    public async Task<Leadership> CampaignAsync(
        string name, EtcdSession session, ByteString value, CancellationToken cancellationToken)
    {
        ArgumentException.ThrowIfNullOrEmpty(name);
        ArgumentNullException.ThrowIfNull(session);
        ArgumentNullException.ThrowIfNull(value);
        QueueTurn turn = await _queue.StandAsync(name, session, value, waits: true, cancellationToken)
            .ConfigureAwait(false);
        return new Leadership(name, turn.Own!) { ReadAtWin = turn.Read?.ResponseRange };
    }

    public ValueTask<KeyValue?> LeaderAsync(string name, CallOptions options, CancellationToken cancellationToken)
    {
        ArgumentException.ThrowIfNullOrEmpty(name);
        return _queue.FirstAsync(name, options, cancellationToken);
    }

    public IAsyncEnumerable<LeaderState> ObserveAsync(string name, CancellationToken cancellationToken)
    {
        ArgumentException.ThrowIfNullOrEmpty(name);
        return new LeaderObserver(_calls, QueueRequests.Candidates(name)).ObserveAsync(cancellationToken);
    }
}
