using ActorOrchestrator.EtcdServer.Storage;

namespace ActorOrchestrator.EtcdServer.Consensus;

/// <summary>The terms of the entries that a member has applied, by which two histories are told apart. Immutable.
/// </summary>
/// <remarks>
/// <para>Raft takes entries with the same index and term for the same entry. That holds within one history, but a
/// cluster that is founded again, or whose majority returns with older folders, uses the numbers a second time. So each
/// leader writes an id for its term into the log. Two members whose spans of applied entries contradict each other
/// have different histories, and can never be reconciled.</para>
/// <para>Only a contradiction counts. A span or an id that is missing, because it is old or because a member of 0.2.0
/// has sent the snapshot, proves nothing.</para>
/// </remarks>
/// <param name="Spans">Oldest first. The last one is still growing, and ends where <see cref="Latest"/> is told.
/// </param>
internal sealed record Timeline(ImmutableArray<TermSpan> Spans)
{
    /// <summary>How many terms are remembered: a member that has missed more still shares the first.</summary>
    public const int MaxSpans = 32;

    /// <summary>That of a member that has applied nothing.</summary>
    public static Timeline Empty { get; } = new([]);

    /// <summary>The id of the newest term; 0 if it has none yet.</summary>
    public ulong LatestId => Spans.IsEmpty ? 0 : Spans[^1].Id;

    /// <summary>Reads spans that <see cref="Write"/> has written.</summary>
    /// <exception cref="ArgumentOutOfRangeException">They are cut off.</exception>
    public static ImmutableArray<TermSpan> Read(ref ByteReader input)
    {
        int count = input.Byte();
        if (count == 0)
        {
            return [];
        }

        ImmutableArray<TermSpan>.Builder spans = ImmutableArray.CreateBuilder<TermSpan>(count);
        while (spans.Count < count)
        {
            spans.Add(TermSpan.Read(ref input));
        }

        return spans.MoveToImmutable();
    }

    /// <summary>How many bytes <see cref="Write"/> needs.</summary>
    public static int SizeOf(ImmutableArray<TermSpan> spans) => 1 + (spans.Length * TermSpan.Bytes);

    /// <summary>Writes spans with their count.</summary>
    public static void Write(ImmutableArray<TermSpan> spans, ref ByteWriter output)
    {
        output.Byte((byte)spans.Length);
        foreach (TermSpan span in spans)
        {
            span.Write(ref output);
        }
    }

    /// <summary>The newest span.</summary>
    /// <param name="applied">An index that the member has applied; not read later than this timeline.</param>
    public TermSpan Latest(long applied) =>
        Spans.IsEmpty ? default : Spans[^1] with { Last = Math.Max(Spans[^1].Last, applied) };

    /// <summary>An entry, or a snapshot that ends with it, is applied.</summary>
    /// <param name="term">Of the entry.</param>
    /// <param name="index">Of the entry.</param>
    /// <param name="previous">The index that was applied before it; 0 for a snapshot.</param>
    public Timeline Enter(long term, long index, long previous)
    {
        if (index == 0 || (!Spans.IsEmpty && Spans[^1].Term == term))
        {
            return this;
        }

        ImmutableArray<TermSpan> closed = Spans.IsEmpty ? [] : Spans.SetItem(Spans.Length - 1, Latest(previous));
        if (closed.Length == MaxSpans)
        {
            // The first id stays for ever: it is that of the cluster's founding.
            closed = closed.RemoveAt(closed[0].Id == 0 ? 0 : 1);
        }

        return new(closed.Add(new TermSpan(term, 0, index, index)));
    }

    /// <summary>The leader's id for the newest term is applied.</summary>
    public Timeline Name(ulong id) =>
        Spans is [.., { Id: 0 } latest] ? new(Spans.SetItem(Spans.Length - 1, latest with { Id = id })) : this;

    /// <summary>The span of this timeline that another member's contradicts; null if there is none.</summary>
    /// <param name="other">Of the other member.</param>
    /// <param name="applied">As for <see cref="Latest"/>.</param>
    public TermSpan? Contradiction(in TermSpan other, long applied)
    {
        for (int i = 0; i < Spans.Length && other.Term > 0; i++)
        {
            TermSpan own = i == Spans.Length - 1 ? Latest(applied) : Spans[i];
            if (own.Contradicts(other))
            {
                return own;
            }
        }

        return null;
    }
}

/// <summary>Committed entries of one term. The term may have more, before and after them.</summary>
/// <param name="Term">Of the entries; 0 in the span of a member that has none.</param>
/// <param name="Id">What its leader has called the term; 0 if that is not known.</param>
/// <param name="First">Index of the first one.</param>
/// <param name="Last">Index of the last one.</param>
internal readonly record struct TermSpan(long Term, ulong Id, long First, long Last)
{
    /// <summary>Its size on the wire and in a snapshot.</summary>
    public const int Bytes = 4 * sizeof(long);

    /// <summary>Reads one.</summary>
    public static TermSpan Read(ref ByteReader input) =>
        new(input.Int64(), input.UInt64(), input.Int64(), input.Int64());

    /// <summary>Writes it.</summary>
    public void Write(ref ByteWriter output)
    {
        output.Int64(Term);
        output.UInt64(Id);
        output.Int64(First);
        output.Int64(Last);
    }

    /// <summary>Whether no log can hold both: a term has one leader, and terms never fall along a log.</summary>
    public bool Contradicts(in TermSpan other)
    {
        if (Term == other.Term)
        {
            return Id != other.Id && Id != 0 && other.Id != 0;
        }

        return Term < other.Term ? Last >= other.First : other.Last >= First;
    }
}
