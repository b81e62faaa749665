using System.Globalization;
using ActorOrchestrator.Deciding.Jobs;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;

namespace ActorOrchestrator.Deciding.Durable;

/// <summary>What the owner of a job knows of its inbox: the first commands, and when to look for a reminder. It decides
/// what is read and what is delivered next. Pure.</summary>
/// <remarks>
/// <para>The known commands are always the first ones in the order of commits. While they are also all, the view is
/// <i>live</i>, and the watch appends new ones. Otherwise the next segments are read when the known ones are done. So
/// neither memory nor any read grows with the backlog.</para>
/// <para>A reminder is read immediately before it is delivered. The watch only says when to look, so one that lags
/// cannot deliver a cancelled reminder.</para>
/// <para>Nothing is read while a delivery is open, so a read never brings back what is being acknowledged.</para>
/// </remarks>
internal sealed class InboxView(InboxKeys keys, string path)
{
    private const int FirstSegment = 1;
    private const int SegmentsPerRead = 2;
    private const int MaxLiveWeight = 128;

    // etcd walks all keys of a range whatever its limit, so a read covers only the near future if that may do.
    private static readonly TimeSpan Horizon = TimeSpan.FromMinutes(1);

    private readonly LinkedList<StoredMessage> _commands = [];
    private int _weight;
    private long? _segment;
    private long _storedHead;
    private bool _isLive;
    private long _readRevision;
    private long _heardRevision;
    private DateTimeOffset? _lookAt;
    private DateTimeOffset? _heardReminderAt;
    private bool _looksBeyondHorizon;
    private StoredMessage? _dueReminder;
    private bool _wasReminderLast;

    /// <summary>Takes the answer to one of its reads, and the revision and the time of that answer.</summary>
    public delegate void ReadAnswered(IList<ResponseOp> responses, long revision, DateTimeOffset now);

    /// <summary>When <see cref="Next"/> or <see cref="NeedsRead"/> changes by itself; null if only a write does.
    /// </summary>
    public DateTimeOffset? WakeAt
    {
        get
        {
            DateTimeOffset? retryAt = _commands.First?.Value.Header?.RetryAt;
            return retryAt is null || _lookAt < retryAt ? _lookAt : retryAt;
        }
    }

    private bool NeedsCommands => !_isLive && _commands.Count == 0;

    /// <summary>Whether the job has an inbox. Release 0.3.0 deletes a job without its inbox, which a later job of the
    /// same id must not get.</summary>
    /// <param name="cursors">The keys of <see cref="InboxKeys.Cursors"/>.</param>
    /// <param name="specCreated">The create revision of the job.</param>
    public static bool Exists(IEnumerable<KeyValue> cursors, long specCreated) =>
        TailOf(cursors)?.CreateRevision > specCreated;

    public void TakeCursors(IList<KeyValue> cursors, long specCreated, long revision)
    {
        _segment = FirstSegment;
        if (!Exists(cursors, specCreated))
        {
            (_isLive, _readRevision) = (_heardRevision <= revision, revision);
            return;
        }

        KeyValue? head = cursors.FirstOrDefault(kv => kv.Key.Span.EndsWith("/head"u8));
        if (head is not null && long.TryParse(head.Value.Span, CultureInfo.InvariantCulture, out _storedHead))
        {
            _segment = _storedHead;
        }

        _lookAt = DateTimeOffset.MinValue;
    }

    /// <summary>The watch has shown a new entry.</summary>
    public void OnCreated(StoredMessage entry, long revision)
    {
        if (entry.IsReminder)
        {
            DateTimeOffset dueAt = InboxKeys.TimeOf(entry.Name);
            _heardReminderAt = _heardReminderAt < dueAt ? _heardReminderAt : dueAt;
            LookNoLaterThan(dueAt);
            return;
        }

        _heardRevision = revision;
        if (_isLive && revision > _readRevision)
        {
            _isLive = _weight < MaxLiveWeight;
            if (_isLive)
            {
                Append(entry);
            }
        }
    }

    public bool NeedsRead(DateTimeOffset now) => _dueReminder is null && (NeedsCommands || NeedsReminder(now));

    /// <summary>Adds what must be read to the end of a transaction.</summary>
    public ReadAnswered AddReads(TxnRequest request, long specCreated, DateTimeOffset now)
    {
        int first = request.Success.Count;
        if (_segment is not { } segment)
        {
            request.Success.Add(Op.Get(keys.Cursors(path)));
            return (responses, revision, _) => TakeCursors(responses[first].ResponseRange.Kvs, specCreated, revision);
        }

        bool readsCommands = NeedsCommands;
        if (readsCommands)
        {
            request.Success.Add(Op.Get(keys.Tail(path)));
            request.Success.Add(Op.Get(keys.Segments(path, segment, segment + SegmentsPerRead)));
        }

        bool readsReminder = NeedsReminder(now);
        DateTimeOffset? horizon = _looksBeyondHorizon ? null : now + Horizon;
        if (readsReminder)
        {
            KeyRange range = horizon is { } end
                ? keys.RemindersBefore(path, end)
                : keys.Entries(path, InboxKeys.Reminders);
            request.Success.Add(Op.Get(new RangeRequest { Key = range.Key, RangeEnd = range.End, Limit = 1 }));
            _heardReminderAt = null;
        }

        int last = request.Success.Count - 1;
        return (responses, revision, answeredAt) =>
        {
            if (readsCommands)
            {
                long tail = responses[first].ResponseRange.Kvs.FirstOrDefault()?.Version ?? FirstSegment;
                TakeCommands(responses[first + 1].ResponseRange.Kvs, tail, segment + SegmentsPerRead, revision);
            }

            if (readsReminder)
            {
                TakeReminder(responses[last].ResponseRange.Kvs.FirstOrDefault(), horizon, answeredAt);
            }
        };
    }

    /// <summary>The entry to deliver now; null if there is none, or if something must be read first.</summary>
    public StoredMessage? Next(DateTimeOffset now)
    {
        if (_dueReminder is { } reminder)
        {
            (_dueReminder, _wasReminderLast) = (null, true);
            return reminder;
        }

        StoredMessage? command = NeedsReminder(now) ? null : ReadyCommand(now);
        _wasReminderLast &= command is null;
        return command;
    }

    /// <summary>The reminder that was just read cannot be delivered now, and may be cancelled before it can.</summary>
    public void ForgetReminder() => _dueReminder = null;

    /// <summary>The head to store when an entry leaves the commands; null if the stored one will do.</summary>
    public long? HeadAfter(StoredMessage entry)
    {
        long segment = InboxKeys.NumberOf(entry.Name);
        return entry.IsReminder || segment == _storedHead ? null : segment;
    }

    /// <summary>A commit has removed or rewritten an entry.</summary>
    /// <param name="entry">As it was delivered.</param>
    /// <param name="replacement">What it has become; null if it is gone.</param>
    public void OnSettled(StoredMessage entry, StoredMessage? replacement)
    {
        if (!ReferenceEquals(_commands.First?.Value, entry))
        {
            return;
        }

        _storedHead = InboxKeys.NumberOf(entry.Name);
        _segment = Math.Max(_segment!.Value, _storedHead);
        if (replacement is not null && replacement.Name.Equals(entry.Name, StringComparison.Ordinal))
        {
            _commands.First!.Value = replacement;
        }
        else
        {
            _commands.RemoveFirst();
            _weight -= InboxKeys.WeightOf(entry.Name);
        }
    }

    private static KeyValue? TailOf(IEnumerable<KeyValue> cursors) =>
        cursors.FirstOrDefault(kv => kv.Key.Span.EndsWith("/tail"u8));

    private StoredMessage? ReadyCommand(DateTimeOffset now) =>
        _commands.First?.Value is { } first && !(first.Header?.RetryAt > now) ? first : null;

    // Reminders and commands take turns, so neither a backlog nor overdue reminders hold the others up.
    private bool NeedsReminder(DateTimeOffset now) =>
        _segment is not null && _lookAt <= now && !(_wasReminderLast && ReadyCommand(now) is not null);

    private void Append(StoredMessage command)
    {
        _commands.AddLast(command);
        _weight += InboxKeys.WeightOf(command.Name);
    }

    private void TakeCommands(IEnumerable<KeyValue> found, long tail, long end, long revision)
    {
        // The sort is stable, so the commands of one commit stay in the order of their stamps.
        foreach (KeyValue kv in found.OrderBy(kv => kv.CreateRevision))
        {
            Append(StoredMessage.Of(keys, kv));
        }

        // A command that the watch has shown since the read is in neither, so it needs another read.
        _isLive = tail < end && _heardRevision <= revision;
        (_segment, _readRevision) = (Math.Min(tail, end), revision);
    }

    private void TakeReminder(KeyValue? first, DateTimeOffset? horizon, DateTimeOffset now)
    {
        StoredMessage? reminder = first is null ? null : StoredMessage.Of(keys, first);
        _lookAt = reminder is null ? horizon : InboxKeys.TimeOf(reminder.Name);
        _looksBeyondHorizon = reminder is null && horizon is not null;
        if (reminder is not null && _lookAt <= now)
        {
            _dueReminder = reminder;
        }

        if (_heardReminderAt is { } heard)
        {
            LookNoLaterThan(heard);
        }
    }

    private void LookNoLaterThan(DateTimeOffset time)
    {
        if (_lookAt is null || time < _lookAt)
        {
            (_lookAt, _looksBeyondHorizon) = (time, false);
        }
    }
}
