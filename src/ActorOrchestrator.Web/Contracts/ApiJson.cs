using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;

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
        typeof(WordConverter<HealthState>), typeof(WordConverter<StoreRole>), typeof(WordConverter<JobState>),
        typeof(WordConverter<InboxEntryState>), typeof(WordConverter<SchedulePhase>),
        typeof(WordConverter<ScheduleRunOutcome>),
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
[JsonSerializable(typeof(ImmutableArray<Alert>))]
[JsonSerializable(typeof(JobList))]
[JsonSerializable(typeof(JobDetail))]
[JsonSerializable(typeof(InboxInfo))]
[JsonSerializable(typeof(ImmutableArray<EntityKindInfo>))]
[JsonSerializable(typeof(ImmutableArray<EntityExample>))]
[JsonSerializable(typeof(EntityPage))]
[JsonSerializable(typeof(EntityDetail))]
[JsonSerializable(typeof(ImmutableArray<ScheduleInfo>))]
[JsonSerializable(typeof(Jobs.FailureHistory))]
[JsonSerializable(typeof(StoreInfo))]
[JsonSerializable(typeof(KeyList))]
[JsonSerializable(typeof(KeyHistory))]
[JsonSerializable(typeof(AoError))]
internal sealed partial class ApiJson : JsonSerializerContext
{
    /// <summary>The contract of one of these types, or of a module's type.</summary>
    public static JsonTypeInfo ContractOf(Type type, IEnumerable<IWebModule> modules) =>
        modules.Select(module => module.Json).Prepend(Default).Select(json => json.GetTypeInfo(type))
            .FirstOrDefault(contract => contract is not null)
        ?? throw new ArgumentException($"{type} is neither in {nameof(ApiJson)} nor in a module.", nameof(type));
}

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
internal sealed class WordConverter<T>() : JsonStringEnumConverter<T>(WordNamingPolicy.Instance)
    where T : struct, Enum;
