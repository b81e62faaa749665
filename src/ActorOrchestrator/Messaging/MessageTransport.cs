using ActorOrchestrator.Context;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Messaging.Mailboxes;

namespace ActorOrchestrator.Messaging;

/// <summary>Sends batches of messages to other sessions, through their mailboxes in etcd. It is called on the loop, and
/// reports there.</summary>
internal sealed class MessageTransport(LoopContext loop, IOwnerDirectory owners) : IDisposable
{
    // Sessions that have ended leave their entries behind.
    private const int MaxMailboxes = 1_024;

    private readonly Dictionary<long, MailboxClient> _mailboxes = [];
    private readonly CancellationTokenSource _stopping = new();
    private bool _staysOpen = true;

    /// <summary>Fires when the transport is disposed of.</summary>
    public CancellationToken Stopping => _stopping.Token;

    public void Send(long lease, MessageBatch batch, TimeSpan timeout, Action<Delivery> then)
    {
        if (batch.Messages.Length == 0)
        {
            loop.Later(() => then(new Delivery.Withdrawn(TimedOut: true)));
            return;
        }

        if (!_mailboxes.TryGetValue(lease, out MailboxClient? mailbox))
        {
            if (_mailboxes.Count >= MaxMailboxes)
            {
                CloseAll();
            }

            _mailboxes[lease] = mailbox =
                new MailboxClient(loop.Setting.Etcd, owners.MailboxOf(lease).Text, loop.Setting.Time, _staysOpen);
        }

        Compare isOpen = Guard.CreateRevision(KeyRange.Single(owners.MarkerOf(lease).Bytes)).NotEqualTo(0);
        _ = SendAsync(mailbox.SendAsync(batch.Encode(), timeout, isOpen, _stopping.Token), then);
    }

    /// <summary>From now on, nothing of a batch stays in etcd.</summary>
    public void CloseWhenIdle()
    {
        _staysOpen = false;
        CloseAll();
    }

    public void Dispose()
    {
        _stopping.Cancel();
        _stopping.Dispose();
    }

    private void CloseAll()
    {
        foreach (MailboxClient mailbox in _mailboxes.Values)
        {
            mailbox.CloseWhenIdle();
        }

        _mailboxes.Clear();
    }

    private async Task SendAsync(Task<Delivery> sending, Action<Delivery> then)
    {
        Delivery delivery;
        try
        {
            delivery = await sending.ConfigureAwait(false);
        }
        catch (Exception failure)
        {
            delivery = new Delivery.Failed(failure, MayBeDone: true);
        }

        loop.Later(() => then(delivery));
    }
}
