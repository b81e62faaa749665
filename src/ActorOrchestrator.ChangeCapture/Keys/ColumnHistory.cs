using System.Text.Json;
using System.Text.Json.Serialization;

namespace ActorOrchestrator.ChangeCapture.Keys;

/// <summary>What a feed with typed routes remembers of the columns of its tables (decision 0068). It describes the
/// end of the binlog as it was at the last review, not the checkpoint.</summary>
internal sealed record ColumnHistory
{
    /// <summary>The id of the last statement that it includes; null if that is behind the checkpoint.</summary>
    public long? Statement { get; init; }

    public ImmutableArray<RoutedTables> Tables { get; init; } = [];

    /// <summary>The former names of renamed tables, until the checkpoint has passed their renames.</summary>
    public ImmutableArray<string> Renamed { get; init; } = [];

    /// <summary>How often a review has asked for a snapshot.</summary>
    public int Snapshots { get; init; }
}

/// <summary>The tables of one rule. They share an entry, so that it does not grow with their number.</summary>
internal sealed record RoutedTables(string Rule)
{
    /// <summary>Oldest first.</summary>
    public ImmutableArray<FormerName> Former { get; init; } = [];

    /// <summary>Oldest first. Only for a rule of one table with a route to actors.</summary>
    public ImmutableArray<AddedColumn> Added { get; init; } = [];

    /// <summary>By the receiver of a route, the normalized names whose values it has got for all rows. Null until a
    /// table exists.</summary>
    public ImmutableSortedDictionary<string, ImmutableArray<string>>? Read { get; init; }
}

/// <summary>A name that has left its column.</summary>
/// <param name="Name">Normalized.</param>
/// <param name="Column">The column's present name, normalized; null if it is gone.</param>
internal sealed record FormerName(string Name, string? Column = null);

/// <summary>A column that a migration has added.</summary>
/// <param name="Name">Its present name.</param>
/// <param name="Kind">At that time.</param>
/// <param name="Value">What the existing rows got, in the form of a stored change.</param>
internal sealed record AddedColumn(string Name, ColumnKind Kind, JsonElement Value)
{
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsRequired { get; init; }
}
