using ActorOrchestrator.Etcd.Channels;
using ActorOrchestrator.Etcd.Channels.Network;

namespace ActorOrchestrator.Etcd.Leasing;

/// <summary>Renews leases on threads of its own while the thread pool, which gRPC needs, is full (decision 0023).
/// Thread-safe.</summary>
/// <param name="calls">Has the endpoints and the clock.</param>
/// <param name="sender">Sends the requests.</param>
/// <param name="onAnswered">Gets a lease's id, when its request was sent, and its TTL. Called without a lock.</param>
internal sealed class StandbyRenewals(
    IEtcdCalls calls, BlockingKeepAlive sender, Action<long, TimeSpan, long> onAnswered)
{
    private const int MaxThreads = 16;

    private readonly Lock _gate = new();
    private readonly Queue<long> _waiting = [];
    private readonly HashSet<long> _unanswered = [];
    private volatile EtcdEndpoint? _lastGood;
    private volatile string? _failure;
    private int _threads;

    /// <summary>Why the latest request has failed; null if it has succeeded.</summary>
    public string? Failure => _failure;

    public void Renew(long leaseId)
    {
        lock (_gate)
        {
            if (!_unanswered.Add(leaseId))
            {
                return;
            }

            _waiting.Enqueue(leaseId);
            if (_threads < MaxThreads)
            {
                _ = OwnThread.RunAsync(Run);
                _threads++;
            }
        }
    }

    private void Run()
    {
        long? leaseId = null;
        while ((leaseId = Next(done: leaseId)) is { } next)
        {
            foreach (EtcdEndpoint endpoint in calls.Endpoints.OrderBy(endpoint => endpoint != _lastGood))
            {
                if (TryRenew(endpoint, next))
                {
                    break;
                }
            }
        }
    }

    private long? Next(long? done)
    {
        lock (_gate)
        {
            if (done is { } finished)
            {
                _unanswered.Remove(finished);
            }

            if (_waiting.TryDequeue(out long next))
            {
                return next;
            }

            _threads--;
            return null;
        }
    }

    private bool TryRenew(EtcdEndpoint endpoint, long leaseId)
    {
        // L2: the instant before the request is sent is the safe one.
        TimeSpan sentAt = calls.Time.Instant();
        long ttl;
        try
        {
            ttl = sender.Renew(endpoint, leaseId);
        }
        catch (Exception failure)
        {
            // Whatever the cause is, the lease's own deadline ends the session, which then reports it.
            _failure = $"{endpoint}: {ConnectFailure.Describe(failure)}";
            return false;
        }

        _lastGood = endpoint;
        _failure = null;
        onAnswered(leaseId, sentAt, ttl);
        return true;
    }
}
