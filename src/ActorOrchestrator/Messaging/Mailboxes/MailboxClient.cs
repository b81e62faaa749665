using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using Google.Protobuf;

namespace ActorOrchestrator.Messaging.Mailboxes;

/// <summary>Sends requests to whoever leads, as keys in etcd, and hears the answers. Thread-safe.</summary>
/// <remarks>
/// <para>
/// A request is a key that was written once. The leader overwrites it with the answer, in the transaction that carries
/// the request out, and only if it is still there. So a request is done once or not at all, whoever leads.
/// </para>
/// <para>
/// All requests share one lease and one watch, a <see cref="MailboxLeaseClient"/>. The first request opens it. The
/// lease is never renewed: when too little of it is left, the next request opens another. So a mailbox that is not used
/// costs nothing, and whatever goes wrong with a lease or a watch is mended by replacing both.
/// </para>
/// </remarks>
/// <param name="etcd">It is not disposed.</param>
/// <param name="folder">What the keys begin with; the leader watches it.</param>
/// <param name="time">The clock.</param>
/// <param name="staysOpen">Whether lease and watch wait for further requests. If not, nothing of a request is left in
/// etcd when its sender has the outcome.</param>
internal sealed class MailboxClient(IEtcdClient etcd, string folder, TimeProvider time, bool staysOpen)
{
    private readonly Lock _gate = new();
    private MailboxLeaseClient? _current;
    private bool _staysOpen = staysOpen;

    /// <summary>Stores a request, and waits for its answer.</summary>
    /// <param name="request">The value of its key.</param>
    /// <param name="timeout">How long the leader has; then the request is withdrawn.</param>
    /// <param name="condition">What must hold for it to be stored; null for nothing.</param>
    /// <param name="cancel">Stops waiting; the outcome is then unknown.</param>
    /// <exception cref="OperationCanceledException">The token was cancelled.</exception>
    public async Task<Delivery> SendAsync(
        ByteString request, TimeSpan timeout, Compare? condition, CancellationToken cancel)
    {
        long start = time.GetTimestamp();
        for (TimeSpan left = timeout; ;)
        {
            Delivery delivery = await Enter(left).SendAsync(request, left, condition, cancel).ConfigureAwait(false);
            left = timeout - time.GetElapsedTime(start);
            if (delivery is not Delivery.Withdrawn { TimedOut: false } || left <= TimeSpan.Zero)
            {
                return delivery;
            }
        }
    }

    /// <summary>From now on, the lease is given back as soon as no request waits.</summary>
    public void CloseWhenIdle()
    {
        MailboxLeaseClient? current;
        lock (_gate)
        {
            (current, _staysOpen) = (_current, false);
        }

        current?.Retire();
    }

    private MailboxLeaseClient Enter(TimeSpan timeout)
    {
        MailboxLeaseClient? before;
        MailboxLeaseClient next;
        lock (_gate)
        {
            before = _current;
            if (before is not null && before.TryEnter(timeout))
            {
                return before;
            }

            _current = next = new MailboxLeaseClient(etcd, folder, time, timeout, _staysOpen);
        }

        before?.Retire();
        next.Open();
        return next;
    }
}
