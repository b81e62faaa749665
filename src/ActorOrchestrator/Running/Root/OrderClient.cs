using System.Globalization;
using ActorOrchestrator.Api.Commands;
using ActorOrchestrator.Api.Options;
using ActorOrchestrator.Api.Patches;
using ActorOrchestrator.Api.Snapshots;
using ActorOrchestrator.Deciding.Orders;
using ActorOrchestrator.Deciding.Txn;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Running.Context;
using ActorOrchestrator.Running.Loops;
using static ActorOrchestrator.OrchestratorProtocol;

namespace ActorOrchestrator.Running.Root;

/// <summary>Asks the leader, whoever it is, for a write that a program wants of this member.</summary>
/// <remarks>
/// An order is a key with a lease of its own. The leader writes the answer there, in the transaction that does what was
/// asked for. So it is done once or not at all, and who asks learns which, also across a change of leaders.
/// </remarks>
internal sealed class OrderClient(OrchestratorSetting setting, IPeer loop) : IDisposable
{
    private readonly CancellationTokenSource _stopping = new();

    // Half of it is for the leader, and the rest to find out what it has done.
    private TimeSpan Patience => setting.Options.AskTimeout / 2;

    /// <summary>Has a group carried out whose only step writes one key.</summary>
    public void Send(PatchGroup group, ReactorRegistration reactor, IPeer asker) =>
        _ = SendAsync(group, reactor, asker);

    /// <summary>Has an encoded input delivered. If it throws, nothing was sent.</summary>
    public async Task<GroupOutcome> SendInputAsync(string name, byte[] value, ReactorRegistration reactor)
    {
        KeyPrefix orders = reactor.KeysOf(setting.Options, setting.MemberId).Orders;
        RangeResponse waiting = await setting.Etcd.Kv.RangeAsync(CountOf(orders), default, _stopping.Token)
            .ConfigureAwait(false);
        return waiting.Count >= Limits.OrdersWaiting
            ? new GroupOutcome.Abandoned(Refusals.QueueFull.Code, Refusals.QueueFull.Message)
            : await AskAsync(KeyOrder.OfInput(name, value, orders), orders).ConfigureAwait(false);
    }

    public void Dispose()
    {
        _stopping.Cancel();
        _stopping.Dispose();
    }

    private async Task SendAsync(PatchGroup group, ReactorRegistration reactor, IPeer asker)
    {
        GroupOutcome outcome;
        try
        {
            outcome = await WriteAsync(group, reactor).ConfigureAwait(false);
        }
        catch (Exception failure)
        {
            // Nobody was asked yet.
            var told = StoreFailure.Of(failure);
            outcome = new GroupOutcome.Abandoned(told.Code, told.Text);
        }

        asker.Tell(new Submitted([new SettledGroup(group.Name, outcome)]), loop);
    }

    /// <summary>Computes the write here, since a function cannot be sent, and again when others were faster.</summary>
    private async Task<GroupOutcome> WriteAsync(PatchGroup group, ReactorRegistration reactor)
    {
        KeyPrefix orders = reactor.KeysOf(setting.Options, setting.MemberId).Orders;
        for (int attempt = 1; ; attempt++)
        {
            (Snapshot now, long waiting) = await ReadAsync(group.Steps[0].Key, reactor.Prefix, orders)
                .ConfigureAwait(false);
            if (waiting >= Limits.OrdersWaiting)
            {
                return new GroupOutcome.Abandoned(Refusals.QueueFull.Code, Refusals.QueueFull.Message);
            }

            switch (new GroupEvaluator(KeyOrder.SessionLease, writeIdentical: false).Evaluate(
                new Overlay(now), group, new Guarding(Isolation.WriteSet, AbsenceGuard.Epoch, reactor.Prefix), attempt))
            {
                case Evaluation.Unchanged:
                    return new GroupOutcome.Unchanged(now.Revision);
                case Evaluation.Over over:
                    return over.Outcome;
                case Evaluation.Later later:
                    return new GroupOutcome.Abandoned("AO-TXN-3020", later.Reason);
                case Evaluation.Ready ready:
                    GroupOutcome outcome = await AskAsync(OrderOf(ready.Scope, group, now), orders)
                        .ConfigureAwait(false);
                    if (outcome is GroupOutcome.Aborted { Code: OrderSteps.Changed } && attempt < Limits.OrderAttempts)
                    {
                        continue;
                    }

                    return outcome;
            }
        }
    }

    private static KeyOrder OrderOf(PatchScope scope, PatchGroup group, Snapshot now)
    {
        (EtcdKey key, KeyState? wanted) = scope.Writes.Single();
        var order = new KeyOrder(key.Bytes.ToByteArray(), wanted?.Value.ToByteArray() ?? [], group.Steps[0].Template)
        {
            IsDelete = wanted is null,
        };
        return group.IsBlind
            ? order
            : order with { Expected = now.Find(key)?.ModRevision ?? 0, Lease = wanted?.LeaseId };
    }

    private static RangeRequest CountOf(KeyPrefix orders) =>
        new() { Key = orders.Range.Key, RangeEnd = orders.Range.End, CountOnly = true };

    /// <summary>Reads the key, and how many orders wait.</summary>
    private async Task<(Snapshot Now, long Waiting)> ReadAsync(EtcdKey key, KeyPrefix prefix, KeyPrefix orders)
    {
        TxnResponse read = await Etcd.Txn.Of(TxnParts.Read(key, withValue: true), Op.Get(CountOf(orders)))
            .CommitAsync(setting.Etcd.Kv, new CallOptions { Repeat = RepeatRule.Idempotent }, _stopping.Token)
            .ConfigureAwait(false);

        // A hold keeps an absent key occupied: users see it as absent (8.4).
        KeyMap keys = read.Responses[0].ResponseRange.Kvs.Select(KeyState.Of)
            .Where(state => !state.IsHold)
            .Aggregate(KeyMap.Empty, (map, state) => map.Set(state));
        var now = new Snapshot(
            prefix, read.Header.Revision, keys, KeyMap.Empty, ChangeSet.None, [], MemberSet.Empty,
            ImmutableDictionary<EtcdKey, QuarantinedKey>.Empty);
        return (now, read.Responses[1].ResponseRange.Count);
    }

    private async Task<GroupOutcome> AskAsync(KeyOrder order, KeyPrefix orders)
    {
        long ttl = (long)Math.Ceiling((Patience + Limits.OrderRest).TotalSeconds);
        LeaseGrantResponse lease = await setting.Etcd.Lease
            .GrantAsync(new LeaseGrantRequest { TTL = ttl }, default, _stopping.Token).ConfigureAwait(false);
        try
        {
            // The lease is new, and so is a key that is named after it. A repeated put could overwrite the answer.
            EtcdKey key = orders.Key(lease.ID.ToString("x16", CultureInfo.InvariantCulture));
            await new TxnBuilder().And(TxnParts.IsAt(key, 0))
                .Then(TxnParts.Put(key, OrderCodec.BytesOf(OrderCodec.Orders, order), lease.ID))
                .CommitAsync(setting.Etcd.Kv, new CallOptions { Repeat = RepeatRule.Idempotent }, _stopping.Token)
                .ConfigureAwait(false);
            return await HearAsync(key, lease.Header.Revision + 1).ConfigureAwait(false);
        }
        catch (Exception failure)
        {
            var told = StoreFailure.Of(failure);
            return new GroupOutcome.Undetermined(told.Code, told.Text);
        }
        finally
        {
            await EndAsync(lease.ID).ConfigureAwait(false);
        }
    }

    private async Task<GroupOutcome> HearAsync(EtcdKey key, long from)
    {
        IEtcdWatcher watcher = setting.Etcd.Watch.Open(
            new WatchSpec(KeyRange.Single(key.Bytes)) { StartRevision = from });
        await using (watcher.ConfigureAwait(false))
        {
            Task<GroupOutcome> answer = ReadAnswerAsync(watcher);
            try
            {
                return await answer.WaitAsync(Patience, setting.Time, _stopping.Token).ConfigureAwait(false);
            }
            catch (TimeoutException)
            {
                // A key that was written once has no answer. Whatever comes first, the watch tells it: the answer, or
                // the end of the key.
                await new TxnBuilder().And(Guard.Version(KeyRange.Single(key.Bytes)).EqualTo(1))
                    .Then(TxnParts.Delete(key))
                    .CommitAsync(setting.Etcd.Kv, new CallOptions { Repeat = RepeatRule.Idempotent }, _stopping.Token)
                    .ConfigureAwait(false);
                return await answer.ConfigureAwait(false);
            }
        }
    }

    private async Task<GroupOutcome> ReadAnswerAsync(IEtcdWatcher watcher)
    {
        await foreach (WatchBatch batch in watcher.ReadAllAsync(_stopping.Token).ConfigureAwait(false))
        {
            foreach (Event change in batch.Events)
            {
                if (change.Type is Event.Types.EventType.Delete)
                {
                    return new GroupOutcome.Abandoned(
                        "AO-ORC-0109", $"No leader took the request within {Patience}. It was withdrawn.");
                }

                if (change.Kv.Version > 1)
                {
                    OrderAnswer answer = OrderCodec.Answers.Read(change.Kv.Value.Span);
                    return answer.Code.Length > 0 ? new GroupOutcome.Aborted(answer.Code, answer.Message)
                        : answer.HasChanged ? new GroupOutcome.Committed(change.Kv.ModRevision, Attempts: 1)
                        : new GroupOutcome.Unchanged(change.Kv.ModRevision);
                }
            }
        }

        throw new OperationCanceledException("The watch has ended.");
    }

    // The key ends with its lease, read or not. Nobody waits long for that: both end by themselves, too.
    private async Task EndAsync(long lease)
    {
        try
        {
            await setting.Etcd.Lease
                .RevokeAsync(lease, new CallOptions { Deadline = Limits.OrderEnd }, CancellationToken.None)
                .ConfigureAwait(false);
        }
        catch (EtcdException)
        {
            // It expires.
        }
    }
}
