using System.Buffers;
using System.Globalization;
using System.Text;
using System.Text.Unicode;

namespace ActorOrchestrator.MySql.Files;

/// <summary>The text of a file as people save it: UTF-8, or UTF-16 that says so by its mark. Anything else is refused,
/// since a wrong guess would put other letters into the data.</summary>
/// <param name="Text">Without its mark; null if it cannot be read.</param>
/// <param name="Line">Where the problem is, from 1; 0 for none.</param>
/// <param name="Problem">What it is: the end of a sentence that begins with the place.</param>
internal readonly record struct FileText(string? Text, int Line = 0, string Problem = "")
{
    /// <summary>What to do about any problem: a sentence.</summary>
    public const string Fix = "Save the file as UTF-8.";

    private static ReadOnlySpan<byte> Utf8Mark => [0xEF, 0xBB, 0xBF];

    /// <summary>Reads a whole file.</summary>
    public static FileText Of(ReadOnlySpan<byte> bytes) => bytes switch
    {
        [0xFF, 0xFE, 0, 0, ..] or [0, 0, 0xFE, 0xFF, ..] => new FileText(null, 1, "is encoded as UTF-32."),
        [0xFF, 0xFE, .. var rest] => OfUtf16(rest, isBigEndian: false),
        [0xFE, 0xFF, .. var rest] => OfUtf16(rest, isBigEndian: true),
        _ => OfUtf8(WithoutMark(bytes)),
    };

    /// <summary>What follows behind the mark that some editors put before UTF-8.</summary>
    public static ReadOnlySpan<byte> WithoutMark(ReadOnlySpan<byte> bytes) =>
        bytes.StartsWith(Utf8Mark) ? bytes[Utf8Mark.Length..] : bytes;

    private static FileText OfUtf16(ReadOnlySpan<byte> bytes, bool isBigEndian)
    {
        try
        {
            return new FileText(
                new UnicodeEncoding(isBigEndian, byteOrderMark: false, throwOnInvalidBytes: true).GetString(bytes));
        }
        catch (DecoderFallbackException)
        {
            return new FileText(null, 1, "is encoded as UTF-16, and is corrupt.");
        }
    }

    private static FileText OfUtf8(ReadOnlySpan<byte> bytes)
    {
        if (bytes.IndexOf((byte)0) is >= 0 and var zero)
        {
            return new FileText(
                null, LineOf(bytes, zero), "contains a NUL byte; it may be UTF-16 without a byte order mark.");
        }

        if (Utf8.IsValid(bytes))
        {
            return new FileText(Encoding.UTF8.GetString(bytes));
        }

        int at = 0;
        while (Rune.DecodeFromUtf8(bytes[at..], out _, out int length) is OperationStatus.Done)
        {
            at += length;
        }

        return new FileText(null, LineOf(bytes, at), string.Create(
            CultureInfo.InvariantCulture,
                $"has the byte 0x{bytes[at]:X2}, which is not valid UTF-8; it may be Latin-1."));
    }

    /// <summary>Lines end with LF, CRLF, or CR alone.</summary>
    private static int LineOf(ReadOnlySpan<byte> bytes, int at)
    {
        ReadOnlySpan<byte> before = bytes[..at];
        int feeds = before.Count((byte)'\n');
        return 1 + (feeds > 0 ? feeds : before.Count((byte)'\r'));
    }
}
