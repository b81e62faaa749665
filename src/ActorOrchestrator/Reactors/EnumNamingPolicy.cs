using System.Text.Json;

namespace ActorOrchestrator.Reactors;

/// <summary>Names the members of enums in the JSON that processes exchange: in camel case, and as they were released.
/// </summary>
/// <remarks>The HTTP API has released <see cref="ReactorScope.Unfenced"/> as <c>standalone</c>, and release 0.6.0 sends
/// <c>Standalone</c> over Akka.Remote. A policy reads both, whereas a name in an attribute is case-sensitive.</remarks>
internal sealed class EnumNamingPolicy : JsonNamingPolicy
{
    public static EnumNamingPolicy Instance { get; } = new();

    public override string ConvertName(string name) =>
        name is nameof(ReactorScope.Unfenced) ? "standalone" : CamelCase.ConvertName(name);
}
