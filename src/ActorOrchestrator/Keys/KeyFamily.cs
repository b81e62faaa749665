using System.Globalization;
using ActorOrchestrator.Keys;

namespace ActorOrchestrator;

/// <summary>Keys of one kind: each has an id and a value.</summary>
/// <typeparam name="TId">The id.</typeparam>
/// <typeparam name="T">The value.</typeparam>
public sealed class KeyFamily<TId, T>
    where TId : notnull, ISpanParsable<TId>
{
    private readonly KeyTemplate _template;

    internal KeyFamily(KeyTemplate template, KeyForm<T> form)
    {
        _template = template;
        Form = form;
    }

    /// <summary>The form of its keys, such as <c>account/{id}</c>.</summary>
    public string Template => _template.Text;

    internal KeyForm<T> Form { get; }

    internal ReadOnlySpan<byte> Head => _template.Head;

    /// <summary>The key of an id.</summary>
    /// <exception cref="ArgumentException">The id is empty as text.</exception>
    public SingleKey<T> At(TId id) => new(_template.Format(TextOf(id)), Form);

    /// <summary>The id of a key.</summary>
    /// <returns>
    /// Whether the key belongs to the family: it must equal the key that <see cref="At"/> returns for the id. So
    /// <c>007</c> is not a valid numeric id.
    /// </returns>
    public bool TryParse(EtcdKey key, [System.Diagnostics.CodeAnalysis.MaybeNullWhen(false)] out TId id)
    {
        id = default;
        return _template.Match(key) is { } text && TId.TryParse(text, CultureInfo.InvariantCulture, out id)
            && TextOf(id).Equals(text, StringComparison.Ordinal);
    }

    private static string TextOf(TId id) => id switch
    {
        string text => text,
        IFormattable number => number.ToString(null, CultureInfo.InvariantCulture),
        _ => id.ToString() ?? "",
    };
}
