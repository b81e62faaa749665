using ActorOrchestrator.ChangeCapture.Files;
using ActorOrchestrator.ChangeCapture.Planning;
using ActorOrchestrator.MySql.Files;

namespace ActorOrchestrator.ChangeCapture.Changes;

/// <summary>Changes of a table that a feed knows it cannot send. It stops before them, unless its file accepts that
/// kind for that table (decision 0071). Pure.</summary>
/// <param name="Table">Without the name of a table, it stands for a whole schema.</param>
/// <param name="Kind">One of <see cref="GapKinds"/>.</param>
internal readonly record struct Gap(QualifiedName Table, string Kind)
{
    public const string Code = "AO-CAP-8119";

    /// <summary>Whether the feed has to stop. A consumer that gets no deletes anyway does not miss those of a gap.
    /// </summary>
    public bool Stops(FeedSpec spec)
    {
        bool isMissed = Kind switch
        {
            GapKinds.Truncates => Sends(spec, ChangeKind.Delete),
            GapKinds.Cascades => Sends(spec, ChangeKind.Delete) || Sends(spec, ChangeKind.Update),
            _ => true,
        };
        return isMissed && !spec.Accept.Accepts(Table, Kind);
    }

    /// <summary>The gaps of one kind in some tables that stop the feed, in the order of their names.</summary>
    public static Gap[] In(FeedSpec spec, IEnumerable<QualifiedName> tables, string kind) =>
    [
        .. tables.Distinct().Select(table => new Gap(table, kind)).Where(gap => gap.Stops(spec))
            .OrderBy(gap => $"{gap.Table}", StringComparer.Ordinal),
    ];

    /// <param name="spec">The feed.</param>
    /// <param name="gaps">At least one.</param>
    /// <param name="problem">Sentences that say what would be missed, and how to avoid that.</param>
    /// <param name="isFinal">False if the feed should try again by itself.</param>
    public static FeedException Stop(FeedSpec spec, IReadOnlyList<Gap> gaps, string problem, bool isFinal = true) =>
        new(Code, $"{problem} {HowToAccept(spec, gaps)}", isFinal);

    /// <summary>It ends with the text to paste.</summary>
    public static string HowToAccept(FeedSpec spec, IReadOnlyList<Gap> gaps)
    {
        if (spec.Sink.Type is not FeedLabels.SinkType)
        {
            string line = spec.Accept.LineWith(gaps.Select(gap => (gap.Table, gap.Kind)));
            return $"To accept the gap, put this line into the feed's file: {line}";
        }

        IEnumerable<string> calls =
            gaps.Select(gap => $".Accept(\"{AcceptedGaps.RuleOf(gap.Table)}\", \"{gap.Kind}\")");
        return $"To accept the gap, add this to the feed's code: {string.Concat(calls)}";
    }

    /// <summary>The first tables, for a sentence.</summary>
    public static string Names(IEnumerable<Gap> gaps)
    {
        string[] names = [.. gaps.Select(gap => AcceptedGaps.RuleOf(gap.Table)).Distinct(StringComparer.Ordinal)];
        string more = names.Length > Limits.Notes ? $" and {names.Length - Limits.Notes} more" : "";
        return string.Join(", ", names.Take(Limits.Notes)) + more;
    }

    private bool Sends(FeedSpec spec, ChangeKind kind)
    {
        ImmutableArray<ChangeKind> operations = spec.RuleOf(Table).Operations;
        return !spec.IsOutboxTable(Table) && (operations.IsEmpty || operations.Contains(kind));
    }
}
