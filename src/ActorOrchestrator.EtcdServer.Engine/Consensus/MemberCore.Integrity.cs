using ActorOrchestrator.EtcdServer.Auth;
using ActorOrchestrator.Raft;

namespace ActorOrchestrator.EtcdServer.Consensus;

/// <content>Where the checks of history and state meet the log.</content>
internal sealed partial class MemberCore
{
    private readonly HistoryGuard _history;
    private readonly CorruptionCheck _check;

    // When this leader has last proposed the alarm for a member.
    private readonly Dictionary<ulong, long> _raising = [];
    private long _termNamed;
    private bool _isReplayed;

    /// <summary>The terms of the entries that were applied.</summary>
    public Timeline Timeline => _applier.Timeline;

    /// <summary>The hashes of the last compactions.</summary>
    public CompactionHashes Hashes { get; }

    /// <inheritdoc cref="CorruptionCheck.IsVerified"/>
    public bool IsVerified => _check.IsVerified;

    /// <summary>Whether it has long been without a leader, and not because its history is another one.</summary>
    public bool IsCutOff => _leader.Lost.IsCancellationRequested && !_history.HasDiverged;

    /// <summary>Computes a hash beside the section, and takes it in the section unless the member has stopped.
    /// </summary>
    /// <param name="hold">Keeps compaction away from what is hashed; disposed afterwards.</param>
    /// <param name="compute">Runs on any thread. If it fails, the state is damaged, and the member stops.</param>
    /// <param name="take">Gets the hash.</param>
    public void Compute(IDisposable hold, Func<uint> compute, Action<uint> take) => _setting.Beside(() =>
    {
        Action then;
        try
        {
            using (hold)
            {
                uint hash = compute();
                then = () => take(hash);
            }
        }
        catch (Exception failure)
        {
            then = () => End(failure);
        }

        Post(() =>
        {
            if (!_isOver)
            {
                then();
            }
        });
    });

    /// <summary>Raises the CORRUPT alarm if this member leads. In the section; to be repeated until it is up.</summary>
    /// <inheritdoc cref="IntegrityEntry.Corrupt"/>
    public void RaiseCorrupt(ulong member)
    {
        long now = _setting.Time.GetTimestamp();
        bool isUnderWay = _raising.TryGetValue(member, out long proposed)
            && _setting.Time.GetElapsedTime(proposed, now) < _setting.ElectionTimeout;
        if (!isUnderWay && ProposeAsLeader(IntegrityEntry.Corrupt(member)))
        {
            _raising[member] = now;
        }
    }

    // Before any proposal of a client. A member that is alone has nobody to be told apart from.
    private void NameTerm()
    {
        if (_raft.Role is not RaftRole.Leader || _termNamed == _raft.Term || Members.All.Count == 1)
        {
            return;
        }

        // The ids of requests alone repeat on a machine whose clock starts at the same date each time.
        ulong id = (_ids.Next() ^ ((ulong)_setting.Time.GetTimestamp() * 0x9E3779B97F4A7C15)) | 1;
        if (_raft.Propose(Sealed(IntegrityEntry.TermId(id), AuthCaller.Server).Data) is StepResult.Ok)
        {
            _termNamed = _raft.Term;
        }
    }

    private void CheckIntegrity()
    {
        _history.Tick(_raft.Conf);
        foreach (ulong member in _history.Diverged)
        {
            if (_raft.Conf.IsMember(member) && !Alarms.Excluded.Contains(member))
            {
                RaiseCorrupt(member);
            }
        }

        _check.Tick();
    }
}
