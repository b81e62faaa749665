using System.Buffers;
using ActorOrchestrator.EtcdServer.Storage;

namespace ActorOrchestrator.EtcdServer.Bolt;

/// <summary>Builds one B+ tree from its leaves up. It holds one unfinished page for each level.</summary>
/// <param name="output">Gets the pages.</param>
internal sealed class BoltTree(BoltPages output)
{
    // bbolt panics when it deletes below a branch that has only one child.
    private const int ChildrenMin = 2;

    // As bbolt does: a larger bucket gets a page of its own.
    private const int InlineBytesMax = BoltPages.PageBytes / 4;

    private readonly List<(int KeyBytes, int ValueBytes, bool IsBucket)> _elements = [];
    private readonly ArrayBufferWriter<byte> _data = new();
    private readonly List<List<Child>> _levels = [];
    private int _dataBytes;

    private int LeafBytes => BoltPage.HeaderBytes + (_elements.Count * BoltPage.ElementBytes) + _dataBytes;

    /// <summary>Copies an item, whose key is above that of the one before.</summary>
    public void Add(BoltItem item)
    {
        int bytes = BoltPage.ElementBytes + item.Key.Length + item.Value.Length;
        if (_elements.Count > 0 && LeafBytes + bytes > BoltPages.PageBytes)
        {
            WriteLeaf();
        }

        _elements.Add((item.Key.Length, item.Value.Length, item.IsBucket));
        _dataBytes += item.Key.Length + item.Value.Length;
        _data.Write(item.Key.Span);
        if (!output.IsLayout)
        {
            _data.Write(item.Value.Span);
        }
    }

    /// <summary>Writes what is left.</summary>
    /// <returns>The root page.</returns>
    public long Finish()
    {
        WriteLeaf();
        for (int level = 0; _levels[level].Count > 1; level++)
        {
            WriteBranch(level, _levels[level].Count);
        }

        return _levels[^1][0].Page;
    }

    /// <summary>Writes what is left of a bucket.</summary>
    /// <returns>Its value in the list of buckets.</returns>
    public byte[] FinishBucket()
    {
        bool isInline = _levels.Count == 0 && LeafBytes <= InlineBytesMax;
        byte[] value = new byte[BoltPage.BucketBytes + (isInline ? LeafBytes : 0)];
        if (isInline)
        {
            Span<byte> page = value.AsSpan(BoltPage.BucketBytes);
            new BoltPage(0, BoltPageKind.Leaf, _elements.Count, 0).Write(page);
            FillLeaf(page);
        }
        else
        {
            new ByteWriter(value).Int64(Finish());
        }

        return value;
    }

    private void WriteLeaf()
    {
        FillLeaf(output.Add(BoltPageKind.Leaf, _elements.Count, LeafBytes, out long id));
        byte[] firstKey = _data.WrittenSpan[.._elements.FirstOrDefault().KeyBytes].ToArray();
        _elements.Clear();
        _data.ResetWrittenCount();
        _dataBytes = 0;
        AddChild(0, new Child(firstKey, id));
    }

    private void FillLeaf(Span<byte> page)
    {
        if (output.IsLayout)
        {
            return;
        }

        var writer = new ByteWriter(page[BoltPage.HeaderBytes..]);

        // An element says how far its key is from itself.
        int distance = _elements.Count * BoltPage.ElementBytes;
        foreach ((int keyBytes, int valueBytes, bool isBucket) in _elements)
        {
            writer.UInt32(isBucket ? BoltPage.BucketFlag : 0);
            writer.Int32(distance);
            writer.Int32(keyBytes);
            writer.Int32(valueBytes);
            distance += keyBytes + valueBytes - BoltPage.ElementBytes;
        }

        writer.Bytes(_data.WrittenSpan);
    }

    private void AddChild(int level, Child child)
    {
        if (level == _levels.Count)
        {
            _levels.Add([]);
        }

        List<Child> children = _levels[level];
        children.Add(child);

        // Some stay behind, so that the last branch of the level has enough, too.
        if (children.Count >= 2 * ChildrenMin && BranchBytes(children, children.Count) > BoltPages.PageBytes)
        {
            WriteBranch(level, children.Count - ChildrenMin);
        }
    }

    private void WriteBranch(int level, int count)
    {
        List<Child> children = _levels[level];
        Span<byte> page = output.Add(BoltPageKind.Branch, count, BranchBytes(children, count), out long id);
        if (!output.IsLayout)
        {
            FillBranch(page, children[..count]);
        }

        var branch = new Child(children[0].FirstKey, id);
        children.RemoveRange(0, count);
        AddChild(level + 1, branch);
    }

    private static void FillBranch(Span<byte> page, List<Child> children)
    {
        var writer = new ByteWriter(page[BoltPage.HeaderBytes..]);
        int distance = children.Count * BoltPage.ElementBytes;
        foreach (Child child in children)
        {
            writer.Int32(distance);
            writer.Int32(child.FirstKey.Length);
            writer.Int64(child.Page);
            distance += child.FirstKey.Length - BoltPage.ElementBytes;
        }

        foreach (Child child in children)
        {
            writer.Bytes(child.FirstKey);
        }
    }

    private static int BranchBytes(List<Child> children, int count) =>
        BoltPage.HeaderBytes + children.Take(count).Sum(child => BoltPage.ElementBytes + child.FirstKey.Length);

    private sealed record Child(byte[] FirstKey, long Page);
}
