using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace ActorOrchestrator.Keys.Json;

/// <summary>A JSON converter that only calls the serializer with another contract, so its JSON can be checked.
/// </summary>
internal interface IDelegatingConverter
{
    JsonTypeInfo GetContract(Type type, JsonSerializerOptions options);
}
