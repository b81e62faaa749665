using System.Globalization;
using System.Text;
using System.Text.Json;

namespace ActorOrchestrator.ChangeCapture.Handlers;

/// <summary>The exact JSON of a value in a stored change, which operators can also read. Pure.</summary>
/// <remarks>A value that is unusual for its column, such as a zero date, is an array of its kind and itself.</remarks>
internal static class StoredCell
{
    private const string MomentFormat = "yyyy-MM-ddTHH:mm:ss.FFFFFFF";

    public static void Write(Utf8JsonWriter json, Cell cell, ColumnKind column)
    {
        if (cell.IsNull || cell.Kind == UsualKindOf(column))
        {
            WriteValue(json, cell);
            return;
        }

        json.WriteStartArray();
        json.WriteStringValue(cell.Kind.ToString());
        WriteValue(json, cell);
        json.WriteEndArray();
    }

    public static Cell Read(JsonElement value, ColumnKind column) => value.ValueKind switch
    {
        JsonValueKind.Null => default,
        JsonValueKind.Array => ReadValue(value[1], Enum.Parse<CellKind>(value[0].GetString()!)),
        _ => ReadValue(value, UsualKindOf(column)),
    };

    private static CellKind UsualKindOf(ColumnKind column) => column switch
    {
        ColumnKind.Integer => CellKind.Integer,
        ColumnKind.Bits => CellKind.Unsigned,
        ColumnKind.Float => CellKind.Float,
        ColumnKind.Double => CellKind.Double,
        ColumnKind.Decimal or ColumnKind.Text => CellKind.Text,
        ColumnKind.Date => CellKind.Date,
        ColumnKind.Time => CellKind.Time,
        ColumnKind.DateTime => CellKind.DateTime,
        ColumnKind.Timestamp => CellKind.Timestamp,
        _ => CellKind.Bytes,
    };

    private static void WriteValue(Utf8JsonWriter json, Cell cell)
    {
        switch (cell.Kind)
        {
            case CellKind.Null:
                json.WriteNullValue();
                break;
            case CellKind.Integer:
                json.WriteNumberValue(cell.Number);
                break;
            case CellKind.Unsigned:
                json.WriteNumberValue((ulong)cell.Number);
                break;
            case CellKind.Float:
                json.WriteNumberValue(cell.Single);
                break;
            case CellKind.Double:
                json.WriteNumberValue(cell.Double);
                break;
            case CellKind.Bytes:
                json.WriteBase64StringValue(cell.Span);
                break;
            case CellKind.Time:
                json.WriteStringValue(new TimeSpan(cell.Number).ToString("c"));
                break;
            case CellKind.Date or CellKind.DateTime or CellKind.Timestamp:
                var moment = new DateTime(cell.Number, DateTimeKind.Unspecified);
                json.WriteStringValue(moment.ToString(MomentFormat, CultureInfo.InvariantCulture));
                break;
            default:
                json.WriteRawValue(Quote(cell.ToString()), skipInputValidation: true);
                break;
        }
    }

    private static Cell ReadValue(JsonElement value, CellKind kind) => kind switch
    {
        CellKind.Integer => Cell.Of(value.GetInt64()),
        CellKind.Unsigned => Cell.Of(kind, (long)value.GetUInt64()),
        CellKind.Float => Cell.Of(value.GetSingle()),
        CellKind.Double => Cell.Of(value.GetDouble()),
        CellKind.Bytes => Cell.Of(kind, value.GetBytesFromBase64()),
        CellKind.Time => Cell.Of(kind, TimeSpan.Parse(value.GetString()!, CultureInfo.InvariantCulture).Ticks),
        CellKind.Date or CellKind.DateTime or CellKind.Timestamp => Cell.Of(kind, value.GetDateTime().Ticks),
        _ => Cell.Of(kind, Encoding.UTF8.GetBytes(value.GetString()!)),
    };

    // Even the most relaxed encoder of System.Text.Json writes 12 bytes for an emoji.
    private static string Quote(string text)
    {
        StringBuilder quoted = new StringBuilder(text.Length + 2).Append('"');
        foreach (char letter in text)
        {
            _ = letter switch
            {
                '"' or '\\' => quoted.Append('\\').Append(letter),
                '\n' => quoted.Append("\\n"),
                < ' ' => quoted.Append(CultureInfo.InvariantCulture, $"\\u{(int)letter:x4}"),
                _ => quoted.Append(letter),
            };
        }

        return quoted.Append('"').ToString();
    }
}
