namespace ActorOrchestrator.EtcdServer.Mvcc;

/// <summary>Changes the tree of keys. Between two publications a part is copied once.</summary>
internal sealed class KeyTreeWriter
{
    private KeyNode _root = new KeyLeaf();
    private long _edit = 1;

    /// <summary>The tree as it is; the next change may change it.</summary>
    public KeyTree Tree => new(_root);

    /// <summary>Puts the newest record of a key in its place.</summary>
    public void Set(Record newest)
    {
        _root = _root.For(_edit);
        if (_root.Set(newest) is { } next)
        {
            _root = KeyBranch.Over(_root, next, _edit);
        }
    }

    /// <summary>Forgets a key.</summary>
    public void Remove(ReadOnlySpan<byte> key)
    {
        _root = _root.For(_edit);
        _root.Remove(key);
        while (_root is KeyBranch { Count: 1 } branch)
        {
            _root = branch.Items[0];
        }
    }

    /// <summary>The tree as it is, for ever.</summary>
    public KeyTree Freeze()
    {
        _edit++;
        return Tree;
    }
}
