using System.Buffers;
using System.Globalization;
using System.Net;
using System.Text;
using System.Text.Unicode;
using ActorOrchestrator.MySql;
using ActorOrchestrator.MySql.Rows;
using MySqlConnector;

namespace ActorOrchestrator.DataMigration.MySql.Source;

/// <summary>Gives the values of a column their one JSON text, whether they come from SELECT or from the log.</summary>
/// <remarks>Both ways deliver what the server has stored, not what it would display, and share the code from there.
/// A value that has no exact text throws <see cref="FormatException"/> or <see cref="BinlogException"/>.</remarks>
internal sealed class ColumnCodec
{
    private static readonly SearchValues<char> Escaped =
        SearchValues.Create([.. Enumerable.Range(0, ' ').Select(code => (char)code), '"', '\\']);

    private static readonly SearchValues<byte> Unreadable = SearchValues.Create(
        [.. Enumerable.Range(0, ' ').Select(code => (byte)code).Except("\t\n\r"u8.ToArray())]);

    private readonly ColumnType _type;
    private readonly CharacterSet? _characters;
    private readonly bool _readsElementNames;

    public ColumnCodec(ColumnSchema column)
    {
        (Name, _type, _readsElementNames) = (column.Name, column.Type, MayHideElements(column));
        Family = _type.Name switch
        {
            "TINYINT" or "SMALLINT" or "MEDIUMINT" or "INT" or "BIGINT" => ValueFamily.Integer,
            "BIT" or "YEAR" or "ENUM" or "SET" => ValueFamily.Coded,
            "FLOAT" or "DOUBLE" => ValueFamily.Real,
            "DECIMAL" => ValueFamily.Decimal,
            "DATE" or "TIME" or "DATETIME" or "TIMESTAMP" => ValueFamily.Moment,
            "UUID" or "INET4" or "INET6" => ValueFamily.Address,
            _ => _type.IsText || _type.Name is "JSON" ? ValueFamily.Text : ValueFamily.Bytes,
        };
        _characters = _type.IsText ? CharacterSet.FromName(_type.Charset.Name)
            : Family is ValueFamily.Text ? CharacterSet.Utf8
            : CharacterSet.Binary;
    }

    private enum ValueFamily
    {
        Integer,
        Coded,
        Real,
        Decimal,
        Moment,
        Address,
        Text,
        Bytes,
    }

    public string Name { get; }

    public bool IsInteger => Family is ValueFamily.Integer;

    /// <summary>What the log does not say without binlog_row_metadata.</summary>
    public ColumnHint Hint => new(_type.IsUnsigned, _characters, _type.IsTime ? _type.Decimals : null);

    /// <summary>How SELECT asks for it, in a session with binary results. FLOAT itself would show six digits.</summary>
    public string Expression => Family switch
    {
        ValueFamily.Coded when !_readsElementNames => $"CAST({Quoted.Write(Name)} AS UNSIGNED)",
        ValueFamily.Real => $"{Quoted.Write(Name)} + 0e0",
        ValueFamily.Integer or ValueFamily.Text or ValueFamily.Bytes when _type.Name is not "VECTOR" =>
            Quoted.Write(Name),
        _ => $"CAST({Quoted.Write(Name)} AS BINARY)",
    };

    private ValueFamily Family { get; }

    /// <summary>SHOW CREATE TABLE has a question mark for each character of four bytes.</summary>
    public static bool MayHideElements(ColumnSchema column) => column.Type.Charset.BytesMost > 3
        && column.Type.Elements.Any(element => element.Contains('?', StringComparison.Ordinal));

    public string FromCopy(MySqlDataReader row, int at) => row.IsDBNull(at) ? JsonText.Null : Family switch
    {
        ValueFamily.Integer when _type.IsUnsigned => row.GetUInt64(at).ToString(CultureInfo.InvariantCulture),
        ValueFamily.Integer => row.GetInt64(at).ToString(CultureInfo.InvariantCulture),
        ValueFamily.Coded when !_readsElementNames => Coded(row.GetUInt64(at)),
        ValueFamily.Real => Real(row.GetDouble(at)),
        _ => row.GetValue(at) switch
        {
            byte[] bytes => Stored(bytes),
            string text when _type.Name is "JSON" => Text(text),
            _ => throw new FormatException("The server sent a type that differs from the table's definition."),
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
        ValueKind.JsonChanges => throw new FormatException(
            "The log has only a part of the document. Run SET GLOBAL binlog_row_value_options = '' upstream."),
        _ => Text(value.GetString()),
    };

    private static string WithoutZerofill(string number) => number[0] is not '0' ? number
        : number.TrimStart('0') is [not '.', ..] and var digits ? digits
        : $"0{number.TrimStart('0')}";

    private string Stored(ReadOnlySpan<byte> bytes) => Family switch
    {
        ValueFamily.Decimal => WithoutZerofill(Encoding.ASCII.GetString(bytes)),
        ValueFamily.Moment => Text(Encoding.ASCII.GetString(bytes)),
        ValueFamily.Text => Text(Decode(bytes)),
        ValueFamily.Coded => ValueFit.Fit(_type, Text(Decode(bytes))) ?? throw NoElement(),
        ValueFamily.Address when _type.Name is "UUID" => $"\"{new Guid(bytes, bigEndian: true)}\"",
        ValueFamily.Address => $"\"{new IPAddress(bytes)}\"",
        _ when !bytes.ContainsAny(Unreadable) && Utf8.IsValid(bytes) => Text(Encoding.UTF8.GetString(bytes)),
        _ => string.Concat("{\"$b64\":\"", Convert.ToBase64String(bytes), "\"}"),
    };

    private string Decode(ReadOnlySpan<byte> bytes) => _characters?.Decode(bytes)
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
