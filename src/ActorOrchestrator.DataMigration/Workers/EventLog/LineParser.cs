using System.Text;
using System.Text.Json;
using ActorOrchestrator.DataMigration.Workers.Sync;

namespace ActorOrchestrator.DataMigration.Workers.EventLog;

/// <summary>Reads lines of event logs. No number passes through a binary one, so all digits stay.</summary>
internal sealed class LineParser
{
    /// <summary>Bytes that are no UTF-8 are an error, not a question mark.</summary>
    private static readonly UTF8Encoding Utf8 = new(encoderShouldEmitUTF8Identifier: false, throwOnInvalidBytes: true);

    private readonly Dictionary<string, ImmutableArray<string>> _shapes = new(StringComparer.Ordinal);
    private char[] _names = new char[1024];
    private (string Text, TableName Name) _table = ("", default);

    /// <returns>Null for a blank line or a comment.</returns>
    /// <exception cref="JsonException">The line is no event; it says at which byte.</exception>
    public LogEvent? Parse(ReadOnlySpan<byte> line, LogPosition begin, LogPosition end)
    {
        line = line.StartsWith(Encoding.UTF8.Preamble) ? line[Encoding.UTF8.Preamble.Length..] : line;
        ReadOnlySpan<byte> text = line.TrimStart(" \t\r"u8);
        if (text.IsEmpty || text[0] is (byte)'#')
        {
            return null;
        }

        if (text is [0xFF or 0xFE or 0, ..] or [_, 0, ..])
        {
            throw new JsonException("The file is encoded as UTF-16. Save it as UTF-8", null, 0, 0);
        }

        var reader = new Utf8JsonReader(line);
        Expect(ref reader, JsonTokenType.StartObject, "an object");
        var draft = new Draft();
        while (reader.Read() && reader.TokenType is JsonTokenType.PropertyName)
        {
            TakeField(ref reader, draft, line.Length);
        }

        while (reader.Read())
        {
            // Text behind the object is an error, which the reader finds.
        }

        return draft.ToEvent(begin, end);
    }

    private static string Word(ref Utf8JsonReader reader)
    {
        Expect(ref reader, JsonTokenType.String, "a string");
        return reader.GetString()!;
    }

    private static string Value(ref Utf8JsonReader reader) => reader.TokenType switch
    {
        JsonTokenType.Number => Encoding.ASCII.GetString(reader.ValueSpan),
        JsonTokenType.String when reader.ValueIsEscaped => JsonText.Of(reader.GetString()!),
        JsonTokenType.String => $"\"{Utf8.GetString(reader.ValueSpan)}\"",
        JsonTokenType.Null => JsonText.Null,
        JsonTokenType.True => "1",
        JsonTokenType.False => "0",
        JsonTokenType.StartObject => Bytes(ref reader),
        _ => throw Wrong(ref reader, "a string, a number, true, false, null or {\"$b64\":\"…\"}"),
    };

    private static string Bytes(ref Utf8JsonReader reader)
    {
        Expect(ref reader, JsonTokenType.PropertyName, "$b64");
        string value = reader.ValueTextEquals("$b64"u8) ? Word(ref reader) : throw Wrong(ref reader, "$b64");
        Expect(ref reader, JsonTokenType.EndObject, "one field");
        return $"{{\"$b64\":{JsonText.Of(value)}}}";
    }

    private static void Expect(ref Utf8JsonReader reader, JsonTokenType type, string what)
    {
        if (!reader.Read() || reader.TokenType != type)
        {
            throw Wrong(ref reader, what);
        }
    }

    private static JsonException Wrong(ref Utf8JsonReader reader, string allowed) =>
        new($"{allowed} is expected here", null, 0, reader.TokenStartIndex);

    private void TakeField(ref Utf8JsonReader reader, Draft draft, int chars)
    {
        if (reader.ValueTextEquals("row"u8))
        {
            draft.Values = Fields(ref reader, chars);
        }
        else if (reader.ValueTextEquals("key"u8))
        {
            draft.Key = Fields(ref reader, chars);
        }
        else if (reader.ValueTextEquals("op"u8))
        {
            draft.Op = Word(ref reader);
        }
        else if (reader.ValueTextEquals("table"u8))
        {
            draft.Table = Table(ref reader);
        }
        else if (reader.ValueTextEquals("ts"u8))
        {
            Expect(ref reader, JsonTokenType.Number, "Unix milliseconds");
            draft.Time = reader.TryGetInt64(out long value) ? value : throw Wrong(ref reader, "Unix milliseconds");
        }
        else if (reader.ValueTextEquals("schema"u8))
        {
            draft.Schema = Word(ref reader);
        }
        else if (reader.ValueTextEquals("sql"u8))
        {
            draft.Sql = Word(ref reader);
        }
        else
        {
            reader.Skip();
        }
    }

    private TableName Table(ref Utf8JsonReader reader)
    {
        Expect(ref reader, JsonTokenType.String, "`schema`.`table`");
        if (_table.Text is "" || !reader.ValueTextEquals(_table.Text))
        {
            string text = reader.GetString()!;
            try
            {
                _table = (text, TableName.Parse(text));
            }
            catch (FormatException wrong)
            {
                throw new JsonException(wrong.Message, null, 0, reader.TokenStartIndex, wrong);
            }
        }

        return _table.Name;
    }

    private RowFields Fields(ref Utf8JsonReader reader, int chars)
    {
        Expect(ref reader, JsonTokenType.StartObject, "an object of columns");
        if (_names.Length < chars)
        {
            _names = new char[chars * 2];
        }

        ImmutableArray<string>.Builder values = ImmutableArray.CreateBuilder<string>(8);
        int length = 0;
        while (reader.Read() && reader.TokenType is JsonTokenType.PropertyName)
        {
            // Each name has two quotes and a colon in the line, so there is room for the mark behind it.
            length += reader.CopyString(_names.AsSpan(length));
            _names[length++] = '\0';
            reader.Read();
            values.Add(Value(ref reader));
        }

        return new RowFields(Shape(_names.AsSpan(0, length)), values.DrainToImmutable());
    }

    private ImmutableArray<string> Shape(ReadOnlySpan<char> names)
    {
        if (_shapes.GetAlternateLookup<ReadOnlySpan<char>>().TryGetValue(names, out ImmutableArray<string> shape))
        {
            return shape;
        }

        if (_shapes.Count >= Limits.RowShapes)
        {
            _shapes.Clear();
        }

        string text = names.ToString();
        shape = [.. text.ToLowerInvariant().Split('\0')[..^1]];
        return _shapes[text] = shape;
    }

    /// <summary>The fields of a line, which come in any order.</summary>
    private sealed class Draft
    {
        /// <summary>Lines of a dump need not say that they are new rows.</summary>
        public string Op { get; set; } = "insert";

        public string Schema { get; set; } = "";

        public string Sql { get; set; } = "";

        public long Time { get; set; }

        public TableName? Table { get; set; }

        public RowFields? Key { get; set; }

        public RowFields? Values { get; set; }

        public LogEvent ToEvent(LogPosition begin, LogPosition end) => (Op, Table, Key, Values) switch
        {
            ("insert", not null, null, not null) or ("update", not null, not null, not null)
                or ("delete", not null, not null, null) =>
                new LogEvent.Row(begin, end, Time, Table.Value) { Key = Key, Values = Values },
            ("ddl", _, _, _) when Sql is not "" => new LogEvent.Ddl(begin, end, Time, Sql) { Schema = Schema },
            ("begin", _, _, _) => new LogEvent.TransactionBegin(begin, end, Time),
            ("commit", _, _, _) => new LogEvent.TransactionEnd(begin, end, Time),
            ("rotate" or "heartbeat", _, _, _) => new LogEvent.Heartbeat(begin, end, Time),
            _ => throw new JsonException(
                $"\"{Op}\" with these fields is not a valid event. Allowed: insert (table, row), update (table, key, "
                + "row), delete (table, key), ddl (schema, sql), begin, commit, rotate, heartbeat",
                null, 0, 0),
        };
    }
}
