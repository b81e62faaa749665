using ActorOrchestrator.Etcd;

namespace ActorOrchestrator.Campaign;

/// <summary>Further leases of a session, over which it can spread its keys. The session is lost if any of them is, and
/// they are revoked with it. Thread-safe.</summary>
/// <param name="onOpened">Gets each lease before it is used.</param>
internal sealed class ExtraLeases(IEtcdClient etcd, SessionOptions options, Action<EtcdSession> onOpened)
{
    private readonly Lock _lock = new();
    private volatile EtcdSession[] _leases = [];
    private bool _isClosed;

    public bool IsAnyLost => Array.Exists(_leases, static lease => lease.IsLost);

    /// <param name="gate">Of the session. It is closed at the instant at which the new lease is lost.</param>
    /// <exception cref="EtcdException">None was granted.</exception>
    /// <exception cref="OperationCanceledException">The session has ended.</exception>
    public async Task<long> OpenAsync(FenceGate gate)
    {
        EtcdSession lease = await etcd.Lease.OpenSessionAsync(options, gate.Closed).ConfigureAwait(false);
        lock (_lock)
        {
            if (_isClosed)
            {
                lease.Orphan(); // It has no keys, and expires.
                throw new OperationCanceledException();
            }

            _leases = [.. _leases, lease];
        }

        lease.Lost.UnsafeRegister(_ => gate.Close(), null);
        onOpened(lease);
        return lease.LeaseId;
    }

    public Task CloseAsync()
    {
        lock (_lock)
        {
            _isClosed = true;
        }

        return Task.WhenAll(_leases.Select(lease => lease.CloseAsync()));
    }
}
