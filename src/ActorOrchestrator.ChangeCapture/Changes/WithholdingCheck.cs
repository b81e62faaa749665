using System.Text.RegularExpressions;
using ActorOrchestrator.ChangeCapture.Connect;
using ActorOrchestrator.ChangeCapture.Files;

namespace ActorOrchestrator.ChangeCapture.Changes;

/// <summary>Finds the rules that should withhold data and cannot. A misspelled or overridden one would send that data,
/// so each is an error. Only a wildcard may match nothing. Pure.</summary>
internal static class WithholdingCheck
{
    // No rule has this id, so an overridden rule is refused although it was accepted before.
    private const string Overridden = "overridden";

    /// <summary>Finds an exclusion that a later rule takes back as a whole, whichever tables exist.</summary>
    /// <returns>What is wrong; null for nothing.</returns>
    public static string? FindOverridden(IReadOnlyList<TableRule> rules)
    {
        for (int at = 0; at < rules.Count; at++)
        {
            TableRule exclusion = rules[at];
            if (exclusion.IsNot && rules.Skip(at + 1).FirstOrDefault(later => Covers(later, exclusion)) is { } later)
            {
                return $"{exclusion} has no effect, because the last rule that matches decides, and {later} follows "
                    + "it. Move the exclusion to the end.";
            }
        }

        return null;
    }

    /// <summary>Finds a where or operations that a later rule replaces as a whole, whichever tables exist.</summary>
    /// <returns>What is wrong; null for nothing.</returns>
    public static string? FindOverridden(IReadOnlyList<RowRule> rules) => FindOverridden(
        rules,
        (later, rule) => rule.IsOneTable ? later.Matches(new(rule.Schema.Text, rule.Table.Text)) : Covers(later, rule));

    /// <param name="all">The tables of the source, also those that the feed leaves out.</param>
    public static IEnumerable<Finding> OfTables(FeedSpec spec, ImmutableArray<QualifiedName> all)
    {
        foreach (TableRule rule in spec.Filter.Rules.Where(rule => rule is { IsNot: true, IsComplement: false }))
        {
            QualifiedName[] matched = [.. all.Where(rule.Matches)];
            if (matched is [var first, ..] && Array.TrueForAll(matched, spec.Filter.Passes))
            {
                yield return Error(
                    Overridden,
                    $"The rule {rule} of tables has no effect: a later rule sends {first.Schema}.{first.Table}. Move "
                    + "the exclusion to the end.");
            }
            else if (NamesWhatIsMissing(rule, all))
            {
                yield return Missing(AcceptedRules.IdOf(rule), $"The rule {rule} of tables", rule);
            }
        }

        foreach (RowRule rule in spec.Rules.Where(rule => rule.Withholds))
        {
            if (NamesWhatIsMissing(rule.Table, all))
            {
                yield return Missing(AcceptedRules.IdOf(rule), $"The rule for {rule.Table}", rule.Table);
            }
        }

        // Regular expressions can only be compared by what they match. A later rule that matches no more tables than
        // an earlier one may be the exception to a rule for tables that are created later.
        bool IsWider(TableRule later, TableRule rule) =>
            all.Any(rule.Matches) && all.Where(later.Matches).ToHashSet().IsProperSupersetOf(all.Where(rule.Matches));
        if (FindOverridden(spec.Rules, IsWider) is { } overridden)
        {
            yield return Error(Overridden, overridden);
        }
    }

    /// <summary>Debezium says nothing of a misspelled mask, and sends the column.</summary>
    /// <param name="tables">Those of the feed.</param>
    public static IEnumerable<Finding> OfColumns(ColumnSettings settings, IEnumerable<ChangeTable> tables)
    {
        string[] names = [.. tables.SelectMany(table => table.Columns.Select(column => $"{table}.{column.Name}"))];
        return from pattern in settings.Concealing
               where NamesColumn(pattern) && !names.Any(name => pattern.IsMatch(name))
               select Error(
                   AcceptedRules.IdOf(pattern),
                   $"No column matches {JavaPattern.TextOf(pattern)} of debezium. It has to match all of "
                   + "schema.table.column. For a column that is added later, end it with a wildcard such as .*");
    }

    /// <summary>For rows that move to another table. Exclusions match by name, so a wildcard would send those rows
    /// there. Only a rule with that very name shows that the user wants them.</summary>
    /// <exception cref="FeedException">AO-CAP-8205.</exception>
    public static void RequireNotExcluded(FeedSpec spec, QualifiedName from, QualifiedName to)
    {
        ImmutableArray<TableRule> rules = spec.Filter.Rules;
        bool isNamed = rules.Any(rule => rule is { IsNot: false, IsOneTable: true } && rule.Matches(to));
        if (isNamed || !spec.Filter.Passes(to) || TableFilter.IsShadow(from)
            || rules.LastOrDefault(rule => rule.Matches(from)) is not { IsNot: true, IsComplement: false } exclusion)
        {
            return;
        }

        var name = TableRule.Of(to);
        string advice = spec.Debezium is null
            ? $"To withhold them, add '!{name}' at the end of tables. To send them, add '{name}' instead."
            : $"To withhold them, exclude {name} in the connector's settings too. To send them, change the exclusion "
                + $"so that it no longer matches {TableRule.Of(from)}.";

        // The check refuses an exclusion without a wildcard that matches nothing.
        string cleanup = exclusion.IsOneTable
            ? $" If no table has the old name now, write its rule as '!{exclusion.Schema}.{AsWildcard(from.Table)}'."
            : "";
        throw new FeedException(
            "AO-CAP-8205",
            $"The rule {exclusion} excludes {TableRule.Of(from)}, but its rows have moved to {name}, which the feed "
            + $"would send. {advice}{cleanup} Then apply the file and resume the feed; nothing is lost.");
    }

    /// <summary>Whether the pattern ends with the plain name of a column.</summary>
    public static bool NamesColumn(Regex pattern) =>
        JavaPattern.TextOf(pattern).Split('.')[^1] is not "" and var last
        && last.All(letter => char.IsLetterOrDigit(letter) || letter is '_');

    /// <summary>Whether the rule has a schema or table without a wildcard that the source lacks.</summary>
    public static bool NamesWhatIsMissing(TableRule rule, ImmutableArray<QualifiedName> all)
    {
        if (rule.Pattern is not null || rule.IsOfDatabases || TableFilter.IsSystem(rule.Schema.Text))
        {
            return false;
        }

        return rule.Table.Glob is null
            ? !all.Any(rule.Matches)
            : rule.Schema.Glob is null && !all.Any(table => rule.Schema.Matches(table.Schema));
    }

    /// <param name="covers">Whether the first pattern has all tables of the second.</param>
    private static string? FindOverridden(IReadOnlyList<RowRule> rules, Func<TableRule, TableRule, bool> covers)
    {
        IEnumerable<string> overridden =
            from rule in rules.Index()
            from later in rules.Skip(rule.Index + 1)
            let field = FindRelaxedField(rule.Item, later)
            where field is not null && covers(later.Table, rule.Item.Table)
            select $"The {field} of the rule for {rule.Item.Table} has no effect, because the last rule that sets it "
                + $"decides, and the rule for {later.Table} follows. Put the general rule first, and write all that "
                + "applies to a table into its last rule.";
        return overridden.FirstOrDefault();
    }

    /// <returns>The field by which the later rule may send what the first withholds; null for none.</returns>
    private static string? FindRelaxedField(RowRule rule, RowRule later)
    {
        if (rule.Where is not null && later.Where?.Equals(rule.Where, StringComparison.Ordinal) is false)
        {
            return "where";
        }

        return !rule.Operations.IsEmpty && later.Operations.Except(rule.Operations).Any() ? "operations" : null;
    }

    private static bool Covers(TableRule later, TableRule exclusion)
    {
        bool isPlain = later is { IsNot: false, Pattern: null, IsOfDatabases: false };
        return isPlain && Includes(later.Schema, exclusion.Schema) && Includes(later.Table, exclusion.Table);

        // A star in the outer pattern also stands for the wildcards of the inner one, but ? and [a-z] do not.
        static bool Includes(NamePart outer, NamePart inner) => inner.Glob is null
            ? outer.Matches(inner.Text)
            : outer.Glob is not null && !outer.Text.AsSpan().ContainsAny('?', '[') && outer.Matches(inner.Text);
    }

    private static Finding Missing(string id, string subject, TableRule rule)
    {
        string name = rule.Table.Glob is null ? rule.Table.Text : rule.Schema.Text;
        return Error(
            id,
            $"{subject} matches no table that the account can see, so it withholds nothing. Correct it. For a table "
            + $"that is hidden or is created later, write its name with a wildcard, such as {AsWildcard(name)}.");
    }

    private static string AsWildcard(string name) => $"{name[..^1]}[{name[^1]}]";

    private static Finding Error(string id, string reason) => new("AO-CAP-8205", reason) { UnmatchedRule = id };
}
