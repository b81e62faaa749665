using ActorOrchestrator.Commits;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Inboxes;
using Google.Protobuf;

namespace ActorOrchestrator.Entities;

/// <summary>Moves a partition's reminders into the inbox when they are due. So a reminder cannot overtake a command
/// that was stored before, and the entity's record decides whether it still counts.</summary>
internal sealed class DueReminders(PartitionContext context)
{
    private const int RemindersPerRead = 40;

    // etcd walks all keys of a range whatever its limit, so a read covers only the near future.
    private static readonly TimeSpan Horizon = TimeSpan.FromHours(1);

    private readonly Queue<KeyValue> _due = new();
    private DateTimeOffset _readAt = DateTimeOffset.MinValue;
    private bool _isReading;
    private bool _hasReadFailing;
    private int _committing;

    /// <summary>Null while reminders are read or moved. Another read would find those again.</summary>
    public DateTimeOffset? NextRead => _isReading || _due.Count > 0 ? null : _readAt;

    /// <summary>A reminder was committed. A read that is under way may have missed it.</summary>
    public void ReadNoLaterThan(DateTimeOffset? time) => _readAt = time < _readAt ? time.Value : _readAt;

    public void ReadIfDue()
    {
        DateTimeOffset now = context.Now;
        if (!(NextRead <= now))
        {
            return;
        }

        _isReading = true;
        if (!_hasReadFailing)
        {
            context.Then(context.RetryAsync(() => ReadFailingAsync(now)), OnReadFailing);
            return;
        }

        _readAt = now + Horizon;
        KeyRange due = context.Keys.Reminders(context.Number, DateTimeOffset.MinValue, now.AddTicks(1));
        KeyRange next = context.Keys.Reminders(context.Number, now.AddTicks(1), _readAt);
        var request = new TxnRequest
        {
            Success =
            {
                Op.Get(new RangeRequest { Key = due.Key, RangeEnd = due.End, Limit = RemindersPerRead }),
                Op.Get(new RangeRequest { Key = next.Key, RangeEnd = next.End, Limit = 1, KeysOnly = true }),
            },
        };
        var store = new EtcdCommitStore(context.Setting.Etcd);
        context.Then(context.RetryAsync(() => store.TxnAsync(request).AsTask()), OnRead);
    }

    public void AddTo(PartitionBatch batch) =>
        _committing = _due.TakeWhile(reminder => batch.TryAdd(MoveOf(reminder), commands: [])).Count();

    public void OnCommitted()
    {
        for (; _committing > 0; _committing--)
        {
            _due.Dequeue();
        }
    }

    /// <summary>Finds the reminders that wait for the backoff of a former owner, since a deploy may have fixed them.
    /// </summary>
    private async Task<List<KeyValue>> ReadFailingAsync(DateTimeOffset now)
    {
        KeyRange soon = context.Keys.Reminders(context.Number, now, now + context.Options.MaxRedeliveryDelay);
        List<KeyValue> failing = [];
        await foreach (RangePage page in context.Setting.Etcd.Kv.RangePagesAsync(soon).ConfigureAwait(false))
        {
            failing.AddRange(page.Kvs.Where(stored => context.Keys.ReminderOf(stored).Header?.RetryAt is not null));
        }

        return failing;
    }

    private void OnReadFailing(List<KeyValue> failing)
    {
        _isReading = false;
        _hasReadFailing = true;
        failing.ForEach(_due.Enqueue);
    }

    private void OnRead(TxnResponse answer)
    {
        _isReading = false;
        RangeResponse due = answer.Responses[0].ResponseRange;
        foreach (KeyValue reminder in due.Kvs)
        {
            _due.Enqueue(reminder);
        }

        if (due.More)
        {
            ReadNoLaterThan(DateTimeOffset.MinValue);
        }
        else if (answer.Responses[1].ResponseRange.Kvs is [var next])
        {
            ReadNoLaterThan(InboxKeys.TimeOf(context.Keys.ReminderOf(next).Name));
        }
    }

    private Dictionary<string, ByteString?> MoveOf(KeyValue stored)
    {
        string key = stored.Key.ToStringUtf8();
        StoredMessage reminder = context.Keys.ReminderOf(stored);

        // The inbox makes a dead letter of one that cannot be read.
        long hash = reminder.Header?.Entity is { } entity ? EntityHash.Of(entity) : context.FirstHash;
        string entry = context.Keys.Entry(InboxKeys.CommandName(hash, reminder.Stamp));
        return new(StringComparer.Ordinal) { [key] = null, [entry] = stored.Value };
    }
}
