using System.Text;

namespace ActorOrchestrator.MySql.Schemas.Values;

/// <summary>How many bytes a text has in a charset of MySQL.</summary>
internal static class CharsetSize
{
    // Code pages that are not part of every .NET program; asking here registers them for nobody else.
    private static readonly EncodingProvider Pages = CodePagesEncodingProvider.Instance;

    public static long Of(string charset, string text) => charset switch
    {
        "utf8mb4" or "utf8" => Encoding.UTF8.GetByteCount(text),
        "ucs2" or "utf16" or "utf16le" => 2L * text.Length,
        "utf32" => 4L * text.EnumerateRunes().Count(),
        "gbk" or "gb2312" => In(936, text),
        "gb18030" => In(54_936, text),
        "big5" => In(950, text),
        "euckr" => In(949, text),
        "sjis" or "cp932" => In(932, text),
        "ujis" or "eucjpms" => In(51_932, text),

        // All others have one byte for a letter: latin1, ascii, cp1251, koi8r …
        _ => text.EnumerateRunes().Count(),
    };

    private static long In(int page, string text) => Pages.GetEncoding(page)!.GetByteCount(text);
}
