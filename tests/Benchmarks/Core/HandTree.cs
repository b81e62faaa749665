using ActorOrchestrator;
using ActorOrchestrator.Reactors.Reactor;
using ActorOrchestrator.Reactors.State;
using ActorOrchestrator.Reactors.Watcher;
using Google.Protobuf;
using Microsoft.Extensions.Logging.Abstractions;

namespace Benchmarks.Core;

/// <summary>State and reactor of a tree with so many keys; what its watch would bring is handed to it.</summary>
internal sealed class HandTree
{
    private const int ValueBytes = 256;

    private readonly HandLoops _loops = new();
    private readonly HandLoops.Carrier _state;
    private readonly ByteString[] _keys;
    private readonly Random _random;
    private long _revision = 1;

    public HandTree(KeyPrefix prefix, int keys, int seed)
    {
        _random = new Random(seed);
        _keys = [.. Enumerable.Range(0, keys).Select(i => Store.Key(prefix.Text, i))];
        StateSpec state = HandLoops.State(prefix);
        var ticks = new Ticks((snapshot, _) =>
        {
            // Whoever looks at what has changed pays for it here, and has it in order.
            Ticks += snapshot.Changes.Count >= 0 ? 1 : 0;
            return TickResult.Nothing;
        });
        var counter = new ReactorSpec(
            state.Tree, () => new(ticks), state.Permit.Gate, () => new(singleThreaded: true, NullLogger.Instance),
            "bench");
        _state = _loops.Add(state.Make);
        HandLoops.Carrier reactor = _loops.Add(counter.Make);
        _state.Tell(new StateProtocol.Connect(HandLoops.Nobody, reactor, HandLoops.Nobody), HandLoops.Nobody);
        _state.Tell(new WatcherProtocol.ListBegan(null), HandLoops.Nobody);
        _state.Tell(new WatcherProtocol.ListPage([.. _keys.Select(State)]), HandLoops.Nobody);
        _state.Tell(new WatcherProtocol.ListCompleted(_revision), HandLoops.Nobody);
        _loops.Run();
    }

    /// <summary>How often the reactor was called.</summary>
    public int Ticks { get; private set; }

    /// <summary>Changes of random keys, each with a revision of its own.</summary>
    public WatcherProtocol.Changed Changes(int count)
    {
        var changes = ImmutableArray.CreateBuilder<FeedChange>(count);
        for (int i = 0; i < count; i++)
        {
            _revision++;
            KeyState state = State(_keys[_random.Next(_keys.Length)]);
            changes.Add(new FeedChange(state.Key, state, _revision));
        }

        return new WatcherProtocol.Changed(_revision, changes.DrainToImmutable());
    }

    /// <summary>Hands something over, and lets the tree tick.</summary>
    public void Take(ILocalMessage message)
    {
        _state.Tell(message, HandLoops.Nobody);
        _loops.Run();
    }

    private KeyState State(ByteString key)
    {
        byte[] value = new byte[ValueBytes];
        _random.NextBytes(value);
        return new KeyState(new EtcdKey(key), ByteString.CopyFrom(value), 1, _revision);
    }
}
