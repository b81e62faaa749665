using System.Text.RegularExpressions;

namespace ActorOrchestrator.DataMigration.Configuration;

/// <summary>The columns that routes add to rows, to say which shard they are from.</summary>
internal static class ShardColumns
{
    /// <summary>Those of a rule, each with the word for it in a file: table, schema or source.</summary>
    public static IEnumerable<(string Of, NameColumn Column)> Of(RouteRule rule) =>
        from one in new[]
        {
            (Of: "table", Column: rule.ExtractTable), (Of: "schema", Column: rule.ExtractSchema),
            (Of: "source", Column: rule.ExtractSource),
        }
        where one.Column is not null
        select (one.Of, one.Column);

    /// <summary>What the rows of an upstream table get; the names are in lower case.</summary>
    public static ImmutableArray<(string Name, string Value)> Of(SubtaskConfig config, TableName table) =>
    [
        .. config.Routes.Where(rule => Of(rule).Any() && new TableRoute(rule, config.Matching).Matches(table))
            .OrderBy(rule => rule.TablePattern is "")
            .SelectMany(Of)
            .Select(one => (Name: one.Column.TargetColumn.ToLowerInvariant(), Value: Extract(one.Column, one.Of switch
            {
                "table" => table.Table,
                "schema" => table.Schema,
                _ => config.Source,
            })))
            .DistinctBy(column => column.Name, StringComparer.Ordinal),
    ];

    /// <exception cref="ArgumentException">It cannot be read.</exception>
    public static Regex Expression(string pattern) =>
        new(pattern, RegexOptions.CultureInvariant | RegexOptions.NonBacktracking);

    private static string Extract(NameColumn column, string name) =>
        string.Concat(Expression(column.Regexp).Match(name).Groups.Values.Skip(1).Select(group => group.Value));
}
