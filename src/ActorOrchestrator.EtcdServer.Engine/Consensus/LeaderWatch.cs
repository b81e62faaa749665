using System.Diagnostics.CodeAnalysis;
using ActorOrchestrator.Raft;

namespace ActorOrchestrator.EtcdServer.Consensus;

/// <summary>Who leads, for those who wait for a change of that. Belongs to the section, but for <see cref="Lost"/>.
/// </summary>
/// <param name="raft">This member.</param>
/// <param name="completions">Lets callers continue.</param>
/// <param name="setting">The member's.</param>
[SuppressMessage("Design", "CA1001", Justification = "The source has no timer, and streams may outlive the member.")]
internal sealed class LeaderWatch(RaftNode raft, Completions completions, MemberSetting setting)
{
    private const int ElectionsUntilLost = 3, ElectionsOfMove = 3;

    private readonly List<Waiter> _moving = [];
    private volatile CancellationTokenSource _lost = new();
    private (ulong Id, long Term) _leader;
    private ulong _target;
    private int _ticksWithout;
    private int _ticksMoving;

    /// <summary>H10: cancelled when there was no leader for three election timeouts.</summary>
    public CancellationToken Lost => _lost.Token;

    /// <summary>Looks who leads.</summary>
    /// <returns>Whether that has changed since the last look.</returns>
    public bool Look()
    {
        if (_leader.Id == raft.Leader && (raft.Leader == 0 || _leader.Term == raft.Term))
        {
            return false;
        }

        _leader = (raft.Leader, raft.Term);
        if (raft.Leader == 0)
        {
            ServerLog.NoLeader(setting.Log, raft.Term);
            return true;
        }

        _ticksWithout = 0;
        _lost = _lost.IsCancellationRequested ? new() : _lost;
        setting.Metrics.LeaderChanges.Increment();
        if (raft.Conf.Voters.Length > 1)
        {
            ServerLog.NewLeader(setting.Log, raft.Leader, raft.Term);
        }

        EndMove(raft.Leader == _target ? null : EtcdErrorTexts.LeaderChanged);
        return true;
    }

    /// <summary>Lets another member lead, and answers a caller when it does.</summary>
    public void Move(ulong target, Waiter caller)
    {
        EtcdError? refusal = raft.Role is not RaftRole.Leader ? EtcdErrorTexts.NotLeader
            : !raft.Conf.IsVoter(target) ? EtcdErrorTexts.BadLeaderTransferee
            : _moving.Count >= Limits.ChangesWaiting || (_moving.Count > 0 && target != _target)
                ? EtcdErrorTexts.TooManyRequests
                : null;
        if (refusal is not null || target == raft.Id)
        {
            completions.Add(caller, refusal is null ? default : Outcome.Refused(refusal));
            return;
        }

        (_target, _ticksMoving) = (target, 0);
        _moving.Add(caller);
        _ = raft.TransferLeadership(target);
    }

    /// <summary>One unit of time has passed.</summary>
    public void Tick()
    {
        if (raft.Leader == 0 && ++_ticksWithout == ElectionsUntilLost * setting.ElectionTicks)
        {
            _lost.Cancel();
        }

        if (_moving.Count > 0 && ++_ticksMoving >= ElectionsOfMove * setting.ElectionTicks)
        {
            EndMove(EtcdErrorTexts.RequestTimedOut);
        }
    }

    /// <summary>Refuses all, since the member has stopped.</summary>
    public void Close() => EndMove(EtcdErrorTexts.ServerStopped);

    private void EndMove(EtcdError? refusal)
    {
        _moving.ForEach(caller => completions.Add(caller, refusal is null ? default : Outcome.Refused(refusal)));
        _moving.Clear();
    }
}
