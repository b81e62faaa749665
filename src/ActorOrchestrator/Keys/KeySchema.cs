using ActorOrchestrator.Keys;
using ActorOrchestrator.Keys.Json;

namespace ActorOrchestrator;

/// <summary>Names the kinds of keys below a prefix, with the types of their ids and values.</summary>
/// <remarks>Create it once, in a static field. Two families cannot have a key in common.</remarks>
/// <example><code>
/// static readonly KeySchema Shop = KeySchema.Under(KeyPrefix.Of("/shop/"));
/// static readonly KeyFamily&lt;string, long&gt; Stock = Shop.Table&lt;string, long&gt;("stock/{item}", Codec.Int64);
/// </code></example>
public sealed class KeySchema
{
    private readonly List<KeyTemplate> _templates = [];
    private readonly Lock _gate = new();

    private KeySchema(KeyPrefix prefix) => Prefix = prefix;

    /// <summary>The prefix of all its keys.</summary>
    public KeyPrefix Prefix { get; }

    /// <summary>Begins a schema.</summary>
    public static KeySchema Under(KeyPrefix prefix)
    {
        ArgumentNullException.ThrowIfNull(prefix);
        return new KeySchema(prefix);
    }

    /// <summary>Declares a table: keys of one kind, each with an id and a value.</summary>
    /// <typeparam name="TId">The id, as text in the key. A slash in it is written as <c>%2F</c>.</typeparam>
    /// <typeparam name="T">The value.</typeparam>
    /// <param name="template">Below the prefix, such as <c>account/{id}</c>; <c>info/{path*}</c> takes all segments
    /// that are left.</param>
    /// <param name="codec">Reads and writes values, see <see cref="Codec"/>.</param>
    /// <param name="scope">Who may delete such keys.</param>
    /// <exception cref="ArgumentException">AO-CFG-0006: a key could belong to two families. Or the template is not
    /// usable.</exception>
    public KeyFamily<TId, T> Table<TId, T>(string template, ICodec<T> codec, KeyScope scope = KeyScope.Owned)
        where TId : notnull, ISpanParsable<TId>
    {
        ArgumentNullException.ThrowIfNull(codec);
        ContractCheck.RequireUpgrades(codec);
        return new KeyFamily<TId, T>(Add(template, one: false), new KeyForm<T>(template, codec, scope));
    }

    /// <summary>The older name of <see cref="Table"/>.</summary>
    /// <inheritdoc cref="Table"/>
    public KeyFamily<TId, T> Family<TId, T>(string template, ICodec<T> codec, KeyScope scope = KeyScope.Owned)
        where TId : notnull, ISpanParsable<TId> => Table<TId, T>(template, codec, scope);

    /// <summary>Names one key.</summary>
    /// <param name="path">Below the prefix, such as <c>settings</c>.</param>
    /// <param name="codec">Reads and writes the value, see <see cref="Codec"/>.</param>
    /// <param name="scope">Who may delete the key.</param>
    /// <exception cref="ArgumentException">AO-CFG-0006: the key belongs to a family already. Or the path is not usable.
    /// </exception>
    public SingleKey<T> Single<T>(string path, ICodec<T> codec, KeyScope scope = KeyScope.Owned)
    {
        ArgumentNullException.ThrowIfNull(codec);
        ContractCheck.RequireUpgrades(codec);
        Add(path, one: true);
        return new SingleKey<T>(Prefix.Key(path), new KeyForm<T>(path, codec, scope));
    }

    /// <summary>Whether a key has one of the forms.</summary>
    internal bool Knows(EtcdKey key)
    {
        lock (_gate)
        {
            return _templates.Exists(template => template.Fits(key));
        }
    }

    private KeyTemplate Add(string text, bool one)
    {
        var template = KeyTemplate.Parse(Prefix, text);
        if (template.HasHole == one)
        {
            throw new ArgumentException(
                one ? $"\"{text}\" names many keys: use Table." : $"\"{text}\" names one key: use Single.",
                nameof(text));
        }

        lock (_gate)
        {
            if (_templates.Find(template.Overlaps) is { } other)
            {
                throw new ArgumentException(
                    $"AO-CFG-0006  A key can be both {template.Text} and {other.Text}. Allowed: keys of one kind. Use "
                    + "another first segment for one of them.",
                    nameof(text));
            }

            _templates.Add(template);
        }

        return template;
    }
}
