using ActorOrchestrator.Activations;
using ActorOrchestrator.Campaign;
using ActorOrchestrator.Commits;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Keys;
using ActorOrchestrator.Messaging;
using Google.Protobuf;
using static ActorOrchestrator.Campaign.CampaignProtocol;

namespace ActorOrchestrator.Jobs.Ownership;

/// <summary>Runs one leader's actor while this process leads. The leadership term is its claim: the leadership is not
/// given back while an instance runs, or while accepted messages are not yet stored for the next leader.</summary>
internal sealed class LeaderJob : IActivationOwner
{
    // The leadership goes after ResignDrain in any case, so an actor that is late is lost a little earlier.
    private const double ShareOfResignDrain = 0.8;

    private readonly JobHost _host;
    private readonly Backlogs _backlogs;
    private readonly Activation _activation;
    private readonly LeaderActorHealth _health;
    private readonly EtcdKey _backlogKey;

    // The term in which the actor is to run, and the one in which it has run. The second ends later.
    private Leading? _wanted;
    private Leading? _term;
    private LeaderWork? _work;
    private ByteString? _backlog;
    private bool _isInBatch;

    public LeaderJob(JobHost host, Backlogs backlogs, OtherMembers members, JobKind kind)
    {
        (_host, _backlogs) = (host, backlogs);
        _activation = new Activation(host.Activations, kind, JobAddress.OfLeaderActor(kind.Name), this);
        _health = new LeaderActorHealth(host, _activation, members);
        _backlogKey = host.Keys.Backlog(kind.Name);
    }

    /// <summary>Whether nothing of a leadership term is left.</summary>
    public bool IsIdle => _term is null;

    FenceGate IActivationOwner.Gate => _term!.Gate;

    long IActivationOwner.Token => _term!.Token.CreateRevision;

    private bool IsTermOver => _term is not null && !ReferenceEquals(_term, _wanted);

    /// <param name="tenure">Null if this process does not lead, or is to give the leadership back.</param>
    public void OnTenure(Leading? tenure)
    {
        if (!ReferenceEquals(tenure, _wanted))
        {
            _wanted = tenure;
            _activation.Stop(_host.Setting.Options.Advanced.ResignDrain * ShareOfResignDrain);
        }

        Advance();
    }

    public void Fill(TxnBatch batch)
    {
        if (_term is null || _isInBatch || !batch.HasRoom)
        {
            return;
        }

        if (IsTermOver && _activation.IsIdle && !_activation.Mailbox.HasReservations)
        {
            Store(batch);
        }
        else if (!IsTermOver && _activation.AwaitsBacklog && _term.Gate.IsOpen)
        {
            Load(batch);
        }
    }

    public void End() => _work?.Dispose();

    (ByteString Value, ByteString? Checkpoint) IActivationOwner.Load() => (ByteString.Empty, null);

    InboxChanges IActivationOwner.Encode(JobChanges changes) =>
        throw new NotSupportedException("A leader actor cannot save.");

    void IActivationOwner.OnActivationChanged() => Advance();

    void IActivationOwner.OnFailed(Exception fault, DateTimeOffset at)
    {
        // A leader actor has no stored history; its failures are in the log.
    }

    private void Advance()
    {
        if (_term is { Gate.IsOpen: true } && !IsTermOver)
        {
            _health.Update();
        }

        if (!_activation.IsIdle || (IsTermOver && !TryEndTerm()))
        {
            return;
        }

        if (_wanted is { Gate.IsOpen: true } && !_activation.Failures.IsBackingOff
            && (_work ??= ((ILeaderWorks)_host.Setting.Board).Begin()) is not null)
        {
            if (_term is null)
            {
                // The actor does not wait for the backlog; only new messages do.
                _activation.AwaitsBacklog = true;
                _health.OnTermBegun(Advance);
            }

            _term = _wanted;
            _activation.Start();
        }
    }

    private bool TryEndTerm()
    {
        if (_isInBatch || _activation.Mailbox.HasReservations)
        {
            return false;
        }

        if (!_term!.Gate.IsOpen || _host.Session is null)
        {
            _activation.Lose();
        }

        if (!_activation.Mailbox.IsEmpty)
        {
            return false;
        }

        _work?.Dispose();
        (_work, _term, _backlog) = (null, null, null);
        _activation.Failures.Recover();
        _health.OnTermEnded();
        return true;
    }

    // Reading and deleting are separate requests, because a request may be applied twice.
    private void Load(TxnBatch batch)
    {
        RequestOp step = _backlog is null ? TxnParts.Read(_backlogKey, withValue: true) : TxnParts.Delete(_backlogKey);
        Send(batch, step, response =>
        {
            if (response is null)
            {
                return;
            }

            if (!response.Succeeded)
            {
                // The term is over. Closing its gate now keeps this request from being repeated until that is known.
                _term!.Gate.Close();
            }
            else if (_backlog is { } taken)
            {
                _backlogs.Unpack(_activation, taken);
                (_backlog, _activation.AwaitsBacklog) = (null, false);
            }
            else
            {
                _backlog = TxnParts.StateOf(response.Responses[0])?.Value;
                _activation.AwaitsBacklog = _backlog is not null;
            }
        });
    }

    private void Store(TxnBatch batch)
    {
        if (_backlogs.Pack(_activation, whyOff: null) is not var (value, count))
        {
            Advance();
            return;
        }

        Send(batch, TxnParts.Put(_backlogKey, value, lease: 0), response =>
        {
            if (response is not { Succeeded: true })
            {
                _backlogs.OnUnconfirmed(_activation, count);
            }
        });
    }

    private void Send(TxnBatch batch, RequestOp step, Action<TxnResponse?> then)
    {
        FenceToken leader = _term!.Token;
        var request = new TxnRequest
        {
            Compare = { Guard.CreateRevision(KeyRange.Single(leader.Key.Bytes)).EqualTo(leader.CreateRevision) },
            Success = { step },
        };
        _isInBatch = true;
        batch.Add(request, (response, _) =>
        {
            _isInBatch = false;
            then(response);
            Advance();
        });
    }
}
