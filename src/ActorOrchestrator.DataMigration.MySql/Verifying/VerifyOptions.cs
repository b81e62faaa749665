using ActorOrchestrator.DataMigration.Keys;

namespace ActorOrchestrator.DataMigration.MySql.Verifying;

/// <summary>How tables are compared.</summary>
internal sealed record VerifyOptions
{
    /// <summary>The share of the time, in percent, in which the servers work for it; 1 to 100.</summary>
    public int MaxLoad { get; init; } = 100;

    public bool Repairs { get; init; }

    /// <inheritdoc cref="RepairPermits.SkipsConflicts"/>
    public Func<TableName, bool> SkipsConflicts { get; init; } = _ => false;

    /// <summary>Whether the samples have the values that differ, and not only the keys.</summary>
    public bool ShowsValues { get; init; }

    /// <summary>Whether a mismatch of definitions is only remarked on.</summary>
    public bool ComparesOnlyRows { get; init; }

    /// <inheritdoc cref="VerifyRecord.EquivalentObjects"/>
    public ImmutableArray<string> EquivalentObjects { get; init; } = [];

    /// <summary>Why others write to a table of the target, too; null if nobody does.</summary>
    public Func<TableName, string?> WhyShared { get; init; } = _ => null;

    /// <summary>Is told the result so far after each range. It has a <see cref="TableResult.Bound"/> whenever a run
    /// could continue from there.</summary>
    public Func<TableResult, CancellationToken, Task> OnProgress { get; init; } = (_, _) => Task.CompletedTask;
}
