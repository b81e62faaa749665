using ActorOrchestrator.ChangeCapture.Files;
using ActorOrchestrator.ChangeCapture.Keys;
using ActorOrchestrator.ChangeCapture.Sources;

namespace ActorOrchestrator.ChangeCapture.Planning;

/// <summary>Collects what happens to a running feed, and says which status follows from it. Thread-safe; it reads no
/// clock. Its own durations are on the monotonic one, and only what it stores is on the wall clock.</summary>
internal sealed class StatusBoard(StatusRecord inherited, TimeSpan began)
{
    public static readonly Finding Throttling =
        new("AO-CAP-8218", "A Kafka broker throttles this feed, which has reached a quota.");

    private static readonly string ThrottleNote = $"{Throttling}";

    private readonly Lock _gate = new();
    private StatusRecord _status = inherited with { ChangesPerSecond = 0 };
    private (Finding Why, DateTimeOffset? NextTry)? _source;
    private (Finding Why, DateTimeOffset? NextTry)? _sink;
    private (FeedState State, Finding? Why)? _end;
    private (TimeSpan At, long Changes) _counted = (began, inherited.Changes);
    private (TimeSpan At, DateTimeOffset Oldest, TimeSpan Patience)? _writing;
    private (TimeSpan At, DateTimeOffset Time)? _lastRead;
    private TimeSpan? _throttledUntil;
    private TimeSpan? _firstRanAt;
    private bool _isReading;

    /// <summary>That of the current attempt. Texts pass it on their way in: a password may have changed by the time
    /// that they are stored.</summary>
    public Redactor Redactor { get; set; } = Redactor.None;

    /// <summary>Says what a slow write is waiting for; null if the sink cannot tell.</summary>
    public Func<string?> SinkWaitsFor { get; set; } = static () => null;

    public StatusRecord Status
    {
        get
        {
            lock (_gate)
            {
                return _status;
            }
        }
    }

    public void Change(Func<StatusRecord, StatusRecord> change) => With(() => _status = change(_status));

    public void Note(Finding note) => Change(status => NoteList.Add(status, Redactor.Redact(note)));

    /// <summary>Its warnings, of which there are few, take no room from other notes.</summary>
    public void Report(SourceReport report) => Change(status => status with
    {
        Host = Redactor.Redact(report.Host),
        KeepsLogSeconds = (long?)report.KeepsLog?.TotalSeconds,
        Notes =
        [
            .. status.Notes.Where(note => !note.StartsWith(SourceReport.Code, StringComparison.Ordinal)),
            .. report.Warnings.Select(warning => $"{Redactor.Redact(warning)}"),
        ],
    });

    /// <summary>The source has answered.</summary>
    /// <param name="elapsed">The monotonic clock.</param>
    /// <param name="time">When what it has sent happened; null if it had nothing.</param>
    /// <param name="hindrance">What it waits for.</param>
    public void Read(TimeSpan elapsed, DateTimeOffset? time, Finding? hindrance)
    {
        lock (_gate)
        {
            _isReading = true;
            _source = hindrance is null ? null : (Redactor.Redact(hindrance), null);
            _lastRead = time is { } happened ? (elapsed, happened) : _lastRead;
        }
    }

    public void SourceFailed(Finding why, DateTimeOffset nextTry) =>
        With(() => (_source, _isReading) = ((Redactor.Redact(why), nextTry), false));

    /// <param name="elapsed">The monotonic clock.</param>
    /// <param name="oldest">When the first change happened.</param>
    /// <param name="usual">How long this sink should take.</param>
    public void Writing(TimeSpan elapsed, DateTimeOffset oldest, TimeSpan usual) =>
        With(() => _writing = (elapsed, oldest, 2 * usual > Limits.SlowSink ? 2 * usual : Limits.SlowSink));

    /// <summary>The sink has got a part of the batch.</summary>
    public void Answered(TimeSpan elapsed, int changes) => With(() =>
    {
        (_sink, _writing) = (null, _writing is { } writing ? writing with { At = elapsed } : null);
        _status = _status with { Changes = _status.Changes + changes };
    });

    /// <summary>The sink is told to wait that much longer, which is no sign that it hangs.</summary>
    public void Throttled(TimeSpan elapsed, TimeSpan time) =>
        With(() => _throttledUntil = (_throttledUntil > elapsed ? _throttledUntil : elapsed) + time);

    /// <summary>The sink has the batch, but has not committed it.</summary>
    public void Taken() => With(() => _writing = null);

    public void SinkFailed(Finding why, DateTimeOffset nextTry) =>
        With(() => _sink = (Redactor.Redact(why), nextTry));

    /// <summary>It is durable in the sink.</summary>
    public void Written(Progress progress)
    {
        lock (_gate)
        {
            (_sink, _writing) = (null, null);
            _status = Moved(progress);
        }
    }

    /// <summary>The log has moved without a change for the sink.</summary>
    public void Passed(Cursor? checkpoint)
    {
        lock (_gate)
        {
            _status = Moved(new Progress(checkpoint, null, 0));
        }
    }

    /// <summary>It stays so.</summary>
    public void End(FeedState state, Finding? why = null) =>
        With(() => _end = (state, why is null ? null : Redactor.Redact(why)));

    public StatusRecord Look(DateTimeOffset now, TimeSpan elapsed, long resolvedTs)
    {
        lock (_gate)
        {
            (FeedState state, Finding? why, DateTimeOffset? nextTry) = Judge(elapsed);
            double seconds = Math.Max((elapsed - _counted.At).TotalSeconds, Limits.StatusInterval.TotalSeconds);
            if (state is FeedState.Normal)
            {
                _firstRanAt ??= elapsed;
            }

            bool hasRecovered = state is FeedState.Normal && elapsed - _firstRanAt >= Limits.RecoveryTime;
            _status = _status with
            {
                State = state,
                Code = why?.Code,
                Reason = why is null ? null : string.Concat(why.Reason.EnumerateRunes().Take(Limits.ReasonChars)),
                Since = SinceOf(state, why, now),
                FormerFailure = hasRecovered || _end is not null ? null : _status.FormerFailure,
                NextTry = nextTry,
                Notes = NotesAt(elapsed),
                ResolvedTs = Math.Max(resolvedTs, _status.Checkpoint.Ts),
                BehindSince = BehindSince(now, elapsed),
                ChangesPerSecond =
                    _end is null ? (long)Math.Ceiling((_status.Changes - _counted.Changes) / seconds) : 0,
            };
            _counted = (elapsed, _status.Changes);
            return _status;
        }
    }

    private DateTimeOffset SinceOf(FeedState state, Finding? why, DateTimeOffset now)
    {
        if (state is FeedState.Failed && _status.FormerFailure is { } former
            && string.Equals(former.Code, why?.Code, StringComparison.Ordinal))
        {
            return former.Since;
        }

        return state == _status.State && _status.Since != default ? _status.Since : now;
    }

    private ImmutableArray<string> NotesAt(TimeSpan elapsed) =>
        !(_end is null && elapsed - _throttledUntil < Limits.ThrottleNote)
            ? _status.Notes.Remove(ThrottleNote, StringComparer.Ordinal)
        : _status.Notes.Contains(ThrottleNote, StringComparer.Ordinal) ? _status.Notes
        : _status.Notes.Add(ThrottleNote);

    private StatusRecord Moved(Progress progress)
    {
        Cursor checkpoint = progress.After ?? _status.Checkpoint;
        return _status with
        {
            Checkpoint = checkpoint,
            Sent = (progress.Sent ?? _status.Sent) is { } sent && sent.Ts > checkpoint.Ts ? sent : null,
            Changes = _status.Changes + progress.Changes,
        };
    }

    private (FeedState, Finding?, DateTimeOffset?) Judge(TimeSpan elapsed) =>
        _end is { } end ? (end.State, end.Why, null)
        : (_isReading ? _sink ?? _source : _source ?? _sink) is { } trouble
            ? (FeedState.Warning, (Finding?)trouble.Why, trouble.NextTry)
        : _isReading && elapsed - _writing?.At >= _writing?.Patience
            && !(elapsed - _throttledUntil < _writing?.Patience)
            ? (FeedState.Warning, SlowWrite(), null)
        : (_isReading ? FeedState.Normal : FeedState.Pending, (Finding?)null, (DateTimeOffset?)null);

    private Finding SlowWrite() =>
        new("AO-CAP-8203", SinkWaitsFor() is { } why ? Redactor.Redact(why) : "The sink has not answered a write yet.");

    /// <summary>A feed that does not read cannot know what waits, so it counts from when it last knew.</summary>
    private DateTimeOffset? BehindSince(DateTimeOffset now, TimeSpan elapsed) =>
        _status.Checkpoint.Position is null ? null
        : _writing is { } writing ? writing.Oldest
        : !_isReading || _end is not null || _source is not null ? _status.BehindSince ?? now
        : _lastRead is { } last && elapsed - last.At < Limits.StatusInterval ? last.Time
        : null;

    private void With(Action change)
    {
        lock (_gate)
        {
            change();
        }
    }
}

/// <summary>How far writes have brought a feed.</summary>
/// <param name="After">Null if no transaction has ended in them.</param>
/// <param name="Sent">Their last change of the log; null for none.</param>
/// <param name="Changes">Those that are not counted yet.</param>
internal readonly record struct Progress(Cursor? After, SentMark? Sent, long Changes)
{
    public Progress Then(Progress next) => new(next.After ?? After, next.Sent ?? Sent, Changes + next.Changes);
}
