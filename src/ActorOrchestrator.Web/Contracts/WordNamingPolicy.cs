using System.Text.Json;

namespace ActorOrchestrator.Dashboard.Contracts;

/// <summary>Names the members of enums in camel case. A word that the API has released stays when its member is
/// renamed, because scripts and the members of the last release read it.</summary>
internal sealed class WordNamingPolicy : JsonNamingPolicy
{
    public static WordNamingPolicy Instance { get; } = new();

    public override string ConvertName(string name) =>
        name is nameof(ReactorScope.Unfenced) ? "standalone" : CamelCase.ConvertName(name);
}
