using ActorOrchestrator.ChangeCapture.Changes;
using ActorOrchestrator.MySql.Schemas;
using ActorOrchestrator.MySql.Schemas.Ddl;

namespace ActorOrchestrator.ChangeCapture.Definitions;

/// <summary>Completes what a statement does to rows with what is known of its tables before it. Pure.</summary>
internal static class RowEffects
{
    /// <param name="statement">Any statement.</param>
    /// <param name="steps">What its text says.</param>
    /// <param name="before">Null for a feed that tracks no definitions, which has to assume the worst.</param>
    public static ImmutableArray<TableStep> Of(
        LoggedDdl statement, ImmutableArray<TableStep> steps, TableDefinitions? before) =>
        [.. steps.SelectMany(step => OfExistingTables(step, before)), .. Rewrites(statement, before)];

    /// <summary>A server also logs DROP TABLE IF EXISTS for a table that it does not have.</summary>
    private static IEnumerable<TableStep> OfExistingTables(TableStep step, TableDefinitions? before)
    {
        if (step is not TableStep.Dropped || before is null)
        {
            return [step];
        }

        if (step.Table.Table is "")
        {
            return before.TablesOf(step.Table.Schema).Select(table => new TableStep.Dropped(table));
        }

        return before.Has(step.Table) ? [step] : [];
    }

    private static IEnumerable<TableStep> Rewrites(LoggedDdl statement, TableDefinitions? before)
    {
        DdlStatement[] parts = statement.Head.Kind is DdlKind.AlterTable ? statement.Outline() ?? [] : [];
        foreach (ModifyColumn change in parts.OfType<ModifyColumn>())
        {
            if (ChangesValues(before?[change.Table]?.Column(change.Column), change.Definition.Column))
            {
                yield return new TableStep.Rewritten(change.Table, $"a new definition of the column {change.Column}");
            }
        }

        IEnumerable<string> dropped = parts.OfType<DropColumn>().Select(drop => drop.Column);
        foreach (AddColumn addition in parts.OfType<AddColumn>())
        {
            string name = addition.Definition.Column.Name;
            if (dropped.Contains(name, StringComparer.OrdinalIgnoreCase))
            {
                yield return new TableStep.Rewritten(addition.Table, $"a new definition of the column {name}");
            }
        }
    }

    private static bool ChangesValues(ColumnSchema? old, ColumnSchema now)
    {
        if (now.Generated is not null && !now.Generated.Equals(old?.Generated, StringComparison.Ordinal))
        {
            return true;
        }

        // Even in strict mode, a server rounds what it converts to a number or a time. It refuses to cut a text.
        bool rounds = now.Type.IsNumber || now.Type.IsTime || now.Type.Name is "DATE" or "YEAR";
        return rounds && (old is null || !KeepsValues(old.Type, now.Type));
    }

    private static bool KeepsValues(ColumnType old, ColumnType now)
    {
        if (old.IsInteger)
        {
            return now.IsInteger || now.Name is "DECIMAL";
        }

        // FLOAT and DOUBLE without a scale have -1, and keep all digits.
        bool keepsDigits = now.Decimals < 0 || (old.Decimals >= 0 && now.Decimals >= old.Decimals);
        return old.Family == now.Family && keepsDigits;
    }
}
