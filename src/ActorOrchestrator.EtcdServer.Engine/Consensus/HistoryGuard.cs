using System.Collections.Concurrent;
using System.Globalization;
using ActorOrchestrator.EtcdServer.Peers;
using ActorOrchestrator.Raft;

namespace ActorOrchestrator.EtcdServer.Consensus;

/// <summary>Keeps Raft from hearing members that have another <see cref="Timeline"/>. Belongs to the section, but for
/// <see cref="Wrap"/>.</summary>
/// <remarks><para>Each message of Raft carries its sender's newest span, and all of them unless the receiver is known
/// to be in the same term of the same history. So nothing depends on a handshake, or on a frame that may be lost.
/// Neither side can know which history is the right one: the one without a majority gives way, and keeps its folder.
/// </para></remarks>
/// <param name="core">The member.</param>
/// <param name="setting">The member's.</param>
internal sealed class HistoryGuard(MemberCore core, MemberSetting setting)
{
    // A member without a leader asks for votes at least every two election timeouts, which renews what is known.
    private const int ElectionsRemembered = 5;

    // The id of each member's newest term, as last heard.
    private readonly ConcurrentDictionary<ulong, ulong> _latestIds = new();
    private readonly Dictionary<ulong, long> _divergedAt = [];
    private volatile bool _hasDiverged;
    private Task _confirming = Task.CompletedTask;
    private long _ticks;

    /// <summary>The members that have lately shown another history.</summary>
    public IEnumerable<ulong> Diverged => _divergedAt.Keys;

    /// <summary>Whether there has ever been one. Any thread.</summary>
    public bool HasDiverged => _hasDiverged;

    /// <summary>The frame for a message of this member. Any thread.</summary>
    public PeerFrame.Consensus Wrap(in Message message)
    {
        long applied = core.Progress.Applied;
        Timeline timeline = core.Timeline;
        bool isKnown = _latestIds.TryGetValue(message.To, out ulong id) && id != 0 && id == timeline.LatestId;
        return new(message) { Latest = timeline.Latest(applied), Spans = isKnown ? [] : timeline.Spans };
    }

    /// <summary>Whether Raft may see the message of a frame.</summary>
    /// <param name="from">Its sender.</param>
    /// <param name="frame">As it has come.</param>
    /// <param name="applied">The newest entry that this member has applied.</param>
    public bool Admits(ulong from, PeerFrame.Consensus frame, long applied)
    {
        TermSpan latest = frame.Latest;
        if (!_latestIds.TryGetValue(from, out ulong known) || known != latest.Id)
        {
            _latestIds[from] = latest.Id;
        }

        Timeline timeline = core.Timeline;
        if (latest.Id != 0 && latest.Id == timeline.LatestId)
        {
            _divergedAt.Remove(from);
            return true;
        }

        foreach (TermSpan other in frame.Spans.Add(latest))
        {
            if (timeline.Contradiction(other, applied) is { } own)
            {
                Refuse(from, string.Create(
                    CultureInfo.InvariantCulture,
                    $"it has entries {other.First} to {other.Last} from term {other.Term} ({other.Id:x}), "
                    + $"this member has {own.First} to {own.Last} from term {own.Term} ({own.Id:x})"));
                return false;
            }
        }

        return true;
    }

    /// <summary>This member has found that another one has a different history, and tells it so.</summary>
    public void Refuse(ulong member, string evidence)
    {
        OnDiverged(member, evidence);
        core.Send(member, new PeerFrame.Diverged(HasMajority: false));
    }

    /// <summary>Another member has found that the two have different histories.</summary>
    /// <exception cref="ServerException">It speaks for the majority: this member must stop.</exception>
    public void OnTold(ulong member, PeerFrame.Diverged told, RaftNode raft)
    {
        OnDiverged(member, "it has found entries that contradict each other");

        // With other members than the sender's, this one may belong to a majority too.
        if (told.HasMajority && raft.Conf.IsVoter(member) && (raft.Leader == 0 || raft.Leader == member))
        {
            throw Outvoted($"The majority behind {MemberNames.Of(core.Members, [member])}");
        }
    }

    /// <summary>One unit of time has passed.</summary>
    /// <param name="conf">The members, as this one knows them.</param>
    /// <exception cref="ServerException">A majority has another history: this member must stop.</exception>
    public void Tick(ConfState conf)
    {
        _ticks++;
        if (_divergedAt.Count == 0)
        {
            return;
        }

        foreach ((ulong member, long tick) in _divergedAt)
        {
            if (_ticks - tick > ElectionsRemembered * setting.ElectionTicks)
            {
                _divergedAt.Remove(member);
            }
        }

        ulong[] voters = [.. conf.Voters.Where(_divergedAt.ContainsKey)];
        if (voters.Length > conf.Voters.Length / 2)
        {
            throw Outvoted($"The majority, {MemberNames.Of(core.Members, voters)},");
        }

        // Only the leader may see the contradiction, and a learner hears nobody else.
        if (core.Progress.Leader == core.Identity.MemberId && _confirming.IsCompleted
            && _ticks % setting.ElectionTicks == 0)
        {
            _confirming = ConfirmAsync([.. Diverged]);
        }
    }

    private static ServerException Outvoted(string majority) => new(
        "AO-SRV-7013",
        $"{majority} has another history than this member, which therefore stops. Its data folder is unchanged.");

    // A leader that has slept through a recovery still believes that it leads, and must stop nobody.
    private async Task ConfirmAsync(ulong[] diverged)
    {
        try
        {
            await core.CatchUpAsync().ConfigureAwait(false);
            Array.ForEach(diverged, member => core.Send(member, new PeerFrame.Diverged(HasMajority: true)));
        }
        catch (RefusedException)
        {
            // There is no majority behind this member.
        }
    }

    private void OnDiverged(ulong member, string evidence)
    {
        if (!_divergedAt.ContainsKey(member))
        {
            ServerLog.OtherHistory(setting.Log, "AO-SRV-7013", member, evidence);
        }

        _divergedAt[member] = _ticks;
        _hasDiverged = true;
    }
}
