using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.MySql.Positions;

namespace ActorOrchestrator.DataMigration.MySql.CuttingOver;

/// <summary>The result of a cutover that has ended: the task is removed, and the sources are read-only.</summary>
public sealed class CutoverReport
{
    internal CutoverReport()
    {
    }

    /// <summary>Whether everything was compared, and is equal. It is false only with
    /// <see cref="TaskCutover.AllowIncomplete"/> or <see cref="HasLateWrites"/>.</summary>
    public bool IsFullyVerified => Verdict is Verdict.Equal;

    /// <summary>Whether a source took a write just after the final comparison. The target may lack it, so do not point
    /// the applications there before you have looked at the source's binlog.</summary>
    public bool HasLateWrites => Verdict is Verdict.Differs;

    /// <summary>What the cutover could not rule out, such as accounts that can still write to a source.</summary>
    public ImmutableArray<string> Warnings { get; internal init; } = [];

    /// <summary>The time from when the cutover made or found the sources read-only until it ended.</summary>
    public TimeSpan Outage { get; internal init; }

    /// <summary>The end of the target's binlog before any application writes to it; null if the target has no binlog,
    /// or the task's account may not read its position.</summary>
    public BinlogCheckpoint? TargetPosition { get; internal init; }

    /// <summary>What is left to the operator, such as objects that were not created.</summary>
    public ImmutableArray<string> ManualSteps { get; internal init; } = [];

    /// <summary>The source and task files that replicate the target back to the former sources; empty if no rollback
    /// is possible.</summary>
    public ImmutableArray<(string Name, string Text)> RollbackFiles { get; internal init; } = [];

    /// <summary>Why no rollback is possible; null if one is.</summary>
    public string? NoRollbackReason { get; internal init; }

    /// <summary>The errors and warnings from the check of the rollback task, for people.</summary>
    public ImmutableArray<string> RollbackFindings { get; internal init; } = [];

    /// <summary>The names of the tasks that <see cref="TaskCutover.StartRollback"/> has started.</summary>
    public ImmutableArray<string> RollbackTasks { get; internal init; } = [];

    internal Verdict Verdict { get; init; }

    /// <summary>A summary, such as <c>equal, after an outage of 0.4 s</c>.</summary>
    public override string ToString() => FormattableString.Invariant(
        $"{Verdict.ToString().ToLowerInvariant()}, after an outage of {Outage.TotalSeconds:F1} s");
}
