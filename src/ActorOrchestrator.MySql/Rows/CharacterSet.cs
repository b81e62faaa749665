using System.Diagnostics.CodeAnalysis;
using System.Text;

namespace ActorOrchestrator.MySql.Rows;

/// <summary>A character set of the servers. There is one instance for each.</summary>
public sealed class CharacterSet
{
    private static readonly ImmutableDictionary<string, CharacterSet> Known = new CharacterSet[]
    {
        new("binary", 0), new("utf8mb4", 65001), new("utf8mb3", 65001), new("ascii", 20127),
        new("ucs2", 1201), new("utf16", 1201), new("utf16le", 1200), new("utf32", 12001),
        new("latin1", 1252), new("latin2", 28592), new("latin5", 28599), new("latin7", 28603),
        new("cp1250", 1250), new("cp1251", 1251), new("cp1256", 1256), new("cp1257", 1257),
        new("cp850", 850), new("cp852", 852), new("koi8r", 20866), new("macce", 10029),
        new("cp866", 866),
        new("koi8u", 21866),
        new("greek", 28597),
        new("hebrew", 28598),
        new("macroman", 10000),
        new("tis620", 874),
        new("gbk", 936), new("euckr", 949), new("cp932", 932),
        new("gb2312", 936),
        new("gb18030", 54936),
        new("big5", 950),
        new("sjis", 932),
        new("ujis", 51932),
        new("eucjpms", 51932),
        new("armscii8", 0), new("dec8", 0), new("geostd8", 0), new("hp8", 0), new("keybcs2", 0), new("swe7", 0),
    }.ToImmutableDictionary(set => set.Name, StringComparer.OrdinalIgnoreCase);

    private readonly Lazy<Encoding>? _encoding;
    private readonly string _ours;
    private readonly string _servers;

    // Where the code page gives a character of the first text, the servers give that of the second.
    private CharacterSet(string name, int codePage, string ours = "", string servers = "")
    {
        (Name, _ours, _servers) = (name, ours, servers);
        _encoding = codePage == 0 ? null : new(() => Strict(codePage));
    }

    /// <summary>Bytes that are not text: BINARY, VARBINARY and BLOB.</summary>
    public static CharacterSet Binary { get; } = Known["binary"];

    /// <summary><c>utf8mb4</c>.</summary>
    public static CharacterSet Utf8 { get; } = Known["utf8mb4"];

    /// <summary>The servers' name of it.</summary>
    public string Name { get; }

    /// <summary>Whether the client has a table to decode it.</summary>
    public bool IsSupported => _encoding is not null;

    /// <summary>Finds a character set by its name or the name of a collation; null if it is unknown.</summary>
    public static CharacterSet? FromName(string? name) => name?.Split('_')[0] is { } stem
        ? Known.GetValueOrDefault(stem.Equals("utf8", StringComparison.OrdinalIgnoreCase) ? "utf8mb3" : stem)
        : null;

    /// <summary>Decodes bytes as the servers do. Nothing is ever replaced by a question mark.</summary>
    /// <exception cref="BinlogException">The bytes are invalid, or the character set is not supported.</exception>
    public string Decode(ReadOnlySpan<byte> bytes) => TryDecode(bytes, out string? text)
        ? text
        : throw new BinlogException(
            IsSupported ? BinlogErrorKind.InvalidText : BinlogErrorKind.Unsupported,
            $"A value in the character set {Name} cannot be decoded. Convert the column to utf8mb4 or VARBINARY.");

    /// <summary>Like <see cref="Decode"/>, but returns false instead of throwing.</summary>
    public bool TryDecode(ReadOnlySpan<byte> bytes, [NotNullWhen(true)] out string? text)
    {
        try
        {
            text = _encoding?.Value.GetString(bytes);
        }
        catch (DecoderFallbackException)
        {
            text = null;
        }

        if (text is not null && text.AsSpan().ContainsAny(_ours))
        {
            text = string.Concat(text.Select(one => _ours.IndexOf(one) is >= 0 and int at ? _servers[at] : one));
        }

        return text is not null;
    }

    /// <summary>Returns the name.</summary>
    public override string ToString() => Name;

    private static Encoding Strict(int codePage) =>
        CodePagesEncodingProvider.Instance.GetEncoding(
            codePage, EncoderFallback.ExceptionFallback, DecoderFallback.ExceptionFallback)
        ?? Encoding.GetEncoding(codePage, EncoderFallback.ExceptionFallback, DecoderFallback.ExceptionFallback);
}
