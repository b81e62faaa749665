using System.Buffers.Binary;
using System.Runtime.CompilerServices;

namespace ActorOrchestrator.EtcdServer.Mvcc;

/// <summary>What leaves and branches have in common: items by key.</summary>
/// <remarks>
/// <para>The keys lie all over the memory. So of each the first eight bytes that tell it from its neighbours are kept
/// here, and most comparisons need no more.</para>
/// </remarks>
/// <typeparam name="T">The items.</typeparam>
internal abstract class KeyNode<T> : KeyNode
    where T : class
{
    private Slots _slots;

    // Shared by the copies of a node, as long as they have the same keys: most writes only replace an item.
    private ulong[] _heads = new ulong[Width];
    private long _headsEdit;

    // All keys that belong here begin with the same bytes: so many.
    private int _common;

    /// <summary>The items, in the order of keys.</summary>
    public Span<T> Items => ((Span<T>)_slots)[..Count];

    /// <summary>Where a key is; the complement of where it would be if it is not there.</summary>
    /// <param name="key">One that belongs here.</param>
    public int IndexOf(ReadOnlySpan<byte> key)
    {
        ReadOnlySpan<ulong> heads = _heads;
        ulong head = HeadOf(key);
        int first = 0;
        int last = Count - 1;
        while (first <= last)
        {
            int middle = (first + last) >> 1;
            int order = heads[middle].CompareTo(head);
            if (order == 0)
            {
                order = KeyOf(Items[middle]).SequenceCompareTo(key);
                if (order == 0)
                {
                    return middle;
                }
            }

            (first, last) = order < 0 ? (middle + 1, last) : (first, middle - 1);
        }

        return ~first;
    }

    /// <inheritdoc/>
    public override void Absorb(KeyNode next)
    {
        int end = Count;
        Count += next.Count;
        ((KeyNode<T>)next).Items.CopyTo(Items[end..]);
        Live += next.Live;
        Bound(Low, next.High);
    }

    /// <summary>The key that an item stands for.</summary>
    protected abstract ReadOnlySpan<byte> KeyOf(T item);

    /// <summary>Counts what is not deleted anew.</summary>
    protected abstract int CountLive();

    /// <summary>What is not above the keys of the next node, but above those of this one.</summary>
    protected abstract byte[] LowOf(KeyNode<T> next);

    private Span<ulong> OwnHeads()
    {
        if (_headsEdit != Edit)
        {
            (_heads, _headsEdit) = ([.. _heads], Edit);
        }

        return _heads;
    }

    private static ulong HeadOfShort(ReadOnlySpan<byte> own)
    {
        Span<byte> padded = stackalloc byte[sizeof(ulong)];
        padded.Clear();
        own.CopyTo(padded);
        return BinaryPrimitives.ReadUInt64BigEndian(padded);
    }

    /// <summary>Puts an item between two others.</summary>
    /// <returns>The second half, if there was no room.</returns>
    protected KeyNode<T>? Insert(int at, T item)
    {
        if (Count < Width)
        {
            Span<ulong> heads = OwnHeads();
            heads[at..Count].CopyTo(heads[(at + 1)..]);
            heads[at] = HeadOf(KeyOf(item));
            Count++;
            Items[at..^1].CopyTo(Items[(at + 1)..]);
            Items[at] = item;
            return null;
        }

        // Keys that come in order leave full nodes behind; others leave halves.
        KeyNode<T> next = Split(at == Width ? Width : Width / 2);
        if (at <= Width / 2)
        {
            Insert(at, item);
        }
        else
        {
            next.Insert(at - Count, item);
        }

        (Live, next.Live) = (CountLive(), next.CountLive());
        next.Bound(LowOf(next), High);
        Bound(Low, next.Low);
        return next;
    }

    /// <summary>Takes an item out.</summary>
    protected void RemoveAt(int at)
    {
        Span<ulong> heads = OwnHeads();
        heads[(at + 1)..Count].CopyTo(heads[at..]);
        Items[(at + 1)..].CopyTo(Items[at..]);
        Shrink(Count - 1);
    }

    private KeyNode<T> Split(int at)
    {
        var next = (KeyNode<T>)MemberwiseClone();
        next._heads = new ulong[Width]; // They are made anew, since the bounds change.
        next.Items[at..].CopyTo(next.Items);
        next.Shrink(Count - at);
        Shrink(at);
        return next;
    }

    private void Shrink(int count)
    {
        Items[count..].Clear();
        Count = count;
    }

    private void Bound(byte[] low, byte[]? high)
    {
        (Low, High, _common) = (low, high, low.AsSpan().CommonPrefixLength(high));
        Span<ulong> heads = OwnHeads();
        for (int at = 0; at < Count; at++)
        {
            heads[at] = HeadOf(KeyOf(Items[at]));
        }
    }

    private ulong HeadOf(ReadOnlySpan<byte> key)
    {
        ReadOnlySpan<byte> own = key[_common..];
        return own.Length >= sizeof(ulong) ? BinaryPrimitives.ReadUInt64BigEndian(own) : HeadOfShort(own);
    }

    // In the node itself: one object and one step less for each node.
    [InlineArray(Width)]
    private struct Slots
    {
        private T _first;
    }
}
