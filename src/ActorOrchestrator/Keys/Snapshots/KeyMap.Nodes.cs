namespace ActorOrchestrator.Keys.Snapshots;

/// <content>The nodes of the tree. Only the batch that has made a node changes it; for all others it is fixed.
/// </content>
internal sealed partial class KeyMap
{
    private abstract class Node(object? batch)
    {
        public abstract int Count { get; }

        public abstract int Width { get; }

        /// <summary>The lowest key below it.</summary>
        public abstract EtcdKey First { get; }

        /// <summary>The node with a state, in two halves if it has grown too wide.</summary>
        public abstract (Node Left, Node? Right) Set(KeyState state, object? batch);

        /// <summary>The node without a key; itself if the key is not there, null if nothing is left.</summary>
        public abstract Node? Remove(EtcdKey key, object? batch);

        /// <summary>One node of two neighbours of the same level.</summary>
        public abstract Node Join(Node right);

        /// <summary>Whether nobody else has seen the node yet.</summary>
        protected bool IsOf(object? other) => batch is not null && ReferenceEquals(batch, other);
    }

    private sealed class Inner : Node
    {
        // The lowest keys of the children, side by side: a search looks at no child but the one that it goes to.
        private readonly EtcdKey[] _firsts;

        private int _count;

        public Inner(Node[] children, object? batch = null)
            : base(batch)
        {
            Children = children;
            _firsts = new EtcdKey[children.Length];
            for (int i = 0; i < children.Length; i++)
            {
                _firsts[i] = children[i].First;
                _count += children[i].Count;
            }
        }

        private Inner(Inner same, object? batch)
            : base(batch)
        {
            Children = (Node[])same.Children.Clone();
            _firsts = (EtcdKey[])same._firsts.Clone();
            _count = same._count;
        }

        public Node[] Children { get; }

        public override int Count => _count;

        public override int Width => Children.Length;

        public override EtcdKey First => _firsts[0];

        /// <summary>The child that has the key if any has.</summary>
        public int IndexOf(EtcdKey key)
        {
            ReadOnlySpan<byte> wanted = key.Span;
            int low = 1;
            int high = _firsts.Length - 1;
            while (low <= high)
            {
                int middle = (low + high) >> 1;
                (low, high) = _firsts[middle].Span.SequenceCompareTo(wanted) <= 0
                    ? (middle + 1, high)
                    : (low, middle - 1);
            }

            return low - 1;
        }

        public override (Node Left, Node? Right) Set(KeyState state, object? batch)
        {
            int at = IndexOf(state.Key);
            int before = Children[at].Count;
            (Node left, Node? right) = Children[at].Set(state, batch);
            if (right is null)
            {
                return (With(at, left, left.Count - before, batch), null);
            }

            Node[] more = [.. Children.AsSpan(0, at), left, right, .. Children.AsSpan(at + 1)];
            return more.Length <= WidthMax
                ? (new Inner(more, batch), null)
                : (new Inner(more[..(WidthMax / 2)], batch), new Inner(more[(WidthMax / 2)..], batch));
        }

        public override Node? Remove(EtcdKey key, object? batch)
        {
            int at = IndexOf(key);
            int before = Children[at].Count;
            Node? child = Children[at].Remove(key, batch);
            if (child?.Count == before)
            {
                return this;
            }

            if (child is null)
            {
                return Children.Length == 1 ? null : new Inner([.. Children.AsSpan(0, at), .. Children.AsSpan(at + 1)]);
            }

            // A map that shrinks must not become a tree of nearly empty nodes.
            return child.Width >= WidthMin ? With(at, child, child.Count - before, batch)
                : at > 0 && Children[at - 1].Width + child.Width <= WidthMax
                    ? Joined(at - 1, Children[at - 1].Join(child))
                : at + 1 < Children.Length && child.Width + Children[at + 1].Width <= WidthMax
                    ? Joined(at, child.Join(Children[at + 1]))
                : With(at, child, child.Count - before, batch);
        }

        public override Node Join(Node right) => new Inner([.. Children, .. ((Inner)right).Children]);

        // One node in the place of two.
        private Inner Joined(int left, Node joined) =>
            new([.. Children.AsSpan(0, left), joined, .. Children.AsSpan(left + 2)]);

        // One child is another one now. Looking at all of them would cost more than the rest of a change.
        private Inner With(int at, Node child, int more, object? batch)
        {
            Inner same = IsOf(batch) ? this : new Inner(this, batch);
            same.Children[at] = child;
            same._firsts[at] = child.First;
            same._count += more;
            return same;
        }
    }
}
