using System.Buffers.Binary;

namespace ActorOrchestrator.Keys.Snapshots;

/// <content>The leaves of the tree.</content>
internal sealed partial class KeyMap
{
    /// <summary>Some states, in the order of their keys.</summary>
    /// <remarks>Beside them stand the heads of the keys: the eight bytes behind what all keys of the leaf begin with. A
    /// search looks at these, since each key itself is three cache misses away.</remarks>
    private sealed class Leaf : Node
    {
        private readonly ulong[] _heads;
        private readonly int _common;

        public Leaf(KeyState[] states, object? batch = null)
            : base(batch)
        {
            States = states;
            _common = states[0].Key.Span.CommonPrefixLength(states[^1].Key.Span);
            _heads = new ulong[states.Length];
            for (int i = 0; i < states.Length; i++)
            {
                _heads[i] = HeadOf(states[i].Key);
            }
        }

        private Leaf(KeyState[] states, ulong[] heads, int common, object? batch)
            : base(batch)
        {
            States = states;
            _heads = heads;
            _common = common;
        }

        public KeyState[] States { get; }

        public override int Count => States.Length;

        public override int Width => States.Length;

        public override EtcdKey First => States[0].Key;

        /// <summary>Where a key is; the complement of where it would be if it is absent.</summary>
        public int Search(EtcdKey key)
        {
            if (!HasCommon(key))
            {
                return key < First ? ~0 : ~States.Length;
            }

            ulong head = HeadOf(key);
            int low = 0;
            int high = States.Length - 1;
            while (low <= high)
            {
                int middle = (low + high) >> 1;
                int order = _heads[middle].CompareTo(head);
                order = order == 0 ? States[middle].Key.CompareTo(key) : order;
                if (order == 0)
                {
                    return middle;
                }

                (low, high) = order < 0 ? (middle + 1, high) : (low, middle - 1);
            }

            return ~low;
        }

        public override (Node Left, Node? Right) Set(KeyState state, object? batch)
        {
            int at = Search(state.Key);
            if (at >= 0)
            {
                Leaf same = IsOf(batch) ? this : new Leaf((KeyState[])States.Clone(), _heads, _common, batch);
                same.States[at] = state;
                return (same, null);
            }

            KeyState[] more = [.. States.AsSpan(0, ~at), state, .. States.AsSpan(~at)];
            if (more.Length > WidthMax)
            {
                return (new Leaf(more[..(WidthMax / 2)], batch), new Leaf(more[(WidthMax / 2)..], batch));
            }

            if (!HasCommon(state.Key))
            {
                return (new Leaf(more, batch), null);
            }

            ulong[] heads = [.. _heads.AsSpan(0, ~at), HeadOf(state.Key), .. _heads.AsSpan(~at)];
            return (new Leaf(more, heads, _common, batch), null);
        }

        public override Node? Remove(EtcdKey key, object? batch)
        {
            int at = Search(key);
            return at < 0 ? this
                : States.Length == 1 ? null
                : new Leaf(Without(States, at), Without(_heads, at), _common, batch);
        }

        public override Node Join(Node right) => new Leaf([.. States, .. ((Leaf)right).States]);

        private static T[] Without<T>(T[] all, int at) => [.. all.AsSpan(0, at), .. all.AsSpan(at + 1)];

        private bool HasCommon(EtcdKey key) => key.Span.StartsWith(First.Span[.._common]);

        // As a number that is ordered as the bytes are; a key that ends before is padded with zeros.
        private ulong HeadOf(EtcdKey key)
        {
            ReadOnlySpan<byte> rest = key.Span[_common..];
            if (rest.Length >= sizeof(ulong))
            {
                return BinaryPrimitives.ReadUInt64BigEndian(rest);
            }

            Span<byte> padded = stackalloc byte[sizeof(ulong)];
            padded.Clear();
            rest.CopyTo(padded);
            return BinaryPrimitives.ReadUInt64BigEndian(padded);
        }
    }
}
