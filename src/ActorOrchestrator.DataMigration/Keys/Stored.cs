using System.Text.Json;
using System.Text.Json.Serialization;

namespace ActorOrchestrator.DataMigration;

/// <summary>A value in the store. Fields that a newer program has added are kept when it is written again
/// (K5).</summary>
public abstract record Stored
{
    /// <summary>The newest form of values that this program understands.</summary>
    internal const int Newest = 1;

    /// <summary>The form of the value.</summary>
    [JsonPropertyName("v")]
    [JsonInclude]
    internal int Form { get; init; } = Newest;

    /// <summary>The newest form of this type, if it has more than the others.</summary>
    internal virtual int NewestForm => Newest;

    /// <summary>What this program does not know.</summary>
    [JsonExtensionData]
    [JsonInclude]
    internal IDictionary<string, JsonElement>? Unknown { get; set; }
}
