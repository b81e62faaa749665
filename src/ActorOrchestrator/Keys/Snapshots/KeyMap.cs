using System.Collections;

namespace ActorOrchestrator.Keys.Snapshots;

/// <summary>A sorted map of keys that never changes: a change makes a new map that shares all but one path with the old
/// one.</summary>
/// <remarks>
/// A B+ tree. One change copies a few small arrays, whatever the size of the map, and a snapshot is one reference. The
/// framework's sorted dictionary has one node for each key, each a cache miss and 56 bytes.
/// </remarks>
internal sealed partial class KeyMap : IEnumerable<KeyState>
{
    // Small enough to be copied for one change, large enough for three levels at a million keys.
    private const int WidthMax = 64;
    private const int WidthMin = WidthMax / 4;

    // Room for growth when a map is built at once.
    private const int WidthBuilt = WidthMax * 3 / 4;

    private readonly Node? _root;

    private KeyMap(Node? root) => _root = root;

    public static KeyMap Empty { get; } = new(null);

    public int Count => _root?.Count ?? 0;

    /// <summary>The state of a key; null if it is absent.</summary>
    public KeyState? Find(EtcdKey key)
    {
        Node? node = _root;
        while (node is Inner inner)
        {
            node = inner.Children[inner.IndexOf(key)];
        }

        return node is Leaf leaf && leaf.Search(key) is >= 0 and var at ? leaf.States[at] : null;
    }

    /// <summary>The map with a key in its new state.</summary>
    /// <param name="state">The state.</param>
    /// <param name="batch">Whoever makes many changes at once gives each the same object, new for the batch: they then
    /// copy each node once, and change the maps in between. Only the last of these may be shown to anybody.</param>
    public KeyMap Set(KeyState state, object? batch = null)
    {
        if (_root is null)
        {
            return new KeyMap(new Leaf([state]));
        }

        (Node left, Node? right) = _root.Set(state, batch);
        return ReferenceEquals(left, _root) ? this : new KeyMap(right is null ? left : new Inner([left, right]));
    }

    /// <summary>The map without a key.</summary>
    /// <param name="key">The key.</param>
    /// <param name="batch">See <see cref="Set"/>.</param>
    public KeyMap Remove(EtcdKey key, object? batch = null)
    {
        Node? root = _root?.Remove(key, batch);
        while (root is Inner { Children: [var only] })
        {
            root = only;
        }

        return ReferenceEquals(root, _root) ? this : root is null ? Empty : new KeyMap(root);
    }

    /// <summary>Makes a map of states that are in the order of their keys, each key once.</summary>
    public static KeyMap FromOrdered(IReadOnlyList<KeyState> states)
    {
        Node[] level = [.. Parts(states.Count).Select(part =>
        {
            var leaf = new KeyState[part.Length];
            for (int i = 0; i < leaf.Length; i++)
            {
                leaf[i] = states[part.Start + i];
            }

            return new Leaf(leaf);
        })];
        while (level.Length > 1)
        {
            level = [.. Parts(level.Length).Select(part => new Inner(level[part.Start..(part.Start + part.Length)]))];
        }

        return level is [var root] ? new KeyMap(root) : Empty;
    }

    /// <summary>The states from a key on, in the order of keys.</summary>
    public IEnumerable<KeyState> From(EtcdKey first)
    {
        var path = new Stack<(Inner Node, int Next)>();
        Node? node = _root;
        while (node is not null)
        {
            while (node is Inner inner)
            {
                int at = inner.IndexOf(first);
                path.Push((inner, at + 1));
                node = inner.Children[at];
            }

            var leaf = (Leaf)node;
            int start = leaf.Search(first);
            for (int i = start < 0 ? ~start : start; i < leaf.States.Length; i++)
            {
                yield return leaf.States[i];
            }

            node = Next(path);
        }
    }

    /// <summary>The states whose keys begin with some bytes, in the order of keys.</summary>
    public IEnumerable<KeyState> Below(Google.Protobuf.ByteString head)
    {
        foreach (KeyState state in From(new EtcdKey(head)))
        {
            if (!state.Key.Span.StartsWith(head.Span))
            {
                yield break;
            }

            yield return state;
        }
    }

    public IEnumerator<KeyState> GetEnumerator() => From(default).GetEnumerator();

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();

    private static Node? Next(Stack<(Inner Node, int Next)> path)
    {
        while (path.TryPop(out (Inner Node, int Next) top))
        {
            if (top.Next < top.Node.Children.Length)
            {
                path.Push((top.Node, top.Next + 1));
                return top.Node.Children[top.Next];
            }
        }

        return null;
    }

    // Equal parts, so that none is left nearly empty.
    private static IEnumerable<(int Start, int Length)> Parts(int count)
    {
        int parts = (count + WidthBuilt - 1) / WidthBuilt;
        for (int i = 0; i < parts; i++)
        {
            int start = (int)((long)count * i / parts);
            yield return (start, (int)((long)count * (i + 1) / parts) - start);
        }
    }
}
