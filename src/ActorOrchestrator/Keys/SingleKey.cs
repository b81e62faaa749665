using ActorOrchestrator.Keys;

namespace ActorOrchestrator;

/// <summary>One key with the type of its value.</summary>
/// <typeparam name="T">The value.</typeparam>
public sealed class SingleKey<T>
{
    internal SingleKey(EtcdKey key, KeyForm<T> form)
    {
        Key = key;
        Form = form;
    }

    /// <summary>The key.</summary>
    public EtcdKey Key { get; }

    internal KeyForm<T> Form { get; }
}
