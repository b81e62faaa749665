using ActorOrchestrator.MySql.Tables;

namespace ActorOrchestrator.DataMigration.Workers.Copying;

/// <summary>Finds the key behind whose last value the copy of a table can continue.</summary>
/// <remarks>That is its <see cref="TableKey"/>, if the values in the binlog can be compared in the same order.
/// </remarks>
internal static class CopyKey
{
    /// <returns>Empty if the table has to come from one snapshot.</returns>
    public static ImmutableArray<KeyColumn> Of(TableSchema table)
    {
        if (table.Key is not { } key || TableKey.Of(table).Columns.IsEmpty)
        {
            return [];
        }

        ImmutableArray<KeyColumn> columns = [.. key.Columns.Select(part => Of(table, part)).OfType<KeyColumn>()];
        return columns.Length == key.Columns.Length ? columns : [];
    }

    /// <summary>Changes with each DDL after which the keys may sort otherwise.</summary>
    public static string SignatureOf(TableSchema table) =>
        string.Join(',', Of(table).Select(column => $"{Quoted.Write(column.Name)} {column.Sorting} {column.Detail}"));

    private static KeyColumn? Of(TableSchema table, IndexColumn part)
    {
        // A cascade would move rows across the last key without a word in the log.
        if (part is not { Length: 0, IsDescending: false } || table.Column(part.Name) is not { Generated: null } column
            || table.ForeignKeys.Any(
                key => key.CascadesUpdates && key.Columns.Contains(part.Name, StringComparer.Ordinal)))
        {
            return null;
        }

        ColumnType type = column.Type;
        return type.Family switch
        {
            ColumnFamily.Integer => new(part.Name, KeySorting.Number, ""),
            ColumnFamily.Decimal => new(part.Name, KeySorting.Number, $"{type}"),
            ColumnFamily.Bytes or ColumnFamily.PaddedBytes => new(part.Name, KeySorting.Bytes, $"{type}"),
            ColumnFamily.Date or ColumnFamily.DateTime or ColumnFamily.Timestamp =>
                new(part.Name, KeySorting.Time, $"{type}"),
            ColumnFamily.Text => new(part.Name, KeySorting.Text, type.Charset.Word),
            _ => null,
        };
    }
}
