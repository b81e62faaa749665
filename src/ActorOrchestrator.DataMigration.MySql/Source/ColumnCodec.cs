using System.Buffers;
using System.Globalization;
using System.Net;
using System.Text;
using System.Text.Unicode;
using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.MySql;
using ActorOrchestrator.MySql.Rows;
using MySqlConnector;
using OpaqueValues = ActorOrchestrator.MySql.Json.OpaqueValues;

namespace ActorOrchestrator.DataMigration.MySql.Source;

/// <summary>Gives the values of a column their one JSON text, whether they come from SELECT or from the log.</summary>
/// <remarks>Both ways deliver what the server has stored, not what it would display, and share the code from there.
/// A value that has no exact text throws <see cref="FormatException"/> or <see cref="BinlogException"/>. A target
/// that is a server also gets what a text cannot tell: <see cref="EncodedText"/> and <see cref="TypedDocument"/>.
/// </remarks>
internal sealed class ColumnCodec
{
    private static readonly SearchValues<char> Escaped =
        SearchValues.Create([.. Enumerable.Range(0, ' ').Select(code => (char)code), '"', '\\']);

    private static readonly SearchValues<byte> Unreadable = SearchValues.Create(
        [.. Enumerable.Range(0, ' ').Select(code => (byte)code).Except("\t\n\r"u8.ToArray())]);

    private readonly SourceScope _scope;
    private readonly TableName _table;
    private readonly ColumnType _type;
    private readonly ColumnForm _form;
    private readonly CharacterSet? _characters;
    private readonly bool _readsElementNames;
    private readonly bool _isForServer;

    /// <summary>Where a row of the copy has the answer to <see cref="OpaqueValues.Search"/>; 0 if it has none.
    /// </summary>
    private int _searchAt;

    public ColumnCodec(SourceScope scope, TableName table, ColumnSchema column)
    {
        (_scope, _table, _isForServer) = (scope, table, Flavors.IsServer(scope.Config.To.Kind));
        (Name, _type, _readsElementNames) = (column.Name, column.Type, MayHideElements(column));
        _form = new ColumnForm(_type.Family);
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

    /// <summary>The driver would round a DECIMAL, refuse a zero date, and parse a VECTOR, so those come as bytes.
    /// </summary>
    private string Expression => _form switch
    {
        { IsCoded: true } when _readsElementNames => $"CAST({Quoted.Write(Name)} AS BINARY)",
        { IsTemporal: true } or { Family: ColumnFamily.Decimal or ColumnFamily.Other } =>
            $"CAST({_form.Select(Quoted.Write(Name))} AS BINARY)",
        _ => _form.SelectStored(Quoted.Write(Name)),
    };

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

    public string FromCopy(MySqlDataReader row, int at) => row.IsDBNull(at) ? JsonText.Null : _form switch
    {
        { Family: ColumnFamily.Integer } when _type.IsUnsigned =>
            row.GetUInt64(at).ToString(CultureInfo.InvariantCulture),
        { Family: ColumnFamily.Integer } => row.GetInt64(at).ToString(CultureInfo.InvariantCulture),
        { IsCoded: true } when !_readsElementNames => Coded(row.GetUInt64(at)),
        { IsReal: true } => Real(row.GetDouble(at)),
        _ when _searchAt > 0 => CopiedDocument(row, at),
        _ => row.GetValue(at) switch
        {
            byte[] bytes => Stored(bytes),
            string text when _form.Family is ColumnFamily.Json => Text(text),
            _ => throw OtherType(),
        },
    };

    public string FromLog(in BinlogValue value) => value.Kind switch
    {
        ValueKind.Null => JsonText.Null,
        ValueKind.Signed => value.GetInt64().ToString(CultureInfo.InvariantCulture),
        ValueKind.Unsigned => value.GetUInt64().ToString(CultureInfo.InvariantCulture),
        ValueKind.Year or ValueKind.Bit or ValueKind.Enum or ValueKind.Set => Coded(value.GetUInt64()),
        ValueKind.Float => Real(value.GetSingle()),
        ValueKind.Double => Real(value.GetDouble()),
        ValueKind.Decimal => value.GetString(),
        ValueKind.Bytes => Stored(value.GetBytes().Span),
        ValueKind.Text => Characters(value.CharacterSet, value.GetBytes().Span),
        ValueKind.Json when _isForServer => LoggedDocument(value),
        ValueKind.JsonChanges => throw new FormatException(
            "The log has only a part of the document. Run SET GLOBAL binlog_row_value_options = '' upstream."),
        _ => Text(value.GetString()),
    };

    private static FormatException OtherType() =>
        new("The server sent a type that differs from the table's definition.");

    private string Stored(ReadOnlySpan<byte> bytes) => _form switch
    {
        { Family: ColumnFamily.Decimal } => Encoding.ASCII.GetString(bytes),
        { IsTemporal: true } => Text(Encoding.ASCII.GetString(bytes)),
        { Family: ColumnFamily.Text or ColumnFamily.Json } => Characters(_characters, bytes),
        { IsCoded: true } => ValueFit.Fit(_type, Text(Decode(_characters, bytes))) ?? throw NoElement(),
        { Family: ColumnFamily.Address } when _type.Name is "UUID" => $"\"{new Guid(bytes, bigEndian: true)}\"",
        { Family: ColumnFamily.Address } => $"\"{new IPAddress(bytes)}\"",
        _ when !bytes.ContainsAny(Unreadable) && Utf8.IsValid(bytes) => Text(Encoding.UTF8.GetString(bytes)),
        _ => string.Concat("{\"$b64\":\"", Convert.ToBase64String(bytes), "\"}"),
    };

    private string Characters(CharacterSet? set, ReadOnlySpan<byte> bytes)
    {
        if (!_isForServer || set is null)
        {
            return Text(Decode(set, bytes));
        }

        return set.TryDecode(bytes, out string? text) && set.IsReversible(text)
            ? Text(text)
            : new EncodedText(set, Convert.ToHexString(bytes)).Json;
    }

    private string LoggedDocument(in BinlogValue value)
    {
        List<int> opaque = [];
        return Document(value.GetDocument(opaque), opaque);
    }

    private string CopiedDocument(MySqlDataReader row, int at)
    {
        string TextAt(int place) => row.GetValue(place) switch
        {
            byte[] bytes => CharacterSet.Utf8.Decode(bytes),
            string shown => shown,
            DBNull => throw new FormatException("The document is too large to be searched. Raise max_allowed_packet."),
            _ => throw OtherType(),
        };

        string text = TextAt(at);
        return OpaqueValues.MayBeIn(text) ? Document(text, OpaqueValues.Find(text, TextAt(_searchAt))) : Text(text);
    }

    private string Document(string text, List<int> opaque)
    {
        if (opaque is [])
        {
            return Text(text);
        }

        if (OpaqueValues.LacksLiteral(text))
        {
            _scope.Warn($"Documents in {_table}.{Quoted.Write(Name)} hold bytes of a BLOB, BINARY or BIT column, or "
                + "a TIME from 32 hours on. SQL cannot write those, so they arrive as the strings that SELECT shows.");
        }

        return new TypedDocument(text, opaque).Json;
    }

    private string Decode(CharacterSet? set, ReadOnlySpan<byte> bytes) => set?.Decode(bytes)
        ?? throw new FormatException($"The character set {_type.Charset.Name} is not supported.");

    private string Text(string text)
    {
        string value = _type.Name is "CHAR" ? text.TrimEnd(' ') : text;
        return value.AsSpan().ContainsAny(Escaped) ? JsonText.Of(value) : string.Concat("\"", value, "\"");
    }

    private string Real(double number) =>
        (_type.Decimals >= 0 ? RealFit.Fit(RealFit.Write(number), _type) : null)
        ?? (_type.Name is "FLOAT" ? RealFit.Write((float)number) : RealFit.Write(number));

    private string Coded(ulong number) => _type.Name switch
    {
        "BIT" => number.ToString(CultureInfo.InvariantCulture),
        "YEAR" => string.Create(CultureInfo.InvariantCulture, $"\"{number:D4}\""),
        "ENUM" when number <= (ulong)_type.Elements.Length => Text(number is 0 ? "" : _type.Elements[(int)number - 1]),
        _ => ValueFit.Fit(_type, number.ToString(CultureInfo.InvariantCulture)) ?? throw NoElement(),
    };

    private FormatException NoElement() => new($"The value is not an element of {_type}.");
}
