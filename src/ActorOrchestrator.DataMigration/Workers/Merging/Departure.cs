using ActorOrchestrator.DataMigration.Keys;

namespace ActorOrchestrator.DataMigration.Workers.Merging;

/// <summary>A shard that has lost its rows, and whose route marks them with columns.</summary>
/// <param name="Shard">Its name before the statement.</param>
/// <param name="Remains">What it leaves in its merged table.</param>
/// <param name="IsGone">Whether it leaves that table for good.</param>
internal sealed record Departure(TableName Shard, Remains Remains, bool IsGone);
