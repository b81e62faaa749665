using System.Globalization;
using System.Text.Json;

namespace ActorOrchestrator.MySql.Json;

/// <summary>A step of a JSON path: a key in UTF-8, or else an index, where -1 is the last element.</summary>
internal readonly record struct JsonLeg(byte[]? Key, long Index)
{
    public static List<JsonLeg> Parse(ReadOnlySpan<byte> path)
    {
        List<JsonLeg> legs = [];
        path = path.StartsWith("$"u8) ? path[1..] : throw Invalid();
        while (!path.IsEmpty)
        {
            (JsonLeg leg, int length) = legs.Count > Limits.JsonDepthMax ? throw Invalid()
                : path.StartsWith(".\""u8) ? Quoted(path[1..])
                : path[0] == '.' ? Plain(path[1..])
                : path[0] == '[' && path.IndexOf((byte)']') is > 0 and int end ? (Element(path[1..end]), end)
                : throw Invalid();
            legs.Add(leg);
            path = path[(1 + length)..];
        }

        return legs;
    }

    private static (JsonLeg Leg, int Length) Plain(ReadOnlySpan<byte> rest)
    {
        int length = rest.IndexOfAny(".["u8) is >= 0 and int end ? end : rest.Length;
        return (new(rest[..length].ToArray(), 0), length);
    }

    private static (JsonLeg Leg, int Length) Quoted(ReadOnlySpan<byte> rest)
    {
        try
        {
            var reader = new Utf8JsonReader(rest);
            reader.Read();
            byte[] key = new byte[reader.ValueSpan.Length];
            return (new(key[..reader.CopyString(key)], 0), (int)reader.BytesConsumed);
        }
        catch (Exception error) when (error is JsonException or InvalidOperationException)
        {
            throw Invalid(error);
        }
    }

    private static JsonLeg Element(ReadOnlySpan<byte> text) => new(
        null, text.SequenceEqual("last"u8) ? -1 : text.StartsWith("last-"u8) ? -1 - Number(text[5..]) : Number(text));

    private static long Number(ReadOnlySpan<byte> text) =>
        uint.TryParse(text, CultureInfo.InvariantCulture, out uint number) ? number : throw Invalid();

    private static BinlogException Invalid(Exception? cause = null) =>
        BinlogException.Corrupt("the path of a JSON update cannot be read", cause);
}
