using ActorOrchestrator.Runtime;

namespace ActorOrchestrator.Tests.Hand;

/// <summary>Somebody whom a loop tells things. The test takes them, one after the other.</summary>
internal sealed class HandPeer(string name) : IPeer
{
    private readonly Queue<object> _told = new();

    public void Tell(ILocalMessage message, IPeer from) => _told.Enqueue(message);

    /// <summary>Takes the next message, which is of this type.</summary>
    public T Expect<T>()
    {
        Assert.True(_told.TryDequeue(out object? message), $"{name} was told nothing instead of {typeof(T).Name}.");
        return Assert.IsAssignableFrom<T>(message);
    }

    public void ExpectNothing() => Assert.Empty(_told);

    /// <summary>Takes all messages, and answers those of one type.</summary>
    public ImmutableArray<T> TakeAll<T>()
    {
        ImmutableArray<T> all = [.. _told.OfType<T>()];
        _told.Clear();
        return all;
    }

    public override string ToString() => name;
}
