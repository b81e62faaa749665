using ActorOrchestrator.Activations;
using ActorOrchestrator.Campaign;
using ActorOrchestrator.Commits;
using ActorOrchestrator.Context;
using ActorOrchestrator.Messaging;
using ActorOrchestrator.Runtime;
using static ActorOrchestrator.Jobs.Ownership.JobHostProtocol;

namespace ActorOrchestrator.Jobs.Ownership;

/// <summary>Runs the jobs of one process, and carries their messages.</summary>
/// <remarks>
/// <para><b>States.</b> Without a session; with one; draining; handed over. It outlives sessions, so that an instance
/// of a lost one has ended before the same job starts here again.</para>
/// <para><b>Pure parts.</b> <see cref="JobPlan"/>, <see cref="JobTxns"/>, <see cref="Envelopes"/>.</para>
/// <para><b>Failure.</b> What a job throws ends only that instance. If the loop itself fails, the session ends, and
/// with it all claims.</para>
/// </remarks>
internal sealed class JobHostLoop : Loop
{
    // Replies and messages that still wait when the last job has ended.
    private static readonly TimeSpan LastMessages = TimeSpan.FromSeconds(2);

    private readonly ICarrier _carrier;
    private readonly JobHost _host;
    private readonly HeldJobs _jobs;
    private readonly OtherMembers _members;
    private readonly MessageReceiver _receiver;
    private readonly MessageRouter _router;
    private readonly QuotaClient _quota;
    private SessionWriter? _writer;
    private Standing? _standing;
    private Draining _draining;
    private bool _hasAbandonedClaims;
    private bool _isFlushDue;
    private bool _hasHadSession;

    public JobHostLoop(ICarrier carrier, OrchestratorSetting setting)
    {
        _carrier = carrier;
        _host = new JobHost(carrier, setting);
        var owners = new OwnerDirectory(_host);
        _receiver = new MessageReceiver(_host, _host.Activations, owners);
        var backlogs = new Backlogs(_host, _host.Activations, owners, _receiver);
        _members = new OtherMembers(_host);
        _jobs = new HeldJobs(_host, backlogs, _members);
        _router = new MessageRouter(_host, _host.Activations, owners, _receiver);
        _receiver.Reply = _router.Reply;
        _host.Activations.OnStarted = _router.OnStarted;
        _quota = new QuotaClient(_host);
    }

    private enum Draining
    {
        Jobs,
        Messages,
        Over,
    }

    public override bool LogsFailuresOfChildren => true;

    public override bool Handle(object message, IPeer sender)
    {
        switch (message)
        {
            case LoopContext.Continuation continuation:
                continuation.Action();
                break;
            case MessagingProtocol.Send send:
                _router.Add(send);
                break;
            case ChildEnded ended:
                _host.OnChildEnded(ended);
                break;
            case Standing standing:
                OnStanding(standing);
                break;
            case ClockChanged:
                _host.Alarms.Check();
                break;
            case FlushDue:
                _isFlushDue = false;
                Flush();
                return true;
            default:
                return false;
        }

        // The message queues behind those that have arrived: they share a request, and none waits for a timer.
        if (!_isFlushDue)
        {
            _isFlushDue = true;
            _carrier.Send(_carrier.Self, new FlushDue());
        }

        return true;
    }

    public override void End()
    {
        // Nothing may start while those who wait are told.
        _host.Session = null;
        foreach (Activation activation in _host.Activations.Running.Values)
        {
            activation.Abandon();
        }

        _jobs.End();
        _writer?.Close();
        _router.Dispose();
    }

    private void OnStanding(Standing standing)
    {
        _standing = standing = _hasAbandonedClaims ? standing with { Session = null } : standing;
        bool isNewSession = !ReferenceEquals(standing.Session, _host.Session);
        bool isNewDrain = standing.IsDraining != _host.IsDraining;
        _host.Session = standing.Session;
        _host.Activations.IsDraining = standing.IsDraining;
        _host.IsCandidate = standing.IsCandidate;
        _jobs.RenewOffer();
        if (isNewDrain)
        {
            _jobs.BeginDrain(standing.DrainTimeout);
        }

        if (isNewSession || isNewDrain)
        {
            _jobs.OnStanding(isNewSession);
        }

        if (isNewSession)
        {
            _writer?.Close();
            _writer = standing.Session is null ? null : WriterOf(standing.Session);
            _writer?.Watch();
            _receiver.OnSession();
            _members.OnSession();
            _host.ReconnectedAt = _hasHadSession ? _host.Setting.Now : null;
            _hasHadSession |= standing.Session is not null;
        }

        _members.OnLeader(standing.Leader);
    }

    // After a restore, all instances are lost at once, and the root opens another session.
    private SessionWriter WriterOf(CampaignProtocol.SessionStarted session) => new(
        _host, session, _host.Keys.Marker(_host.Lease), reason => _host.TellRoot(new Restored(session, reason)));

    private void Flush()
    {
        if (_draining is Draining.Over)
        {
            _router.Refuse();
            return;
        }

        _router.Flush();
        if (_writer is { IsBusy: false } && _host.AwaitedLoops == 0)
        {
            var batch = new TxnBatch();
            _receiver.Fill(batch);
            _jobs.Fill(batch);
            if (batch.Parts.Count > 0)
            {
                _writer.Send(batch);
                _quota.OnWrite();
            }
        }

        if (_host.IsDraining)
        {
            ContinueDrain();
        }
    }

    private void ContinueDrain()
    {
        if (_writer is { IsRefused: true } && _host.Activations.Running.Count == 0)
        {
            // The claims cannot be released. They end with the session, which even a full etcd lets this process close.
            (_hasAbandonedClaims, _host.Activations.IsCutOff) = (true, true);
            OnStanding(_standing!);
        }

        if (_draining is Draining.Jobs && _jobs.IsEmpty)
        {
            _draining = Draining.Messages;
            _host.After("#drain", LastMessages, HandOver);
        }

        if (_draining is Draining.Messages && (_router.IsIdle || _host.Session is null))
        {
            HandOver();
        }
    }

    private void HandOver()
    {
        if (_draining is not Draining.Over)
        {
            _draining = Draining.Over;
            _router.Refuse();
            _carrier.TellParent(new HandedOver(!_host.Activations.IsCutOff));
        }
    }

    private sealed record FlushDue : IInnerMessage;
}

/// <summary>The host of jobs of an orchestrator.</summary>
internal sealed record JobHostSpec(OrchestratorSetting Setting) : LoopSpec
{
    public override Loop Make(ICarrier carrier) => new JobHostLoop(carrier, Setting);
}
