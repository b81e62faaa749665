using System.Buffers;
using System.Globalization;
using System.Text;
using Google.Protobuf;

namespace ActorOrchestrator.Dashboard.Views;

/// <summary>Keys are bytes. As text, a backslash is doubled, and what cannot be seen or is not UTF-8 is <c>\xNN</c>.
/// </summary>
internal static class KeyText
{
    public static string Of(ByteString key)
    {
        var text = new StringBuilder(key.Length);
        for (ReadOnlySpan<byte> rest = key.Span; !rest.IsEmpty;)
        {
            bool isText = Rune.DecodeFromUtf8(rest, out Rune letter, out int length) is OperationStatus.Done
                && Rune.GetUnicodeCategory(letter) is not (UnicodeCategory.Control or UnicodeCategory.Format);
            if (isText)
            {
                text.Append(letter.Value is '\\' ? @"\\" : letter.ToString());
            }

            foreach (byte value in isText ? [] : rest[..length])
            {
                text.Append(CultureInfo.InvariantCulture, $@"\x{value:x2}");
            }

            rest = rest[length..];
        }

        return text.ToString();
    }

    /// <exception cref="ApiException">A backslash stands alone.</exception>
    public static ByteString Parse(string text)
    {
        List<byte> bytes = [];
        for (ReadOnlySpan<byte> rest = Encoding.UTF8.GetBytes(text); !rest.IsEmpty;)
        {
            (byte value, int length) = rest switch
            {
                [(byte)'\\', (byte)'\\', ..] => ((byte)'\\', 2),
                [(byte)'\\', (byte)'x', _, _, ..] when byte.TryParse(
                    rest[2..4], NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out byte hex) => (hex, 4),
                [(byte)'\\', ..] => throw ApiException.Invalid(
                    $@"The key {text} has a single backslash. Write \\ for a backslash, and \xNN for a byte."),
                _ => (rest[0], 1),
            };
            bytes.Add(value);
            rest = rest[length..];
        }

        return ByteString.CopyFrom([.. bytes]);
    }

    /// <summary>The id of a lease, or of a member of etcd, as etcdctl shows it; null for 0.</summary>
    public static string? Hex(long id) => id == 0 ? null : id.ToString("x16", CultureInfo.InvariantCulture);
}
