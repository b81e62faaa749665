using System.Buffers;
using System.Globalization;
using System.Text;
using Google.Protobuf;

namespace ActorOrchestrator.Cli.Output;

/// <summary>Bytes as text and back, with the escapes of Go, which etcdctl reads too.</summary>
internal static class Escapes
{
    // Backslash first: in the text of each pair the index is that of the character it stands for.
    private const string Letters = "abfnrtv\\\"'";
    private const string Characters = "\a\b\f\n\r\t\v\\\"'";

    /// <summary>A key or value for people: UTF-8 as it is, other bytes as <c>\xff</c>.</summary>
    public static string Of(ByteString bytes)
    {
        ReadOnlySpan<byte> rest = bytes.Span;
        if (IsText(rest))
        {
            return bytes.ToStringUtf8();
        }

        var text = new StringBuilder();
        while (!rest.IsEmpty)
        {
            bool isRune = Rune.DecodeFromUtf8(rest, out Rune rune, out int length) is OperationStatus.Done;
            text.Append(isRune ? rune.ToString() : string.Concat(rest[..length].ToArray().Select(Hex)));
            rest = rest[length..];
        }

        return text.ToString();
    }

    /// <summary>Reads what stands between two quotation marks.</summary>
    /// <exception cref="FormatException">An escape is none.</exception>
    public static ByteString Parse(string text)
    {
        var bytes = new List<byte>(text.Length);
        for (int at = 0; at < text.Length;)
        {
            int next = text.IndexOf('\\', at);
            int end = next < 0 ? text.Length : next;
            bytes.AddRange(Encoding.UTF8.GetBytes(text[at..end]));
            at = end == text.Length ? end : ParseEscape(text, end + 1, bytes);
        }

        return ByteString.CopyFrom([.. bytes]);
    }

    private static int ParseEscape(string text, int at, List<byte> bytes)
    {
        char kind = at < text.Length ? text[at] : '\0';
        if (kind is not '\0' && Letters.IndexOf(kind, StringComparison.Ordinal) is >= 0 and var letter)
        {
            bytes.Add((byte)Characters[letter]);
            return at + 1;
        }

        (int start, int digits, int radix) = kind switch
        {
            'x' => (at + 1, 2, 16),
            'u' => (at + 1, 4, 16),
            'U' => (at + 1, 8, 16),
            >= '0' and <= '7' => (at, 3, 8),
            _ => throw Wrong(text),
        };
        if (start + digits > text.Length || !TryNumber(text.AsSpan(start, digits), radix, out int number))
        {
            throw Wrong(text);
        }

        if (kind is not ('u' or 'U'))
        {
            bytes.Add(number <= byte.MaxValue ? (byte)number : throw Wrong(text));
        }
        else
        {
            bytes.AddRange(Encoding.UTF8.GetBytes(
                Rune.IsValid(number) ? new Rune(number).ToString() : throw Wrong(text)));
        }

        return start + digits;
    }

    private static bool TryNumber(ReadOnlySpan<char> digits, int radix, out int number)
    {
        number = 0;
        foreach (char digit in digits)
        {
            if (!int.TryParse([digit], NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out int value)
                || value >= radix || number > int.MaxValue / radix)
            {
                return false;
            }

            number = (number * radix) + value;
        }

        return true;
    }

    private static bool IsText(ReadOnlySpan<byte> bytes) => System.Text.Unicode.Utf8.IsValid(bytes);

    private static string Hex(byte value) => string.Create(CultureInfo.InvariantCulture, $"\\x{value:x2}");

    private static FormatException Wrong(string text) => new($"\"{text}\" has an invalid backslash escape.");
}
