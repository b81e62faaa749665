using System.Diagnostics.CodeAnalysis;
using System.Text;
using System.Text.Json;
using System.Text.Unicode;

namespace ActorOrchestrator.Dashboard.Views;

/// <summary>Values of keys as the API shows them: without the secrets that it can recognize.</summary>
internal static class KeyValues
{
    private const string Mask = "********";

    /// <summary>Parts of the names of JSON properties whose texts are secrets, in letters alone.</summary>
    private static readonly ImmutableArray<string> SecretWords =
    [
        "password", "passwd", "secret", "token", "authorization", "cookie", "apikey", "privatekey", "hashkey", "keypem",
        "credential", "connectionstring",
    ];

    public static KeyRevision Of(KeyValue pair, ImmutableArray<IWebModule> modules)
    {
        ReadOnlySpan<byte> key = pair.Key.Span;
        byte[]? masked = key.EndsWith("/api-token"u8) ? Encoding.UTF8.GetBytes(Mask) : Masked(
            pair.Value.Span, [.. SecretWords, .. modules.SelectMany(module => module.SecretWordsOf(pair.Key))]);
        ReadOnlySpan<byte> value = masked is null ? pair.Value.Span : masked;
        bool isBinary = !Utf8.IsValid(value) || value.Contains((byte)0);
        int length = Math.Min(value.Length, Limits.ValueShownBytes);
        while (!isBinary && length < value.Length && (value[length] & 0xC0) is 0x80)
        {
            length--; // Not in the middle of a letter.
        }

        return new KeyRevision(
            pair.ModRevision, pair.Version, pair.Value.Length,
            isBinary ? Convert.ToHexStringLower(value[..length]) : Encoding.UTF8.GetString(value[..length]),
            isBinary, IsCut: length < value.Length, IsMasked: masked is not null);
    }

    /// <summary>The value, the checkpoint or a message of a job; null if there is none.</summary>
    [return: NotNullIfNotNull(nameof(text))]
    public static JobText? OfJob(string? text, int maxLength = Limits.ValueShownBytes)
    {
        if (text is null)
        {
            return null;
        }

        byte[]? masked = Masked(Encoding.UTF8.GetBytes(text), SecretWords);
        string whole = masked is null ? text : Encoding.UTF8.GetString(masked);
        int length = Math.Min(whole.Length, maxLength);
        return new JobText(whole[..length], IsCut: length < whole.Length, IsMasked: masked is not null);
    }

    /// <summary>Replaces all texts below properties with such names; every other byte stays.</summary>
    /// <returns>Null if there is nothing to replace.</returns>
    private static byte[]? Masked(ReadOnlySpan<byte> json, ImmutableArray<string> words)
    {
        json = json.StartsWith(Encoding.UTF8.Preamble) ? json[Encoding.UTF8.Preamble.Length..] : json;
        List<byte> masked = [];
        int done = 0;
        foreach (Range secret in Secrets(json, words))
        {
            masked.AddRange(json[done..secret.Start]);
            masked.AddRange(Encoding.UTF8.GetBytes(Mask));
            done = secret.End.Value;
        }

        return done == 0 ? null : [.. masked, .. json[done..]];
    }

    private static List<Range> Secrets(ReadOnlySpan<byte> json, ImmutableArray<string> words)
    {
        var reader = new Utf8JsonReader(json, new JsonReaderOptions
        {
            AllowTrailingCommas = true,
            AllowMultipleValues = true,
            CommentHandling = JsonCommentHandling.Skip,
        });
        List<Range> found = [];
        int? secretDepth = null;
        try
        {
            while (reader.Read())
            {
                if (reader.TokenType is JsonTokenType.PropertyName && !(reader.CurrentDepth > secretDepth))
                {
                    secretDepth = IsSecret(reader.GetString() ?? "", words) ? reader.CurrentDepth : null;
                }
                else if (reader.CurrentDepth < secretDepth)
                {
                    secretDepth = null;
                }
                else if (reader is { TokenType: JsonTokenType.String, ValueSpan.IsEmpty: false }
                    && secretDepth is not null)
                {
                    int start = (int)reader.TokenStartIndex + 1;
                    found.Add(start..(start + reader.ValueSpan.Length));
                }
            }
        }
        catch (Exception other) when (other is JsonException or InvalidOperationException)
        {
            // It is not JSON, or only up to here; what was found so far is masked.
        }

        return found;
    }

    private static bool IsSecret(string name, ImmutableArray<string> words)
    {
        string letters = string.Concat(name.Where(char.IsAsciiLetter));
        return words.Any(word => letters.Contains(word, StringComparison.OrdinalIgnoreCase));
    }
}
