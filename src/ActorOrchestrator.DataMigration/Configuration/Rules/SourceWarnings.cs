using System.Text.Json;

namespace ActorOrchestrator.DataMigration.Configuration.Rules;

/// <summary>Finds what a source says in vain today.</summary>
internal static class SourceWarnings
{
    /// <summary>A sentence for each, with its code.</summary>
    /// <param name="source">Without errors.</param>
    public static ImmutableArray<string> Of(SourceConfig source)
    {
        if (source.Flavor is not Flavors.EventLog)
        {
            return
            [
                $"AO-CFG-4126  Nothing can read {source.SourceId} yet: it has flavor {source.Flavor}, and takes the "
                + $"place of another source on its worker. The only supported flavor is {Flavors.EventLog}.",
            ];
        }

        string[] fields =
        [
            .. NamesOf(source.Unknown, ""), .. NamesOf(source.From.Unknown, "from."),
        ];
        return fields is [] ? [] : [$"AO-CFG-4129  No effect on an event log: {string.Join(", ", fields)}."];
    }

    private static IEnumerable<string> NamesOf(IDictionary<string, JsonElement>? fields, string above) =>
        (fields ?? ImmutableSortedDictionary<string, JsonElement>.Empty)
            .Where(field => field.Value.ValueKind is not JsonValueKind.False && field.Value.ToString() is not "")
            .Select(field => above + field.Key).Order(StringComparer.Ordinal);
}
