using System.Collections.Frozen;
using System.Diagnostics;
using System.Runtime.InteropServices;
using System.Text.Json;
using System.Text.Json.Serialization;
using Google.Protobuf;
using static ActorOrchestrator.OrchestratorProtocol;

namespace ActorOrchestrator.Cluster.Owning;

/// <summary>Which messages may travel between nodes, and their JSON. Unknown fields are ignored, so nodes of two
/// versions understand each other. Pure.</summary>
internal static class OwnerCodec
{
    private static readonly FrozenDictionary<string, Type> Kinds = new[]
    {
        typeof(GetStatus), typeof(GetLeader), typeof(Explain), typeof(TickNow), typeof(PackedInput), typeof(Resign),
        typeof(PauseTicks), typeof(ResumeTicks), typeof(Resync), typeof(GetQuarantine), typeof(ReleaseQuarantine),
        typeof(OrchestratorStatus), typeof(LeaderIs), typeof(NoLeader), typeof(Explanation), typeof(TickStarted),
        typeof(TickDeferred), typeof(InputAccepted), typeof(InputOutcomeUnknown), typeof(Resigned),
        typeof(ResignedByExpiry), typeof(Paused), typeof(Resumed), typeof(Resynced), typeof(QuarantineIs),
        typeof(Released), typeof(Refused),
    }.ToFrozenDictionary(type => type.Name, StringComparer.Ordinal);

    private static readonly JsonSerializerOptions Json = new()
    {
        Converters = { new KeyConverter(), new TraceConverter(), new JsonStringEnumConverter(new ReleasedNames()) },
        IgnoreReadOnlyProperties = true,
    };

    /// <summary>Why a message cannot go to a leader, with what to do instead; null if it can.</summary>
    public static string? WhyLocal(object message) => message switch
    {
        GetStatus or GetLeader or Explain or TickNow or SendInput or Resign or PauseTicks or ResumeTicks or Resync
            or GetQuarantine or ReleaseQuarantine => null,
        Submit => "Submit holds functions, which cannot be serialized. Send an input that the reactor acts on, or use "
            + "PutAsync, UpdateAsync and DeleteAsync of this node's IOrchestrator.",
        GetSnapshot or Subscribe or Unsubscribe or ReadyForSnapshot =>
            "Snapshots stay in their process. Read the keys with Snapshot.ReadAsync.",
        Evict or CancelEvict or Drain =>
            $"{message.GetType().Name} is specific to one member. Send it to the orchestrator of that member.",
        _ => $"{message.GetType().Name} is not a command of an orchestrator. Wrap it: new SendInput(message).",
    };

    public static bool OnlyReads(object command) => command is GetStatus or GetLeader or Explain or GetQuarantine;

    /// <summary>Whether <see cref="Refused"/> is among the replies of a message.</summary>
    public static bool CanBeRefused(object message) => message is GetLeader or ITreeCommand;

    public static OwnerEnvelope Encode(object message) => new(
        0,
        message.GetType().Name,
        ImmutableCollectionsMarshal.AsImmutableArray(JsonSerializer.SerializeToUtf8Bytes(message, Json)));

    /// <exception cref="JsonException">This version does not know the message.</exception>
    public static object Decode(OwnerEnvelope envelope) =>
        (Kinds.GetValueOrDefault(envelope.Kind is OwnerEnvelope.Unknown ? nameof(Refused) : envelope.Kind) is { } type
            ? JsonSerializer.Deserialize(envelope.Body.AsSpan(), type, Json)
            : null)
        ?? throw new JsonException($"This version does not know the message {envelope.Kind}.");

    // A node of release 0.6.0 cannot read a status that has a scope of another name.
    private sealed class ReleasedNames : JsonNamingPolicy
    {
        public override string ConvertName(string name) => name is nameof(ReactorScope.Unfenced) ? "Standalone" : name;
    }

    private sealed class KeyConverter : JsonConverter<EtcdKey>
    {
        public override EtcdKey Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
            new(ByteString.CopyFrom(reader.GetBytesFromBase64()));

        public override void Write(Utf8JsonWriter writer, EtcdKey value, JsonSerializerOptions options) =>
            writer.WriteBase64StringValue(value.Bytes.Span);
    }

    /// <summary>As the header <c>traceparent</c>; empty for no trace.</summary>
    private sealed class TraceConverter : JsonConverter<ActivityContext>
    {
        public override ActivityContext Read(
            ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
            ActivityContext.TryParse(reader.GetString(), null, isRemote: true, out ActivityContext trace)
                ? trace
                : default;

        public override void Write(Utf8JsonWriter writer, ActivityContext value, JsonSerializerOptions options) =>
            writer.WriteStringValue(
                value == default ? "" : $"00-{value.TraceId}-{value.SpanId}-{(int)value.TraceFlags:x2}");
    }
}

/// <summary>A <see cref="SendInput"/> whose payload Akka's serializer for its type has written.</summary>
internal sealed record PackedInput(
    int Serializer, string Manifest, byte[] Bytes, string? Reactor, ActivityContext Trace);
