using System.Text.Json;
using System.Text.Json.Serialization;
using ActorOrchestrator.ChangeCapture;
using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.Commands;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Scheduling;
using ActorOrchestrator.DataMigration.ShardDdl.Optimism;

namespace ActorOrchestrator.Dashboard.Contracts;

/// <summary>What the API speaks, whatever the host's JSON options are: names in camel case, durations in seconds,
/// times in UTC.</summary>
[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    Converters =
    [
        typeof(SecondsConverter), typeof(WordConverter<OrchestratorPhase>), typeof(WordConverter<TreePhase>),
        typeof(WordConverter<ReactorScope>), typeof(WordConverter<WaitReason>), typeof(WordConverter<TenureEnding>),
        typeof(WordConverter<Severity>), typeof(WordConverter<Area>),
        typeof(WordConverter<SourceState>), typeof(WordConverter<Stage>), typeof(WordConverter<WorkerStage>),
        typeof(WordConverter<HealthState>), typeof(WordConverter<Verdict>),
        typeof(WordConverter<TaskState>), typeof(WordConverter<TaskMode>), typeof(WordConverter<ShardMode>),
        typeof(WordConverter<OperationState>), typeof(WordConverter<StepState>), typeof(WordConverter<CellMark>),
        typeof(WordConverter<StoreRole>), typeof(WordConverter<FeedState>), typeof(WordConverter<JobState>),
    ])]
[JsonSerializable(typeof(NodeStatus))]
[JsonSerializable(typeof(NodeLeader))]
[JsonSerializable(typeof(NodeAnswer))]
[JsonSerializable(typeof(NodeProblem))]
[JsonSerializable(typeof(NodeEvent))]
[JsonSerializable(typeof(ImmutableArray<NodeMember>))]
[JsonSerializable(typeof(ImmutableArray<NodeExplanation>))]
[JsonSerializable(typeof(ImmutableArray<NodeQuarantine>))]
[JsonSerializable(typeof(ImmutableArray<TreeStatus>))]
[JsonSerializable(typeof(ImmutableArray<NodeEvent>))]
[JsonSerializable(typeof(ClusterInfo))]
[JsonSerializable(typeof(ImmutableArray<Tenure>))]
[JsonSerializable(typeof(ImmutableArray<Sample>))]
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
[JsonSerializable(typeof(ImmutableArray<Alert>))]
[JsonSerializable(typeof(SourceInfo))]
[JsonSerializable(typeof(ChangefeedInfo))]
[JsonSerializable(typeof(TaskDetail))]
[JsonSerializable(typeof(TaskTables))]
[JsonSerializable(typeof(JobList))]
[JsonSerializable(typeof(JobDetail))]
[JsonSerializable(typeof(Deciding.Jobs.FailureHistory))]
[JsonSerializable(typeof(StoreInfo))]
[JsonSerializable(typeof(KeyList))]
[JsonSerializable(typeof(KeyHistory))]
[JsonSerializable(typeof(AoError))]
internal sealed partial class ApiJson : JsonSerializerContext;

/// <summary>Durations as seconds, as everywhere in the API.</summary>
internal sealed class SecondsConverter : JsonConverter<TimeSpan>
{
    /// <inheritdoc/>
    public override TimeSpan Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
        TimeSpan.FromSeconds(reader.GetDouble());

    /// <inheritdoc/>
    public override void Write(Utf8JsonWriter writer, TimeSpan value, JsonSerializerOptions options) =>
        writer.WriteNumberValue(Math.Round(value.TotalSeconds, 6));
}

/// <summary>What is one of several is a word.</summary>
internal sealed class WordConverter<T>() : JsonStringEnumConverter<T>(JsonNamingPolicy.CamelCase)
    where T : struct, Enum;
