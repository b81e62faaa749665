using System.Globalization;
using System.Text;
using ActorOrchestrator.MySql;
using ActorOrchestrator.MySql.Schemas;

namespace ActorOrchestrator.ChangeCapture.Sources.MySql;

/// <summary>A table as it is now, and the SELECT that reads it in the order of its key.</summary>
internal sealed class TableShape
{
    private readonly ImmutableArray<ShapeColumn> _columns;

    private TableShape(QualifiedName name, ImmutableArray<ShapeColumn> columns, ImmutableArray<int> key)
    {
        _columns = columns;
        Table = new ChangeTable(name.Schema, name.Table, [.. columns.Select(column => column.Column)], key);
    }

    public ChangeTable Table { get; }

    /// <summary>A last key means nothing once the key is another one.</summary>
    private string KeyForm => string.Join(", ", Table.Key.Select(at => _columns[at].Definition));

    /// <returns>Null if the table is gone.</returns>
    public static async Task<TableShape?> ReadAsync(SqlSession server, QualifiedName name, CancellationToken stop)
    {
        try
        {
            ImmutableArray<ShapeColumn> columns =
            [
                .. (await server.QueryAsync($"SHOW FULL COLUMNS FROM {name}", stop).ConfigureAwait(false))
                    .Select(row => new ShapeColumn(row[0] ?? "", row[1] ?? "", row[2], row[3] is "YES")),
            ];

            // The first index is the primary key, or the unique one that the server uses in its place.
            List<string?[]> parts = await server.QueryAsync($"SHOW KEYS FROM {name}", stop).ConfigureAwait(false);
            string?[][] first =
                [.. parts.TakeWhile(part => string.Equals(part[2], parts[0][2], StringComparison.Ordinal))];
            string[] names = [.. columns.Select(column => column.Column.Name)];
            bool isKey =
                first.All(part => part is [_, "0", _, _, { } column, _, _, var prefix, _, not "YES", var type, ..]
                && names.Contains(column, StringComparer.Ordinal)
                && (part[2] is "PRIMARY" || (prefix is null && type is not "HASH")));
            return new TableShape(name, columns, isKey ? [.. first.Select(part => names.IndexOf(part[4]!))] : []);
        }
        catch (BinlogException gone) when (SqlSession.IsNoSuchTable(gone))
        {
            return null;
        }
    }

    /// <param name="after">What <see cref="KeyOf"/> has given; empty for the first chunk.</param>
    /// <param name="rows">The limit.</param>
    public string Select(ImmutableArray<string> after, int rows)
    {
        ShapeColumn[] key = [.. Table.Key.Select(at => _columns[at])];
        string where = "";
        if (after.Length == key.Length + 1 && after[0].Equals(KeyForm, StringComparison.Ordinal))
        {
            // Servers read a range of the index for this form, but not for (a, b) > (1, 2).
            string Is(int at, char how) =>
                $"{key[at].Name} {how} {key[at].Literal(Convert.FromHexString(after[at + 1]))}";
            where = " WHERE " + string.Join(" OR ", key.Select((_, last) =>
                $"({string.Concat(Enumerable.Range(0, last).Select(at => $"{Is(at, '=')} AND "))}{Is(last, '>')})"));
        }

        string values = string.Join(", ", _columns.Select(one => one.Expression).Concat(key.Select(one => one.Order)));
        string order = string.Join(", ", key.Select(one => one.Name));
        return string.Create(
            CultureInfo.InvariantCulture, $"SELECT {values} FROM {Table.Id}{where} ORDER BY {order} LIMIT {rows}");
    }

    /// <exception cref="FeedException">AO-CAP-8107.</exception>
    public ChangeRow RowOf(ReadOnlyMemory<byte>?[] selected)
    {
        object?[] values = new object?[_columns.Length];
        for (int at = 0; at < values.Length; at++)
        {
            try
            {
                values[at] = selected[at] is { } text
                    ? SqlValues.Parse(text.Span, _columns[at].Column.Kind, _columns[at].IsNullable)
                    : null;
            }
            catch (Exception wrong) when (wrong is FormatException or OverflowException)
            {
                throw new FeedException(
                    "AO-CAP-8107", $"A value of {Table}, {_columns[at].Definition}, cannot be read.");
            }
        }

        return new ChangeRow(Table, values);
    }

    /// <param name="order">The values that follow the columns in a row of <see cref="Select"/>.</param>
    public ImmutableArray<string> KeyOf(IEnumerable<ReadOnlyMemory<byte>?> order) =>
        [KeyForm, .. order.Select(value => Convert.ToHexString(value.GetValueOrDefault().Span))];
}

/// <summary>How SELECT asks for a column so that its values equal those of the log.</summary>
internal sealed class ShapeColumn
{
    private readonly string _type;

    /// <param name="name">Without quotes.</param>
    /// <param name="type">Such as <c>datetime(3)</c>.</param>
    /// <param name="collation">Null if it holds no text.</param>
    /// <param name="isNullable">Whether it may be NULL.</param>
    public ShapeColumn(string name, string type, string? collation, bool isNullable)
    {
        (Name, IsNullable, _type) = (Quoted.Write(name), isNullable, type.Split('(', ' ')[0]);
        Definition = $"{Name} {type} {collation}".TrimEnd();
        int digits =
            type.Split('(', ')') is [_, var size, ..] && int.TryParse(size, CultureInfo.InvariantCulture, out int n)
            ? n
            : 0;
        Column = _type switch
        {
            "tinyint" or "smallint" or "mediumint" or "int" or "bigint" or "year" => new(name, ColumnKind.Integer),
            "bit" => new(name, ColumnKind.Bits, digits),
            "float" => new(name, ColumnKind.Float),
            "double" => new(name, ColumnKind.Double),
            "decimal" => new(name, ColumnKind.Decimal),
            "date" => new(name, ColumnKind.Date),
            "time" => new(name, ColumnKind.Time, digits),
            "datetime" => new(name, ColumnKind.DateTime, digits),
            "timestamp" => new(name, ColumnKind.Timestamp, digits),
            "point" => new(name, ColumnKind.Point),
            "geometry" or "linestring" or "polygon" or "multipoint" or "multilinestring" or "multipolygon"
                or "geometrycollection" or "geomcollection" => new(name, ColumnKind.Geometry),
            "json" or "enum" or "set" => new(name, ColumnKind.Text),
            _ => new(name, collation is null or "binary" ? ColumnKind.Bytes : ColumnKind.Text),
        };
    }

    /// <summary>In quotes.</summary>
    public string Name { get; }

    public string Definition { get; }

    public bool IsNullable { get; }

    public ChangeColumn Column { get; }

    /// <summary>FLOAT itself shows six digits, ZEROFILL pads, and the log has UUID and INET as bytes.</summary>
    public string Expression => Column.Kind switch
    {
        ColumnKind.Float or ColumnKind.Double => $"{Name} + 0e0",
        ColumnKind.Decimal => $"{Name} + 0",
        ColumnKind.Bits => $"CAST({Name} AS UNSIGNED)",
        ColumnKind.Bytes when _type is "uuid" or "inet4" or "inet6" => $"CAST({Name} AS BINARY)",
        _ => Name,
    };

    /// <summary>What it is sorted by: ENUM and SET by their numbers.</summary>
    public string Order => IsNumbered ? $"CAST({Name} AS UNSIGNED)" : Expression;

    private bool IsNumbered => _type is "enum" or "set";

    /// <summary>A value of <see cref="Order"/>. It comes back from etcd, so it is never trusted to be one.</summary>
    public string Literal(byte[] value) => Column.Kind switch
    {
        ColumnKind.Bytes => $"X'{Convert.ToHexString(value)}'",
        ColumnKind.Integer or ColumnKind.Bits or ColumnKind.Float or ColumnKind.Double or ColumnKind.Decimal =>
            Number(value),
        _ => IsNumbered ? Number(value) : $"_utf8mb4 X'{Convert.ToHexString(value)}'",
    };

    private string Number(byte[] value) =>
        double.TryParse(value, NumberStyles.Float, CultureInfo.InvariantCulture, out double number)
        && double.IsFinite(number)
            ? Encoding.ASCII.GetString(value)
            : throw new FeedException("AO-CAP-8304", $"The stored last key of {Name} is not a number.");
}
