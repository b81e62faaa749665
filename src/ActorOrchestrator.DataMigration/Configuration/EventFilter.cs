using System.Text.Json.Serialization;
using ActorOrchestrator.DataMigration.Keys;

namespace ActorOrchestrator.DataMigration;

/// <summary>Filters events out of a log. Dumps are not filtered.</summary>
/// <remarks>The fields are those of DM's binlog event filters.</remarks>
/// <param name="SchemaPattern">Such as <c>shard_*</c>.</param>
/// <param name="TablePattern">Such as <c>t_*</c>; empty for all tables, and for statements about the schema itself.
/// </param>
/// <param name="Action">Whether matching events are ignored, all others are, or they stop the task.</param>
internal sealed record EventFilter(
    string SchemaPattern, string TablePattern = "", FilterAction Action = FilterAction.Ignore) : Stored
{
    /// <summary>Kinds of events, such as <c>delete</c>, <c>truncate table</c> or <c>all ddl</c>.</summary>
    public ImmutableArray<string> Events { get => field.IsDefault ? [] : field; init; }

    /// <summary>Case-insensitive regular expressions; a statement that matches one also matches the filter.</summary>
    public ImmutableArray<string> SqlPattern { get => field.IsDefault ? [] : field; init; }
}

/// <summary>What happens to the events that match a filter.</summary>
[JsonConverter(typeof(KebabEnum<FilterAction>))]
internal enum FilterAction
{
    /// <summary>They are left out.</summary>
    Ignore,

    /// <summary>All others are left out.</summary>
    Do,

    /// <summary>They stop the task, which waits for an operator (AO-DDL-5155).</summary>
    Error,
}
