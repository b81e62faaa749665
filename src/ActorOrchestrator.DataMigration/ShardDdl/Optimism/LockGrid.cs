using ActorOrchestrator.DataMigration.Keys;

namespace ActorOrchestrator.DataMigration.ShardDdl.Optimism;

/// <summary>The columns of a lock's tables side by side, with the cells that contradict each other.</summary>
/// <param name="Forms">Tables that have the same schema share one.</param>
/// <param name="Rows">One for each column that any table has or had.</param>
internal sealed record LockGrid(ImmutableArray<GridForm> Forms, ImmutableArray<GridRow> Rows)
{
    /// <param name="shown">The lock.</param>
    /// <param name="waiting">The tables that wait, each with the schema that it wants.</param>
    public static LockGrid Of(OptimistLock shown, IReadOnlyDictionary<ShardTableId, TableSchema> waiting)
    {
        IGrouping<Form, string>[] groups =
        [
            .. from table in shown.Tables
               let wanted = waiting.GetValueOrDefault(table.Key)
               group table.Key.Name by new Form(table.Value.Schema, wanted ?? table.Value.Wanted, wanted is not null),
        ];
        Form[] forms = [.. groups.Select(tables => tables.Key)];
        TableSchema? downstream = SchemaLattice.Join(forms.Select(form => form.Before).Distinct()).Schema;
        return new LockGrid(
            [.. groups.Select(tables => new GridForm([.. tables], tables.Key.IsWaiting))],
            [
                .. from column in forms.SelectMany(form => form.Before.Columns.Concat(form.After.Columns))
                       .Select(column => column.Name).Distinct(StringComparer.Ordinal)
                   select new GridRow(
                       column, [.. forms.Select(form => CellOf(form, forms, column))],
                       LockMatrix.Definition(downstream, column)),
            ]);
    }

    private static GridCell CellOf(Form form, Form[] all, string column) => new(
        LockMatrix.Definition(form.After, column),
        LockMatrix.Definition(form.Before, column),
        all.Any(other => Contradicts(form, other, column) || Contradicts(other, form, column)) ? CellMark.Conflict
        : form.Changes(column) ? CellMark.Changed
        : CellMark.None);

    // A new column contradicts only another definition of it; tables that lack it get its default.
    private static bool Contradicts(Form waiting, Form other, string column) =>
        waiting.IsWaiting && waiting.Changes(column)
        && (waiting.After.Column(column), other.After.Column(column)) switch
        {
            ({ } wanted, { } theirs) => !string.Equals(
                    LockMatrix.Definition(waiting.After, column), LockMatrix.Definition(other.After, column),
                    StringComparison.Ordinal)
                && SchemaLattice.Compare(Only(waiting.After, wanted), Only(other.After, theirs)).Sign is null,
            (null, not null) => true,
            _ => false,
        };

    private static TableSchema Only(TableSchema schema, ColumnSchema column) => new([column], [], schema.Charset);

    private sealed record Form(TableSchema Before, TableSchema After, bool IsWaiting)
    {
        public bool Changes(string column) => !string.Equals(
            LockMatrix.Definition(Before, column), LockMatrix.Definition(After, column), StringComparison.Ordinal);
    }
}

/// <summary>Tables with the same schema.</summary>
/// <param name="Tables">As <c>source-`db`.`t`</c>.</param>
/// <param name="IsWaiting">Whether they want this schema and cannot have it yet.</param>
internal sealed record GridForm(ImmutableArray<string> Tables, bool IsWaiting);

/// <summary>A column.</summary>
/// <param name="Column">Its name.</param>
/// <param name="Cells">One for each form.</param>
/// <param name="Downstream">Its definition in the merged table; null if that has none.</param>
internal sealed record GridRow(string Column, ImmutableArray<GridCell> Cells, string? Downstream);

/// <summary>A column of one form.</summary>
/// <param name="Definition">Null if the form lacks it.</param>
/// <param name="Before">The same before the change that the form waits with.</param>
/// <param name="Mark">How it stands to the others.</param>
internal sealed record GridCell(string? Definition, string? Before, CellMark Mark);

/// <summary>What is special about a cell.</summary>
internal enum CellMark
{
    None,

    /// <summary>The waiting change alters it, and no table contradicts that.</summary>
    Changed,

    /// <summary>It contradicts another cell of its row.</summary>
    Conflict,
}
