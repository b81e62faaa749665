using System.Text.Json.Serialization;

namespace ActorOrchestrator;

/// <summary>What a member publishes about itself, in its member key and in its place in the election.</summary>
/// <param name="Id">Its name.</param>
/// <param name="Address">The address at which others reach it; empty if it has none.</param>
/// <param name="Version">The version of the program.</param>
/// <param name="Incarnation">New for each session.</param>
/// <param name="StartedAt">When the session began, by the member's own clock.</param>
public sealed record MemberInfo(
    [property: JsonPropertyName("id")] string Id,
    [property: JsonPropertyName("addr")] string Address,
    [property: JsonPropertyName("version")] string Version,
    [property: JsonPropertyName("incarnation")] string Incarnation,
    [property: JsonPropertyName("started")] DateTimeOffset StartedAt)
{
    /// <summary>The address of its actor system, such as <c>akka.tcp://shop@host:4053</c>; null without Akka.Remote.
    /// </summary>
    [JsonPropertyName("akka")]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? ActorAddress { get; init; }
}

/// <summary>A member that is registered.</summary>
/// <param name="Info">What it publishes about itself.</param>
/// <param name="CreateRevision">When it registered: its identity.</param>
/// <param name="IsLeaving">
/// Whether its key has just disappeared. The member counts as gone once the tree drops it.
/// </param>
public sealed record RegisteredMember(MemberInfo Info, long CreateRevision, bool IsLeaving)
{
    /// <summary>Its name.</summary>
    public string Id => Info.Id;
}

/// <summary>The contracts of JSON of this project.</summary>
[JsonSerializable(typeof(MemberInfo))]
internal sealed partial class MemberJson : JsonSerializerContext;
