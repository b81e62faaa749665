using ActorOrchestrator.ChangeCapture.Files;
using ActorOrchestrator.MySql.Schemas.Expressions;

namespace ActorOrchestrator.ChangeCapture.Changes;

/// <summary>Turns a change of the source into those that the sink gets: the column rules first, then the condition,
/// the key and the kinds of operations. Pure; for one thread at a time.</summary>
internal sealed class RowRules
{
    private readonly FeedSpec _spec;
    private readonly ColumnRules _columns;
    private readonly TableCache<ChangeTable, Shape> _shapes;

    public RowRules(FeedSpec spec)
    {
        (_spec, _columns) = (spec, new ColumnRules(spec));
        _shapes = new(ShapeOf);
    }

    /// <summary>Rules match by name, so a rename would send the rows that one has kept back, or send them elsewhere.
    /// </summary>
    /// <exception cref="FeedException">AO-CAP-8205: the new name has another rule.</exception>
    public static void Follow(FeedSpec spec, QualifiedName table, QualifiedName renamed)
    {
        if (spec.Filter.Passes(table) && spec.Filter.Passes(renamed) && spec.RuleOf(table).Effect is not "" and var old
            && !old.Equals(spec.RuleOf(renamed).Effect, StringComparison.Ordinal))
        {
            throw new FeedException(
                "AO-CAP-8205",
                $"{table} was renamed to {renamed}, so its rule no longer matches. Add the same rule for the new name, "
                + "or exclude that name in tables. Remove the old rule if no table has the old name now, or if the "
                + "rule should end.");
        }
    }

    /// <summary>A table as the sink gets it.</summary>
    /// <exception cref="FeedException">AO-CAP-8205: a rule does not fit it.</exception>
    public ChangeTable Apply(ChangeTable table) => _shapes[_columns.Apply(table)].Table;

    /// <summary>Adds none, one, or a delete and an insert of the same number.</summary>
    /// <exception cref="FeedException">AO-CAP-8205: a rule does not fit its table or its row.</exception>
    public void Apply(Change change, List<Change> sent)
    {
        change = _columns.Apply(change);
        bool hasNoEffect = _spec.Rules.IsEmpty && _spec.Debezium is null && _spec.Source.Conventions == default;
        if (hasNoEffect || change.Row is null)
        {
            sent.Add(change);
            return;
        }

        // Debezium skips an update as a whole, also one that changes the key.
        if (_spec.Debezium?.Skipped.Contains(change.Kind) is not true)
        {
            Apply(change, _shapes[change.Table], sent);
        }
    }

    private void Apply(Change change, Shape shape, List<Change> sent)
    {
        (ChangeRow? before, ChangeRow? after) = (shape.Admit(change.Before), shape.Admit(change.After));
        bool keepsKey = change.Kind is not ChangeKind.Update || RowKeys.Comparer.Equals(before, after);
        if (keepsKey && before == change.Before && after == change.After && shape.Sends(change.Kind))
        {
            sent.Add(change);
        }
        else if (keepsKey)
        {
            Add(change.Kind, before, after);
        }
        else if (change.Before is null)
        {
            // Without the old row, which etcd may have compacted, it is unknown whether a consumer has the key.
            Add(ChangeKind.Delete, after is null ? shape.Of(change.After) : null, null);
            Add(ChangeKind.Update, null, after);
        }
        else if (_spec.Format is not MessageFormat.Outbox)
        {
            // The row enters or leaves the condition, or gets another key.
            Add(ChangeKind.Delete, before, null, partner: after);
            Add(ChangeKind.Insert, null, after, partner: before);
        }

        void Add(ChangeKind kind, ChangeRow? old, ChangeRow? now, ChangeRow? partner = null)
        {
            // To skipped.operations, both halves of a changed key are an update.
            bool isSent = shape.Sends(kind) || (partner is not null && !shape.HasOwnOperations);
            if ((old ?? now) is not null && isSent)
            {
                ChangeDetail? detail = partner is not null && change.Detail is RowDetail row
                    ? row with { Partner = partner }
                    : change.Detail;
                sent.Add(change with { Kind = kind, Table = shape.Table, Before = old, After = now, Detail = detail });
            }
        }
    }

    private Shape ShapeOf(ChangeTable table)
    {
        RowRule rule = _spec.RuleOf(table.Id);
        ImmutableArray<string> names = rule.Key.IsEmpty ? ConnectorKeyOf(table) : rule.Key;
        ImmutableArray<int> key = names.IsEmpty ? table.Key : [.. names.Select(name => Find("key", name))];
        ImmutableArray<int> partition = [.. rule.Partition.Select(name => Find("partition", name))];
        if (partition.Except(key).ToArray() is [var outside, ..])
        {
            throw new FeedException(
                "AO-CAP-8205",
                $"{table} is partitioned by {table.Columns[outside].Name}, which is not part of its key, so the "
                + "changes of one key could arrive out of order. Add the column to the rule's key.");
        }

        bool isUnchanged = key.SequenceEqual(table.Key) && partition.IsEmpty && _spec.Source.Conventions == default;
        return new Shape(
            isUnchanged ? table : new ChangeTable(table.Schema, table.Name, table.Columns, key)
            {
                Partition = partition,
                Definitions = table.Definitions,
                Conventions = _spec.Source.Conventions,
            },
            rule.Where is null ? null : new RowCondition(rule.Where, name => Find("where", name), CollationOf),
            rule.Operations,
            _spec.Rules.Any(one => one.Table.Matches(table.Id) && !one.Operations.IsEmpty));

        TextCollation CollationOf(int column) => _spec.Source switch
        {
            EtcdSpec => TextCollation.Exact,
            _ when table.Definitions.IsEmpty => TextCollation.Unknown,
            _ => TextCollation.Of(table.Definitions[column].Type),
        };

        int Find(string field, string name) =>
            !_columns.Keeps(table.Id, name, orHashes: field is not "where")
                ? throw new FeedException(
                    "AO-CAP-8205",
                    $"The {field} of a rule names {table}.{name}, which a column rule masks, hashes or drops. Keep the "
                    + "column, or correct the rule.")
            : table.IndexOf(name) is >= 0 and var at ? at
            : throw new FeedException(
                "AO-CAP-8205",
                $"The {field} of a rule names {name}, but {table} has no such column. Correct the rule.");
    }

    /// <returns>None if the table's own key counts.</returns>
    private ImmutableArray<string> ConnectorKeyOf(ChangeTable table)
    {
        if (_spec.Debezium?.KeyOf(table) is not { } configured)
        {
            return [];
        }

        // A masked column would give all rows the same key.
        bool IsSent(string name) => table.IndexOf(name) >= 0 && _columns.Keeps(table.Id, name, orHashes: true);
        return configured.IsEmpty && table.DeclaredKey.All(IsSent) ? table.DeclaredKey : configured;
    }

    private sealed record Shape(
        ChangeTable Table, RowCondition? Where, ImmutableArray<ChangeKind> Operations, bool HasOwnOperations)
    {
        public bool Sends(ChangeKind kind) =>
            Operations.IsEmpty || kind is ChangeKind.Snapshot || Operations.Contains(kind);

        public ChangeRow? Of(ChangeRow? row) => row is null || row.Table == Table ? row : new(row.Cells, Table);

        /// <returns>Null if the condition does not hold.</returns>
        public ChangeRow? Admit(ChangeRow? row) => row is null || Where?.Holds(row) is false ? null : Of(row);
    }
}
