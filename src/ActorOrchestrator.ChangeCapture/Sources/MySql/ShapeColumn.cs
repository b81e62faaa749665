using System.Globalization;
using System.Text;
using ActorOrchestrator.MySql.Rows;
using ActorOrchestrator.MySql.Schemas;

namespace ActorOrchestrator.ChangeCapture.Sources.MySql;

/// <summary>How SELECT asks for a column so that its values equal those of the log.</summary>
internal sealed class ShapeColumn
{
    /// <summary>Members of a SET whose combinations are few enough to list.</summary>
    private const int SmallSet = 8;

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
        Numbers = IsNumbered ? NumbersOf(type.AsSpan().Count(',') + 1) : null;
        CharacterSet = Column.Kind is ColumnKind.Text && !IsNumbered
            && CharacterSet.FromName(collation) is { IsSupported: true } set
                ? set
                : CharacterSet.Utf8;
    }

    /// <summary>In quotes.</summary>
    public string Name { get; }

    public string Definition { get; }

    public bool IsNullable { get; }

    public ChangeColumn Column { get; }

    /// <summary>That of the texts which <see cref="Expression"/> gives.</summary>
    public CharacterSet CharacterSet { get; }

    /// <summary>All numbers that an ENUM or a small SET can have; otherwise null.</summary>
    public ImmutableArray<ulong>? Numbers { get; }

    public bool IsLargeSet => _type is "set" && Numbers is null;

    /// <summary>Texts come as they are stored and are decoded like those of the log, since the server would put a
    /// question mark for what it cannot convert.</summary>
    public string Expression =>
        CharacterSet.Name is "utf8mb4" or "utf8mb3" ? Converted : $"CONVERT({Name} USING binary)";

    /// <summary>What it is sorted by: ENUM and SET by their numbers.</summary>
    public string Order => IsNumbered ? $"CAST({Name} AS UNSIGNED)" : Converted;

    /// <summary>FLOAT itself shows six digits, ZEROFILL pads, and the log has UUID and INET as bytes.</summary>
    private string Converted => Column.Kind switch
    {
        ColumnKind.Float or ColumnKind.Double => $"{Name} + 0e0",
        ColumnKind.Decimal => $"{Name} + 0",
        ColumnKind.Bits => $"CAST({Name} AS UNSIGNED)",
        ColumnKind.Bytes when _type is "uuid" or "inet4" or "inet6" => $"CAST({Name} AS BINARY)",
        _ => Name,
    };

    private bool IsNumbered => _type is "enum" or "set";

    /// <summary>A value of <see cref="Order"/>. It comes back from etcd, so it is never trusted to be one.</summary>
    public string Literal(byte[] value) => Column.Kind switch
    {
        ColumnKind.Bytes => $"X'{Convert.ToHexString(value)}'",
        ColumnKind.Integer or ColumnKind.Bits or ColumnKind.Float or ColumnKind.Double or ColumnKind.Decimal =>
            Number(value),
        _ => IsNumbered ? Number(value) : $"_utf8mb4 X'{Convert.ToHexString(value)}'",
    };

    /// <summary>0 is the invalid value of an ENUM. A comma within one of its members only adds a number that no row
    /// has.</summary>
    private ImmutableArray<ulong>? NumbersOf(int members) => _type is "set" && members > SmallSet
        ? null
        : [.. Enumerable.Range(0, _type is "set" ? 1 << members : members + 1).Select(number => (ulong)number)];

    private string Number(byte[] value) =>
        double.TryParse(value, NumberStyles.Float, CultureInfo.InvariantCulture, out double number)
        && double.IsFinite(number)
            ? Encoding.ASCII.GetString(value)
            : throw new FeedException("AO-CAP-8304", $"The stored last key of {Name} is not a number.");
}
