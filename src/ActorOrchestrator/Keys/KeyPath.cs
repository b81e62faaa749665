using System.Diagnostics.CodeAnalysis;
using ActorOrchestrator.Keys;

namespace ActorOrchestrator;

/// <summary>An id of several names, such as a worker and its source: each is a segment of the key.</summary>
/// <remarks>
/// <para>
/// For families of a template such as <c>bound/{path*}</c>. Reserved characters in a name are escaped, such as a slash
/// as <c>%2F</c>, so the keys of each worker have a unique prefix.
/// </para>
/// <para>An id is a record struct whose <c>ToString</c> is <see cref="KeyPath.Join"/> of its names.</para>
/// </remarks>
/// <typeparam name="TSelf">The id itself.</typeparam>
internal interface IKeyPath<TSelf> : ISpanParsable<TSelf>
    where TSelf : struct, IKeyPath<TSelf>
{
    /// <summary>How many names it has.</summary>
    static abstract int Length { get; }

    /// <summary>Creates an id from exactly <see cref="Length"/> names.</summary>
    static abstract TSelf Of(ReadOnlySpan<string> names);

    /// <inheritdoc/>
    static TSelf ISpanParsable<TSelf>.Parse(ReadOnlySpan<char> s, IFormatProvider? provider) =>
        KeyPath.Split(s, TSelf.Length) is { } names
            ? TSelf.Of(names)
            : throw new FormatException($"\"{s}\" is not a path of {TSelf.Length} names.");

    /// <inheritdoc/>
    static bool ISpanParsable<TSelf>.TryParse(ReadOnlySpan<char> s, IFormatProvider? provider, out TSelf result)
    {
        string[]? names = KeyPath.Split(s, TSelf.Length);
        result = names is null ? default : TSelf.Of(names);
        return names is not null;
    }

    /// <inheritdoc/>
    static TSelf IParsable<TSelf>.Parse(string s, IFormatProvider? provider) =>
        TSelf.Parse(s.AsSpan(), provider);

    /// <inheritdoc/>
    static bool IParsable<TSelf>.TryParse([NotNullWhen(true)] string? s, IFormatProvider? provider, out TSelf result) =>
        TSelf.TryParse(s.AsSpan(), provider, out result);
}

/// <summary>Writes and reads the names of an <see cref="IKeyPath{TSelf}"/>.</summary>
internal static class KeyPath
{
    /// <summary>Joins the names with slashes.</summary>
    public static string Join(params ReadOnlySpan<string> names)
    {
        var text = new System.Text.StringBuilder();
        foreach (string name in names)
        {
            text = (text.Length == 0 ? text : text.Append('/')).Append(IdText.Escape(name));
        }

        return text.ToString();
    }

    /// <returns>Null if the text has another number of names, or an empty one, or is not what <see cref="Join"/> makes
    /// of them.</returns>
    internal static string[]? Split(ReadOnlySpan<char> text, int count)
    {
        var names = new string[count];
        int at = 0;
        foreach (Range segment in text.Split('/'))
        {
            if (at == count || IdText.Unescape(text[segment].ToString()) is not { Length: > 0 } name)
            {
                return null;
            }

            names[at++] = name;
        }

        return at == count ? names : null;
    }
}
