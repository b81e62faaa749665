using System.Buffers.Binary;
using System.Diagnostics.CodeAnalysis;

namespace ActorOrchestrator.Raft;

/// <summary>A change of the members of a group.</summary>
/// <param name="Changes">In order; none ends a joint step.</param>
/// <param name="Transition">Whether both majorities must agree for a while.</param>
/// <param name="Context">The application's, such as the address of a new member.</param>
public sealed record ConfChange(
    ImmutableArray<MemberChange> Changes,
    ConfTransition Transition,
    ReadOnlyMemory<byte> Context)
{
    private const int HeaderLength = 2;
    private const int ChangeLength = 1 + sizeof(ulong);

    /// <summary>Ends a joint step that was entered with <see cref="ConfTransition.Explicit"/>.</summary>
    public static ConfChange LeaveJoint { get; } = new([], ConfTransition.Auto, default);

    /// <summary>A change of one member.</summary>
    /// <param name="kind">What becomes of it.</param>
    /// <param name="id">Its id.</param>
    /// <param name="context">The application's.</param>
    public static ConfChange Of(MemberChangeKind kind, ulong id, ReadOnlyMemory<byte> context = default) =>
        new([new MemberChange(kind, id)], ConfTransition.Auto, context);

    /// <summary>The data of the entry that proposes this change.</summary>
    /// <remarks>One byte for the transition, one for the number of changes, nine for each of these: its kind and its
    /// id, least byte first. The rest is the context.</remarks>
    public byte[] Encode()
    {
        byte[] data = new byte[HeaderLength + (Changes.Length * ChangeLength) + Context.Length];
        data[0] = (byte)Transition;
        data[1] = checked((byte)Changes.Length);
        Span<byte> rest = data.AsSpan(HeaderLength);
        foreach ((MemberChangeKind kind, ulong id) in Changes)
        {
            rest[0] = (byte)kind;
            BinaryPrimitives.WriteUInt64LittleEndian(rest[1..], id);
            rest = rest[ChangeLength..];
        }

        Context.Span.CopyTo(rest);
        return data;
    }

    /// <summary>Reads what <see cref="Encode"/> wrote.</summary>
    /// <param name="data">The data of an entry of kind <see cref="EntryKind.ConfChange"/>.</param>
    /// <param name="change">The change, whose context is part of <paramref name="data"/>.</param>
    /// <returns>False if it is something else.</returns>
    public static bool TryDecode(ReadOnlyMemory<byte> data, [NotNullWhen(true)] out ConfChange? change)
    {
        change = null;
        ReadOnlySpan<byte> bytes = data.Span;
        if (bytes.Length < HeaderLength || bytes.Length < HeaderLength + (bytes[1] * ChangeLength)
            || bytes[0] > (byte)ConfTransition.Explicit)
        {
            return false;
        }

        var changes = new MemberChange[bytes[1]];
        for (int i = 0; i < changes.Length; i++)
        {
            ReadOnlySpan<byte> one = bytes.Slice(HeaderLength + (i * ChangeLength), ChangeLength);
            changes[i] = new((MemberChangeKind)one[0], BinaryPrimitives.ReadUInt64LittleEndian(one[1..]));
            if (changes[i].Kind > MemberChangeKind.RemoveNode)
            {
                return false;
            }
        }

        int end = HeaderLength + (changes.Length * ChangeLength);
        change = new ConfChange([.. changes], (ConfTransition)bytes[0], data[end..]);
        return true;
    }
}

/// <summary>What becomes of one member.</summary>
/// <param name="Kind">The kind of change.</param>
/// <param name="Id">The member's id; not 0.</param>
public readonly record struct MemberChange(MemberChangeKind Kind, ulong Id);

/// <summary>What may become of a member.</summary>
public enum MemberChangeKind
{
    /// <summary>It votes; a learner is promoted.</summary>
    AddVoter,

    /// <summary>It receives the log and does not vote; a voter is demoted.</summary>
    AddLearner,

    /// <summary>It belongs to the group no more.</summary>
    RemoveNode,
}

/// <summary>How a group passes from its old members to the new ones.</summary>
public enum ConfTransition
{
    /// <summary>At once if one member changes, else as <see cref="Implicit"/>.</summary>
    Auto,

    /// <summary>Through a joint step, which the leader ends by itself.</summary>
    Implicit,

    /// <summary>Through a joint step, which lasts until <see cref="ConfChange.LeaveJoint"/> is proposed.</summary>
    Explicit,
}
