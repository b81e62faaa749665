using System.Globalization;
using ActorOrchestrator.Activations;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;

namespace ActorOrchestrator.Inboxes;

/// <summary>What the owner of a job knows of its inbox: the first commands, and when to look for a reminder. It decides
/// what is read and what is delivered next. Pure.</summary>
/// <remarks>
/// <para>The known commands are always the first ones in the order of commits. While they are also all, the view is
/// <i>live</i>, and the watch appends new ones. Otherwise the next segments are read when the known ones are done. So
/// neither memory nor any read grows with the backlog.</para>
/// <para>A reminder is read immediately before it is delivered. The watch only says when to look, so one that lags
/// cannot deliver a cancelled reminder. That read includes the commands if none is known, so the reminder cannot
/// overtake one that the watch has yet to show.</para>
/// <para>Only the first command and the first reminder are candidates, and the one that became ready first is next. A
/// reminder that waits for its retry lets commands pass, because one of them may cancel it.</para>
/// <para>Nothing is read while a delivery is open, so a read never brings back what is being acknowledged.</para>
/// </remarks>
/// <param name="failedHere">The names of the entries that this owner has delivered without success.</param>
internal sealed class InboxView(InboxKeys keys, string path, HashSet<string> failedHere)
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
    private StoredMessage? _firstReminder;
    private StoredMessage? _dueReminder;

    // The answer to a read may arrive after the watch has shown that one of its entries is gone.
    private HashSet<string>? _removedDuringRead;

    /// <summary>Takes the answer to one of its reads, and the revision and the time of that answer.</summary>
    public delegate void ReadAnswered(IList<ResponseOp> responses, long revision, DateTimeOffset now);

    /// <summary>When <see cref="Next"/> or <see cref="NeedsRead"/> changes by itself; null if only a write does.
    /// </summary>
    public DateTimeOffset? WakeAt
    {
        get
        {
            DateTimeOffset? retryAt = RetryAt(_commands.First?.Value);
            DateTimeOffset? lookAt = IsReminderBehindCommand ? null : _lookAt;
            return retryAt is null || lookAt < retryAt ? lookAt : retryAt;
        }
    }

    private bool NeedsCommands => !_isLive && _commands.Count == 0;

    private DateTimeOffset? FirstReminderAt =>
        _firstReminder is { } reminder ? RetryAt(reminder) ?? InboxKeys.TimeOf(reminder.Name) : null;

    // Not only the first command counts, because the clock of its sender may be ahead.
    private bool IsReminderBehindCommand =>
        _firstReminder is { } reminder && _commands.Any(command => command.Precedes(reminder));

    /// <summary>Whether the job has an inbox. Release 0.3.0 deletes a job without its inbox, which a later job of the
    /// same id must not get.</summary>
    /// <param name="cursors">The keys of <see cref="InboxKeys.Cursors"/>.</param>
    /// <param name="specCreated">The create revision of the job.</param>
    public static bool Exists(IEnumerable<KeyValue> cursors, long specCreated) =>
        TailOf(cursors)?.CreateRevision > specCreated;

    /// <summary>A view that knows nothing of the store.</summary>
    public InboxView Reloaded() => new(keys, path, failedHere);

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
        // An inbox that has never filled a segment is small, so one read serves all its reminders.
        _looksBeyondHorizon = TailOf(cursors)!.Version == FirstSegment;
    }

    /// <summary>The watch has shown a new entry.</summary>
    public void OnCreated(StoredMessage entry, long revision)
    {
        if (entry.IsReminder)
        {
            DateTimeOffset dueAt = InboxKeys.TimeOf(entry.Name);
            _heardReminderAt = _heardReminderAt < dueAt ? _heardReminderAt : dueAt;
            if (string.CompareOrdinal(entry.Name, _firstReminder?.Name) < 0)
            {
                _firstReminder = null;
            }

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

    /// <summary>The watch has shown that an entry is gone, or a commit has removed it.</summary>
    /// <returns>Whether the view has changed.</returns>
    public bool OnRemoved(string name)
    {
        _removedDuringRead?.Add(name);
        failedHere.Remove(name);
        if (name.Equals(_firstReminder?.Name, StringComparison.Ordinal))
        {
            // Later reminders may have come due while it waited for its retry.
            _firstReminder = null;
            LookNoLaterThan(InboxKeys.TimeOf(name));
            return true;
        }

        for (LinkedListNode<StoredMessage>? node = _commands.First; node is not null; node = node.Next)
        {
            if (node.Value.Name.Equals(name, StringComparison.Ordinal))
            {
                _commands.Remove(node);
                _weight -= InboxKeys.WeightOf(name);
                return true;
            }
        }

        return false;
    }

    /// <summary>A save is committed. The watch may show too late that it has removed the first reminder.</summary>
    public void OnSaved(InboxChanges changes)
    {
        if (_firstReminder is { Header.Reminder: { } name } first && changes.ChangesReminder(name))
        {
            OnRemoved(first.Name);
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

        HashSet<string> removed = _removedDuringRead = new(StringComparer.Ordinal);
        bool readsCommands = _commands.Count == 0;
        if (readsCommands)
        {
            _isLive = false;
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
            _removedDuringRead = null;
            bool hasReachedTail = false;
            if (readsCommands)
            {
                long tail = responses[first].ResponseRange.Kvs.FirstOrDefault()?.Version ?? FirstSegment;
                TakeCommands(responses[first + 1].ResponseRange.Kvs, tail, segment + SegmentsPerRead, revision);
                hasReachedTail = tail < segment + SegmentsPerRead;
            }

            if (readsReminder)
            {
                TakeReminder(responses[last].ResponseRange.Kvs.FirstOrDefault(), horizon);
            }

            foreach (string name in removed)
            {
                OnRemoved(name);
            }

            bool knowsFirstCommand = hasReachedTail || _commands.Count > 0;
            if (readsReminder && knowsFirstCommand && !IsReminderBehindCommand)
            {
                _dueReminder = FirstReminderAt <= answeredAt ? _firstReminder : null;
            }
        };
    }

    /// <summary>The entry to deliver now; null if there is none, or if something must be read first.</summary>
    public StoredMessage? Next(DateTimeOffset now)
    {
        if (_dueReminder is { } reminder)
        {
            _dueReminder = null;
            return reminder;
        }

        return NeedsReminder(now) ? null : ReadyCommand(now);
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
        if (!entry.IsReminder && _segment is { } segment)
        {
            _storedHead = InboxKeys.NumberOf(entry.Name);
            _segment = Math.Max(segment, _storedHead);
        }

        if (replacement is null || Redelivery.IsDeadLetter(replacement))
        {
            OnRemoved(entry.Name);
            return;
        }

        failedHere.Add(replacement.Name);
        if (ReferenceEquals(_commands.First?.Value, entry))
        {
            _commands.First!.Value = replacement;
        }
    }

    private static KeyValue? TailOf(IEnumerable<KeyValue> cursors) =>
        cursors.FirstOrDefault(kv => kv.Key.Span.EndsWith("/tail"u8));

    private StoredMessage? ReadyCommand(DateTimeOffset now) =>
        _commands.First?.Value is { } first && !(RetryAt(first) > now) ? first : null;

    private DateTimeOffset? RetryAt(StoredMessage? entry) =>
        entry is null ? null : Redelivery.RetryAt(entry, failedHere.Contains(entry.Name));

    private bool NeedsReminder(DateTimeOffset now) =>
        _segment is not null && _lookAt <= now && !IsReminderBehindCommand;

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

    private void TakeReminder(KeyValue? first, DateTimeOffset? horizon)
    {
        _firstReminder = first is null ? null : StoredMessage.Of(keys, first);
        _lookAt = FirstReminderAt ?? horizon;
        _looksBeyondHorizon = first is null && horizon is not null;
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
