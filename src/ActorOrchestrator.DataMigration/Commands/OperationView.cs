using System.Text.Json;
using ActorOrchestrator.DataMigration.Keys;

namespace ActorOrchestrator.DataMigration.Commands;

/// <summary>A command of several steps, as people see it.</summary>
/// <param name="Id">Its id.</param>
/// <param name="Kind">What was asked for, such as <c>transfer-source</c>.</param>
/// <param name="State">Running, done or failed.</param>
internal sealed record OperationView(string Id, string Kind, OperationState State)
{
    /// <summary>What nobody else may change meanwhile, such as <c>source:s1</c>.</summary>
    public ImmutableArray<string> Resources { get; init; } = [];

    /// <summary>Which step it is at, or ended at.</summary>
    public string Step { get; init; } = "";

    public DateTimeOffset Started { get; init; }

    /// <summary>Null while it goes on.</summary>
    public DateTimeOffset? Ended { get; init; }

    /// <summary>What has happened, oldest first.</summary>
    public ImmutableArray<string> Notes { get; init; } = [];

    /// <summary>Why it has failed; empty if it has not.</summary>
    public string Code { get; init; } = "";

    /// <summary>How it ended, for people.</summary>
    public string Result { get; init; } = "";

    /// <summary>All that the store still has, oldest first.</summary>
    public static ImmutableArray<OperationView> Of(DmKeys keys, Snapshot snapshot) =>
        [.. snapshot.All(keys.Operations).Select(one => Of(one.Key, one.Value)).OrderBy(one => one.Started)];

    public static OperationView Of(string id, OperationRecord record) => new(
        id, KindOf(record.Command),
        !record.IsOver ? OperationState.Running : record.Code is "" ? OperationState.Done : OperationState.Failed)
    {
        Resources = record.Command.Resources,
        Step = record.Step,
        Started = DateTimeOffset.FromUnixTimeMilliseconds(record.Started),
        Ended = record.IsOver ? DateTimeOffset.FromUnixTimeMilliseconds(record.Ended) : null,
        Notes = record.Notes,
        Code = record.Code,
        Result = record.Result,
    };

    private static string KindOf(MigrationCommand command) => command switch
    {
        MigrationCommand.SetTaskStage { Stage: Stage.Paused } => "pause-task",
        MigrationCommand.SetTaskStage { Stage: Stage.Running } => "resume-task",
        _ => JsonNamingPolicy.KebabCaseLower.ConvertName(command.GetType().Name),
    };
}

/// <summary>Whether an operation has ended, and how.</summary>
internal enum OperationState
{
    /// <summary>It goes on.</summary>
    Running,

    /// <summary>It did what was asked for.</summary>
    Done,

    /// <summary>It did not.</summary>
    Failed,
}
