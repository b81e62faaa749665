using ActorOrchestrator.Activations;
using ActorOrchestrator.Campaign;
using ActorOrchestrator.Commits;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Inboxes;
using ActorOrchestrator.Keys;
using ActorOrchestrator.Messaging;
using Google.Protobuf;

namespace ActorOrchestrator.Jobs.Ownership;

/// <summary>One job on this member, from its assignment until its claim is gone. It does what <see cref="JobPlan"/>
/// says.</summary>
internal sealed class HeldJob : IActivationOwner, IInboxOwner, IDisposable
{
    // What a read of an inbox usually returns at most, so that a failover does not read all backlogs in one answer.
    private const int InboxReadBytes = 16 * 1024;

    private readonly JobHost _host;
    private readonly Activation _activation;
    private readonly JobReporter _reporter;
    private readonly Action<HeldJob> _onChanged;
    private StoredJob? _stored;
    private Claim? _claim;
    private ClaimLeases.Lease? _lease;
    private ClaimHealth? _health;
    private JobInbox? _inbox;
    private SubmittedCommit? _submitted;
    private long _answeredAt;
    private long _readAt;
    private JobStep _lastRequest;
    private long _generation;
    private bool _isStale = true;
    private bool _isInBatch;
    private bool _mayBeFree;

    public HeldJob(JobHost host, JobKind kind, JobAddress address, Action<HeldJob> onChanged)
    {
        _host = host;
        _onChanged = onChanged;
        _activation = new Activation(host.Activations, kind, address, this);
        _reporter = new JobReporter(host, _activation, NotifyChanged);
    }

    public required Backlogs Backlogs { get; init; }

    public required KindFitness Fitness { get; init; }

    public required ProbationSchedule Probations { get; init; }

    public JobHost Host => _host;

    public JobAddress Address => _activation.Address;

    /// <summary>The create revision of the claim; 0 without one.</summary>
    public long Token { get; private set; }

    public ICrashSuspect? Suspect => _reporter.Report.Crash is null ? null : _health;

    /// <summary>Null if it is not assigned to this member.</summary>
    public Assignment? Assignment { get; set; }

    /// <summary>Whether an instance runs, and was not asked to end.</summary>
    public bool IsRunning => _activation.IsRunning;

    public bool IsPartition => _activation.Kind.Entities is not null;

    /// <summary>Whether its instance runs on although the member is draining; see <see cref="JobDrain"/>.</summary>
    public bool IsKept { get; set; }

    public OwnershipState State { get; private set => field = field.TransitionTo(value); }

    /// <summary>Whether it is on its way to or from this member.</summary>
    public bool IsMoving => !State.HasClaim() || !IsWanted;

    /// <summary>The sum of its completed waits in the <see cref="WriteQueue"/>.</summary>
    public TimeSpan PastQueueTime { get; set; }

    TimeSpan IActivationOwner.QueueTime => PastQueueTime + _host.Writers.WaitOf(this);

    FenceGate IActivationOwner.Gate => _host.Session!.Gate;

    EtcdKey IInboxOwner.FenceKey => _host.Keys.Claims.At(Address).Key;

    EtcdKey IInboxOwner.CheckpointKey => _host.Keys.Checkpoint(Address);

    JobOptions IInboxOwner.RetryOptions => _activation.Kind.Options;

    private SaveQueue? Saves => _activation.Instance?.Saves;

    private JobTxns Txns => _host.Txns;

    private FailureTracker Failures => _activation.Failures;

    private JobInbox JobInbox => _inbox ??= new JobInbox(_host.Inboxes, _activation, this);

    // A save must not overtake an earlier one that waits with its changes.
    private bool HasPlainSave => Saves is { HasSave: true, HasChanges: false } && _inbox?.Commit is null;

    private FencedCommit? PendingCommit => _submitted?.Commit ?? _inbox?.Commit?.Fenced;

    private Claim? WantedClaim => _health?.Annotate(_claim!);

    private bool IsWanted =>
        _host.Session is not null && (_host.IsDraining ? IsKept && IsRunning : Assignment is not null);

    private JobFacts Facts => new()
    {
        IsWanted = IsWanted,
        Ownership = State,
        IsStale = _isStale,
        Exists = _stored?.SpecKey is not null,
        Spec = _stored?.Spec,
        HasInstance = !_activation.IsIdle,
        IsOutdated = _stored?.Spec is { } spec && _activation.Instance is { } last
            && (last.Value != spec.Value || _generation != spec.Generation),
        HasFinished = _activation.HasFinished || Failures.FinalFailure is not null,
        HasWrites = HasPlainSave || _reporter.HasChanged || (_health is not null && WantedClaim != _claim),
        NeedsInboxRead = _inbox is { NeedsRead: true },
        HasCommit = State.HasClaim() && (PendingCommit is not null || Saves is { HasChanges: true }),
        IsCommitReady = PendingCommit is { IsReady: true },
        LastRequest = _lastRequest,
        IsBackingOff = Failures.IsBackingOff,
        HasMessages = _activation.IsIdle && !_activation.Mailbox.IsEmpty,
        HasBacklog = _stored?.BacklogKey is not null,
        IsWaitingForProbation = _reporter.Report.Crash is { IsWaiting: true },
    };

    public bool HasRunFor(TimeSpan time) => IsRunning && _host.Setting.Now - Failures.StartedAt >= time;

    /// <summary>Its keys may have changed.</summary>
    public void Refresh()
    {
        _isStale = true;
        NotifyChanged();
    }

    /// <summary>Another member's claim may be gone, also if the answer that is under way still shows it.</summary>
    public void RetryClaim()
    {
        _mayBeFree = true;
        if (State is OwnershipState.Contended)
        {
            Refresh();
        }
    }

    /// <inheritdoc cref="LoopJob.Commit" path="/param[@name='then']"/>
    public void Submit(FencedCommit commit, Action<JobException?> then)
    {
        (_submitted ??= new SubmittedCommit()).Begin(commit, then);
        NotifyChanged();
    }

    /// <summary>The partition has begun to serve calls.</summary>
    public void OnOpened()
    {
        _health?.HasOpened = true;
        NotifyChanged();
    }

    public void OnEntryCreated(StoredMessage entry, long revision)
    {
        JobInbox.OnCreated(entry, revision);
        NotifyChanged();
    }

    public void OnEntryRewritten(StoredMessage entry)
    {
        if (_inbox is not null && Redelivery.HasLostBackoff(entry))
        {
            _inbox.Reload();
            NotifyChanged();
        }
    }

    public void OnEntryRemoved(string name)
    {
        if (_inbox is not null && _inbox.OnRemoved(name))
        {
            NotifyChanged();
        }
    }

    /// <summary>The watch of the inboxes shows what is created after this revision, and may have missed the rest.
    /// </summary>
    public void OnWatchBegun(long revision)
    {
        if (_inbox is not null)
        {
            _inbox.Reload();
            NotifyChanged();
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
        _activation.Lose();
        Refresh();
    }

    /// <summary>Does what needs no etcd.</summary>
    /// <returns>What is left to do.</returns>
    public JobStep Advance()
    {
        _submitted?.SettleIfRefused();
        JobFacts facts = Facts;
        if (JobPlan.MustStop(facts))
        {
            _activation.Stop(_activation.Kind.Options.StopTimeout);
        }

        if (State.HasClaim() && (_inbox is not null || Saves is { HasChanges: true }))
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
                _generation = _stored.Spec!.Generation;
                Failures.FinalFailure = null;
                _reporter.Report = _reporter.Report with { Generation = _generation };
                _activation.Start();
                _health!.OnStarted();
                return Advance();
            case JobStep.Forget:
                State = OwnershipState.Removed;
                _lease?.Claims -= 1;
                _host.Contended.Remove(this);
                Failures.Recover();
                _host.Forget(Address);
                return step;
            default:
                return step;
        }
    }

    /// <summary>Whether the transaction of a step can share a request with those of a batch.</summary>
    public bool Fits(JobStep step, TxnBatch batch) => step switch
    {
        JobStep.Commit => _submitted?.Commit?.Fits(batch) ?? _inbox!.Commit!.Fits(batch),
        JobStep.Purge => batch.MayPurge(Address),
        _ => true,
    };

    /// <summary>Adds the transaction of a step that <see cref="Advance"/> has just returned.</summary>
    public void Write(JobStep step, TxnBatch batch)
    {
        (TxnRequest request, TxnBatch.Answered then) = step switch
        {
            JobStep.Claim => Claim(),
            JobStep.Reload => Read(),
            JobStep.TakeBacklog => (Txns.TakeBacklog(Address, Token, _stored!.BacklogKey!.Key), OnBacklogTaken),
            JobStep.ReadInbox or JobStep.Save => SaveAndReadInbox(batch),
            JobStep.Commit when _submitted?.Commit is { } commit => CommitSubmitted(commit, batch),
            JobStep.Commit => Commit(batch),
            JobStep.Finish => (Txns.Finish(Address, Token, _stored!.SpecKey!, Ended(_stored.Spec!)), OnFinished),
            JobStep.Purge => Purge(batch),
            JobStep.Release => Release(),
            _ => throw new InvalidOperationException($"{step} writes nothing."),
        };
        _isInBatch = true;
        _lastRequest = step;
        batch.Add(request, (response, revision) =>
        {
            _isInBatch = false;
            then(response, revision);
            _answeredAt = revision;
            NotifyChanged();
        });
    }

    public void Dispose()
    {
        _inbox?.Dispose();
        _submitted?.Abandon();
    }

    (ByteString Value, ByteString? Checkpoint) IActivationOwner.Load() => (_stored!.Spec!.Value, _stored.Checkpoint);

    InboxChanges IActivationOwner.Encode(JobChanges changes) => _host.Inboxes.Encode(changes, Address);

    void IActivationOwner.OnFailed(Exception fault, DateTimeOffset at) => _reporter.OnFailed(fault, at);

    void IActivationOwner.OnActivationChanged()
    {
        // The next instance needs the checkpoint that this one has saved.
        _isStale |= _activation.IsIdle;
        _health?.OnActivationChanged();
        NotifyChanged();
    }

    void IInboxOwner.OnInboxChanged() => NotifyChanged();

    void IInboxOwner.ReportDelivery(RunningDelivery? delivery)
    {
        if (_reporter.Report.Delivery != delivery)
        {
            _reporter.Report = _reporter.Report with { Delivery = delivery };
        }
    }

    private void NotifyChanged() => _onChanged(this);

    private void EndClaim()
    {
        if (State.HasClaim())
        {
            State = OwnershipState.Unclaimed;
        }

        _health?.End();
        _inbox?.Dispose();
        _submitted?.Abandon();
        Token = 0;
        _health = null;
        _inbox = null;
    }

    private (TxnRequest, TxnBatch.Answered) Claim()
    {
        State = OwnershipState.Claiming;
        return Read();
    }

    // The request is that of a claim, so a claim that was deleted by hand is taken again.
    private (TxnRequest, TxnBatch.Answered) Read()
    {
        _isStale = false;
        _mayBeFree = false;
        _host.Contended.Add(this);
        _lease = _host.ClaimLeases.Choose(_lease);
        var claim = new Claim(_host.Setting.MemberId, _host.Setting.Time.GetUtcNow(), Assignment?.Why ?? "")
        {
            Session = _lease.Id == _host.Lease ? null : _host.Lease,
            IsOpening = IsPartition && Assignment is { IsHandover: true },
        };
        return (Txns.Claim(Address, claim, _lease.Id, _activation.Kind.IsSingleton), OnRead);
    }

    private void OnRead(TxnResponse? response, long revision)
    {
        if (response is null)
        {
            if (State is OwnershipState.Claiming)
            {
                State = OwnershipState.Unclaimed;
            }

            return;
        }

        StoredJob? before = _stored;
        _stored = StoredJob.OfClaim(_host.Keys, Address, response.Responses, _activation.Kind.IsSingleton);
        long token = _stored.OwnerSession == _host.Lease ? _stored.ClaimKey!.CreateRevision : 0;
        bool hasHeardOfEntries = _inbox is not null;
        if (token != Token)
        {
            OnTokenChanged(token);
        }

        _readAt = revision;
        if (token != 0 && _inbox is null && _stored.SpecKey is { CreateRevision: var created })
        {
            OpenInbox(StoredJob.CursorsOfClaim(response.Responses), created, hasHeardOfEntries);
        }

        if (token == 0 && _stored.ClaimKey is not null)
        {
            State = OwnershipState.Contended;
            _isStale |= _mayBeFree;
            _host.Contended.Watch();
        }
        else if (token == 0)
        {
            State = OwnershipState.Unclaimed;
        }
        else
        {
            _host.Contended.Remove(this);
        }

        // These two are decoded, and their bytes would stay for as long as the job runs.
        _stored = _stored with { ClaimKey = null, ReportKey = null };
        _activation.HasFinished &= _stored.Spec is not { Finished: true };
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

    private void OnTokenChanged(long token)
    {
        bool wasHeld = State.HasClaim();
        EndClaim();
        if (wasHeld)
        {
            // The reload has found the claim gone, and has thereby been a request for a new one.
            State = OwnershipState.Claiming;
        }

        _activation.Lose();
        _activation.HasFinished = false;
        _reporter.Adopt(_stored!.Report);
        _claim = _stored.Claim;
        if (token != 0)
        {
            State = OwnershipState.Held;
            Token = token;
            _health = new ClaimHealth(_host, _activation, _reporter, Fitness, NotifyChanged);
            _health.Begin(_stored.WasAbandoned, Probations);
        }
    }

    private void OnSpecChanged(JobSpec spec)
    {
        Failures.ResetAttempts();
        if (_activation.IsIdle)
        {
            Failures.Recover();
        }
        else if (!_activation.Kind.Options.RestartOnChange && _activation.IsRunning && _generation == spec.Generation)
        {
            _activation.Change(spec.Value);
        }
    }

    private void OnBacklogTaken(TxnResponse? response, long revision)
    {
        if (response is { Succeeded: false })
        {
            Lose();
        }
        else if (response is not null && State.HasClaim())
        {
            // Release 0.3.0 deletes a job without its backlog, which a later job of the same id must not get.
            // The backlog of a leader actor can be older than the singleton that replaces it.
            KeyState backlog = _stored!.BacklogKey!;
            if (backlog.ModRevision > _stored.SpecKey!.CreateRevision || backlog.Key != _host.Keys.Backlog(Address))
            {
                Backlogs.Unpack(_activation, backlog.Value);
            }

            _stored = _stored with { BacklogKey = null };
        }
    }

    private (TxnRequest, TxnBatch.Answered) CommitSubmitted(FencedCommit commit, TxnBatch batch)
    {
        return (commit.Build(batch, _answeredAt), OnCommitted);

        void OnCommitted(TxnResponse? response, long revision)
        {
            if (!_submitted!.OnAnswered(commit, response))
            {
                Lose();
            }
        }
    }

    private (TxnRequest, TxnBatch.Answered) Commit(TxnBatch batch)
    {
        JobInbox inbox = _inbox!;
        InboxCommit commit = inbox.Commit!;
        return (inbox.BuildCommit(batch, _answeredAt), OnCommitted);

        void OnCommitted(TxnResponse? response, long revision)
        {
            if (!inbox.OnCommitAnswered(response))
            {
                Lose();
            }
            else if (commit.Save is { Checkpoint: not null, Done.Task.IsCompletedSuccessfully: true })
            {
                _reporter.OnSave();
                _host.Telemetry.Saved(_activation.Kind.Name);
            }
        }
    }

    private (TxnRequest, TxnBatch.Answered) SaveAndReadInbox(TxnBatch batch)
    {
        SaveQueue? saves = Saves;
        PendingSave? save = _inbox?.Commit is null ? saves?.TakeCheckpointOnly() : null;
        if (save is not null)
        {
            _reporter.OnSave();
        }

        TxnRequest request = Txns.Save(Address, Token, save?.Checkpoint, _reporter.TakeReport(Token));
        request.Success.AddRange(_reporter.TakeHistoryWrites());
        if (WantedClaim is { } claim && claim != _claim)
        {
            request.Success.Add(Txns.PutClaim(Address, claim, _host.Lease, keepsLease: true));
            _claim = claim;
        }

        TxnBatch.Answered? onRead = null;
        if (_inbox is { NeedsRead: true })
        {
            onRead = _inbox.AddReads(request, _stored!.SpecKey?.CreateRevision ?? long.MaxValue);
            batch.ExpectAnswer(InboxReadBytes);
            batch.Read(Address);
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
                _host.Telemetry.Saved(_activation.Kind.Name);
            }

            saves?.Settle(save, isWritten);
        }
    }

    private JobSpec Ended(JobSpec spec) => Failures.FinalFailure is { } why
        ? spec with { Paused = true, Failed = why, Quarantined = _health!.IsGuilty }
        : spec with
        {
            Finished = true,
            ExpiresAt = _host.Setting.Time.GetUtcNow() + _activation.Kind.Options.KeepFinished,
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
            _host.Telemetry.GivenUp(_health is { IsGuilty: true } ? "AO-JOB-0315" : "AO-JOB-0311", Address, why);
        }

        if (_health is { IsGuilty: true })
        {
            _health.OnQuarantined(Probations);
        }

        _activation.HasFinished = false;
        Failures.FinalFailure = null;
    }

    private (TxnRequest, TxnBatch.Answered) Purge(TxnBatch batch)
    {
        batch.Purge(Address);
        _activation.Discard(_activation.Mailbox.TakeAll(), "the job was deleted");
        return (Txns.Purge(Address, Token, _stored!.SpecKey!), OnPurged);

        void OnPurged(TxnResponse? response, long revision)
        {
            _isStale = true;
            if (response is not null && JobTxns.EntriesPurgedBy(response, Address) is > 0 and var count)
            {
                _host.Telemetry.InboxDeleted("AO-JOB-0334", Address, count);
            }
        }
    }

    private (TxnRequest, TxnBatch.Answered) Release()
    {
        State = OwnershipState.Releasing;
        string? whyOff = _stored?.Spec is { ShouldRun: false } spec ? OwnerDirectory.WhyOff(spec) : null;
        (ByteString Value, int Count)? backlog = Backlogs.Pack(_activation, whyOff);
        _reporter.IncludeLastSave();
        return (Txns.Release(Address, Token, backlog?.Value, _reporter.TakeReport(Token)), OnReleased);

        void OnReleased(TxnResponse? response, long revision)
        {
            EndClaim();
            _isStale = true;
            if (backlog is var (_, count) && response is not { Succeeded: true })
            {
                Backlogs.OnUnconfirmed(_activation, count);
            }
        }
    }
}
