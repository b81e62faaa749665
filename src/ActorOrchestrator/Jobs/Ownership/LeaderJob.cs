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
internal sealed class LeaderJob
{
    // The leadership goes after ResignDrain in any case, so an actor that is late is lost a little earlier.
    private const double ShareOfResignDrain = 0.8;

    private readonly JobHost _host;
    private readonly Backlogs _backlogs;
    private readonly JobRunner _runner;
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
        _runner = new JobRunner(host, kind, kind.Name, Advance);
        _health = new LeaderActorHealth(host, _runner, members);
        _backlogKey = host.Keys.Backlog(kind.Name);
    }

    /// <summary>Whether nothing of a leadership term is left.</summary>
    public bool IsIdle => _term is null;

    private bool IsTermOver => _term is not null && !ReferenceEquals(_term, _wanted);

    /// <param name="tenure">Null if this process does not lead, or is to give the leadership back.</param>
    public void OnTenure(Leading? tenure)
    {
        if (!ReferenceEquals(tenure, _wanted))
        {
            _wanted = tenure;
            _runner.Stop(_host.Setting.Options.ResignDrain * ShareOfResignDrain);
        }

        Advance();
    }

    public void Fill(TxnBatch batch)
    {
        if (_term is null || _isInBatch || !batch.HasRoom)
        {
            return;
        }

        if (IsTermOver && _runner.IsIdle && !_runner.Mailbox.HasReservations)
        {
            Store(batch);
        }
        else if (!IsTermOver && _runner.AwaitsBacklog && _term.Gate.IsOpen)
        {
            Load(batch);
        }
    }

    public void End() => _work?.Dispose();

    private void Advance()
    {
        if (_term is { Gate.IsOpen: true } && !IsTermOver)
        {
            _health.Update();
        }

        if (!_runner.IsIdle || (IsTermOver && !TryEndTerm()))
        {
            return;
        }

        if (_wanted is { Gate.IsOpen: true } && !_runner.Failures.IsBackingOff
            && (_work ??= ((ILeaderWorks)_host.Setting.Board).Begin()) is not null)
        {
            if (_term is null)
            {
                // The actor does not wait for the backlog; only new messages do.
                _runner.AwaitsBacklog = true;
                _health.OnTermBegun(Advance);
            }

            _term = _wanted;
            _runner.Start(_term.Gate, _term.Token.CreateRevision, ByteString.Empty, checkpoint: null);
        }
    }

    private bool TryEndTerm()
    {
        if (_isInBatch || _runner.Mailbox.HasReservations)
        {
            return false;
        }

        if (!_term!.Gate.IsOpen || _host.Session is null)
        {
            _runner.Lose();
        }

        if (!_runner.Mailbox.IsEmpty)
        {
            return false;
        }

        _work?.Dispose();
        (_work, _term, _backlog) = (null, null, null);
        _runner.Failures.Recover();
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
                _backlogs.Unpack(_runner, taken);
                (_backlog, _runner.AwaitsBacklog) = (null, false);
            }
            else
            {
                _backlog = StoredJob.StateOf(response.Responses[0])?.Value;
                _runner.AwaitsBacklog = _backlog is not null;
            }
        });
    }

    private void Store(TxnBatch batch)
    {
        if (_backlogs.Pack(_runner, whyOff: null) is not var (value, count))
        {
            Advance();
            return;
        }

        Send(batch, TxnParts.Put(_backlogKey, value, lease: 0), response =>
        {
            if (response is not { Succeeded: true })
            {
                _backlogs.OnUnconfirmed(_runner, count);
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
