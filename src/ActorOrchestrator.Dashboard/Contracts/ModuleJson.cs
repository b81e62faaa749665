using System.Text.Json.Serialization;
using ActorOrchestrator.ChangeCapture;
using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.Commands;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Scheduling;
using ActorOrchestrator.DataMigration.ShardDdl.Optimism;

namespace ActorOrchestrator.Dashboard.Contracts;

/// <summary>The responses of the modules of tasks and feeds, in the format of <see cref="ApiJson"/>.</summary>
[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    Converters =
    [
        typeof(SecondsConverter), typeof(WordConverter<HealthState>), typeof(WordConverter<Verdict>),
        typeof(WordConverter<SourceState>), typeof(WordConverter<Stage>), typeof(WordConverter<WorkerStage>),
        typeof(WordConverter<TaskState>), typeof(WordConverter<TaskMode>), typeof(WordConverter<ShardMode>),
        typeof(WordConverter<OperationState>), typeof(WordConverter<StepState>), typeof(WordConverter<CellMark>),
        typeof(WordConverter<FeedState>),
    ])]
[JsonSerializable(typeof(ImmutableArray<SourceInfo>))]
[JsonSerializable(typeof(ImmutableArray<PlacementInfo>))]
[JsonSerializable(typeof(ImmutableArray<WorkerInfo>))]
[JsonSerializable(typeof(ImmutableArray<MoveInfo>))]
[JsonSerializable(typeof(ImmutableArray<TaskInfo>))]
[JsonSerializable(typeof(ImmutableArray<SubtaskInfo>))]
[JsonSerializable(typeof(ImmutableArray<OperationInfo>))]
[JsonSerializable(typeof(ImmutableArray<JournalEntry>))]
[JsonSerializable(typeof(ImmutableArray<LockInfo>))]
[JsonSerializable(typeof(ImmutableArray<ChangefeedInfo>))]
[JsonSerializable(typeof(SourceInfo))]
[JsonSerializable(typeof(ChangefeedInfo))]
[JsonSerializable(typeof(TaskDetail))]
[JsonSerializable(typeof(TaskTables))]
internal sealed partial class ModuleJson : JsonSerializerContext;
