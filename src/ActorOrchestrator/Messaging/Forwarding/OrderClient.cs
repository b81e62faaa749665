using System.Globalization;
using ActorOrchestrator.Context;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Messaging.Mailboxes;
using ActorOrchestrator.Reactors;
using ActorOrchestrator.Reactors.Commands;
using ActorOrchestrator.Runtime;
using Google.Protobuf;

namespace ActorOrchestrator.Messaging.Forwarding;

/// <summary>Does in etcd what the <see cref="Outbox"/> of one reactor wants: reads keys, and sends letters through the
/// mailbox. It is called by the loop only, and results come back to the loop as <see cref="Completed"/>.</summary>
internal sealed class OrderClient : IDisposable
{
    private readonly CancellationTokenSource _stopping = new();
    private readonly HashSet<Letter> _underWay = [];
    private readonly OrchestratorSetting _setting;
    private readonly KeyPrefix _prefix;
    private readonly IPeer _loop;
    private readonly MailboxClient _mailbox;
    private readonly Compare _isOwnVersion;

    public OrderClient(OrchestratorSetting setting, ReactorRegistration reactor, IPeer loop, bool staysOpen)
    {
        (_setting, _prefix, _loop) = (setting, reactor.Prefix, loop);
        Folder = reactor.KeysOf(setting.Options, setting.MemberId).Orders;
        Outbox = new Outbox(reactor.Options);
        _mailbox = new MailboxClient(setting.Etcd, Folder.Text, setting.Time, staysOpen);
        _isOwnVersion = Guard.Value(KeyRange.Single(setting.Reserved.SchemaVersion.Bytes))
            .EqualTo(setting.Options.Advanced.SchemaVersion.ToString(CultureInfo.InvariantCulture));
    }

    /// <summary>Where the leader looks for orders.</summary>
    public KeyPrefix Folder { get; }

    public Outbox Outbox { get; }

    /// <summary>Starts all that can start now.</summary>
    public void Flush()
    {
        TimeSpan now = _setting.Now;
        while (Outbox.HasWork)
        {
            if (Outbox.TakeLetter(now) is { } letter)
            {
                _underWay.Add(letter);
                _ = SendAsync(letter, letter.Deadline - now, _stopping.Token);
            }

            if (Outbox.TakeRead(now) is var (queue, updates))
            {
                _ = ComputeAsync(queue, updates, _stopping.Token);
            }
        }
    }

    public void Handle(Completed completed)
    {
        switch (completed)
        {
            case Computed computed:
                Outbox.OnComputed(computed.Queue, computed.Chain);
                break;
            case Delivered delivered:
                _underWay.Remove(delivered.Letter);
                OnDelivered(delivered.Letter, delivered.Delivery);
                break;
        }
    }

    public void CloseWhenIdle() => _mailbox.CloseWhenIdle();

    public void Dispose()
    {
        Outbox.End(
            _underWay,
            new GroupOutcome.Undetermined("AO-TXN-3001", "the orchestrator was stopped before the leader answered"),
            new GroupOutcome.Abandoned(Refusals.Draining.Code, Refusals.Draining.Message));
        _mailbox.CloseWhenIdle();
        _stopping.Cancel();
        _stopping.Dispose();
    }

    private void OnDelivered(Letter letter, Delivery delivery)
    {
        switch (delivery)
        {
            case Delivery.Answered answered:
                OnAnswered(letter, answered);
                break;
            case Delivery.Failed failed:
                OnFailed(letter, StoreFailure.Of(failed.Failure), failed.MayBeDone);
                break;
            case Delivery.Unmet:
                Outbox.OnFailed(letter, new GroupOutcome.Abandoned(
                    "AO-TRE-2703",
                    "The stored keys have another schema version than this program. Ask another member."));
                break;
            default:
                Outbox.OnWithdrawn(letter);
                break;
        }
    }

    private void OnAnswered(Letter letter, Delivery.Answered answered)
    {
        OrderAnswer answer;
        try
        {
            answer = OrderCodec.Answers.Read(answered.Value.Span);
            if (answer.Code is null)
            {
                throw new FormatException("It has no code.");
            }
        }
        catch (Exception fault)
        {
            Outbox.OnFailed(letter, new GroupOutcome.Undetermined(
                OrderSteps.Unreadable, $"The answer of the leader cannot be read: {fault.Message}"));
            return;
        }

        Outbox.OnAnswered(letter, answer, answered.Revision);
    }

    private void OnFailed(Letter letter, StoreFailure failure, bool mayBeDone)
    {
        // What etcd may have applied is a lease of the mailbox at most.
        var notSent = new GroupOutcome.Abandoned(
            failure.Code, $"The request did not reach the leader, since a call to etcd failed: {failure.Text}");
        if (mayBeDone)
        {
            Outbox.OnFailed(letter, new GroupOutcome.Undetermined(failure.Code, failure.Text));
        }
        else if (failure is { Class: ErrorClass.Permanent, IsDenial: false })
        {
            Outbox.OnRefused(letter, notSent);
        }
        else
        {
            Outbox.OnFailed(letter, notSent);
        }
    }

    private async Task SendAsync(Letter letter, TimeSpan timeout, CancellationToken stop)
    {
        Delivery delivery;
        try
        {
            // A single order has the form that every release reads.
            ByteString value = letter.Entries is [var only]
                ? OrderCodec.BytesOf(OrderCodec.Orders, only.Order)
                : BatchCodec.Write(letter.Entries.ConvertAll(entry => entry.Order));
            delivery = await DeliverAsync(value, timeout, stop).ConfigureAwait(false);
        }
        catch (Exception failure)
        {
            delivery = new Delivery.Failed(failure, MayBeDone: true);
        }

        Tell(new Delivered(this, letter, delivery), stop);
    }

    // A process forwards also without a session, when no migration waits for it. So each letter proves that the keys
    // are still of this program's version; those that are stored already, the migration withdraws.
    private async Task<Delivery> DeliverAsync(ByteString value, TimeSpan timeout, CancellationToken stop)
    {
        Delivery delivery = await _mailbox.SendAsync(value, timeout, _isOwnVersion, stop).ConfigureAwait(false);
        if (delivery is not Delivery.Unmet)
        {
            return delivery;
        }

        RangeResponse version;
        try
        {
            version = await _setting.Etcd.Kv.RangeAsync(new RangeRequest { Key = _isOwnVersion.Key }, default, stop)
                .ConfigureAwait(false);
        }
        catch (EtcdException failure)
        {
            return new Delivery.Failed(failure, MayBeDone: false);
        }

        return version.Kvs switch
        {
            // The first leader has yet to store a version.
            [] => await _mailbox.SendAsync(value, timeout, condition: null, stop).ConfigureAwait(false),

            // It has done so between the two calls.
            [var stored] when stored.Value == _isOwnVersion.Value =>
                await _mailbox.SendAsync(value, timeout, _isOwnVersion, stop).ConfigureAwait(false),
            _ => delivery,
        };
    }

    // The application's functions run outside the loop, so that a slow one does not hold it up.
    private async Task ComputeAsync(KeyQueue queue, Forwarded[] updates, CancellationToken stop)
    {
        await _setting.LeaveLoop();
        UpdateChain chain;
        try
        {
            RangeResponse read = await _setting.Etcd.Kv
                .RangeAsync(new RangeRequest { Key = queue.Key.Bytes }, default, stop).ConfigureAwait(false);
            KeyState? stored = read.Kvs is [var kv] ? KeyState.Of(kv) : null;
            chain = UpdateChain.Of(updates, stored, read.Header.Revision, _prefix);
        }
        catch (Exception failure)
        {
            var told = StoreFailure.Of(failure);
            chain = UpdateChain.Refused(updates, new GroupOutcome.Abandoned(told.Code, told.Text));
        }

        Tell(new Computed(this, queue, chain), stop);
    }

    private void Tell(Completed completed, CancellationToken stop)
    {
        if (!stop.IsCancellationRequested)
        {
            _loop.Tell(completed, _loop);
        }
    }

    /// <summary>Something that was started has ended; the loop passes it to <see cref="Handle"/>.</summary>
    internal abstract record Completed(OrderClient Client) : IInnerMessage;

    private sealed record Computed(OrderClient Client, KeyQueue Queue, UpdateChain Chain) : Completed(Client);

    private sealed record Delivered(OrderClient Client, Letter Letter, Delivery Delivery) : Completed(Client);
}
