namespace ActorOrchestrator.EtcdServer.Mvcc;

/// <summary>Goes over the newest records of a range, leaf by leaf.</summary>
internal struct KeyScan
{
    private readonly KeyTree _tree;
    private readonly KeyRange _range;

    private KeyLeaf _leaf;
    private int _at;
    private int _end;
    private bool _isLast;

    /// <summary>Stands before the first one.</summary>
    public KeyScan(KeyTree tree, KeyRange range)
    {
        ReadOnlySpan<byte> from = range.From.Span;
        (_tree, _range) = (tree, range);
        _leaf = tree.LeafOf(from);
        int at = _leaf.IndexOf(from);
        _at = (at < 0 ? ~at : at) - 1;
        if (range.IsPoint || range.IsEmpty)
        {
            // Without the key itself this is not above where it would be.
            (_end, _isLast) = (range.IsPoint ? at + 1 : 0, true);
        }
        else
        {
            FindEnd();
        }
    }

    /// <summary>The record.</summary>
    public readonly Record Current => _leaf.Items[_at];

    /// <summary>For <c>foreach</c>.</summary>
    public readonly KeyScan GetEnumerator() => this;

    /// <summary>Goes on to the next one.</summary>
    /// <returns>False at the end.</returns>
    public bool MoveNext()
    {
        while (++_at >= _end)
        {
            if (_isLast || _leaf.High is not { } next)
            {
                return false;
            }

            _leaf = _tree.LeafOf(next);
            _at = -1;
            FindEnd();
        }

        return true;
    }

    private void FindEnd()
    {
        // Where the range ends, seen from where the leaf ends.
        int order = _range.HasNoEnd ? 1
            : _leaf.High is null ? -1
            : _range.End.Span.SequenceCompareTo(_leaf.High);
        _end = order < 0 ? _leaf.CountBelow(_range.End.Span) : _leaf.Count;
        _isLast = order <= 0;
    }
}
