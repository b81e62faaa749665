namespace ActorOrchestrator.EtcdServer.Mvcc;

/// <summary>The newest record of every key, in byte order. Deleted keys stay until they are compacted.</summary>
internal readonly struct KeyTree(KeyNode root)
{
    /// <summary>How many keys are not deleted.</summary>
    public int Count => root.Live;

    /// <summary>The newest record of a key, which may be its deletion; null if there is none.</summary>
    public Record? Find(ReadOnlySpan<byte> key)
    {
        KeyLeaf leaf = LeafOf(key);
        int at = leaf.IndexOf(key);
        return at < 0 ? null : leaf.Items[at];
    }

    /// <summary>The newest records of a range, deletions too.</summary>
    public KeyScan In(KeyRange range) => new(this, range);

    /// <summary>How many keys of a range are not deleted. It takes no longer for many than for few.</summary>
    /// <param name="range">Not a point.</param>
    public int CountIn(KeyRange range)
    {
        int end = range.HasNoEnd ? root.Live : root.LiveBelow(range.End.Span);
        return Math.Max(0, end - root.LiveBelow(range.From.Span));
    }

    /// <summary>The leaf that a key belongs to.</summary>
    public KeyLeaf LeafOf(ReadOnlySpan<byte> key)
    {
        KeyNode node = root;
        while (node is KeyBranch branch)
        {
            node = branch.PartOf(key);
        }

        return (KeyLeaf)node;
    }
}
