using ActorOrchestrator.ChangeCapture.Changes;
using ActorOrchestrator.ChangeCapture.Files;
using ActorOrchestrator.MySql.Schemas;
using ActorOrchestrator.MySql.Schemas.Ddl;

namespace ActorOrchestrator.ChangeCapture.Definitions;

/// <summary>Completes what a statement does to rows with what is known of its tables. Pure.</summary>
/// <remarks>A redefined column counts as changed unless it certainly keeps its values. If the former definition is
/// unknown, the column may have had any type, and may be part of the key.</remarks>
internal sealed class RowEffects(FeedSpec spec, LoggedDdl statement, TableDefinitions? before, TableDefinitions? after)
{
    private static readonly StringComparer AnyCase = StringComparer.OrdinalIgnoreCase;

    private readonly DdlStatement[] _parts = statement.Head.Kind is DdlKind.AlterTable ? statement.Outline() ?? [] : [];

    /// <summary>The key of a message has the names of its columns, so after a rename a row has another partition, and
    /// compaction keeps its old record. The routes of an application go by the values alone.</summary>
    private bool SendsKeyNames => !spec.HasTypedRoutes;

    /// <param name="steps">What the text of the statement says.</param>
    public ImmutableArray<TableStep> Complete(ImmutableArray<TableStep> steps) =>
        [.. steps.SelectMany(OfTables), .. OfAlteration()];

    private static bool KeepsValues(ColumnType old, ColumnType now) => old.Family switch
    {
        // In strict mode a server refuses what is out of range, but it rounds digits and cuts trailing spaces.
        ColumnFamily.Integer => now.IsInteger || now.Family is ColumnFamily.Decimal,
        ColumnFamily.Text when now.Name is "CHAR" => old.Name is "CHAR",
        ColumnFamily.Text => now.Family is ColumnFamily.Text && now.Length >= old.Length,

        // Members are matched by collation, and a SET lists them in the order of its definition.
        ColumnFamily.Enum or ColumnFamily.Set when now.Family == old.Family =>
            now.Elements.Intersect(old.Elements, StringComparer.Ordinal)
                .SequenceEqual(old.Elements, StringComparer.Ordinal),
        ColumnFamily.Enum or ColumnFamily.Set => now.Family is ColumnFamily.Text,
        ColumnFamily.PaddedBytes => now.Family is ColumnFamily.Bytes || now.Equals(old),
        ColumnFamily.Address or ColumnFamily.Other => now.Name.Equals(old.Name, StringComparison.Ordinal),

        // FLOAT and DOUBLE without a scale have -1, and keep all digits.
        _ => old.Family == now.Family && (now.Decimals < 0 || (old.Decimals >= 0 && now.Decimals >= old.Decimals)),
    };

    /// <summary>1 and 1.00 are the same value, but not the same key of a message.</summary>
    private static bool KeepsNotation(ColumnType old, ColumnType now) =>
        old.Decimals == now.Decimals && (old.Family == now.Family || (old.IsText && now.IsText));

    private IEnumerable<TableStep> OfTables(TableStep step)
    {
        // The tables of a database are unknown if the feed began behind the statement that drops it.
        bool isUnknown = before is null || (before.Has(step.Table) && !before.Knows(step.Table));
        return step is TableStep.Dropped { Table.Table: "" } && !isUnknown
            ? before!.TablesOf(step.Table.Schema).Select(table => new TableStep.Dropped(table))
            : [step];
    }

    private IEnumerable<TableStep> OfAlteration()
    {
        if (_parts.OfType<AlterTable>().FirstOrDefault()?.Table is not { } table)
        {
            return [];
        }

        TableSchema? old = before?[table];
        string[] changed =
        [
            .. _parts.OfType<ModifyColumn>().Where(change => !KeepsValues(old, change)).Select(change => change.Column),
            .. ReassignedNames(),
        ];
        if (ChangesKey(table, old, changed))
        {
            // Each row leaves its old key, and comes again under the new one.
            const string By = "an ALTER TABLE that may change their keys";
            return [new TableStep.RowsLeft(table, By), new TableStep.Rewritten(table, By)];
        }

        return changed.Select(column => new TableStep.Rewritten(table, $"a new definition of the column {column}"));
    }

    private bool KeepsValues(TableSchema? table, ModifyColumn change)
    {
        if (table?.Column(change.Column) is not { } old)
        {
            // MODIFY IF EXISTS may name a column that the table lacks.
            return table is not null;
        }

        ColumnSchema now = change.Definition.Column;
        bool keepsZero = statement.Written.Modes().HasFlag(TextModes.NoAutoValueOnZero);
        bool isRenumbered = now.IsAutoIncrement && !old.IsAutoIncrement && (old.IsNullable || !keepsZero);
        bool isComputedAgain =
            now.Generated is not null && !now.Generated.Equals(old.Generated, StringComparison.Ordinal);

        // MariaDB and MySQL 5.7 replace such a NULL with the current time.
        bool losesNull = now.Type.Family is ColumnFamily.Timestamp && old.IsNullable && !now.IsNullable;
        return !isRenumbered && !isComputedAgain && !losesNull && KeepsValues(old.Type, now.Type.In(table.Charset));
    }

    private bool ChangesKey(QualifiedName table, TableSchema? old, string[] changed)
    {
        bool dropsPrimaryKey = _parts.Any(part => part is DropIndex { Index: IndexSchema.Primary });
        if (old is null)
        {
            return dropsPrimaryKey || _parts.Any(part => part is ModifyColumn)
                || (SendsKeyNames && Renames().Any());
        }

        ImmutableArray<string> configured = ConfiguredKeyOf(table, old);
        string[] key = [.. configured.IsEmpty ? TableDefinitions.KeyOf(old) : configured];
        IEnumerable<string> reformatted =
            from change in _parts.OfType<ModifyColumn>()
            where old.Column(change.Column) is { } column && !KeepsNotation(column.Type, change.Definition.Column.Type)
            select change.Column;
        if (key.Intersect([.. changed, .. reformatted, .. DroppedNames()], AnyCase).Any())
        {
            return true;
        }

        TableSchema? now = after?[_parts.OfType<RenameTable>().LastOrDefault()?.To ?? table];
        if (SendsKeyNames && key.Any(name => IsRenamed(name.ToLowerInvariant(), old, now)))
        {
            return true;
        }

        if (key is [] || !configured.IsEmpty)
        {
            return false;
        }

        IEnumerable<string> renamedKey =
            key.Select(name => Renames().FirstOrDefault(rename => AnyCase.Equals(rename.Old, name)).New ?? name);
        return now is null ? dropsPrimaryKey : !renamedKey.SequenceEqual(TableDefinitions.KeyOf(now), AnyCase);
    }

    /// <summary>Other capitals are the same name to the server, but not in the key of a message.</summary>
    private bool IsRenamed(string column, TableSchema old, TableSchema? now) => now is null
        ? Renames().Any(rename => AnyCase.Equals(rename.Old, column))
        : !string.Equals(old.Column(column)?.Spelled, now.Column(column)?.Spelled, StringComparison.Ordinal);

    /// <returns>None if messages have the table's own key.</returns>
    private ImmutableArray<string> ConfiguredKeyOf(QualifiedName table, TableSchema definition) =>
        spec.RuleOf(table).Key is { IsEmpty: false } key
            ? key
            : spec.Debezium?.KeyOf(LoggedDefinition.TableOf(table, definition)) ?? [];

    /// <summary>The names that pass from one column to another.</summary>
    private IEnumerable<string> ReassignedNames()
    {
        IEnumerable<string> taken =
            _parts.OfType<AddColumn>().Select(add => add.Column).Concat(Renames().Select(rename => rename.New));
        return DroppedNames().Concat(Renames().Select(rename => rename.Old)).Intersect(taken, AnyCase);
    }

    private IEnumerable<string> DroppedNames() => _parts.OfType<DropColumn>().Select(drop => drop.Column);

    private IEnumerable<(string Old, string New)> Renames() => _parts.OfType<RenameColumn>()
        .Select(rename => (Old: rename.Column, New: rename.To))
        .Concat(_parts.OfType<ModifyColumn>().Select(one => (Old: one.Column, New: one.Definition.Column.Name)))
        .Where(rename => !AnyCase.Equals(rename.Old, rename.New));
}
