namespace ActorOrchestrator.EtcdServer.Mvcc;

/// <summary>A part of the tree of keys: a leaf of records, or a branch of parts, both in the order of keys.</summary>
/// <remarks><para>Once published it never changes: who writes copies what belongs to an earlier edit.</para></remarks>
internal abstract class KeyNode
{
    /// <summary>How many items a node holds at most.</summary>
    protected const int Width = 32;

    /// <summary>No key that belongs here is below it. It is as short as that allows.</summary>
    public byte[] Low { get; protected set; } = [];

    /// <summary>Every key that belongs here is below it: the next node begins there. Null in the last one.</summary>
    public byte[]? High { get; protected set; }

    /// <summary>How many items there are.</summary>
    public int Count { get; protected set; }

    /// <summary>How many keys in it are not deleted.</summary>
    public int Live { get; protected set; }

    /// <summary>Who has made this copy, and may change it.</summary>
    protected long Edit { get; private set; }

    /// <summary>How many of its keys below one are not deleted.</summary>
    public abstract int LiveBelow(ReadOnlySpan<byte> key);

    /// <summary>Puts the newest record of a key in its place.</summary>
    /// <returns>What did not fit and has to stand behind this node; null if everything did.</returns>
    public abstract KeyNode? Set(Record newest);

    /// <summary>Forgets a key.</summary>
    public abstract void Remove(ReadOnlySpan<byte> key);

    /// <summary>Takes over the items of the next node.</summary>
    public abstract void Absorb(KeyNode next);

    /// <summary>This node if an edit has made it, else a copy that the edit may change.</summary>
    public KeyNode For(long edit)
    {
        if (Edit == edit)
        {
            return this;
        }

        var copy = (KeyNode)MemberwiseClone();
        copy.Edit = edit;
        return copy;
    }

    /// <summary>The part below, as the one who may change this node may change it.</summary>
    protected KeyNode Own(KeyNode child) => child.For(Edit);
}
