using System.Collections.Immutable;

namespace ActorOrchestrator.Raft;

/// <summary>The membership of a group.</summary>
/// <param name="Voters">Ids of the members that vote, ascending.</param>
/// <param name="Learners">Ids of the members that only receive the log, ascending.</param>
/// <param name="VotersOutgoing">The voters before a change that is under way, whose majority still counts, ascending;
/// empty otherwise.</param>
/// <param name="LearnersNext">Those of <paramref name="VotersOutgoing"/> that become learners when the change is
/// over, ascending.</param>
/// <param name="AutoLeave">Whether the leader ends that change by itself.</param>
public sealed record ConfState(
    ImmutableArray<ulong> Voters,
    ImmutableArray<ulong> Learners,
    ImmutableArray<ulong> VotersOutgoing,
    ImmutableArray<ulong> LearnersNext,
    bool AutoLeave)
{
    /// <summary>A group without members.</summary>
    public static ConfState Empty { get; } = new([], [], [], [], AutoLeave: false);

    /// <summary>A group of voters.</summary>
    public static ConfState Of(params ReadOnlySpan<ulong> voters) =>
        Empty with { Voters = [.. voters.ToArray().Order()] };

    /// <summary>Whether a change is under way that needs the majorities of the old and of the new voters.</summary>
    public bool IsJoint => !VotersOutgoing.IsEmpty;

    /// <summary>Whether a member votes, including as one of the outgoing voters.</summary>
    /// <param name="id">Its id.</param>
    public bool IsVoter(ulong id) => Voters.Contains(id) || VotersOutgoing.Contains(id);

    /// <summary>Whether somebody belongs to the group.</summary>
    /// <param name="id">Its id.</param>
    public bool IsMember(ulong id) => IsVoter(id) || Learners.Contains(id);

    /// <inheritdoc/>
    public bool Equals(ConfState? other) => other is not null && AutoLeave == other.AutoLeave
        && Voters.SequenceEqual(other.Voters) && Learners.SequenceEqual(other.Learners)
        && VotersOutgoing.SequenceEqual(other.VotersOutgoing) && LearnersNext.SequenceEqual(other.LearnersNext);

    /// <inheritdoc/>
    public override int GetHashCode() => HashCode.Combine(Voters.Length, Learners.Length, VotersOutgoing.Length);
}
