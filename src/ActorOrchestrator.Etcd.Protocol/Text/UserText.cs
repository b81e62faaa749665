using System.Buffers;
using System.Globalization;
using System.Text;

namespace ActorOrchestrator.Etcd.Protocol;

/// <summary>Makes users' text safe to show: nothing in it ends a line, drives a terminal, reorders a row or hides.
/// Pure.</summary>
/// <remarks>A line break becomes <c>\x0a</c> and not <c>\n</c>, so backslashes need no doubling. Windows paths and JSON
/// therefore stay as they are, and text that passes a second time does not change. See decision 0069.</remarks>
internal static class UserText
{
    private const int ZeroWidthNonJoiner = 0x200c;
    private const int ZeroWidthJoiner = 0x200d;
    private const int EmojiSelector = 0xfe0f;

    private static readonly SearchValues<char> NeverEscaped = SearchValues.Create(
        " !\"#$%&'()*+,-./0123456789:;<=>?@ABCDEFGHIJKLMNOPQRSTUVWXYZ[]^_`abcdefghijklmnopqrstuvwxyz{|}~");

    /// <summary>Escapes control and format characters, line and paragraph separators, and lone surrogates.</summary>
    /// <param name="text">Returned itself if nothing in it needs an escape.</param>
    /// <param name="isValue">An id can spell an escape, such as <c>\x1b</c>, and would then look like another id. True
    /// escapes that backslash too. Use it only for text that has not been escaped before.</param>
    public static string Escape(string text, bool isValue = false)
    {
        if (!text.AsSpan().ContainsAnyExcept(NeverEscaped))
        {
            return text;
        }

        StringBuilder? escaped = null;
        int copied = 0;
        for (int at = 0; at < text.Length;)
        {
            int code = char.IsSurrogatePair(text, at) ? char.ConvertToUtf32(text, at) : text[at];
            int end = at + (code > char.MaxValue ? 2 : 1);
            bool isLookalike = isValue && code == '\\' && StartsWithEscape(text.AsSpan(at));
            if (isLookalike || (IsUnsafe(code) && !IsNeededJoiner(text, at)))
            {
                escaped ??= new StringBuilder();
                escaped.Append(text.AsSpan(copied..at)).Append(EscapeOf(code));
                copied = end;
            }

            at = end;
        }

        return escaped is null ? text : escaped.Append(text.AsSpan(copied)).ToString();
    }

    /// <summary>For text that has lines of its own, which it keeps.</summary>
    public static string EscapeLines(string text, string lineEnd = "\n") =>
        string.Join(lineEnd, text.Split(lineEnd).Select(line => Escape(line)));

    private static bool IsUnsafe(int code) => CharUnicodeInfo.GetUnicodeCategory(code)
        is UnicodeCategory.Control or UnicodeCategory.Format or UnicodeCategory.Surrogate
        or UnicodeCategory.LineSeparator or UnicodeCategory.ParagraphSeparator;

    // As in Go, whose escapes etcdctl and ao read: above ASCII, \x would mean a byte and not a character.
    private static string EscapeOf(int code) => code switch
    {
        <= 0x7f => string.Create(CultureInfo.InvariantCulture, $@"\x{code:x2}"),
        <= char.MaxValue => string.Create(CultureInfo.InvariantCulture, $@"\u{code:x4}"),
        _ => string.Create(CultureInfo.InvariantCulture, $@"\U{code:x8}"),
    };

    // Only the escapes that this class writes count, so C:\x64 and the \u00e9 of JSON do not.
    private static bool StartsWithEscape(ReadOnlySpan<char> text)
    {
        const int PrefixLength = 2;
        const uint LastCodePoint = 0x10ffff;
        int digits = text switch
        {
            [_, 'x', ..] => 2,
            [_, 'u', ..] => 4,
            [_, 'U', ..] => 8,
            _ => 0,
        };
        if (text.Length < PrefixLength + digits)
        {
            return false;
        }

        bool isNumber = uint.TryParse(
            text.Slice(PrefixLength, digits), NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture,
            out uint code);
        return isNumber && code <= LastCodePoint && (code == '\\' || IsUnsafe((int)code))
            && text.StartsWith(EscapeOf((int)code), StringComparison.Ordinal);
    }

    // Composed emoji, and words in Persian and the Indic scripts, are spelled with joiners. Elsewhere a joiner hides.
    private static bool IsNeededJoiner(string text, int at) =>
        (int)text[at] is ZeroWidthJoiner or ZeroWidthNonJoiner
        && Rune.DecodeLastFromUtf16(text.AsSpan(0, at), out Rune before, out _) is OperationStatus.Done
        && Rune.DecodeFromUtf16(text.AsSpan(at + 1), out Rune after, out _) is OperationStatus.Done
        && CanJoin(before) && CanJoin(after);

    private static bool CanJoin(Rune rune)
    {
        bool isArabicOrIndic = rune.Value is >= 0x0600 and <= 0x0dff && !IsUnsafe(rune.Value);
        bool isSymbol = Rune.GetUnicodeCategory(rune) is UnicodeCategory.OtherSymbol or UnicodeCategory.ModifierSymbol;
        return isArabicOrIndic || (isSymbol && !rune.IsAscii) || rune.Value == EmojiSelector;
    }
}
