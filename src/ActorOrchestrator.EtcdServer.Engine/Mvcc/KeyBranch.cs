namespace ActorOrchestrator.EtcdServer.Mvcc;

/// <summary>Neighbouring parts of the tree, found by the lowest keys that they may have.</summary>
internal sealed class KeyBranch : KeyNode<KeyNode>
{
    /// <summary>The new root over two halves that an edit has made.</summary>
    public static KeyBranch Over(KeyNode first, KeyNode second, long edit)
    {
        var root = (KeyBranch)new KeyBranch().For(edit);
        root.Insert(0, first);
        root.Insert(1, second);
        root.Live = first.Live + second.Live;
        return root;
    }

    /// <summary>The part that a key belongs to.</summary>
    public KeyNode PartOf(ReadOnlySpan<byte> key) => Items[PlaceOf(key)];

    /// <inheritdoc/>
    public override int LiveBelow(ReadOnlySpan<byte> key)
    {
        int at = PlaceOf(key);
        return Sum(Items[..at]) + Items[at].LiveBelow(key);
    }

    /// <inheritdoc/>
    public override KeyNode? Set(Record newest)
    {
        int at = PlaceOf(newest.KeySpan);
        KeyNode child = Items[at] = Own(Items[at]);
        int before = child.Live;
        KeyNode? next = child.Set(newest);
        Live += child.Live - before;
        if (next is null)
        {
            return null;
        }

        Live += next.Live;
        return Insert(at + 1, next);
    }

    /// <inheritdoc/>
    public override void Remove(ReadOnlySpan<byte> key)
    {
        int at = PlaceOf(key);
        KeyNode child = Items[at] = Own(Items[at]);
        int before = child.Live;
        child.Remove(key);
        Live += child.Live - before;
        if (child.Count <= Width / 4 && Count > 1)
        {
            Merge(Math.Max(at - 1, 0));
        }
    }

    /// <inheritdoc/>
    protected override ReadOnlySpan<byte> KeyOf(KeyNode item) => item.Low;

    /// <inheritdoc/>
    protected override int CountLive() => Sum(Items);

    /// <inheritdoc/>
    protected override byte[] LowOf(KeyNode<KeyNode> next) => next.Items[0].Low;

    private static int Sum(ReadOnlySpan<KeyNode> children)
    {
        int live = 0;
        foreach (KeyNode child in children)
        {
            live += child.Live;
        }

        return live;
    }

    // The last one that does not begin above the key.
    private int PlaceOf(ReadOnlySpan<byte> key)
    {
        int at = IndexOf(key);
        return at < 0 ? ~at - 1 : at;
    }

    // Some room is left, so that the next key does not split them again.
    private void Merge(int at)
    {
        KeyNode next = Items[at + 1];
        int count = Items[at].Count + next.Count;
        if (count <= Width * 3 / 4 || count == next.Count || next.Count == 0)
        {
            KeyNode child = Items[at] = Own(Items[at]);
            child.Absorb(next);
            RemoveAt(at + 1);
        }
    }
}
