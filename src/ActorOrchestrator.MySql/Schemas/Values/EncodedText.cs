using System.Buffers;
using ActorOrchestrator.MySql.Rows;

namespace ActorOrchestrator.MySql.Schemas.Values;

/// <summary>A text as the bytes that a column has, for a server that might not get the same bytes back from Unicode:
/// <c>{"$hex":"433A5C","charset":"sjis"}</c>.</summary>
/// <param name="Set">Of the column that it comes from.</param>
/// <param name="Hex">The bytes.</param>
internal readonly record struct EncodedText(CharacterSet Set, string Hex)
{
    private const string Start = "{\"$hex\":\"";
    private const string Middle = "\",\"charset\":\"";
    private const string End = "\"}";

    private static readonly SearchValues<char> Digits = SearchValues.Create("0123456789ABCDEF");

    public string Json => string.Concat(Start, Hex, Middle, Set.Name, End);

    /// <summary>Null if Unicode lacks one of its characters.</summary>
    public string? Text => Set.TryDecode(Convert.FromHexString(Hex), out string? text) ? text : null;

    /// <summary>Whether a column with this collation can have the same bytes.</summary>
    public bool IsOf(string collation) => Set == CharacterSet.FromName(collation);

    /// <summary>A literal for a column with this collation. The server converts one that names its character set, but
    /// also checks it, and more strictly than a column does.</summary>
    public string ToSql(string collation) => IsOf(collation) ? $"x'{Hex}'" : $"_{Set.Name} x'{Hex}'";

    /// <summary>Whether it may have a code that a column stores, but that MySQL refuses to compare as text.</summary>
    public bool MayBeInvalid => Text is not { } text || text.AsSpan().ContainsAnyInRange('\u0080', '\u009f');

    /// <returns>Null for any other value.</returns>
    public static EncodedText? Read(string json)
    {
        if (!json.StartsWith(Start, StringComparison.Ordinal))
        {
            return null;
        }

        ReadOnlySpan<char> rest = json.AsSpan(Start.Length);
        int digits = rest.IndexOfAnyExcept(Digits);
        return digits % 2 is 0 && rest[digits..].StartsWith(Middle) && rest[(digits + Middle.Length)..].EndsWith(End)
            && CharacterSet.FromName(rest[(digits + Middle.Length)..^End.Length].ToString()) is { } set
                ? new EncodedText(set, rest[..digits].ToString())
                : null;
    }
}
