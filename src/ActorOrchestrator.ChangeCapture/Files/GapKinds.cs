namespace ActorOrchestrator.ChangeCapture.Files;

/// <summary>The kinds of gaps that the field <c>accept</c> of a feed can name.</summary>
internal static class GapKinds
{
    /// <summary>A foreign key deletes or updates rows, and the binlog lacks those changes.</summary>
    public const string Cascades = "cascades";

    /// <summary>Rows leave without deletes: a table or a partition is truncated, dropped, exchanged or renamed.
    /// </summary>
    public const string Truncates = "truncates";

    /// <summary>Rows come or change without row events, as by a DDL that converts a column.</summary>
    public const string UnloggedChanges = "unlogged-changes";

    /// <summary>A value is replaced, because the binlog or the format cannot represent it.</summary>
    public const string InexactValues = "inexact-values";

    /// <summary>The keys in a connector's topic cannot be compared with those of the feed.</summary>
    public const string UncomparedKeys = "uncompared-keys";

    /// <summary>A value has another type than in a connector's topic.</summary>
    public const string ChangedTypes = "changed-types";

    public static ImmutableArray<string> All { get; } =
        [Cascades, Truncates, UnloggedChanges, InexactValues, UncomparedKeys, ChangedTypes];
}
