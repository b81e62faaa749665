using ActorOrchestrator.ChangeCapture.Mapping;

namespace ActorOrchestrator.ChangeCapture.Handlers;

/// <summary>The labels by which replicas show which columns their actors read. During a deploy, the actor that gets a
/// change can have another version than the feed that sends it. Pure.</summary>
internal static class ActorVersions
{
    public static string LabelOf(string feed, ActorRoute route) => PrefixOf(feed, route) + string.Join(
        ',',
        MappedType.Of(route.Row).Members.Where(member => !member.IsIgnored)
            .Select(member => Names.Normalize(member.Column)).Order(StringComparer.Ordinal));

    public static bool IsOf(string feed, string label) => label.StartsWith($"{feed}|", StringComparison.Ordinal);

    /// <summary>The normalized names that each other version of a route reads.</summary>
    public static string[][] OthersOf(string feed, Route route, IEnumerable<string> labels)
    {
        if (route is not ActorRoute actors)
        {
            return [];
        }

        string prefix = PrefixOf(feed, actors);
        return
        [
            .. labels.Except([LabelOf(feed, actors)], StringComparer.Ordinal)
                .Where(label => label.StartsWith(prefix, StringComparison.Ordinal))
                .Select(label => label[prefix.Length..].Split(',')),
        ];
    }

    private static string PrefixOf(string feed, ActorRoute route) =>
        $"{feed}|{route.Tables.ToString().ToLowerInvariant()}|{route.Name}|";
}
