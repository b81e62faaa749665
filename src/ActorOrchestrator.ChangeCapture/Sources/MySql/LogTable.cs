using System.Text.RegularExpressions;
using ActorOrchestrator.ChangeCapture.Changes;
using ActorOrchestrator.MySql;
using ActorOrchestrator.MySql.Positions;
using ActorOrchestrator.MySql.Rows;

namespace ActorOrchestrator.ChangeCapture.Sources.MySql;

/// <summary>Makes rows of the values in the log, by the names and types that the log itself gives.</summary>
internal sealed partial class LogTable
{
    private readonly TableMap _map;
    private readonly ColumnRules _rules;
    private readonly int[] _shown;
    private readonly ImmutableArray<ColumnNeed> _needs;

    /// <exception cref="FeedException">AO-CAP-8105: the log has no names.</exception>
    public LogTable(TableMap map, ColumnRules rules)
    {
        (_map, _rules) = (map, rules);
        string[] names = [.. map.Columns.Select(column => column.Name ?? throw Lacks("names", "binlog_row_metadata"))];
        _shown = [.. Enumerable.Range(0, names.Length).Where(at => !Hidden.IsMatch(names[at]))];
        Table = new ChangeTable(
            map.Schema,
            map.Name,
            [.. _shown.Select(at => ColumnOf(names[at], map.Columns[at]))],
            [.. map.PrimaryKey.Select(at => _shown.IndexOf(at)).Where(at => at >= 0)]);
        _needs = rules.NeedsOf(Table);
    }

    public ChangeTable Table { get; }

    /// <summary>What the servers add for indexes on expressions and on long texts.</summary>
    [GeneratedRegex(@"^(!hidden!|DB_ROW_HASH_\d+$)", RegexOptions.ExplicitCapture, 1_000)]
    private static partial Regex Hidden { get; }

    /// <returns>Null for an image that the event does not have.</returns>
    /// <exception cref="FeedException">AO-CAP-8105, AO-CAP-8107.</exception>
    public ChangeRow? RowOf(ReadOnlySpan<BinlogValue> image, BinlogPosition position)
    {
        if (image.IsEmpty)
        {
            return null;
        }

        object?[] values = new object?[_shown.Length];
        (int At, Exception Why)? unreadable = null;
        for (int at = 0; at < values.Length; at++)
        {
            ref readonly BinlogValue value = ref image[_shown[at]];
            try
            {
                values[at] = _needs[at] switch
                {
                    ColumnNeed.Nothing => null,
                    ColumnNeed.Presence when value.Kind is not (ValueKind.Null or ValueKind.Absent) => "",
                    _ => ValueOf(value, _map.Columns[_shown[at]], Table.Columns[at].Kind),
                };
            }
            catch (Exception wrong) when (wrong is BinlogException or FormatException)
            {
                // The rest is read for the key.
                unreadable ??= (at, wrong);
            }
        }

        var row = new ChangeRow(Table, values);
        return unreadable is not var (column, why) ? row : throw new FeedException(
            "AO-CAP-8107",
            $"{Table}.{Table.Columns[column].Name} ({_map.Columns[_shown[column]].Type}) cannot be read at {position}, "
            + $"in the row {_rules.KeyText(row)}. {why.Message} Drop the column in the file's column rules.",
            cause: why);
    }

    private static ChangeColumn ColumnOf(string name, TableColumn column) => column.Type switch
    {
        BinlogType.TinyInt or BinlogType.SmallInt or BinlogType.MediumInt or BinlogType.Int or BinlogType.BigInt
            or BinlogType.Year => new(name, ColumnKind.Integer),
        BinlogType.Bit => new(name, ColumnKind.Bits, column.Length),
        BinlogType.Float => new(name, ColumnKind.Float),
        BinlogType.Double => new(name, ColumnKind.Double),
        BinlogType.Decimal => new(name, ColumnKind.Decimal),
        BinlogType.Date => new(name, ColumnKind.Date),
        BinlogType.Time or BinlogType.OldTime => new(name, ColumnKind.Time, column.Scale),
        BinlogType.DateTime or BinlogType.OldDateTime => new(name, ColumnKind.DateTime, column.Scale),
        BinlogType.Timestamp or BinlogType.OldTimestamp => new(name, ColumnKind.Timestamp, column.Scale),
        BinlogType.Geometry => new(name, column.GeometryType is 1 ? ColumnKind.Point : ColumnKind.Geometry),
        BinlogType.Enum or BinlogType.Set or BinlogType.Json => new(name, ColumnKind.Text),
        BinlogType.Vector => new(name, ColumnKind.Bytes),
        _ => new(name, column.CharacterSet == CharacterSet.Binary ? ColumnKind.Bytes : ColumnKind.Text),
    };

    private static string Element(TableColumn column, int index) => index < column.Elements.Length
        ? column.Elements[index]
        : throw new FormatException("The members of this ENUM or SET are not valid text.");

    private static string Elements(TableColumn column, ulong bits) => string.Join(
        ',', Enumerable.Range(0, 64).Where(bit => (bits >> bit & 1) is 1).Select(bit => Element(column, bit)));

    private object? ValueOf(in BinlogValue value, TableColumn column, ColumnKind kind) => value.Kind switch
    {
        ValueKind.Null => null,
        ValueKind.Signed or ValueKind.Year => value.GetInt64(),
        ValueKind.Unsigned => SqlValues.Integer(value.GetUInt64()),
        ValueKind.Text => SqlValues.Text(value.GetBytes().Span, column.CharacterSet!),
        ValueKind.Decimal or ValueKind.Json => value.GetString(),
        ValueKind.Bytes when kind is ColumnKind.Text => throw new FormatException("Its character set is unknown."),
        ValueKind.Bytes => value.GetBytes().ToArray(),
        ValueKind.Bit => value.GetUInt64(),
        ValueKind.Float => value.GetSingle(),
        ValueKind.Double => value.GetDouble(),
        ValueKind.Time => value.GetTimeSpan(),
        ValueKind.Date or ValueKind.DateTime or ValueKind.Timestamp =>
            SqlValues.Moment(value.CalendarDate, kind, column.IsNullable),
        ValueKind.Enum => value.GetUInt64() is > 0 and var number ? Element(column, (int)number - 1) : "",
        ValueKind.Set => Elements(column, value.GetUInt64()),
        _ => throw Lacks("values", "binlog_row_image"),
    };

    private FeedException Lacks(string what, string setting) => new(
        "AO-CAP-8105",
        $"The log lacks {what} of the columns of {_map}: it was written without {setting} = FULL. "
        + SourceAdvice.StartOver);
}
