using System.Globalization;
using System.Text;
using ActorOrchestrator.MySql.Rows;
using ActorOrchestrator.MySql.Wire;

namespace ActorOrchestrator.MySql.Json;

/// <summary>Prints binary JSON as MySQL's SELECT does.</summary>
/// <param name="sourceBytes">The size of what is printed.</param>
/// <param name="opaque">Gets the places of dates, times and bytes among the values that are printed as strings.</param>
/// <param name="showsWholeDoubles">Whether the DOUBLE 1.0 is printed as 1, as MySQL 5.7 does.</param>
internal sealed class JsonText(long sourceBytes, List<int>? opaque = null, bool showsWholeDoubles = false)
{
    private readonly StringBuilder _text = new();
    private readonly long _charsMax = Math.Min((sourceBytes + 16) * Limits.JsonGrowthMax, 1_000_000_000);
    private int _strings;

    public static string Of(BinaryJson value, List<int>? opaque = null, bool showsWholeDoubles = false)
    {
        var text = new JsonText(value.Data.Length, opaque, showsWholeDoubles);
        text.Write(value, 0);
        return text.ToString();
    }

    public void Write(BinaryJson value, int depth)
    {
        if (!value.IsContainer)
        {
            WriteScalar(value);
            return;
        }

        Mark(value.IsObject ? '{' : '[');
        for (long index = 0, count = value.Count; index < count; index++)
        {
            StartMember(index, value.IsObject, value.IsObject ? value.Key(index) : default, depth);
            Write(value.Value(index), depth + 1);
        }

        Mark(value.IsObject ? '}' : ']');
    }

    public void Mark(char bracket) => _text.Append(bracket);

    public void StartMember(long index, bool hasKey, ReadOnlyMemory<byte> key, int depth)
    {
        if (depth > Limits.JsonDepthMax || _text.Length > _charsMax)
        {
            throw BinlogException.Corrupt("a JSON document is too deep, or its values overlap");
        }

        _text.Append(index > 0 ? ", " : "");
        if (hasKey)
        {
            Quote(CharacterSet.Utf8.Decode(key.Span)).Append(": ");
        }
    }

    public override string ToString() => _text.ToString();

    private void WriteScalar(BinaryJson value)
    {
        var reader = new ByteReader(value.Data);
        _ = value.Type switch
        {
            JsonType.Literal => _text.Append(reader.Byte() switch
            {
                0 => "null",
                1 => "true",
                2 => "false",
                _ => throw BinlogException.Corrupt("a JSON literal is unknown"),
            }),
            JsonType.Int16 => Number((short)reader.Little(2)),
            JsonType.UInt16 => Number(reader.Little(2)),
            JsonType.Int32 => Number((int)reader.Little(4)),
            JsonType.UInt32 => Number(reader.Little(4)),
            JsonType.Int64 => Number(reader.Little(8)),
            JsonType.UInt64 => _text.Append((ulong)reader.Little(8)),
            JsonType.Double => Real(NumberText.Real(BitConverter.Int64BitsToDouble(reader.Little(8)))),
            JsonType.String => StringValue(CharacterSet.Utf8.Decode(Sized(ref reader).Span)),
            JsonType.Opaque => Opaque((BinlogType)reader.Byte(), new(Sized(ref reader))),
            _ => throw BinlogException.Corrupt($"the JSON type {value.Type} is unknown"),
        };
    }

    private StringBuilder Number(long number) => _text.Append(CultureInfo.InvariantCulture, $"{number}");

    private StringBuilder Real(string text) =>
        _text.Append(text).Append(showsWholeDoubles || text.ContainsAny('.', 'e') ? "" : ".0");

    private StringBuilder Opaque(BinlogType type, ByteReader reader)
    {
        if (type == BinlogType.Decimal)
        {
            (int precision, int scale) = (reader.Byte(), reader.Byte());
            ReadOnlyMemory<byte> digits = reader.Take(NumberText.DecimalBytes(precision, scale));
            return _text.Append(NumberText.Decimal(digits.Span, precision, scale));
        }

        opaque?.Add(_strings);
        return StringValue(type switch
        {
            BinlogType.Date => PackedTime.Format(reader.Little(8), ValueKind.Date, 0),
            BinlogType.OldTime => PackedTime.Format(reader.Little(8), ValueKind.Time, 6),
            BinlogType.OldDateTime or BinlogType.OldTimestamp =>
                PackedTime.Format(reader.Little(8), ValueKind.DateTime, 6),
            _ => $"base64:type{(int)type}:" + Convert
                .ToBase64String(reader.Rest().Span, Base64FormattingOptions.InsertLineBreaks).ReplaceLineEndings("\n"),
        });
    }

    private StringBuilder StringValue(string text)
    {
        _strings++;
        return Quote(text);
    }

    private StringBuilder Quote(string text)
    {
        _text.Append('"');
        foreach (char one in text)
        {
            _ = one switch
            {
                '"' or '\\' => _text.Append('\\').Append(one),
                >= ' ' => _text.Append(one),
                '\b' or '\t' or '\n' or '\f' or '\r' => _text.Append('\\').Append("btn fr"[one - '\b']),
                _ => _text.Append(CultureInfo.InvariantCulture, $"\\u{(int)one:x4}"),
            };
        }

        return _text.Append('"');
    }

    private static ReadOnlyMemory<byte> Sized(ref ByteReader reader)
    {
        long length = 0;
        for (int shift = 0; shift < 35; shift += 7)
        {
            long next = reader.Byte();
            length |= (next & 0x7f) << shift;
            if (next < 0x80)
            {
                return reader.Take(length);
            }
        }

        throw BinlogException.Corrupt("the length of a JSON string does not end");
    }
}
