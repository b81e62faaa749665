using System.Text.Json;

namespace ActorOrchestrator.MySql.Schemas.Values;

/// <summary>Makes values texts. Null is what does not fit.</summary>
internal static class TextFit
{
    /// <summary>CHAR and VARCHAR, whose length is in characters. CHAR has no blanks at its end.</summary>
    public static string? Characters(string json, ColumnType type)
    {
        bool isTrimmed = type.Name is "CHAR";
        if (json is ['"', .., not ' ', '"'] or "\"\"" && json.Length - 2 <= type.Length)
        {
            return json;
        }

        string? text = isTrimmed ? ValueFit.Text(json)?.TrimEnd(' ') : ValueFit.Text(json);
        return text is not null && (text.Length <= type.Length || text.EnumerateRunes().Count() <= type.Length)
            ? Quoted(json, text)
            : null;
    }

    /// <summary>TEXT and its like, whose length is in bytes of their charset.</summary>
    public static string? Long(string json, ColumnType type)
    {
        if (json[0] is '"' && (json.Length - 2) * 4L <= type.Length)
        {
            return json;
        }

        return ValueFit.Text(json) is { } text && CharsetSize.Of(type.Charset.Name, text) <= type.Length
            ? Quoted(json, text)
            : null;
    }

    /// <summary>JSON: a text that is a document. It stays as it came, since MariaDB keeps it so; no key can have one.
    /// </summary>
    public static string? Document(string json)
    {
        if (json[0] is not '"')
        {
            return ValueFit.IsBytes(json) ? null : JsonText.Of(json);
        }

        try
        {
            JsonDocument.Parse(JsonText.Read(json)).Dispose();
            return json;
        }
        catch (JsonException)
        {
            return null;
        }
    }

    private static string Quoted(string json, string text)
    {
        string value = JsonText.Of(text);
        return value.Equals(json, StringComparison.Ordinal) ? json : value;
    }
}
