using System.Globalization;
using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace ActorOrchestrator.MySql.Schemas.Values;

/// <summary>Values of rows as JSON. Equal texts have equal JSON, so that keys can be compared.</summary>
internal static class JsonText
{
    public const string Null = "null";

    /// <summary>A text in quotes, with only those escapes that JSON demands.</summary>
    public static string Of(string text)
    {
        var json = new StringBuilder(text.Length + 2).Append('"');
        foreach (char letter in text)
        {
            _ = letter switch
            {
                '"' or '\\' => json.Append('\\').Append(letter),
                < ' ' => json.Append(CultureInfo.InvariantCulture, $"\\u{(int)letter:x4}"),
                _ => json.Append(letter),
            };
        }

        return json.Append('"').ToString();
    }

    /// <summary>The text that a value stands for, also of bytes that are one; others are as they are.</summary>
    public static string Read(string json) => json switch
    {
        ['"', ..] => JsonSerializer.Deserialize(json, TextJson.Default.String)!,
        ['{', ..] => ValueFit.Text(json) ?? json,
        _ => json,
    };
}

/// <summary>The contract of a text in JSON.</summary>
[JsonSerializable(typeof(string))]
internal sealed partial class TextJson : JsonSerializerContext;
