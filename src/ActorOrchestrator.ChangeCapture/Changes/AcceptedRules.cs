using System.IO.Hashing;
using System.Text;
using System.Text.RegularExpressions;
using ActorOrchestrator.ChangeCapture.Files;
using ActorOrchestrator.ChangeCapture.Keys;

namespace ActorOrchestrator.ChangeCapture.Changes;

/// <summary>Tells a misspelled rule from one whose table or column is gone. Pure.</summary>
/// <remarks>Both match nothing on the server. But a feed follows what an earlier rule withholds through renames and
/// drops, whereas a new rule that matches nothing lets its data through. So the status lists the rules that have passed
/// a check, and a changed file is checked before it sends anything.</remarks>
internal static class AcceptedRules
{
    /// <summary>The ids of the rules that withhold data.</summary>
    public static ImmutableArray<string> Of(FeedSpec spec)
    {
        ColumnRule[] required = [.. spec.Columns.Where(rule => !rule.IsOptional)];
        string[] ids =
        [
            .. spec.Filter.Rules.Where(rule => rule.IsNot).Select(IdOf),
            .. spec.Rules.Where(rule => rule.Withholds).Select(IdOf),
            .. required.Select(rule => IdOf(rule, column: null)),
            .. required.SelectMany(rule => rule.Names.Select(column => IdOf(rule, column))),
            .. spec.Debezium?.Columns.Concealing.Select(IdOf) ?? [],
        ];

        // Any other rule may override one of them.
        string others = string.Join('\0', [.. spec.Tables, .. spec.Rules.Select(IdOf)]);
        return ids is [] ? [] : [.. ids, Digest(others)];
    }

    /// <summary>A feed that release 0.5.0 has started has no list, and keeps the rules that it runs with.</summary>
    public static bool NeedCheck(StatusRecord status, ImmutableArray<string> rules)
    {
        if (status.Checkpoint.Position is null)
        {
            return !rules.IsEmpty;
        }

        return !rules.IsEmpty && status.AcceptedRules is { } accepted
            && !accepted.SequenceEqual(rules, StringComparer.Ordinal);
    }

    public static bool Refuse(StatusRecord status, Finding finding)
    {
        if (finding.UnmatchedRule is not { } id || status.Checkpoint.Position is null)
        {
            return finding.IsUnmatchedRule;
        }

        // A feed that is behind asks for rules for the names that it has met in the log, which may be gone by now.
        IEnumerable<string> wanted =
            from mark in status.Checkpoint.Lineage?.Marks ?? []
            where mark.Kind is MarkKind.Protected or MarkKind.Former
            from column in (string?[])[null, mark.Column]
            select IdOf(mark.Table, column);
        return !wanted.Concat(status.AcceptedRules ?? []).Contains(id, StringComparer.Ordinal);
    }

    public static string IdOf(TableRule exclusion) => Digest($"tables\0{exclusion}");

    public static string IdOf(RowRule rule) => Digest($"rules\0{rule.Table}\0{rule.Effect}");

    /// <param name="column">Null for the rule's table.</param>
    public static string IdOf(ColumnRule rule, string? column) => IdOf($"{rule.Table}", column);

    public static string IdOf(Regex pattern) => Digest($"debezium\0{pattern}");

    private static string IdOf(string table, string? column) => Digest($"columns\0{table}\0{column}");

    private static string Digest(string text) => Convert.ToHexStringLower(XxHash64.Hash(Encoding.UTF8.GetBytes(text)));
}
