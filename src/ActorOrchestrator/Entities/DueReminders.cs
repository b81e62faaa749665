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

    // etcd walks all keys of a range whatever its limit, also those deleted since its last compaction. So a read begins
    // at the earliest reminder, and looks ahead only a few times as far as the previous read lies back. Only the
    // partition writes its reminders, so one that finds none reads ever more rarely.
    private const int PausesPerHorizon = 4;
    private static readonly TimeSpan FirstHorizon = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan MinHorizon = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan MaxHorizon = TimeSpan.FromDays(3_650);

    private readonly Queue<KeyValue> _due = new();
    private readonly KeyPageClient _pages = new(context.Setting.Etcd);

    // No reminder that is still to be read is earlier.
    private DateTimeOffset _readAt = DateTimeOffset.MinValue;
    private DateTimeOffset? _lastRead;
    private ByteString? _lastOfFullPage;
    private bool _isReading;
    private bool _hasReadFailing;
    private int _committing;

    /// <summary>Null while reminders are read or moved. Another read would find those again.</summary>
    public DateTimeOffset? NextRead => _isReading || _due.Count > 0 ? null : _readAt;

    /// <summary>A reminder was committed. A read that is under way may have missed it.</summary>
    public void ReadNoLaterThan(DateTimeOffset? time)
    {
        if (time <= _readAt)
        {
            _readAt = time.Value;
            _lastOfFullPage = null;
        }
    }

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

        TimeSpan wanted = (now - _lastRead) * PausesPerHorizon ?? FirstHorizon;
        var horizon = TimeSpan.FromTicks(Math.Clamp(wanted.Ticks, MinHorizon.Ticks, MaxHorizon.Ticks));
        KeyRange due = context.Keys.Reminders(context.Number, _readAt, now.AddTicks(1));
        KeyRange next = context.Keys.Reminders(context.Number, now.AddTicks(1), now + horizon);
        ByteString? after = _lastOfFullPage;
        _lastRead = now;
        _readAt = now + horizon;
        _lastOfFullPage = null;
        context.Then(context.RetryAsync(() => ReadAsync(due, after, next)), read => OnRead(read.Due, read.Next));
    }

    public void AddTo(PartitionBatch batch) =>
        _committing = _due.TakeWhile(reminder => batch.TryAdd(MoveOf(reminder))).Count();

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

    private async Task<(List<KeyValue> Due, KeyValue? Next)> ReadAsync(KeyRange due, ByteString? after, KeyRange next)
    {
        CancellationToken lost = context.Job.Lost;
        List<KeyValue> page = await _pages.ReadAsync(due, after, RemindersPerRead, false, lost).ConfigureAwait(false);
        List<KeyValue> first = page.Count < RemindersPerRead
            ? await _pages.ReadAsync(next, after: null, limit: 1, keysOnly: true, lost).ConfigureAwait(false)
            : [];
        return (page, first.FirstOrDefault());
    }

    private void OnRead(List<KeyValue> due, KeyValue? next)
    {
        _isReading = false;
        due.ForEach(_due.Enqueue);
        if (due.Count == RemindersPerRead)
        {
            DateTimeOffset last = TimeOf(due[^1]);
            _lastOfFullPage = last < _readAt ? due[^1].Key : null;
            _readAt = last < _readAt ? last : _readAt;
            return;
        }

        ReadNoLaterThan(next is null ? null : TimeOf(next));
    }

    private DateTimeOffset TimeOf(KeyValue stored) => InboxKeys.TimeOf(context.Keys.ReminderOf(stored).Name);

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
