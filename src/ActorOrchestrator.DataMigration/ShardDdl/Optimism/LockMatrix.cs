using ActorOrchestrator.DataMigration.Keys;

namespace ActorOrchestrator.DataMigration.ShardDdl.Optimism;

/// <summary>Which table has which column: a line for each column, a letter for each schema that tables have.</summary>
internal static class LockMatrix
{
    public static ImmutableArray<string> Of(OptimistLock shown)
    {
        (string Letter, TableSchema Schema, string Tables)[] forms =
        [
            .. shown.Tables.GroupBy(table => table.Value.Wanted).Select((some, index) => (
                Letter(index), some.Key, string.Join(", ", some.Select(table => table.Key.Name)))),
        ];
        SchemaJoin joined = shown.Joined;
        string[][] rows =
        [
            ["column", .. forms.Select(form => form.Letter), "downstream"],
            .. from column in forms.SelectMany(form => form.Schema.Columns).Select(column => column.Name)
                   .Distinct(StringComparer.Ordinal)
               select (string[])[
                   column, .. forms.Select(form => Cell(form.Schema, column)), Cell(joined.Schema, column)],
        ];
        int[] widths = [.. Enumerable.Range(0, forms.Length + 2).Select(cell => rows.Max(row => row[cell].Length))];
        return
        [
            joined.Schema is null ? $"There is no joined schema: {joined.Reason}" : $"Joined schema: {joined.Schema}",
            .. rows.Select(row => string.Join("  ", row.Zip(widths, (cell, width) => cell.PadRight(width))).TrimEnd()),
            .. forms.Select(form => $"{form.Letter}: {form.Tables}"),
            .. from column in shown.Dropped.OrderBy(column => $"{column.Key}", StringComparer.Ordinal)
               select $"{column.Key.Shard.Name} has dropped {Quoted.Write(column.Key.Column)}; in the target it is "
                   + (column.Value is DropState.Done ? "gone." : "still there."),
        ];
    }

    /// <summary>A column in SQL, without its name; null if the schema lacks it.</summary>
    public static string? Definition(TableSchema? schema, string column) =>
        schema?.Column(column) is { } found ? found.ToSql(schema.Charset)[(Quoted.Write(column).Length + 1)..] : null;

    private static string Cell(TableSchema? schema, string column) => Definition(schema, column) ?? "-";

    // A to Z, then with a number.
    private static string Letter(int index) =>
        index < 26 ? $"{(char)('A' + index)}" : string.Create(
            System.Globalization.CultureInfo.InvariantCulture, $"{(char)('A' + (index % 26))}{index / 26}");
}
