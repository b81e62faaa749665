using System.Buffers;
using System.Text;
using System.Text.Unicode;

namespace ActorOrchestrator.MySql.Schemas.Values;

/// <summary>Makes values bytes. What people can read is a text, all else Base64: which of them came does not matter.
/// </summary>
internal static class BytesFit
{
    /// <summary>They are in numbers and hashes, and not in what people write.</summary>
    private static readonly SearchValues<byte> Controls = SearchValues.Create(
        [.. Enumerable.Range(0, ' ').Select(letter => (byte)letter).Except("\t\n\r"u8.ToArray())]);

    public static string? Fit(string json, ColumnType type)
    {
        bool isPadded = type.Name is "BINARY";
        if (!isPadded && json[0] is '"' && (json.Length - 2) * 3L <= type.Length
            && !json.Contains('\\', StringComparison.Ordinal))
        {
            return json;
        }

        if (ValueFit.Bytes(json) is not { } bytes || bytes.Length > type.Length)
        {
            return null;
        }

        if (isPadded)
        {
            // Logs leave out the zeros at the end, and SELECT does not.
            Array.Resize(ref bytes, (int)type.Length);
        }

        string value = Utf8.IsValid(bytes) && bytes.AsSpan().IndexOfAny(Controls) < 0
            ? JsonText.Of(Encoding.UTF8.GetString(bytes))
            : $"{{\"$b64\":\"{Convert.ToBase64String(bytes)}\"}}";
        return value.Equals(json, StringComparison.Ordinal) ? json : value;
    }
}
