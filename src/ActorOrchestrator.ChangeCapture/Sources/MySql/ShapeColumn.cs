using ActorOrchestrator.MySql.Rows;
using ActorOrchestrator.MySql.Schemas;
using ActorOrchestrator.MySql.Tables;

namespace ActorOrchestrator.ChangeCapture.Sources.MySql;

/// <summary>How SELECT asks for a column so that its values equal those of the log.</summary>
internal sealed class ShapeColumn
{
    private readonly ColumnForm _form;

    /// <param name="name">Without quotes.</param>
    /// <param name="type">Such as <c>datetime(3)</c>.</param>
    /// <param name="collation">Null if it holds no text.</param>
    /// <param name="isNullable">Whether it may be NULL.</param>
    public ShapeColumn(string name, string type, string? collation, bool isNullable)
    {
        (Name, IsNullable, _form) = (Quoted.Write(name), isNullable, ColumnForm.Parse(type));
        Definition = $"{Name} {type} {collation}".TrimEnd();

        // A comma within a member of an ENUM or SET only adds numbers that no row has.
        AsKey = new ScanColumn(Name, _form.Family, collation?.Split('_')[0] ?? "binary", type.AsSpan().Count(',') + 1)
        {
            BreaksRanges = Charset.BreaksRanges(type.Split('(')[0], collation ?? ""),
        };
        Column = ColumnOf(name, _form.Family, Math.Max(_form.Size, 0), isText: collation is not (null or "binary"));
        CharacterSet = Column.Kind is ColumnKind.Text && !IsNumbered
            && CharacterSet.FromName(collation) is { IsSupported: true } set
                ? set
                : CharacterSet.Utf8;
    }

    /// <summary>In quotes.</summary>
    public string Name { get; }

    public string Definition { get; }

    public bool IsNullable { get; }

    public ScanColumn AsKey { get; }

    public ChangeColumn Column { get; }

    /// <summary>That of the texts which <see cref="Expression"/> gives.</summary>
    public CharacterSet CharacterSet { get; }

    /// <summary>Texts come as they are stored and are decoded like those of the log, since the server would put a
    /// question mark for what it cannot convert.</summary>
    public string Expression =>
        CharacterSet.Name is "utf8mb4" or "utf8mb3" ? _form.Select(Name) : $"CONVERT({Name} USING binary)";

    private bool IsNumbered => _form.Family is ColumnFamily.Set or ColumnFamily.Enum;

    public static ChangeColumn ColumnOf(string name, ColumnFamily family, int digits, bool isText) => family switch
    {
        ColumnFamily.Integer or ColumnFamily.Year => new(name, ColumnKind.Integer),
        ColumnFamily.Bit => new(name, ColumnKind.Bits, digits),
        ColumnFamily.Float => new(name, ColumnKind.Float),
        ColumnFamily.Double => new(name, ColumnKind.Double),
        ColumnFamily.Decimal => new(name, ColumnKind.Decimal),
        ColumnFamily.Date => new(name, ColumnKind.Date),
        ColumnFamily.Time => new(name, ColumnKind.Time, digits),
        ColumnFamily.DateTime => new(name, ColumnKind.DateTime, digits),
        ColumnFamily.Timestamp => new(name, ColumnKind.Timestamp, digits),
        ColumnFamily.Point => new(name, ColumnKind.Point),
        ColumnFamily.Geometry => new(name, ColumnKind.Geometry),
        ColumnFamily.Json or ColumnFamily.Enum or ColumnFamily.Set => new(name, ColumnKind.Text),
        _ => new(name, isText ? ColumnKind.Text : ColumnKind.Bytes),
    };
}
