using System.Text.RegularExpressions;
using ActorOrchestrator.ChangeCapture.Connect;
using ActorOrchestrator.ChangeCapture.Files;
using ActorOrchestrator.ChangeCapture.Messages;

namespace ActorOrchestrator.ChangeCapture.Changes;

/// <summary>Finds where a feed does not fit the tables that its source has now. Pure.</summary>
internal static class TableCheck
{
    public static IEnumerable<Finding> Of(FeedSpec spec, ImmutableArray<ChangeTable> tables)
    {
        var rules = new RowRules(spec);
        return
        [
            .. tables.Select(table => Misfit(spec, rules, table)).OfType<Finding>().OrderBy(one => one.IsWarning)
                .Take(Limits.Notes),
            .. spec.Columns.SelectMany(rule => tables.IsEmpty ? [] : Misspelled(rule, tables)),
            .. spec.Debezium is { } debezium && !tables.IsEmpty
                ? WithholdingCheck.OfColumns(debezium.Columns, tables).Concat(Idle(debezium, tables))
                : [],
        ];
    }

    /// <summary>A misspelled rule leaves a table behind. <see cref="WithholdingCheck"/> has those that send one.
    /// </summary>
    /// <param name="spec">The feed.</param>
    /// <param name="all">The tables of the source, also those that the feed leaves out.</param>
    public static IEnumerable<Finding> Unmatched(FeedSpec spec, ImmutableArray<QualifiedName> all)
    {
        QualifiedName[] tables = [.. all.Where(table => !TableFilter.IsSystem(table.Schema))];
        IEnumerable<string> idle = spec.Filter.Rules
            .Where(rule => !rule.IsComplement && !tables.Any(rule.Matches))
            .Where(rule => !rule.IsNot || !WithholdingCheck.NamesWhatIsMissing(rule, all))
            .Select(rule => $"The rule {rule} of tables matches no table that the account can see"
                + (rule.IsNot ? ", so it leaves nothing out." : "."));

        // Once the feed has a table, such a column rule is an error.
        IEnumerable<string> early = tables.Any(spec.Filter.Passes) ? []
            : spec.Columns.Select(rule => $"The column rule for {rule.Table} matches no table of the feed.");
        IEnumerable<string> unused = spec.Rules
            .Where(rule => !tables.Any(table => spec.Filter.Passes(table) && rule.Table.Matches(table)))
            .Select(rule => $"The rule for {rule.Table} matches no table of the feed.");
        return idle.Concat(early).Concat(unused)
            .Select(reason => new Finding("AO-CAP-8125", reason) { IsWarning = true });
    }

    /// <summary>For a table that cannot be read in chunks.</summary>
    public static Finding OneQuery(ChangeTable table) =>
        new(
            "AO-CAP-8204",
            $"{table.Schema}.{table.Name} has "
            + (table.Key.IsEmpty ? "no primary key" : "a CHAR with a NO PAD collation in its key")
            + ", so its snapshot is one query: changes and DDLs wait for it, it starts over after a failure, and a row "
            + "that is written meanwhile may be sent twice.")
        {
            IsWarning = true,
        };

    private static IEnumerable<Finding> Idle(DebeziumSpec spec, ImmutableArray<ChangeTable> tables)
    {
        ColumnSettings columns = spec.Columns;
        string[] names = [.. tables.SelectMany(table => table.Columns.Select(column => $"{table}.{column.Name}"))];
        IEnumerable<Regex> patterns =
        [
            .. columns.Included,
            .. columns.Concealing.Where(pattern => !WithholdingCheck.NamesColumn(pattern)),
            .. spec.KeyColumns,
        ];
        IEnumerable<string> idle = patterns
            .Where(pattern => !names.Any(name => pattern.IsMatch(name)))
            .Select(pattern => $"No column matches {JavaPattern.TextOf(pattern)} of debezium. "
                + "It has to match all of schema.table.column.");
        IEnumerable<string> empty = tables
            .Where(table => !table.Columns.Any(one => columns.Sends($"{table}.{one.Name}")))
            .Select(table => $"The column include and exclude lists remove every column of {table}.");
        return idle.Concat(empty).Take(Limits.Notes)
            .Select(reason => new Finding("AO-CAP-8125", reason) { IsWarning = true });
    }

    /// <exception cref="FeedException">A transform that takes its rows needs a column that it lacks.</exception>
    private static void RequireColumns(FeedSpec spec, ChangeTable table)
    {
        string? topic = TopicName.Of(spec, table.Id);
        foreach (TransformSpec step in (spec.Debezium?.Transforms ?? []).TakeWhile(_ => topic is not null))
        {
            if (step.Takes(topic!) && step.Columns.FirstOrDefault(name => !table.Columns.Any(column =>
                name.Equals(ConnectNames.OfField(column.Name, spec.Debezium!.Columns.Names), StringComparison.Ordinal)))
                is { } missing)
            {
                throw RowFields.Missing(table, missing);
            }

            topic = step.Route(topic!, isOfRows: true);
        }
    }

    private static Finding? Misfit(FeedSpec spec, RowRules rules, ChangeTable table)
    {
        try
        {
            ChangeTable sent = rules.Apply(table);
            _ = spec.Format is MessageFormat.Outbox ? OutboxColumns.Of(sent) : null;
            RequireColumns(spec, sent);
            bool isUnique = spec.RuleOf(table.Id).Key.IsEmpty || (!table.Key.IsEmpty
                && table.Key.All(at => sent.Key.Contains(sent.IndexOf(table.Columns[at].Name))));
            return isUnique ? null : new Finding(
                "AO-CAP-8205",
                $"The key of the rule for {table} lacks columns of a primary key. Unless it is unique and never NULL, "
                + "rows replace and delete each other at the consumer.")
            { IsWarning = true };
        }
        catch (FeedException misfit)
        {
            return misfit.Finding;
        }
    }

    /// <summary>A misspelled name would let the real column through.</summary>
    public static IEnumerable<Finding> Misspelled(ColumnRule rule, ImmutableArray<ChangeTable> tables)
    {
        if (rule.IsOptional)
        {
            return [];
        }

        ChangeTable[] ruled = [.. tables.Where(table => rule.Table.Matches(table.Id))];
        string name = $"{rule.Table.Schema.Text}.{rule.Table.Table.Text}";
        return ruled is []
            ? [Unmatched(null, $"No table of the feed matches the column rule for {name}. Correct the rule.")]
            : from column in rule.Names
              where ruled.All(table => table.IndexOf(column) < 0)
              select Unmatched(column, $"{name} has no column {column}. Correct the column rule.");

        Finding Unmatched(string? column, string reason) => new(
            "AO-CAP-8205",
            $"{reason} A name that exists only before or after a rename needs a rule with optional: true.")
        {
            UnmatchedRule = AcceptedRules.IdOf(rule, column),
        };
    }
}
