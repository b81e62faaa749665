using ActorOrchestrator.Api.Jobs;
using ActorOrchestrator.Deciding.Jobs;
using ActorOrchestrator.Etcd.Protocol;

namespace ActorOrchestrator.Running.Jobs;

/// <summary>One job on this member, from its assignment until its claim is gone. It does what <see cref="JobPlan"/>
/// says.</summary>
internal sealed class HeldJob : IDisposable
{
    private readonly JobHost _host;
    private readonly JobTxns _txns;
    private readonly JobRunner _runner;
    private readonly Action<HeldJob> _onChanged;
    private StoredJob? _stored;
    private JobReport _written = new();
    private ClaimWatchClient? _rival;
    private long _token;
    private bool _isStale = true;
    private bool _isInBatch;

    public HeldJob(JobHost host, JobKind kind, string path, Action<HeldJob> onChanged)
    {
        (_host, Path, _onChanged) = (host, path, onChanged);
        _txns = new JobTxns(host.Keys);
        _runner = new JobRunner(host, kind, path, OnRunnerChanged);
    }

    public string Path { get; }

    /// <summary>Null if it is not assigned to this member.</summary>
    public Assignment? Assignment { get; set; }

    /// <summary>Whether an instance runs, and was not asked to end.</summary>
    public bool IsRunning => _runner.TakesMessages;

    /// <summary>Whether its instance runs on although the member is draining; see <see cref="JobDrain"/>.</summary>
    public bool IsKept { get; set; }

    private JobFacts Facts => new()
    {
        IsWanted = _host.Session is not null && (_host.IsDraining ? IsKept && IsRunning : Assignment is not null),
        IsHeld = _token != 0,
        IsStale = _isStale,
        Exists = _stored?.SpecKey is not null,
        Spec = _stored?.Spec,
        HasInstance = !_runner.IsIdle,
        IsOutdated = _stored?.Spec is { } spec && _runner.Instance is { } last && last.Value != spec.Value,
        HasFinished = _runner.HasFinished,
        HasWrites = _runner.Instance?.HasSave is true || _runner.Report != _written,
        IsBackingOff = _runner.IsBackingOff,
    };

    /// <summary>Its keys may have changed.</summary>
    public void Refresh()
    {
        _isStale = true;
        _onChanged(this);
    }

    /// <summary>The claim is gone, or cannot be relied on.</summary>
    public void Lose()
    {
        _token = 0;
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

        JobStep step = _isInBatch ? JobStep.Wait : JobPlan.Next(facts);
        switch (step)
        {
            case JobStep.Start when !_host.Session!.Gate.IsOpen:
                // The process was frozen after its claim. The end of the session is on its way.
                return JobStep.Wait;
            case JobStep.Start when _stored!.Malformed is { } malformed:
                _runner.Fail(malformed);
                return Advance();
            case JobStep.Start:
                _runner.Start(_host.Session!.Gate, _token, _stored.Spec!.Value, _stored.Checkpoint);
                return Advance();
            case JobStep.Forget:
                _rival?.Dispose();
                _runner.Recover();
                _host.Forget(Path);
                return step;
            default:
                return step;
        }
    }

    /// <summary>Adds the transaction of a step that <see cref="Advance"/> has just returned.</summary>
    public void Write(JobStep step, TxnBatch batch)
    {
        (TxnRequest request, TxnBatch.Answered then) = step switch
        {
            JobStep.Claim => Claim(),
            JobStep.Save => Save(),
            JobStep.Finish => (_txns.Finish(Path, _token, _stored!.SpecKey!, _stored.Spec!), OnFinished),
            JobStep.Purge => (_txns.Purge(Path, _token, _stored!.SpecKey!), (_, _) => _isStale = true),
            JobStep.Release => (_txns.Release(Path, _token), (_, _) => (_token, _isStale) = (0, true)),
            _ => throw new InvalidOperationException($"{step} writes nothing."),
        };
        _isInBatch = true;
        batch.Add(request, (response, revision) =>
        {
            _isInBatch = false;
            then(response, revision);
            _onChanged(this);
        });
    }

    public void Dispose() => _rival?.Dispose();

    // The next instance needs the checkpoint that this one has saved.
    private void OnRunnerChanged()
    {
        _isStale |= _runner.IsIdle;
        _onChanged(this);
    }

    private (TxnRequest, TxnBatch.Answered) Claim()
    {
        _isStale = false;
        _rival?.Dispose();
        _rival = null;
        var claim = new Claim(_host.Setting.MemberId, _host.Setting.Time.GetUtcNow(), Assignment?.Why ?? "");
        return (_txns.Claim(Path, claim, _host.Lease), OnRead);
    }

    private void OnRead(TxnResponse? response, long revision)
    {
        if (response is null)
        {
            return;
        }

        (StoredJob? before, _stored) = (_stored, StoredJob.Of(_host.Keys, Path, response.Responses));
        long token = _stored.ClaimKey is { } own && own.LeaseId == _host.Lease ? own.CreateRevision : 0;
        if (token != _token)
        {
            _runner.Lose();
            _runner.Adopt(_stored.Report);
            (_token, _written) = (token, _runner.Report with { Stuck = false });
        }

        if (token == 0 && _stored.ClaimKey is { } other)
        {
            _rival = new ClaimWatchClient(_host, other, revision, Refresh);
        }

        _runner.HasFinished &= _stored.Spec is not { Finished: true };
        if (_stored.Spec is { } spec && spec.Value != before?.Spec?.Value && Facts.IsOutdated)
        {
            OnValueChanged(spec);
        }
    }

    private void OnValueChanged(JobSpec spec)
    {
        if (_runner.IsIdle)
        {
            _runner.Recover();
        }
        else if (!_runner.Kind.Options.RestartOnChange && _runner.TakesMessages)
        {
            _runner.Change(spec.Value);
        }
    }

    private (TxnRequest, TxnBatch.Answered) Save()
    {
        JobInstance? instance = _runner.Instance;
        JobInstance.PendingSave? save = instance?.TakeSave();
        JobReport? report = _runner.Report == _written ? null : _runner.Report with { Token = _token };
        _written = _runner.Report;
        return (_txns.Save(Path, _token, save?.Checkpoint, report), OnSaved);

        void OnSaved(TxnResponse? response, long revision)
        {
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

    private void OnFinished(TxnResponse? response, long revision)
    {
        _runner.HasFinished &= response is not { Succeeded: true };
        _isStale = true;
    }
}
