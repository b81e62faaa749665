using System.Text.Json;
using System.Text.Json.Serialization;
using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Configuration.Secrets;

namespace ActorOrchestrator.DataMigration.Keys;

/// <summary>The contracts of all values in the store: JSON with names in kebab case.</summary>
[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.KebabCaseLower,
    Converters = [typeof(StoredSecretJson)],
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull)]
[JsonSerializable(typeof(WorkerRecord))]
[JsonSerializable(typeof(AliveRecord))]
[JsonSerializable(typeof(PlanRecord))]
[JsonSerializable(typeof(HealthRecord))]
[JsonSerializable(typeof(SourceConfig))]
[JsonSerializable(typeof(PlaceRecord))]
[JsonSerializable(typeof(BoundRecord))]
[JsonSerializable(typeof(LastBoundRecord))]
[JsonSerializable(typeof(ServingRecord))]
[JsonSerializable(typeof(RelayRecord))]
[JsonSerializable(typeof(StageRecord))]
[JsonSerializable(typeof(TaskRecord))]
[JsonSerializable(typeof(SubtaskConfig))]
[JsonSerializable(typeof(ReportRecord))]
[JsonSerializable(typeof(FailureRecord))]
[JsonSerializable(typeof(ProgressRecord))]
[JsonSerializable(typeof(VerifyRecord))]
[JsonSerializable(typeof(CopyRecord))]
[JsonSerializable(typeof(LoadRecord))]
[JsonSerializable(typeof(StatementRecord))]
[JsonSerializable(typeof(CopyOrderRecord))]
[JsonSerializable(typeof(ForcedSchemaRecord))]
[JsonSerializable(typeof(ShardSourceRecord))]
[JsonSerializable(typeof(ShardTableRecord))]
[JsonSerializable(typeof(MembershipRecord))]
[JsonSerializable(typeof(PessimistInfo))]
[JsonSerializable(typeof(PessimistOperation))]
[JsonSerializable(typeof(OptimistInfo))]
[JsonSerializable(typeof(OptimistOperation))]
[JsonSerializable(typeof(DroppedColumnRecord))]
[JsonSerializable(typeof(OperationRecord))]
[JsonSerializable(typeof(JournalRecord))]
[JsonSerializable(typeof(CommandRecord))]
internal sealed partial class DmJson : JsonSerializerContext;
