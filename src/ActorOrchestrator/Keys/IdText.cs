using System.Buffers;
using System.Globalization;
using System.Text;

namespace ActorOrchestrator.Keys;

/// <summary>Writes ids so that they fit into one segment of a key: what would be taken for something else is written as
/// <c>%2F</c>.</summary>
internal static class IdText
{
    private static readonly SearchValues<char> Special = SearchValues.Create(
        [.. Enumerable.Range(0, 32).Select(code => (char)code), '%', '/', '\u007f']);

    public static string Escape(string id)
    {
        if (!id.AsSpan().ContainsAny(Special))
        {
            return id;
        }

        var text = new StringBuilder(id.Length + 8);
        foreach (char one in id)
        {
            text = Special.Contains(one)
                ? text.Append(CultureInfo.InvariantCulture, $"%{(int)one:X2}")
                : text.Append(one);
        }

        return text.ToString();
    }

    /// <returns>Null if it is not what <see cref="Escape"/> makes of an id.</returns>
    public static string? Unescape(string text)
    {
        if (!text.AsSpan().ContainsAny(Special))
        {
            return text;
        }

        var id = new StringBuilder(text.Length);
        for (int i = 0; i < text.Length; i++)
        {
            if (text[i] != '%')
            {
                id.Append(text[i]);
                continue;
            }

            if (i + 2 >= text.Length || !byte.TryParse(
                text.AsSpan(i + 1, 2), NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out byte code))
            {
                return null;
            }

            id.Append((char)code);
            i += 2;
        }

        string read = id.ToString();
        return Escape(read).Equals(text, StringComparison.Ordinal) ? read : null;
    }
}
