using ActorOrchestrator.ChangeCapture.Changes;
using ActorOrchestrator.ChangeCapture.Files;
using ActorOrchestrator.ChangeCapture.Sources;

namespace ActorOrchestrator.ChangeCapture.Planning;

/// <summary>The tables whose changes the binlog has begun to lack. Removing the cause, such as a filter or a foreign
/// key, does not bring those changes back. So this is stored, and stops the feed until an operator gives up the
/// position, or the file accepts it. A snapshot of these tables is not enough: it has no deletes, and the backlog may
/// insert rows whose deletes the binlog lacks. Pure.</summary>
/// <param name="Since">The checkpoint at which it was found.</param>
/// <param name="Tables">As rules.</param>
internal sealed record TableGaps(string Since, ImmutableArray<string> Tables)
{
    /// <summary>A status has to fit into one value of etcd.</summary>
    private const int MaxTables = 2_000;
    private const string All = "*.*";

    /// <summary>One of <see cref="GapKinds"/>.</summary>
    public string Kind { get; init; } = GapKinds.UnloggedChanges;

    /// <param name="since">The checkpoint.</param>
    /// <param name="gaps">At least one, and all of one kind.</param>
    public static TableGaps Of(string since, IReadOnlyList<Gap> gaps) =>
        new(since, gaps.Count > MaxTables ? [All] : [.. gaps.Select(gap => $"{TableRule.Of(gap.Table)}")])
        {
            Kind = gaps[0].Kind,
        };

    /// <returns>Null if none of them still stops the feed.</returns>
    public TableGaps? Within(FeedSpec spec) => Except(table =>
        (table is not All && !spec.Filter.Passes(NameOf(table))) || !new Gap(NameOf(table), Kind).Stops(spec));

    public FeedException Stop(FeedSpec spec)
    {
        Gap[] gaps = [.. Tables.Select(table => new Gap(NameOf(table), Kind))];
        string cause = Kind is GapKinds.Cascades ? "that foreign keys cascade to" : "of";
        return Gap.Stop(
            spec, gaps,
            $"Since {Since}, the feed cannot read all changes {cause} {Gap.Names(gaps)}. When the cause is gone, "
            + SourceAdvice.CopyAgain);
    }

    private static QualifiedName NameOf(string rule)
    {
        var parsed = TableRule.Parse(rule);
        return new(parsed.Schema.Text, parsed.Table.Text);
    }

    private TableGaps? Except(Predicate<string> isOver) =>
        Tables.RemoveAll(isOver) is [_, ..] rest ? this with { Tables = rest } : null;
}
