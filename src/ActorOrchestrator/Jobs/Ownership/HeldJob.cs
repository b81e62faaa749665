using ActorOrchestrator.Activations;
using ActorOrchestrator.Commits;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Inboxes;
using ActorOrchestrator.Messaging;
using Google.Protobuf;

namespace ActorOrchestrator.Jobs.Ownership;

/// <summary>One job on this member, from its assignment until its claim is gone. It does what <see cref="JobPlan"/>
/// says.</summary>
internal sealed class HeldJob : IDisposable
{
    // Writing the time with every save would double what a busy job adds to etcd's history.
    private static readonly TimeSpan SavedAtInterval = TimeSpan.FromSeconds(5);

    // What a read of an inbox usually returns at most, so that a failover does not read all backlogs in one answer.
    private const int InboxReadBytes = 16 * 1024;

    private readonly JobHost _host;
    private readonly JobRunner _runner;
    private readonly Action<HeldJob> _onChanged;
    private StoredJob? _stored;
    private JobReport _written = JobReport.Empty;
    private Claim? _claim;
    private ClaimHealth? _health;
    private ClaimWatchClient? _rival;
    private JobInbox? _inbox;
    private long _token;
    private long _answeredAt;
    private long _readAt;
    private bool _hasJustCommitted;
    private long _generation;
    private DateTimeOffset? _unreportedSave;
    private bool _isStale = true;
    private bool _isInBatch;

    public HeldJob(JobHost host, JobKind kind, string path, Action<HeldJob> onChanged)
    {
        (_host, Path, _onChanged) = (host, path, onChanged);
        _runner = new JobRunner(host, kind, path, OnRunnerChanged);
    }

    public required Backlogs Backlogs { get; init; }

    public required KindFitness Fitness { get; init; }

    public required ProbationSchedule Probations { get; init; }

    public string Path { get; }

    /// <summary>Null if it is not assigned to this member.</summary>
    public Assignment? Assignment { get; set; }

    /// <summary>Whether an instance runs, and was not asked to end.</summary>
    public bool IsRunning => _runner.IsRunning;

    /// <summary>Whether its instance runs on although the member is draining; see <see cref="JobDrain"/>.</summary>
    public bool IsKept { get; set; }

    private JobTxns Txns => _host.Txns;

    private JobFailures Failures => _runner.Failures;

    private JobInbox JobInbox => _inbox ??= new JobInbox(_host, _runner, () => _onChanged(this));

    // A save must not overtake an earlier one that waits with its changes.
    private bool HasPlainSave => _runner.Instance is { HasSave: true, HasChanges: false } && _inbox?.Commit is null;

    private Claim? WantedClaim => _health?.Annotate(_claim!);

    private JobFacts Facts => new()
    {
        IsWanted = _host.Session is not null && (_host.IsDraining ? IsKept && IsRunning : Assignment is not null),
        IsHeld = _token != 0,
        IsStale = _isStale,
        Exists = _stored?.SpecKey is not null,
        Spec = _stored?.Spec,
        HasInstance = !_runner.IsIdle,
        IsOutdated = _stored?.Spec is { } spec && _runner.Instance is { } last
            && (last.Value != spec.Value || _generation != spec.Generation),
        HasFinished = _runner.HasFinished || Failures.FinalFailure is not null,
        HasWrites = HasPlainSave || Failures.Report != _written || (_health is not null && WantedClaim != _claim)
            || _inbox is { NeedsRead: true },
        HasCommit = _token != 0 && (_inbox?.Commit is not null || _runner.Instance is { HasChanges: true }),
        IsCommitReady = _inbox?.Commit is { IsReady: true },
        HasJustCommitted = _hasJustCommitted,
        IsBackingOff = Failures.IsBackingOff,
        HasMessages = _runner.IsIdle && !_runner.Mailbox.IsEmpty,
        HasBacklog = _stored?.BacklogKey is not null,
        IsWaitingForProbation = Failures.Report.Crash is { IsWaiting: true },
    };

    public bool HasRunFor(TimeSpan time) => IsRunning && _host.Setting.Now - Failures.StartedAt >= time;

    /// <summary>Its keys may have changed.</summary>
    public void Refresh()
    {
        _isStale = true;
        _onChanged(this);
    }

    public void OnEntryCreated(StoredMessage entry, long revision)
    {
        JobInbox.OnCreated(entry, revision);
        _onChanged(this);
    }

    public void OnEntryRewritten(StoredMessage entry)
    {
        if (_inbox is not null && Redelivery.HasLostBackoff(entry))
        {
            _inbox.Reload();
            _onChanged(this);
        }
    }

    public void OnEntryRemoved(string name)
    {
        if (_inbox is not null && _inbox.OnRemoved(name))
        {
            _onChanged(this);
        }
    }

    /// <summary>The watch of the inboxes shows what is created after this revision, and may have missed the rest.
    /// </summary>
    public void OnWatchBegun(long revision)
    {
        if (_inbox is not null)
        {
            _inbox.Reload();
            _onChanged(this);
        }
        else if (_readAt < revision)
        {
            Refresh();
        }
    }

    /// <summary>The claim is gone, or cannot be relied on.</summary>
    public void Lose()
    {
        EndClaim();
        _runner.Lose();
        Refresh();
    }

    /// <summary>Does what needs no etcd.</summary>
    /// <returns>What is left to do.</returns>
    public JobStep Advance()
    {
        JobFacts facts = Facts;
        if (JobPlan.MustStop(facts))
        {
            _runner.Stop(_runner.Kind.Options.StopTimeout);
        }

        if (_token != 0 && (_inbox is not null || facts.HasCommit))
        {
            JobInbox.Advance();
            facts = Facts;
        }

        JobStep step = _isInBatch ? JobStep.Wait : JobPlan.Next(facts);
        switch (step)
        {
            case JobStep.Start when !_host.Session!.Gate.IsOpen:
                // The process was frozen after its claim. The end of the session is on its way.
                return JobStep.Wait;
            case JobStep.Start when _stored!.Malformed is { } malformed:
                // An unreadable spec cannot be marked as failed, so the attempts must not run out.
                Failures.Fail(malformed, maxAttempts: null);
                return Advance();
            case JobStep.Start:
                (_generation, Failures.FinalFailure) = (_stored.Spec!.Generation, null);
                Failures.Report = Failures.Report with { Generation = _generation };
                _runner.Start(_host.Session!.Gate, _token, _stored.Spec.Value, _stored.Checkpoint);
                _health!.OnStarted();
                return Advance();
            case JobStep.Forget:
                _rival?.Dispose();
                Failures.Recover();
                _host.Forget(Path);
                return step;
            default:
                return step;
        }
    }

    /// <summary>Whether the transaction of a step can share a request with those of a batch.</summary>
    public bool Fits(JobStep step, TxnBatch batch) => step switch
    {
        JobStep.Commit => _inbox!.Commit!.Fits(batch),
        JobStep.Purge => batch.MayPurge(Path),
        _ => true,
    };

    /// <summary>Adds the transaction of a step that <see cref="Advance"/> has just returned.</summary>
    public void Write(JobStep step, TxnBatch batch)
    {
        (TxnRequest request, TxnBatch.Answered then) = step switch
        {
            JobStep.Claim => Claim(),
            JobStep.TakeBacklog => (Txns.TakeBacklog(Path, _token), OnBacklogTaken),
            JobStep.Save => Save(batch),
            JobStep.Commit => Commit(batch),
            JobStep.Finish => (Txns.Finish(Path, _token, _stored!.SpecKey!, Ended(_stored.Spec!)), OnFinished),
            JobStep.Purge => Purge(batch),
            JobStep.Release => Release(),
            _ => throw new InvalidOperationException($"{step} writes nothing."),
        };
        (_isInBatch, _hasJustCommitted) = (true, step is JobStep.Commit);
        batch.Add(request, (response, revision) =>
        {
            _isInBatch = false;
            then(response, revision);
            _answeredAt = revision;
            _onChanged(this);
        });
    }

    public void Dispose()
    {
        _rival?.Dispose();
        _inbox?.Dispose();
    }

    // The next instance needs the checkpoint that this one has saved.
    private void OnRunnerChanged()
    {
        _isStale |= _runner.IsIdle;
        _health?.OnRunnerChanged();
        _onChanged(this);
    }

    private void EndClaim()
    {
        _health?.End();
        _inbox?.Dispose();
        (_token, _health, _inbox) = (0, null, null);
    }

    private (TxnRequest, TxnBatch.Answered) Claim()
    {
        _isStale = false;
        _rival?.Dispose();
        _rival = null;
        var claim = new Claim(_host.Setting.MemberId, _host.Setting.Time.GetUtcNow(), Assignment?.Why ?? "");
        return (Txns.Claim(Path, claim, _host.Lease), OnRead);
    }

    private void OnRead(TxnResponse? response, long revision)
    {
        if (response is null)
        {
            return;
        }

        (StoredJob? before, _stored) = (_stored, StoredJob.OfClaim(_host.Keys, Path, response.Responses));
        long token = _stored.ClaimKey is { } own && own.LeaseId == _host.Lease ? own.CreateRevision : 0;
        bool hasHeardOfEntries = _inbox is not null;
        if (token != _token)
        {
            BeginClaim(token);
        }

        _readAt = revision;
        if (token != 0 && _inbox is null && _stored.SpecKey is { CreateRevision: var created })
        {
            OpenInbox(StoredJob.CursorsOfClaim(response.Responses), created, hasHeardOfEntries);
        }

        if (token == 0 && _stored.ClaimKey is { } other)
        {
            _rival = new ClaimWatchClient(_host, other, revision, Refresh);
        }

        // These two are decoded, and their bytes would stay for as long as the job runs.
        _stored = _stored with { ClaimKey = null, ReportKey = null };
        _runner.HasFinished &= _stored.Spec is not { Finished: true };
        if (_stored.Spec is { } spec && (spec.Value, spec.Generation) != (before?.Spec?.Value, before?.Spec?.Generation)
            && Facts.IsOutdated)
        {
            OnSpecChanged(spec);
        }
    }

    private void OpenInbox(IList<KeyValue> cursors, long specCreated, bool hasHeardOfEntries)
    {
        if (InboxView.Exists(cursors, specCreated))
        {
            JobInbox.TakeCursors(cursors, specCreated, _readAt);
        }
        else if (hasHeardOfEntries)
        {
            // The first entry came after the claim, and the watch was faster than the claim's answer.
            JobInbox.Reload();
        }
    }

    private void BeginClaim(long token)
    {
        EndClaim();
        _runner.Lose();
        _runner.HasFinished = false;
        Failures.Adopt(_stored!.Report);
        (_token, _claim) = (token, _stored.Claim);
        _written = Failures.Report.Stuck ? Failures.Report with { Stuck = false } : Failures.Report;
        if (token != 0)
        {
            _health = new ClaimHealth(_host, _runner, Fitness, () => _onChanged(this));
            _health.Begin(_stored.WasAbandoned, Probations);
        }
    }

    private void OnSpecChanged(JobSpec spec)
    {
        Failures.Report = Failures.Report with { Attempts = 0 };
        if (_runner.IsIdle)
        {
            Failures.Recover();
        }
        else if (!_runner.Kind.Options.RestartOnChange && _runner.IsRunning && _generation == spec.Generation)
        {
            _runner.Change(spec.Value);
        }
    }

    private void OnBacklogTaken(TxnResponse? response, long revision)
    {
        if (response is { Succeeded: false })
        {
            Lose();
        }
        else if (response is not null && _token != 0)
        {
            // Release 0.3.0 deletes a job without its backlog, which a later job of the same id must not get.
            if (_stored!.BacklogKey!.ModRevision > _stored.SpecKey!.CreateRevision)
            {
                Backlogs.Unpack(_runner, _stored.BacklogKey.Value);
            }

            _stored = _stored with { BacklogKey = null };
        }
    }

    private (TxnRequest, TxnBatch.Answered) Commit(TxnBatch batch)
    {
        (JobInbox inbox, long token) = (_inbox!, _token);
        InboxCommit commit = inbox.Commit!;
        return (inbox.BuildCommit(batch, token, _answeredAt), OnCommitted);

        void OnCommitted(TxnResponse? response, long revision)
        {
            if (!inbox.OnCommitAnswered(response, token))
            {
                Lose();
            }
            else if (commit.Save is { Checkpoint: not null, Done.Task.IsCompletedSuccessfully: true })
            {
                NoteSave();
                _host.Telemetry.Saved(_runner.Kind.Name);
            }
        }
    }

    private (TxnRequest, TxnBatch.Answered) Save(TxnBatch batch)
    {
        JobInstance? instance = _runner.Instance;
        JobInstance.PendingSave? save = _inbox?.Commit is null ? instance?.TakePlainSave() : null;
        if (save is not null)
        {
            NoteSave();
        }

        TxnRequest request = Txns.Save(Path, _token, save?.Checkpoint, TakeReport());
        request.Success.AddRange(Failures.TakeHistoryWrites());
        if (WantedClaim is { } claim && claim != _claim)
        {
            request.Success.Add(Txns.PutClaim(Path, _claim = claim, _host.Lease));
        }

        TxnBatch.Answered? onRead = null;
        if (_inbox is { NeedsRead: true })
        {
            onRead = _inbox.AddReads(request, _stored!.SpecKey?.CreateRevision ?? long.MaxValue);
            batch.ExpectAnswer(InboxReadBytes);
            batch.Read(Path);
        }

        return (request, OnSaved);

        void OnSaved(TxnResponse? response, long revision)
        {
            onRead?.Invoke(response, revision);
            bool isWritten = response is { Succeeded: true };
            if (response is { Succeeded: false })
            {
                Lose();
            }
            else if (isWritten && save is not null)
            {
                _host.Telemetry.Saved(_runner.Kind.Name);
            }

            instance?.Settle(save, isWritten);
        }
    }

    private JobReport? TakeReport()
    {
        JobReport? report = Failures.Report == _written ? null : Failures.Report with { Token = _token };
        _written = Failures.Report;
        return report;
    }

    private void NoteSave()
    {
        DateTimeOffset now = _host.Setting.Time.GetUtcNow();
        bool hasTimer = _unreportedSave is not null;
        _unreportedSave = now;
        if (Failures.Report.SavedAt is not { } reported || (now - reported).Duration() >= SavedAtInterval)
        {
            ReportSave();
        }
        else if (!hasTimer)
        {
            _host.After($"#saved {Path}", SavedAtInterval, () =>
            {
                ReportSave();
                _onChanged(this);
            });
        }
    }

    private void ReportSave()
    {
        Failures.Report = Failures.Report with { SavedAt = _unreportedSave ?? Failures.Report.SavedAt };
        _unreportedSave = null;
    }

    private JobSpec Ended(JobSpec spec) => Failures.FinalFailure is { } why
        ? spec with { Paused = true, Failed = why, Quarantined = _health!.IsGuilty }
        : spec with
        {
            Finished = true,
            ExpiresAt = _host.Setting.Time.GetUtcNow() + _runner.Kind.Options.KeepFinished,
        };

    private void OnFinished(TxnResponse? response, long revision)
    {
        _isStale = true;
        if (response is not { Succeeded: true })
        {
            return;
        }

        if (Failures.FinalFailure is { } why)
        {
            _host.Telemetry.GivenUp(_health is { IsGuilty: true } ? "AO-JOB-0315" : "AO-JOB-0311", Path, why);
        }

        if (_health is { IsGuilty: true })
        {
            _health.OnQuarantined(Probations);
        }

        (_runner.HasFinished, Failures.FinalFailure) = (false, null);
    }

    private (TxnRequest, TxnBatch.Answered) Purge(TxnBatch batch)
    {
        batch.Purge(Path);
        _runner.Discard(_runner.Mailbox.TakeAll(), "the job was deleted");
        return (Txns.Purge(Path, _token, _stored!.SpecKey!), OnPurged);

        void OnPurged(TxnResponse? response, long revision)
        {
            _isStale = true;
            if (response is not null && JobTxns.EntriesPurgedBy(response, Path) is > 0 and var count)
            {
                _host.Telemetry.InboxDeleted("AO-JOB-0334", Path, count);
            }
        }
    }

    private (TxnRequest, TxnBatch.Answered) Release()
    {
        string? whyOff = _stored?.Spec is { ShouldRun: false } spec ? Post.WhyOff(spec) : null;
        (ByteString Value, int Count)? backlog = Backlogs.Pack(_runner, whyOff);
        ReportSave();
        return (Txns.Release(Path, _token, backlog?.Value, TakeReport()), OnReleased);

        void OnReleased(TxnResponse? response, long revision)
        {
            EndClaim();
            _isStale = true;
            if (backlog is var (_, count) && response is not { Succeeded: true })
            {
                Backlogs.OnUnconfirmed(_runner, count);
            }
        }
    }
}
