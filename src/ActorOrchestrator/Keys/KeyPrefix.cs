using ActorOrchestrator.Etcd;
using Google.Protobuf;

namespace ActorOrchestrator;

/// <summary>
/// A key prefix made of whole path segments. It ends in a slash, so it never matches the keys of a sibling:
/// <c>/prod/</c> does not match <c>/prod2/a</c>.
/// </summary>
public sealed record KeyPrefix
{
    private readonly ByteString _bytes;

    private KeyPrefix(string text)
    {
        Text = text;
        _bytes = ByteString.CopyFromUtf8(text);
        Range = text.Length == 0 ? KeyRange.EntireStore : KeyRange.Prefix(_bytes);
    }

    /// <summary>As it was given, with the slash at its end; empty for the entire store.</summary>
    public string Text { get; }

    /// <summary>The keys below it, for requests.</summary>
    public KeyRange Range { get; }

    /// <summary>Creates a prefix from a path.</summary>
    /// <param name="path">Such as <c>/orders/</c>. A missing slash at the end is added.</param>
    /// <exception cref="ArgumentException">It does not begin with a slash, has an empty segment or a control character.
    /// </exception>
    public static KeyPrefix Of(string path)
    {
        ArgumentNullException.ThrowIfNull(path);
        return FaultOf(path) is { } fault
            ? throw new ArgumentException(fault, nameof(path))
            : new KeyPrefix(path.EndsWith('/') ? path : path + "/");
    }

    /// <summary>Every key that is stored. It has a name so that the whole store is never watched by mistake.</summary>
    public static KeyPrefix EntireStore() => new("");

    /// <summary>A prefix below this one.</summary>
    /// <param name="path">Segments without a slash in front, such as <c>shards</c>.</param>
    /// <exception cref="ArgumentException">See <see cref="Of"/>.</exception>
    public KeyPrefix Below(string path) => Of((Text.Length == 0 ? "/" : Text) + path);

    /// <summary>Whether the key is below it.</summary>
    public bool Contains(EtcdKey key) => key.Span.StartsWith(_bytes.Span);

    /// <summary>Whether all keys of the other prefix are below this one.</summary>
    public bool Contains(KeyPrefix other)
    {
        ArgumentNullException.ThrowIfNull(other);
        return other.Text.StartsWith(Text, StringComparison.Ordinal);
    }

    /// <inheritdoc/>
    public bool Equals(KeyPrefix? other) => other is not null && other.Text.Equals(Text, StringComparison.Ordinal);

    /// <inheritdoc/>
    public override int GetHashCode() => Text.GetHashCode(StringComparison.Ordinal);

    /// <summary>The prefix as text.</summary>
    public override string ToString() => Text;

    /// <summary>What is wrong with a path, with what to type instead; null if nothing is.</summary>
    internal static string? FaultOf(string path) => path switch
    {
        "" => "A prefix cannot be empty. To watch every key, use KeyPrefix.EntireStore().",
        ['/', ..] when path.Contains("//", StringComparison.Ordinal) =>
            $"The prefix \"{path}\" has an empty segment. Remove the extra slash.",
        ['/', ..] when path.Any(char.IsControl) =>
            "The prefix has a control character. Use printable text.",
        ['/', ..] => null,
        _ => $"The prefix \"{path}\" must begin with \"/\". Use KeyPrefix.Of(\"/{path.TrimEnd('/')}/\").",
    };

    /// <summary>The keys below a path that the orchestrator has made itself.</summary>
    internal static KeyPrefix Own(string path) => new(path + "/");

    internal EtcdKey Key(string relative) => EtcdKey.Of(Text + relative);
}
