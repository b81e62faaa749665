using System.Collections.Concurrent;
using ActorOrchestrator.EtcdServer.Peers;
using ActorOrchestrator.Raft;
using Google.Protobuf;

namespace ActorOrchestrator.EtcdServer.Consensus;

/// <content>What a member hears from the others, and asks of them.</content>
internal sealed partial class MemberCore
{
    private readonly ConcurrentQueue<(ulong From, PeerFrame Frame)> _received = new();
    private readonly PeerActivity _peers;
    private readonly ReadBarrier _reads;
    private readonly LeaderCalls _calls;
    private readonly LeaderDuties _duties;
    private readonly LeaderWatch _leader;
    private readonly MemberChanges _changes;
    private long _termAsLeader;
    private int _receivedCount;

    /// <summary>H10: cancelled when there was no leader for three election timeouts, or if there is none now.</summary>
    public CancellationToken LeaderLost => Progress.Leader == 0 ? new CancellationToken(canceled: true) : _leader.Lost;

    // Leads, and has applied the first entry of its term, and so all that earlier leaders have committed.
    private bool IsSettled => _raft.Role is RaftRole.Leader && _term == _raft.Term;

    /// <summary>Takes frames of a member. Those beyond the limit are dropped, as a network may.</summary>
    /// <param name="from">Who has sent them; the caller has made sure that it is of this cluster.</param>
    /// <param name="frames">In the order in which they came.</param>
    public void Receive(ulong from, params ReadOnlySpan<PeerFrame> frames)
    {
        foreach (PeerFrame frame in frames)
        {
            if (frame is PeerFrame.SnapshotPart part)
            {
                _inbox.OnPart(from, part);
            }
            else if (!_isOver && Volatile.Read(ref _receivedCount) < Limits.FramesWaiting)
            {
                Interlocked.Increment(ref _receivedCount);
                _received.Enqueue((from, frame));
            }
        }

        if (!_received.IsEmpty)
        {
            _section.Enter();
        }
    }

    /// <summary>Sends a frame to a member, which may be this one.</summary>
    public void Send(ulong to, PeerFrame frame)
    {
        if (to == Identity.MemberId)
        {
            Receive(to, frame);
        }
        else if (!_isOver)
        {
            _setting.Network?.Send(to, frame);
        }
    }

    /// <inheritdoc/>
    public void Send(in Message message) => Send(message.To, _history.Wrap(message));

    /// <summary>Frames to a member were lost: it is sent no more entries until it answers.</summary>
    public void ReportUnreachable(ulong id) => Post(() => _raft.ReportUnreachable(id));

    /// <summary>Stands for election now, without waiting for a timeout.</summary>
    public void Campaign() => Post(() => _raft.Campaign());

    /// <summary>Completes when readers of this member see everything that was acknowledged anywhere before this call.
    /// </summary>
    /// <exception cref="RefusedException">No leader with a majority has answered in time.</exception>
    public async ValueTask CatchUpAsync()
    {
        if (Standing is not Standing.OnlyVoter)
        {
            var reader = new Waiter(_setting.Time.GetTimestamp());
            _reads.Add(reader);
            _section.Enter();
            await reader.Answer.ConfigureAwait(false);
        }

        DemandRunning();
    }

    /// <summary>Has the leader answer a request about the time of a lease, or change the members.</summary>
    /// <returns>The response without its header.</returns>
    /// <exception cref="RefusedException">The leader refuses, or none has answered in time.</exception>
    public async ValueTask<IMessage> AskLeaderAsync(IMessage request) =>
        await _duties.AnswerAsync(request).ConfigureAwait(false)
        ?? (await WaitAsync(caller => _calls.Add(request, caller)).ConfigureAwait(false)).Response;

    /// <summary>Changes the members, if this one leads.</summary>
    /// <returns>The response without its header; null if it does not lead.</returns>
    /// <exception cref="RefusedException">The change is not allowed, or was not applied in time.</exception>
    public async ValueTask<IMessage?> ChangeMembersAsync(IMessage request) =>
        (await WaitAsync(caller => _changes.Add(request, caller)).ConfigureAwait(false)).Response;

    /// <summary>Lets another member lead, and completes when it does.</summary>
    /// <exception cref="RefusedException">This one does not lead, that one cannot, or it did not in time.</exception>
    public async Task MoveLeaderAsync(ulong target) =>
        await WaitAsync(caller => _leader.Move(target, caller)).ConfigureAwait(false);

    /// <summary>Before a stop: if this member leads, lets another one lead, so that no election timeout passes.
    /// </summary>
    /// <exception cref="RefusedException">The other one did not take over in time.</exception>
    public async Task HandOverAsync()
    {
        ulong to = Standing is Standing.Voter ? await InSectionAsync(_peers.Successor).ConfigureAwait(false) : 0;
        if (to != 0)
        {
            await MoveLeaderAsync(to).ConfigureAwait(false);
        }
    }

    private ValueTask<Applied> WaitAsync(Action<Waiter> begin)
    {
        var caller = new Waiter(_setting.Time.GetTimestamp());
        Post(() =>
        {
            if (_isOver)
            {
                _completions.Add(caller, Outcome.Refused(EtcdErrorTexts.ServerStopped));
            }
            else
            {
                begin(caller);
            }
        });
        return caller.Answer;
    }

    private void TakeFrames()
    {
        // Only those that are there now: more may come for ever.
        for (int left = Volatile.Read(ref _receivedCount); left > 0 && _received.TryDequeue(out var one); left--)
        {
            Interlocked.Decrement(ref _receivedCount);
            Take(one.From, one.Frame);
        }
    }

    private void Take(ulong from, PeerFrame frame)
    {
        switch (frame)
        {
            case PeerFrame.Consensus consensus when !_history.Admits(from, consensus, _index):
                break;
            case PeerFrame.Diverged diverged:
                _history.OnTold(from, diverged, _raft);
                break;
            case PeerFrame.Removed:
                OnRemoved();
                break;
            case PeerFrame.Answer answer:
                _calls.OnAnswer(answer);
                break;
            case not null when Members.Removed.Contains(from) && from != _raft.Id:
                Send(from, new PeerFrame.Removed());
                break;
            case PeerFrame.Consensus { Message: var message }:
                Step(from, message);
                break;
            case PeerFrame.Digest digest when !_history.Diverged.Contains(from):
                _check.OnDigest(from, digest);
                break;
            case PeerFrame.Call call:
                _ = _duties.ServeAsync(from, call);
                break;
            case PeerFrame.SnapshotReceipt receipt:
                _outbox.OnReceipt(from, receipt);
                break;
        }
    }

    private void Step(ulong from, in Message message)
    {
        if (message.Kind is MessageKind.Propose)
        {
            _proposals.AddForwarded(message);
        }
        else if ((message.Kind is not MessageKind.ReadIndex || _raft.Role is RaftRole.Leader)
            && _raft.Step(message) is StepResult.Diverged)
        {
            // Whatever else Raft drops is sent again, by Raft or by the read barrier.
            _history.Refuse(from, "it has committed entries that the leader's log lacks");
            return;
        }

        _peers.OnHeard(from);
    }

    private void Dispatch(in Message message)
    {
        if (message.Kind is MessageKind.AppendAnswer)
        {
            _writer.Acknowledge(message);
        }
        else if (message.Kind is MessageKind.Snapshot)
        {
            _outbox.Begin(message.To, _ids.NextNumber(), message.Term);
        }
        else
        {
            Send(message);
        }
    }

    private void FollowLeader()
    {
        if (!_leader.Look())
        {
            return;
        }

        if (_termAsLeader != 0)
        {
            _standing = Standing.Voter;
            Leases.Demote();
            _outbox.Clear();
        }

        Volatile.Write(ref _termAsLeader, _raft.Role is RaftRole.Leader ? _raft.Term : 0);
        _reads.AskAgain();
        _calls.OnLeaderChanged();
        _hasMore = true;
    }
}
