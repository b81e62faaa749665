using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace ActorOrchestrator.Api.Keys;

/// <summary>A JSON converter that only calls the serializer with another contract, so its JSON can be checked.
/// </summary>
internal interface IDelegatingConverter
{
    JsonTypeInfo GetContract(Type type, JsonSerializerOptions options);
}
