namespace ActorOrchestrator.DataMigration.Keys;

/// <summary>Upstream tables that an operator wants copied again. Deleted when the subtask's checkpoint says so.
/// </summary>
internal sealed record CopyOrderRecord : Stored
{
    public ImmutableArray<TableName> Tables { get => field.IsDefault ? [] : field; init; }

    /// <summary>Merged tables, which are copied from all their shards. A worker of 0.4.0 would empty one alone, so they
    /// are not among <see cref="Tables"/>.</summary>
    public ImmutableArray<TableName> Targets { get => field.IsDefault ? [] : field; init; }
}
