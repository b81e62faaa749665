using System.Text.Json.Serialization;

namespace ActorOrchestrator.ChangeCapture.Keys;

/// <summary>Where the values that column rules protect are, at one place in the log.</summary>
internal sealed record Lineage
{
    /// <summary>What the file protected when the feed last started.</summary>
    public ImmutableArray<ColumnMark> Rules { get; init; } = [];

    /// <summary>The columns that the patterns of a connector's settings were seen to conceal; null for none.</summary>
    public ColumnMark[]? Concealed { get; init; }

    /// <summary>What the log has shown beyond that.</summary>
    public ImmutableArray<ColumnMark> Marks { get; init; } = [];

    /// <summary>The GTIDs after which <see cref="MarkKind.Former"/> marks end; null until the server was asked.
    /// </summary>
    public string? FormerUntil { get; init; }

    /// <summary>The names of the columns that the tables of the rules were seen to have.</summary>
    public ImmutableArray<string> Seen { get; init; } = [];

    /// <summary>Whether the position was set by hand, so that a rename may never be read.</summary>
    public bool HasGap { get; init; }

    /// <summary>Whether rules have changed, and their columns have yet to be traced back to the position.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool HasNewRules { get; init; }

    /// <summary>The revision of the feed's definition at which it jumped over a log that could not be read. It stays
    /// stopped until an operator's next command changes that revision. Null if there was no such jump.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public long? UnreadAt { get; init; }
}

/// <summary>A fact about a column.</summary>
/// <param name="Kind">Which fact.</param>
/// <param name="Table">In the form of a table rule.</param>
/// <param name="Column">Empty for all columns but <see cref="Kept"/>.</param>
/// <param name="Rule">The table of the rule that it goes back to, for messages.</param>
internal sealed record ColumnMark(MarkKind Kind, string Table, string Column, string Rule)
{
    public ImmutableArray<string> Kept { get; init; } = [];
}

internal enum MarkKind
{
    /// <summary>The column holds protected values.</summary>
    Protected,

    /// <summary>Its rule has left the file, but the log may still have rows from before the rename.</summary>
    Former,

    /// <summary>The table must have this column of its rule: if not, the values may be under an unknown name.</summary>
    Expected,

    /// <summary>The log has shown that the column was dropped or renamed, so it is not expected.</summary>
    Gone,
}
