using System.Globalization;
using System.Net;
using System.Text.Unicode;
using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.MySql;
using ActorOrchestrator.MySql.Rows;
using OpaqueValues = ActorOrchestrator.MySql.Json.OpaqueValues;

namespace ActorOrchestrator.DataMigration.MySql.Source;

/// <summary>Gives the values of a column their one cell, whether they come from SELECT or from the log.</summary>
/// <remarks>Both ways deliver what the server has stored, not what it would display, and share the code from there.
/// A value that has no exact text throws <see cref="FormatException"/> or <see cref="BinlogException"/>. A target
/// that is a server also gets what a text cannot tell: <see cref="CellKind.Encoded"/> and <see cref="TypedDocument"/>.
/// </remarks>
internal sealed class ColumnCodec
{
    private readonly SourceScope _scope;
    private readonly TableName _table;
    private readonly ColumnType _type;
    private readonly ColumnForm _form;
    private readonly CharacterSet? _characters;
    private readonly bool _readsElementNames;
    private readonly bool _isForServer;
    private readonly bool _isPadded;
    private readonly byte[] _digits = new byte[NumberText.DecimalTextBytes];

    /// <summary>Where a row of the copy has the answer to <see cref="OpaqueValues.Search"/>; 0 if it has none.
    /// </summary>
    private int _searchAt;

    public ColumnCodec(SourceScope scope, TableName table, ColumnSchema column)
    {
        (_scope, _table, _isForServer) = (scope, table, Flavors.IsServer(scope.Config.To.Kind));
        (Name, _type, _readsElementNames) = (column.Name, column.Type, MayHideElements(column));
        (_form, _isPadded) = (new ColumnForm(_type.Family), _type.Name is "CHAR");
        _characters = _form switch
        {
            { IsText: true } => CharacterSet.FromName(_type.Charset.Name),
            { Family: ColumnFamily.Json } => CharacterSet.Utf8,
            _ => CharacterSet.Binary,
        };
    }

    public string Name { get; }

    /// <summary>What the log does not say without binlog_row_metadata.</summary>
    public ColumnHint Hint => new(_type.IsUnsigned, _characters, _type.IsTime ? _type.Decimals : null);

    private string Expression => _form.IsCoded && _readsElementNames
        ? $"CAST({Quoted.Write(Name)} AS BINARY)"
        : _form.SelectStored(Quoted.Write(Name));

    /// <summary>What to select, in a session with binary results, for <see cref="FromCopy"/> of these codecs.</summary>
    public static string SelectList(ColumnCodec[] columns, ServerFlavor flavor)
    {
        List<string> list = [.. columns.Select(column => column.Expression)];
        foreach (ColumnCodec column in columns)
        {
            if (flavor is ServerFlavor.MySql && column is { _isForServer: true, _form.Family: ColumnFamily.Json })
            {
                column._searchAt = list.Count;
                list.Add(OpaqueValues.Search(Quoted.Write(column.Name)));
            }
        }

        return string.Join(", ", list);
    }

    /// <summary>SHOW CREATE TABLE has a question mark for each character of four bytes.</summary>
    public static bool MayHideElements(ColumnSchema column) => column.Type.Charset.BytesMost > 3
        && column.Type.Elements.Any(element => element.Contains('?', StringComparison.Ordinal));

    public Cell FromCopy(ReadOnlyMemory<byte>?[] row, int at)
    {
        if (row[at] is not { } bytes)
        {
            return default;
        }

        CultureInfo culture = CultureInfo.InvariantCulture;
        return _form switch
        {
            { Family: ColumnFamily.Integer } when _type.IsUnsigned => Cell.Unsigned(ulong.Parse(bytes.Span, culture)),
            { Family: ColumnFamily.Integer } => Cell.Of(long.Parse(bytes.Span, culture)),
            { Family: ColumnFamily.Decimal } => Cell.Of(CellKind.Digits, bytes),
            { IsTemporal: true } => Cell.Of(CellKind.Text, bytes),
            { IsCoded: true } when !_readsElementNames => Coded(ulong.Parse(bytes.Span, culture)),
            { IsReal: true } => Real(double.Parse(bytes.Span, culture)),
            _ when _searchAt > 0 => CopiedDocument(bytes, row[_searchAt]),
            _ => Stored(bytes),
        };
    }

    public void AddLogged(RowSlab slab, in BinlogValue value)
    {
        switch (value.Kind)
        {
            case ValueKind.Signed:
                slab.Add(Cell.Of(value.GetInt64()));
                break;
            case ValueKind.Decimal:
                slab.Add(CellKind.Digits, value.GetDigits(_digits));
                break;
            case ValueKind.Date or ValueKind.Time or ValueKind.DateTime or ValueKind.Timestamp:
                slab.Add(CellKind.Text, value.GetDigits(_digits));
                break;
            case ValueKind.Text:
                slab.Add(Characters(value.CharacterSet, value.GetBytes()));
                break;
            default:
                slab.Add(FromLog(value));
                break;
        }
    }

    private Cell FromLog(in BinlogValue value) => value.Kind switch
    {
        ValueKind.Null => default,
        ValueKind.Unsigned => Cell.Unsigned(value.GetUInt64()),
        ValueKind.Year or ValueKind.Bit or ValueKind.Enum or ValueKind.Set => Coded(value.GetUInt64()),
        ValueKind.Float or ValueKind.Double => Real(value.GetDouble()),
        ValueKind.Bytes => Stored(value.GetBytes()),
        ValueKind.Json when _isForServer => LoggedDocument(value),
        ValueKind.JsonChanges => throw new FormatException(
            "The binlog has only a part of the document. Run SET GLOBAL binlog_row_value_options = '' on the source."),
        _ => Cell.Of(value.GetString()),
    };

    private Cell Stored(ReadOnlyMemory<byte> bytes) => _form switch
    {
        { Family: ColumnFamily.Text or ColumnFamily.Json } => Characters(_characters, bytes),
        { IsCoded: true } => Element(JsonText.Of(Decode(_characters, bytes.Span))),
        { Family: ColumnFamily.Address } when _type.Name is "UUID" =>
            Cell.Of($"{new Guid(bytes.Span, bigEndian: true)}"),
        { Family: ColumnFamily.Address } => Cell.Of($"{new IPAddress(bytes.Span)}"),
        _ => Cell.Of(CellKind.Bytes, bytes),
    };

    private Cell Characters(CharacterSet? set, ReadOnlyMemory<byte> bytes)
    {
        bytes = _isPadded && set is { ExtendsAscii: true } ? bytes.TrimEnd((byte)' ') : bytes;
        if (set is { IsUtf8: true } && Utf8.IsValid(bytes.Span))
        {
            return Cell.Of(CellKind.Text, bytes);
        }

        if (_isForServer && set is not null && (set.ExtendsAscii || CellJson.Decode(Cell.Encoded(set, bytes)) is null))
        {
            return Cell.Encoded(set, bytes);
        }

        string text = Decode(set, bytes.Span);
        return Cell.Of(_isPadded ? text.TrimEnd(' ') : text);
    }

    private Cell LoggedDocument(in BinlogValue value)
    {
        List<int> opaque = [];
        var text = Cell.Of(CellKind.Text, value.GetDocument(opaque));
        return opaque is [] ? text : Document($"{text}", opaque);
    }

    private Cell CopiedDocument(ReadOnlyMemory<byte> bytes, ReadOnlyMemory<byte>? found)
    {
        if (!OpaqueValues.MayBeIn(bytes.Span))
        {
            return Characters(CharacterSet.Utf8, bytes);
        }

        string text = CharacterSet.Utf8.Decode(bytes.Span);
        return found is { } paths
            ? Document(text, OpaqueValues.Find(text, CharacterSet.Utf8.Decode(paths.Span)))
            : throw new FormatException("The document is too large to be searched. Raise max_allowed_packet.");
    }

    private Cell Document(string text, List<int> opaque)
    {
        if (opaque is [])
        {
            return Cell.Of(text);
        }

        if (OpaqueValues.LacksLiteral(text))
        {
            _scope.RequireInexact(
                _table,
                $"Documents in {_table}.{Quoted.Write(Name)} hold bytes of a BLOB, BINARY or BIT column, or a TIME of "
                + "32 hours or more. SQL cannot write those, so they would arrive as the strings that SELECT shows.");
        }

        return Cell.Of(new TypedDocument(text, opaque).Json).As(CellKind.Json);
    }

    private string Decode(CharacterSet? set, ReadOnlySpan<byte> bytes) => set?.Decode(bytes)
        ?? throw new FormatException($"The character set {_type.Charset.Name} is not supported.");

    private Cell Real(double number)
    {
        if (_type.Decimals >= 0 && RealFit.Fit(RealFit.Write(number), _type) is { } rounded)
        {
            return CellJson.Parse(rounded);
        }

        // A negative zero has no text of its own.
        number = number is 0 ? 0 : number;
        return _form.Family is ColumnFamily.Float ? Cell.Of((float)number) : Cell.Of(number);
    }

    private Cell Coded(ulong number) => _form.Family switch
    {
        ColumnFamily.Bit => Cell.Unsigned(number),
        ColumnFamily.Year => Cell.Of(number.ToString("D4", CultureInfo.InvariantCulture)),
        ColumnFamily.Enum when number <= (ulong)_type.Elements.Length =>
            Cell.Of(number is 0 ? "" : _type.Elements[(int)number - 1]),
        _ => Element(number.ToString(CultureInfo.InvariantCulture)),
    };

    private Cell Element(string json) =>
        CellJson.Parse(
            ValueFit.Fit(_type, json) ?? throw new FormatException($"The value is not an element of {_type}."));
}
