using ActorOrchestrator.DataMigration.Configuration;

namespace ActorOrchestrator.DataMigration.MySql.Checking;

/// <summary>A table that a task moves.</summary>
/// <param name="Source">The id of its source.</param>
/// <param name="Name">Its name there.</param>
/// <param name="Target">Its name in the target.</param>
/// <param name="Schema">As it is now.</param>
internal sealed record MovedTable(string Source, TableName Name, TableName Target, TableSchema Schema)
{
    /// <summary>The server's <c>auto_increment_increment</c> and <c>auto_increment_offset</c>.</summary>
    public (string Step, string Offset) Numbering { get; init; }

    public IEnumerable<ExpressionFilter> FiltersOf(SubtaskConfig config) => config.ExpressionFilters.Where(filter =>
        new NamePattern(filter.Schema, config.Matching).Matches(Name.Schema)
        && new NamePattern(filter.Table, config.Matching).Matches(Name.Table));

    public override string ToString() => $"{Name} of {Source}";
}
