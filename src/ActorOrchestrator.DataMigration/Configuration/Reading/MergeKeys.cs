using YamlDotNet.Core;
using YamlDotNet.RepresentationModel;

namespace ActorOrchestrator.DataMigration.Configuration.Reading;

/// <summary><c>&lt;&lt;: *other</c> of YAML 1.1, which DM reads.</summary>
internal static class MergeKeys
{
    /// <summary>A mapping's own fields, then those that it takes from others; the first of a name counts.</summary>
    /// <param name="node">Of a document whose size was checked, aliases included.</param>
    public static IEnumerable<KeyValuePair<YamlNode, YamlNode>> FieldsOf(YamlMappingNode node) => node.Children
        .Where(field => Merged(field) is [])
        .Concat(node.Children.SelectMany(Merged).SelectMany(FieldsOf))
        .DistinctBy(field => field.Key.ToString(), StringComparer.Ordinal);

    private static YamlMappingNode[] Merged(KeyValuePair<YamlNode, YamlNode> field) => field switch
    {
        { Key: not YamlScalarNode { Value: "<<", Style: ScalarStyle.Plain } } => [],
        { Value: YamlMappingNode one } => [one],
        { Value: YamlSequenceNode all } when all.All(one => one is YamlMappingNode) => [.. all.Cast<YamlMappingNode>()],
        _ => [],
    };
}
