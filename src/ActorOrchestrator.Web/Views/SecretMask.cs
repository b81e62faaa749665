using System.Buffers;
using System.Buffers.Text;
using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;

namespace ActorOrchestrator.Dashboard.Views;

/// <summary>The one rule by which every page masks: the strings below a JSON property with the name of a secret. Pure.
/// </summary>
/// <remarks>Stored values wrap users' JSON in headers, version prefixes and Base64. It knows none of those formats, and
/// looks for objects anywhere in a value, so a new format cannot reveal what another page hides.</remarks>
internal static partial class SecretMask
{
    public const string Text = "********";

    private static readonly JsonReaderOptions Tolerant = new()
    {
        AllowTrailingCommas = true,
        CommentHandling = JsonCommentHandling.Skip,
        MaxDepth = int.MaxValue,
    };

    /// <summary>The words that mark a name as that of a secret, in letters alone.</summary>
    public static ImmutableArray<string> UsualWords { get; } =
    [
        "password", "passwd", "secret", "token", "authorization", "cookie", "apikey", "privatekey", "hashkey", "keypem",
        "credential", "connectionstring", "passphrase", "pwd",
    ];

    // What may follow such a word without a capital or a separator, as in "secretkey".
    private static ImmutableArray<string> Endings { get; } = ["", "s", "key", "hash", "value"];

    // The last words of names that describe a secret without holding it, as in "tokenType".
    private static ImmutableArray<string> Descriptions { get; } = ["name", "type", "symbol"];

    [GeneratedRegex("[A-Z]?[a-z]+|[A-Z]+(?![a-z])", RegexOptions.None, 10_000)]
    private static partial Regex Word { get; }

    /// <summary>Replaces the secrets; every other byte stays.</summary>
    /// <returns>Null if there is nothing to replace.</returns>
    public static byte[]? Apply(ReadOnlySpan<byte> value, ImmutableArray<string> words)
    {
        value = value.StartsWith(Encoding.UTF8.Preamble) ? value[Encoding.UTF8.Preamble.Length..] : value;
        List<byte> masked = [];
        int done = 0;
        foreach (Range secret in Find(value, words))
        {
            masked.AddRange(value[done..secret.Start]);
            masked.AddRange(Encoding.UTF8.GetBytes(Text));
            done = secret.End.Value;
        }

        return done == 0 ? null : [.. masked, .. value[done..]];
    }

    private static List<Range> Find(ReadOnlySpan<byte> value, ImmutableArray<string> words)
    {
        List<Range> found = [];
        int at = 0;
        while (value[at..].IndexOf((byte)'{') is >= 0 and var skipped)
        {
            int start = at + skipped;

            // Binary values have many braces, and an exception for each of them would be slow.
            bool hasProperty = value[(start + 1)..].TrimStart(" \t\r\n"u8) is [(byte)'"' or (byte)'/', ..];
            at = hasProperty ? ReadObject(value, start, words, found) : start + 1;
        }

        return found;
    }

    /// <returns>Where the object ends, or stops being JSON.</returns>
    private static int ReadObject(ReadOnlySpan<byte> value, int start, ImmutableArray<string> words, List<Range> found)
    {
        var reader = new Utf8JsonReader(value[start..], Tolerant);
        int end = start + 1;
        int? secretDepth = null;
        try
        {
            _ = reader.Read();
            while (reader.Read())
            {
                end = start + (int)reader.BytesConsumed;
                if (reader.CurrentDepth == 0)
                {
                    break;
                }

                if (reader.TokenType is JsonTokenType.PropertyName && !(reader.CurrentDepth > secretDepth))
                {
                    secretDepth = IsSecret(TextOf(ref reader), words) ? reader.CurrentDepth : null;
                }
                else if (reader.CurrentDepth < secretDepth)
                {
                    secretDepth = null;
                }
                else if (reader is { TokenType: JsonTokenType.String, ValueSpan.IsEmpty: false }
                    && (secretDepth is not null || WrapsSecret(TextOf(ref reader), words)))
                {
                    int first = start + (int)reader.TokenStartIndex + 1;
                    found.Add(first..(first + reader.ValueSpan.Length));
                }
            }
        }
        catch (JsonException)
        {
            // It is JSON only up to here. What was found is masked, and the search continues behind it.
        }

        return end;
    }

    private static string TextOf(ref Utf8JsonReader reader)
    {
        try
        {
            return reader.GetString()!;
        }
        catch (InvalidOperationException)
        {
            // A string that is not valid Unicode must not end the search in the rest of its object.
            return Encoding.UTF8.GetString(reader.ValueSpan);
        }
    }

    private static bool WrapsSecret(string text, ImmutableArray<string> words)
    {
        byte[] inner = Encoding.UTF8.GetBytes(text);
        byte[] decoded = new byte[Base64.GetMaxDecodedFromUtf8Length(inner.Length)];
        bool isBase64 = Base64.DecodeFromUtf8(inner, decoded, out _, out int length) is OperationStatus.Done;
        return Find(isBase64 ? decoded.AsSpan(0, length) : inner, words).Count > 0;
    }

    // A secret's word must end where a word of the name ends, so "secretary" is none.
    private static bool IsSecret(string name, ImmutableArray<string> words)
    {
        string[] parts = [.. Word.Matches(name).Select(match => match.Value)];
        if (parts is [.., var last] && Descriptions.Contains(last, StringComparer.OrdinalIgnoreCase))
        {
            return false;
        }

        string letters = string.Concat(parts);
        int end = 0;
        foreach (string part in parts)
        {
            end += part.Length;
            if (words.Any(word => EndsWith(letters.AsSpan(0, end), word)))
            {
                return true;
            }
        }

        return false;
    }

    private static bool EndsWith(ReadOnlySpan<char> letters, string word)
    {
        foreach (string ending in Endings)
        {
            if (letters.EndsWith(ending, StringComparison.OrdinalIgnoreCase)
                && letters[..^ending.Length].EndsWith(word, StringComparison.OrdinalIgnoreCase))
            {
                return true;
            }
        }

        return false;
    }
}
