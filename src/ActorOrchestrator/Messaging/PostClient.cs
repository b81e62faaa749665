using ActorOrchestrator.Activations;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Jobs;
using ActorOrchestrator.Jobs.Ownership;
using ActorOrchestrator.Keys;
using ActorOrchestrator.Messaging.Mailboxes;
using ActorOrchestrator.Runtime;

namespace ActorOrchestrator.Messaging;

/// <summary>Does in etcd what <see cref="Post"/> wants: finds owners, and sends letters. It is called by the loop only,
/// and its results are told on the loop.</summary>
internal sealed class PostClient(JobHost host) : IDisposable
{
    /// <summary>Two reads each, within etcd's 128 operations.</summary>
    public const int MaxLookups = 50;

    // Sessions that have ended leave their entries behind.
    private const int MaxMailboxes = 1_024;

    private readonly Dictionary<long, MailboxClient> _mailboxes = [];
    private readonly CancellationTokenSource _stopping = new();
    private bool _staysOpen = true;

    public void LookUp(string[] paths, Action<StoredJob[]?, StoreFailure?> then) =>
        _ = LookUpAsync(paths, then, _stopping.Token);

    public void Send(long lease, JobLetter letter, TimeSpan timeout, Action<Delivery> then)
    {
        if (letter.Messages.Length == 0)
        {
            host.Later(() => then(new Delivery.Withdrawn(TimedOut: true)));
            return;
        }

        if (!_mailboxes.TryGetValue(lease, out MailboxClient? mailbox))
        {
            if (_mailboxes.Count >= MaxMailboxes)
            {
                CloseAll();
            }

            _mailboxes[lease] = mailbox =
                new MailboxClient(host.Setting.Etcd, host.Keys.Mailbox(lease).Text, host.Setting.Time, _staysOpen);
        }

        Compare isOpen = Guard.CreateRevision(KeyRange.Single(host.Keys.Marker(lease).Bytes)).NotEqualTo(0);
        _ = SendAsync(mailbox.SendAsync(Envelopes.Write(letter), timeout, isOpen, _stopping.Token), then);
    }

    /// <summary>From now on, nothing of a letter stays in etcd.</summary>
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

        host.Later(() => then(delivery));
    }

    private async Task LookUpAsync(string[] paths, Action<StoredJob[]?, StoreFailure?> then, CancellationToken stop)
    {
        JobKeys keys = host.Keys;
        var request = new TxnRequest();
        foreach (string path in paths)
        {
            request.Success.Add(TxnParts.Read(keys.Specs.At(path).Key, withValue: true));
            request.Success.Add(TxnParts.Read(keys.Claims.At(path).Key, withValue: true));
        }

        try
        {
            TxnResponse read = await host.Setting.Etcd.Kv
                .TxnAsync(request, new CallOptions { Repeat = RepeatRule.Idempotent }, stop).ConfigureAwait(false);
            KeyState?[] found = [.. read.Responses.Select(StoredJob.StateOf)];
            StoredJob[] jobs =
                [.. paths.Select((path, i) => new StoredJob(keys, path, found[2 * i], found[(2 * i) + 1], null, null))];
            host.Later(() => then(jobs, null));
        }
        catch (Exception failure)
        {
            host.Later(() => then(null, StoreFailure.Of(failure)));
        }
    }
}
