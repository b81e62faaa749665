using System.Text.RegularExpressions;
using ActorOrchestrator.ChangeCapture.Connect;
using ActorOrchestrator.ChangeCapture.Files;

namespace ActorOrchestrator.ChangeCapture.Changes;

/// <summary>Finds the rules that should withhold data and cannot. A misspelled or overridden one would send that data,
/// so each is an error. Only a wildcard may match nothing. Pure.</summary>
internal static class WithholdingCheck
{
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

    /// <param name="all">The tables of the source, also those that the feed leaves out.</param>
    public static IEnumerable<Finding> OfTables(FeedSpec spec, ImmutableArray<QualifiedName> all)
    {
        foreach (TableRule rule in spec.Filter.Rules.Where(rule => rule is { IsNot: true, IsComplement: false }))
        {
            QualifiedName[] matched = [.. all.Where(rule.Matches)];
            if (matched is [var first, ..] && Array.TrueForAll(matched, spec.Filter.Passes))
            {
                yield return Error(
                    $"The rule {rule} of tables has no effect: a later rule sends {first.Schema}.{first.Table}. Move "
                    + "the exclusion to the end.");
            }
            else if (NamesWhatIsMissing(rule, all))
            {
                yield return Missing($"The rule {rule} of tables", rule);
            }
        }

        foreach (RowRule rule in spec.Rules.Where(rule => rule.Where is not null || !rule.Operations.IsEmpty))
        {
            if (NamesWhatIsMissing(rule.Table, all))
            {
                yield return Missing($"The rule for {rule.Table}", rule.Table);
            }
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
                   $"No column matches {JavaPattern.TextOf(pattern)} of debezium. It has to match all of "
                   + "schema.table.column. For a column that is added later, end it with a wildcard such as .*");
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

    private static bool Covers(TableRule later, TableRule exclusion)
    {
        bool isPlain = later is { IsNot: false, Pattern: null, IsOfDatabases: false };
        return isPlain && Includes(later.Schema, exclusion.Schema) && Includes(later.Table, exclusion.Table);

        // A star in the outer pattern also stands for the wildcards of the inner one, but ? and [a-z] do not.
        static bool Includes(NamePart outer, NamePart inner) => inner.Glob is null
            ? outer.Matches(inner.Text)
            : outer.Glob is not null && !outer.Text.AsSpan().ContainsAny('?', '[') && outer.Matches(inner.Text);
    }

    private static Finding Missing(string subject, TableRule rule)
    {
        string name = rule.Table.Glob is null ? rule.Table.Text : rule.Schema.Text;
        return Error(
            $"{subject} matches no table that the account can see, so it withholds nothing. Correct it. For a table "
            + $"that is hidden or is created later, write its name with a wildcard, such as {name[..^1]}[{name[^1]}].");
    }

    private static Finding Error(string reason) => new("AO-CAP-8205", reason) { IsUnmatchedRule = true };
}
