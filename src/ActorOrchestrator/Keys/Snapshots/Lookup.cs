using System.Diagnostics.CodeAnalysis;

namespace ActorOrchestrator;

/// <summary>The result of a typed read. A malformed value is never mistaken for an absent one.</summary>
/// <typeparam name="T">The value.</typeparam>
public abstract record Lookup<T>
{
    private Lookup()
    {
    }

    internal object? Form { get; set; }

    /// <summary>Whether the key is there, and its value: <c>if (snapshot.Get(Runs, id).TryGet(out Run? run))</c>.
    /// </summary>
    /// <param name="value">The value; the default of its type if the key is absent.</param>
    /// <exception cref="MalformedKeyException">The value cannot be read. In a patch it ends the group. In a tick it
    /// fails the whole tick: there, test for <see cref="Found"/>.</exception>
    public bool TryGet([MaybeNullWhen(false)] out T value)
    {
        value = OrElse(default!);
        return this is Found;
    }

    /// <summary>The value, or the given fallback if the key is absent.</summary>
    /// <exception cref="MalformedKeyException">The value cannot be read. In a patch it ends the group. In a tick it
    /// fails the whole tick: there, test for <see cref="Found"/>.</exception>
    public T OrElse(T fallback) => this switch
    {
        Found found => found.Value,
        Absent => fallback,
        Malformed bad => throw new MalformedKeyException(bad.State.Key, bad.Reason),
        _ => throw new InvalidOperationException($"{GetType()} is not a lookup."),
    };

    /// <summary>The key is there.</summary>
    /// <param name="Value">Its value.</param>
    /// <param name="State">Its revisions and bytes.</param>
    public sealed record Found(T Value, KeyState State) : Lookup<T>;

    /// <summary>The key is not there.</summary>
    public sealed record Absent : Lookup<T>
    {
        internal static readonly Absent Instance = new();
    }

    /// <summary>The key is there, but its value cannot be read. It is in quarantine until it changes.</summary>
    /// <param name="Code">AO-STA-2401.</param>
    /// <param name="Reason">The codec's error message.</param>
    /// <param name="State">Its revisions and bytes.</param>
    public sealed record Malformed(string Code, string Reason, KeyState State) : Lookup<T>;
}

/// <summary>A value was needed and cannot be read.</summary>
public sealed class MalformedKeyException : Exception
{
    internal MalformedKeyException(EtcdKey key, string reason)
        : base($"AO-TXN-3019  The value of {key} cannot be read: {reason}") => Key = key;

    /// <summary>The key.</summary>
    public EtcdKey Key { get; }
}
