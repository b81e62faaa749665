using ActorOrchestrator.Context;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Keys.Snapshots;
using ActorOrchestrator.Runtime;
using static ActorOrchestrator.Campaign.CampaignProtocol;

namespace ActorOrchestrator.Campaign;

/// <summary>Holds one session from its opening to its end: lease, local deadline and member key.</summary>
/// <remarks>
/// <para><b>States.</b> Opening, again and again; alive; closing or lost. A lost session is never used again
/// (E5).</para>
/// <para>
/// <b>Pure part.</b> When a lease can no longer be relied on is the client's to compute; the gate asks it at each read.
/// </para>
/// <para><b>Failure.</b> Opening goes on for ever, later and later. Whatever ends a session ends the
/// incarnation.</para>
/// </remarks>
internal sealed class SessionLoop : Loop
{
    // After a restart, etcd gives each lease its full time to live again, plus an election timeout.
    private static readonly TimeSpan LeaseExtension = TimeSpan.FromSeconds(3);

    private readonly ICarrier _carrier;
    private readonly OrchestratorSetting _setting;
    private readonly SessionSpec _spec;
    private readonly SessionClient _client;
    private EtcdSession? _session;
    private FenceGate? _gate;
    private bool _isOver;
    private TimeSpan? _takenSince;
    private bool _isTakenTold;
    private int _failures;

    public SessionLoop(ICarrier carrier, SessionSpec spec)
    {
        _carrier = carrier;
        _spec = spec;
        _setting = spec.Setting;
        SessionOptions options = new()
        {
            Ttl = spec.Ttl,
            Margin = spec.IsMember ? _setting.Options.Advanced.LeaseMargin : null,
            Call = new CallOptions { Deadline = _setting.Options.Advanced.RequestTimeout },
        };
        _client = new SessionClient(
            _setting.Etcd, options, spec.IsMember ? _setting.MemberKey : null, carrier.Self)
        {
            Restores =
            [
                .. _setting.Options.Reactors.Select(reactor => reactor.Options.RestoreGuard).OfType<RestoreGuard>()
                    .Distinct().Select(guard => new RestoreClient(_setting.Etcd, guard, _setting.Time)),
            ],
        };
    }

    public override void Begin() => _client.Open(_setting.MemberValue(_spec.Incarnation));

    public override bool Handle(object message, IPeer sender)
    {
        switch (message)
        {
            case Opened opened:
                OnOpened(opened);
                return true;
            case Ended ended:
                OnEnded(ended);
                return true;
            case Woken:
                _client.Open(_setting.MemberValue(_spec.Incarnation));
                return true;
            case CloseSession:
                OnClose();
                return true;
            case SessionClosed closed:
                _carrier.Parent.Tell(closed, _carrier.Self);
                return true;
            default:
                return false;
        }
    }

    public override void End()
    {
        _gate?.Close();
        if (_session is { } session && !_isOver)
        {
            // Best effort: else the lease ends by itself.
            CloseLost(session);
        }

        _client.Dispose();
    }

    private void OnOpened(Opened opened)
    {
        if (opened.Session is { } session)
        {
            _session = session;
            ExtraLeases extra = _client.ExtraLeases;
            _gate = new FenceGate(null, () => !session.IsLost && !extra.IsAnyLost, session.Lost);
            if (_isOver)
            {
                _client.Close(session);
                return;
            }

            _setting.Telemetry.SessionStarted(_spec.Incarnation, session.LeaseId, _spec.IsMember);
            _carrier.Parent.Tell(
                new SessionStarted(session, opened.Member, _gate, _spec.Incarnation, extra), _carrier.Self);
            return;
        }

        _takenSince = opened.IsTaken ? _takenSince ?? _setting.Now : null;
        if (!_isTakenTold && _setting.Now - _takenSince > _spec.Ttl + LeaseExtension)
        {
            // The last process of this name may have died a moment ago; after a time to live it is another one.
            _isTakenTold = true;
            _setting.Telemetry.MemberIdTaken(_setting.MemberId);
        }
        else if (opened.Failure is { } failure)
        {
            _setting.Telemetry.SessionRefused(failure.Code, failure.Text, _failures);
        }

        _carrier.Remind(
            nameof(Woken), Backoff.Doubled(Limits.TransientFirst, Limits.TransientLast, _failures++), new Woken());
    }

    private void OnEnded(Ended ended)
    {
        if (_isOver)
        {
            return;
        }

        _isOver = true;
        _gate!.Close();
        _setting.Telemetry.SessionLost(ended.Code, ended.Reason);
        CloseLost(_session!);
        _carrier.Parent.Tell(new SessionLost(ended.Code, ended.Reason), _carrier.Self);
    }

    /// <summary>What has run under the session was told only now that it is lost. The revocation lets its successors
    /// start, so it waits for the margin that an expiry would have left.</summary>
    /// <remarks>Where the session is given up before its deadline, reactors have ended or hang; jobs have not.
    /// </remarks>
    private void CloseLost(EtcdSession session)
    {
        bool isWindingDown = _spec.IsMember && (session.IsLost || _setting.Options.HasJobs);
        _client.CloseAfter(session, isWindingDown ? session.Margin : TimeSpan.Zero, _setting.Time);
    }

    private void OnClose()
    {
        _gate?.Close();
        bool wasOver = _isOver;
        _isOver = true;
        if (_session is { } session && !wasOver)
        {
            _client.Close(session);
        }
        else
        {
            _carrier.Parent.Tell(new SessionClosed(), _carrier.Self);
        }
    }

    private sealed record Woken : IInnerMessage;
}

/// <summary>One session.</summary>
/// <param name="Setting">Of the orchestrator.</param>
/// <param name="Incarnation">New for each session.</param>
/// <param name="IsMember">Whether the member registers under it; else it only holds the markers of standalone trees.
/// </param>
internal sealed record SessionSpec(OrchestratorSetting Setting, string Incarnation, bool IsMember) : LoopSpec
{
    /// <summary>How long etcd keeps the lease without hearing of us.</summary>
    public TimeSpan Ttl => IsMember ? Setting.Options.SessionTtl : Limits.StandaloneTtl;

    public override Loop Make(ICarrier carrier) => new SessionLoop(carrier, this);
}
