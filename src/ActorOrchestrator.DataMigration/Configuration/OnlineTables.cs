using System.Text.RegularExpressions;

namespace ActorOrchestrator.DataMigration.Configuration;

/// <summary>Knows the tables of gh-ost and pt-online-schema-change by their names.</summary>
/// <param name="settings">With the rules.</param>
internal sealed class OnlineTables(SubtaskSettings settings)
{
    private readonly ImmutableArray<Regex> _ghosts = Read(settings.ShadowTableRules);
    private readonly ImmutableArray<Regex> _trash = Read(settings.TrashTableRules);

    public bool IsOn => settings.OnlineDdl;

    /// <summary>The table that a ghost table is to replace; null for any other.</summary>
    public TableName? RealOf(TableName ghost) =>
        _ghosts.Select(rule => rule.Match(ghost.Table)).FirstOrDefault(match => match.Success) is { } found
            ? ghost with { Table = found.Groups[1].Value }
            : null;

    /// <summary>Whether it has the name of a ghost or a trash table.</summary>
    public bool IsOfTool(TableName table) =>
        table.Table is not "" && _ghosts.Concat(_trash).Any(rule => rule.IsMatch(table.Table));

    private static ImmutableArray<Regex> Read(ImmutableArray<string> rules) =>
        [.. rules.Select(rule => new Regex(rule, RegexOptions.CultureInvariant, Limits.OnlineRuleTime))];
}
