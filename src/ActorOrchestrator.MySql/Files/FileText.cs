using System.Text;

namespace ActorOrchestrator.MySql.Files;

/// <summary>The text of a file: UTF-8, or what its byte order mark says. A guess at any other encoding could put other
/// letters into the data.</summary>
internal static class FileText
{
    /// <summary>The end of a sentence that begins with the file.</summary>
    public const string Problem = "is not UTF-8, and has no byte order mark.";

    public const string Fix = "Save the file as UTF-8.";

    /// <summary>For a reader, which then throws <see cref="DecoderFallbackException"/>.</summary>
    public static Encoding Strict { get; } =
        new UTF8Encoding(encoderShouldEmitUTF8Identifier: true, throwOnInvalidBytes: true);

    /// <returns>Null if the file has the <see cref="Problem"/>.</returns>
    public static string? Of(ReadOnlySpan<byte> bytes)
    {
        using var reader = new StreamReader(new MemoryStream(bytes.ToArray()), Strict);
        try
        {
            // UTF-16 without its mark can be valid UTF-8, in which every second letter is NUL.
            string text = reader.ReadToEnd();
            return text.Contains('\0', StringComparison.Ordinal) ? null : text;
        }
        catch (DecoderFallbackException)
        {
            return null;
        }
    }
}
