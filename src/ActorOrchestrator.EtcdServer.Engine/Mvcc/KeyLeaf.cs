namespace ActorOrchestrator.EtcdServer.Mvcc;

/// <summary>The newest records of neighbouring keys. Deleted keys stay until they are compacted.</summary>
internal sealed class KeyLeaf : KeyNode<Record>
{
    /// <summary>How many keys are below one.</summary>
    public int CountBelow(ReadOnlySpan<byte> key)
    {
        int at = IndexOf(key);
        return at < 0 ? ~at : at;
    }

    /// <inheritdoc/>
    public override int LiveBelow(ReadOnlySpan<byte> key)
    {
        int below = CountBelow(key);
        return Live == Count ? below : CountLive(Items[..below]);
    }

    /// <inheritdoc/>
    public override KeyNode? Set(Record newest)
    {
        int at = IndexOf(newest.KeySpan);
        Live += newest.IsTombstone ? 0 : 1;
        if (at < 0)
        {
            return Insert(~at, newest);
        }

        Live -= Items[at].IsTombstone ? 0 : 1;
        Items[at] = newest;
        return null;
    }

    /// <inheritdoc/>
    public override void Remove(ReadOnlySpan<byte> key)
    {
        int at = IndexOf(key);
        if (at >= 0)
        {
            Live -= Items[at].IsTombstone ? 0 : 1;
            RemoveAt(at);
        }
    }

    /// <inheritdoc/>
    protected override ReadOnlySpan<byte> KeyOf(Record item) => item.KeySpan;

    /// <inheritdoc/>
    protected override int CountLive() => CountLive(Items);

    /// <inheritdoc/>
    protected override byte[] LowOf(KeyNode<Record> next)
    {
        ReadOnlySpan<byte> first = next.Items[0].KeySpan;
        return first[..(first.CommonPrefixLength(Items[^1].KeySpan) + 1)].ToArray();
    }

    private static int CountLive(ReadOnlySpan<Record> records)
    {
        int live = 0;
        foreach (Record record in records)
        {
            live += record.IsTombstone ? 0 : 1;
        }

        return live;
    }
}
