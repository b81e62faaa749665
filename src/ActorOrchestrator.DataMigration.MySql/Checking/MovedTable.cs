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

    /// <summary>Those that the target gets, with its names.</summary>
    public ImmutableArray<ForeignKey> ForeignKeys { get; init; } = [];

    /// <summary>The columns that its route adds.</summary>
    public ImmutableArray<(string Name, string Value)> Shard { get; init; } = [];

    /// <summary>Whether it has CHECK constraints, which the cutover creates.</summary>
    public bool HasChecks { get; init; }

    public override string ToString() => $"{Name} of {Source}";
}
