namespace ActorOrchestrator.EtcdServer.Watching;

/// <summary>Ranges of keys, and who watches each: a balanced tree in the order of their first keys, in which each node
/// knows how far the ranges below it reach.</summary>
internal sealed class IntervalTree<T>
    where T : class
{
    private Node? _root;

    /// <returns>Whether nobody has watched exactly this range until now.</returns>
    public bool Add(in WatchedKeys keys, T member)
    {
        bool isNew = false;
        _root = Add(_root, keys, member, ref isNew);
        return isNew;
    }

    /// <returns>Whether nobody watches exactly this range any more.</returns>
    public bool Remove(in WatchedKeys keys, T member)
    {
        bool isGone = false;
        _root = Remove(_root, keys, member, ref isGone);
        return isGone;
    }

    /// <inheritdoc cref="WatchIndex{T}.Find"/>
    public void Find(ReadOnlySpan<byte> key, List<T> found, long round) => Find(_root, key, found, round);

    private static void Find(Node? node, ReadOnlySpan<byte> key, List<T> found, long round)
    {
        while (node is not null && IsBefore(key, node.Reach))
        {
            Find(node.Left, key, found, round);
            if (key.SequenceCompareTo(node.Keys.Key) < 0)
            {
                return;
            }

            if (IsBefore(key, node.Keys.End) && (round == 0 || node.Round != round))
            {
                node.Round = round;
                node.Members.CopyTo(found);
            }

            node = node.Right;
        }
    }

    private static Node Add(Node? node, in WatchedKeys keys, T member, ref bool isNew)
    {
        if (node is null)
        {
            isNew = true;
            node = new Node(keys);
            node.Members.Add(member);
            return node;
        }

        int order = Compare(keys, node.Keys);
        if (order == 0)
        {
            node.Members.Add(member);
            return node;
        }

        if (order < 0)
        {
            node.Left = Add(node.Left, keys, member, ref isNew);
        }
        else
        {
            node.Right = Add(node.Right, keys, member, ref isNew);
        }

        return Balanced(node);
    }

    private static Node? Remove(Node? node, in WatchedKeys keys, T member, ref bool isGone)
    {
        if (node is null)
        {
            return null;
        }

        int order = Compare(keys, node.Keys);
        if (order < 0)
        {
            node.Left = Remove(node.Left, keys, member, ref isGone);
            return Balanced(node);
        }

        if (order > 0)
        {
            node.Right = Remove(node.Right, keys, member, ref isGone);
            return Balanced(node);
        }

        node.Members.Remove(member);
        isGone = node.Members.IsEmpty;
        return isGone ? Joined(node.Left, node.Right) : node;
    }

    // What is left of a node that goes.
    private static Node? Joined(Node? left, Node? right)
    {
        if (left is null || right is null)
        {
            return left ?? right;
        }

        Node? rest = WithoutFirst(right, out Node first);
        (first.Left, first.Right) = (left, rest);
        return Balanced(first);
    }

    private static Node? WithoutFirst(Node node, out Node first)
    {
        if (node.Left is null)
        {
            first = node;
            return node.Right;
        }

        node.Left = WithoutFirst(node.Left, out first);
        return Balanced(node);
    }

    // AVL: the heights of two neighbours differ by one at most, so the depth is bounded whatever clients watch.
    private static Node Balanced(Node node)
    {
        int lean = HeightOf(node.Left) - HeightOf(node.Right);
        if (lean > 1 && node.Left is { } left)
        {
            node.Left = HeightOf(left.Left) < HeightOf(left.Right) ? TurnedLeft(left) : left;
            return TurnedRight(node);
        }

        if (lean < -1 && node.Right is { } right)
        {
            node.Right = HeightOf(right.Right) < HeightOf(right.Left) ? TurnedRight(right) : right;
            return TurnedLeft(node);
        }

        node.Measure();
        return node;
    }

    private static Node TurnedRight(Node node)
    {
        if (node.Left is not { } top)
        {
            return node;
        }

        (node.Left, top.Right) = (top.Right, node);
        node.Measure();
        top.Measure();
        return top;
    }

    private static Node TurnedLeft(Node node)
    {
        if (node.Right is not { } top)
        {
            return node;
        }

        (node.Right, top.Left) = (top.Left, node);
        node.Measure();
        top.Measure();
        return top;
    }

    private static int HeightOf(Node? node) => node?.Height ?? 0;

    private static bool IsBefore(ReadOnlySpan<byte> key, byte[]? end) =>
        end is null || key.SequenceCompareTo(end) < 0;

    private static int Compare(in WatchedKeys left, in WatchedKeys right)
    {
        int order = left.Key.AsSpan().SequenceCompareTo(right.Key);
        return order != 0 ? order : CompareEnds(left.End, right.End);
    }

    private static int CompareEnds(byte[]? left, byte[]? right) => (left, right) switch
    {
        (null, null) => 0,
        (null, _) => 1,
        (_, null) => -1,
        _ => left.AsSpan().SequenceCompareTo(right),
    };

    private sealed class Node(WatchedKeys keys)
    {
        public Members<T> Members;

        public WatchedKeys Keys { get; } = keys;

        public Node? Left { get; set; }

        public Node? Right { get; set; }

        public int Height { get; private set; } = 1;

        /// <summary>The greatest end of this range and those below; null if one has none.</summary>
        public byte[]? Reach { get; private set; } = keys.End;

        /// <summary>When it was found last.</summary>
        public long Round { get; set; }

        public void Measure()
        {
            Height = 1 + Math.Max(HeightOf(Left), HeightOf(Right));
            Reach = Keys.End;
            Extend(Left);
            Extend(Right);
        }

        private void Extend(Node? below)
        {
            if (below is not null && CompareEnds(below.Reach, Reach) > 0)
            {
                Reach = below.Reach;
            }
        }
    }
}
