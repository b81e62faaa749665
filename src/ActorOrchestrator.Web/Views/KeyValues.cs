using System.Diagnostics.CodeAnalysis;
using System.Text;
using System.Text.Unicode;

namespace ActorOrchestrator.Dashboard.Views;

/// <summary>Values of keys as the API shows them: without the secrets that it can recognize.</summary>
internal static class KeyValues
{
    public static KeyRevision Of(KeyValue pair, ImmutableArray<IWebModule> modules)
    {
        ReadOnlySpan<byte> key = pair.Key.Span;
        byte[]? masked = key.EndsWith("/api-token"u8) ? Encoding.UTF8.GetBytes(SecretMask.Text) : SecretMask.Apply(
            pair.Value.Span, [.. SecretMask.UsualWords, .. modules.SelectMany(one => one.SecretWordsOf(pair.Key))]);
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

        byte[]? masked = SecretMask.Apply(Encoding.UTF8.GetBytes(text), SecretMask.UsualWords);
        string whole = masked is null ? text : Encoding.UTF8.GetString(masked);
        int length = Math.Min(whole.Length, maxLength);
        return new JobText(whole[..length], IsCut: length < whole.Length, IsMasked: masked is not null);
    }
}
