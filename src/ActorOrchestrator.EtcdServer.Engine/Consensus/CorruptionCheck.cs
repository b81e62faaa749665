using System.Globalization;
using ActorOrchestrator.EtcdServer.Auth;
using ActorOrchestrator.EtcdServer.Peers;
using ActorOrchestrator.Raft;
using static ActorOrchestrator.Etcd.Protocol.AlarmRequest.Types;

namespace ActorOrchestrator.EtcdServer.Consensus;

/// <summary>Compares the state of the members, and takes one that differs out of service. Belongs to the section, but
/// for <see cref="IsVerified"/>.</summary>
/// <remarks>
/// <para>An entry of the log asks for the comparison, so all members hash the state at the same index, however far
/// each has come with writes and compactions. They tell each other the result, and each judges by itself: one that
/// differs from the majority stops, the leader included; whoever leads then raises the alarm for it. If voters differ
/// and no majority agrees, nobody can say who is right, and the alarm stops the writes of the whole cluster.</para>
/// <para>Silence proves nothing: a member may be down or slow.</para>
/// </remarks>
/// <param name="core">The member.</param>
/// <param name="raft">Knows the voters.</param>
/// <param name="setting">The member's.</param>
internal sealed class CorruptionCheck(MemberCore core, RaftNode raft, MemberSetting setting)
{
    // Several members may start, and so ask, at the same time.
    private const int ComparisonsKept = 8;

    // How long the others may take beyond twice the time that this member has needed.
    private const int ElectionsOfWaiting = 5;

    private readonly SortedList<long, Comparison> _comparisons = [];
    private readonly HashSet<ulong> _alarmed = [];
    private volatile bool _isVerified = !setting.Checks.AtStart;
    private (long Index, StateDigest State)? _next;
    private bool _isHashing;
    private Task? _asking;
    private long _askedIndex;
    private long _ticks;

    // The newest comparison that has this member's digest, and the tick until which the others are waited for.
    private (long Index, Comparison Digests, long Deadline)? _current;

    // When the last comparison began, and how far the store was compacted then.
    private (long Tick, long CompactRevision)? _last;

    /// <summary>Whether the state that this member has started with may be shown as the cluster's.</summary>
    public bool IsVerified => _isVerified;

    /// <summary>The entry that asks for a comparison is applied.</summary>
    /// <param name="index">Of the entry.</param>
    /// <param name="state">As it is now.</param>
    /// <param name="isOwn">Whether this member has proposed it since its start.</param>
    public void OnAsked(long index, Applier state, bool isOwn)
    {
        // One at a time, and of those that wait only the newest: it covers the earlier ones.
        _next?.State.Dispose();
        _next = (index, new StateDigest(state));
        _askedIndex = isOwn ? index : _askedIndex;
        _last = (_ticks, state.Store.CompactRevision);
        HashNext();
    }

    /// <summary>Another member has told its digest.</summary>
    /// <exception cref="ServerException">This member differs from the majority.</exception>
    public void OnDigest(ulong from, PeerFrame.Digest told)
    {
        Comparison digests = At(told.Index);
        digests.Add(from, told.Value);
        if (told.WantsAnswer && digests.Of(raft.Id) is { } own)
        {
            core.Send(from, new PeerFrame.Digest(told.Index, own, WantsAnswer: false));
        }

        Judge();
    }

    /// <summary>Asks for the comparison of this member's start, as soon as it can.</summary>
    public void Verify()
    {
        if (_isVerified)
        {
            return;
        }

        if (raft.Conf.Voters is [var only] && only == raft.Id)
        {
            _isVerified = true;
        }
        else if (_askedIndex == 0 && _asking is null && raft.Leader != 0 && raft.Conf.IsMember(raft.Id))
        {
            _asking = AskAsync();
        }
    }

    /// <summary>One unit of time has passed.</summary>
    /// <exception cref="ServerException">This member differs from the majority.</exception>
    public void Tick()
    {
        _ticks++;
        _asking = _asking is { IsCompleted: true } ? null : _asking;
        _last ??= (_ticks, core.View.CompactRevision);
        Judge();
        if (_ticks % (setting.ElectionTicks / 2) == 0)
        {
            Tell();
        }

        if (IsDue(_last.Value) && core.ProposeAsLeader(IntegrityEntry.Compare()))
        {
            _last = (_ticks, core.View.CompactRevision);
        }
    }

    /// <summary>The member has stopped.</summary>
    public void Close()
    {
        _next?.State.Dispose();
        _next = null;
    }

    private bool IsDue((long Tick, long CompactRevision) last)
    {
        CorruptionChecks checks = setting.Checks;
        TimeSpan since = (_ticks - last.Tick) * setting.HeartbeatInterval;
        return !_isHashing && core.Members.All.Count > 1 && (since >= checks.Every
            || (since >= checks.AfterCompaction && core.View.CompactRevision != last.CompactRevision));
    }

    private async Task AskAsync()
    {
        try
        {
            await core.ProposeAsync(IntegrityEntry.Compare(), AuthCaller.Server).ConfigureAwait(false);
        }
        catch (RefusedException)
        {
            // It has timed out, or was part of a snapshot: the next tick asks again.
        }
    }

    private Comparison At(long index)
    {
        if (!_comparisons.TryGetValue(index, out Comparison? digests))
        {
            _comparisons.Add(index, digests = new Comparison());
            if (_comparisons.Count > ComparisonsKept)
            {
                _comparisons.RemoveAt(0);
            }
        }

        return digests;
    }

    private void HashNext()
    {
        if (_isHashing || _next is not var (index, state))
        {
            return;
        }

        (_isHashing, _next) = (true, null);
        long began = _ticks;
        core.Compute(state, state.Compute, digest =>
        {
            Comparison digests = At(index);
            digests.Add(raft.Id, digest);
            _isHashing = false;
            _current = (index, digests, _ticks + (2 * (_ticks - began)) + (ElectionsOfWaiting * setting.ElectionTicks));
            _alarmed.Clear();
            foreach (ulong member in core.Members.All.Keys.Where(id => id != raft.Id))
            {
                core.Send(member, new PeerFrame.Digest(index, digest, WantsAnswer: digests.Of(member) is null));
            }

            Judge();
            HashNext();
        });
    }

    // Frames get lost. A member without a verdict asks for ever, since it may be the one that differs.
    private void Tell()
    {
        if (_current is not var (index, digests, deadline)
            || (_ticks > deadline && digests.Majority(raft.Conf.Voters) is not null))
        {
            return;
        }

        foreach (ulong member in core.Members.All.Keys.Where(id => digests.Of(id) is null))
        {
            core.Send(member, new PeerFrame.Digest(index, digests.Of(raft.Id)!.Value, WantsAnswer: true));
        }
    }

    private void Judge()
    {
        if (_current is not var (index, digests, deadline))
        {
            return;
        }

        ImmutableArray<ulong> voters = raft.Conf.Voters;
        uint own = digests.Of(raft.Id)!.Value;
        ulong[] differing = [.. digests.DifferingFrom(own).Where(raft.Conf.IsMember)];
        bool coversStart = _askedIndex != 0 && index >= _askedIndex;
        if (digests.Majority(voters) is { } majority)
        {
            if (majority != own)
            {
                throw new ServerException("AO-SRV-7014", string.Create(
                    CultureInfo.InvariantCulture,
                    $"At entry {index} this member's data has the digest {own:x8}, and that of "
                    + $"{MemberNames.Of(core.Members, voters.Where(id => digests.Of(id) == majority))} has "
                    + $"{majority:x8}. This member stops."));
            }

            Array.ForEach(differing, member => Raise(member, index));
            _isVerified |= coversStart;
        }
        else if (_ticks > deadline || voters.All(id => digests.Of(id) is not null))
        {
            bool isDisputed = differing.Any(voters.Contains);
            if (isDisputed && raft.Conf.IsVoter(raft.Id))
            {
                Raise(member: 0, index);
            }

            // With the alarm up it serves as the others do, or nobody could reach it to disarm or to save a backup.
            _isVerified |= coversStart
                && (isDisputed ? core.Alarms.Has(AlarmType.Corrupt) : !core.Alarms.Excluded.Contains(raft.Id));
        }
    }

    // Once for a comparison, so that an alarm that was disarmed stays down until the next one.
    private void Raise(ulong member, long index)
    {
        if (_alarmed.Contains(member))
        {
            return;
        }

        if (member == 0 ? core.Alarms.Has(AlarmType.Corrupt) : core.Alarms.Excluded.Contains(member))
        {
            _alarmed.Add(member);
            string who = member == 0
                ? "the voters, of which no majority agrees"
                : MemberNames.Of(core.Members, [member]);
            ServerLog.Corrupt(setting.Log, "AO-SRV-7014", index, who);
        }
        else
        {
            core.RaiseCorrupt(member);
        }
    }
}

/// <summary>When the members compare their state.</summary>
/// <param name="AtStart">Whether a member asks for it before it serves.</param>
/// <param name="AfterCompaction">The least time between two comparisons that follow compactions; null for none.</param>
/// <param name="Every">The time between two comparisons without a cause; null for none.</param>
internal sealed record CorruptionChecks(bool AtStart, TimeSpan? AfterCompaction, TimeSpan? Every);
