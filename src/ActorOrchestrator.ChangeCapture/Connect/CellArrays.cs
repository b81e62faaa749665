namespace ActorOrchestrator.ChangeCapture.Connect;

/// <summary>Lends the arrays for the structs of one change. The next change usually asks for the same lengths in the
/// same order, and gets the same arrays. For one thread at a time.</summary>
internal sealed class CellArrays
{
    private readonly List<Cell[]> _arrays = [];
    private int _taken;

    public Cell[] Take(int length)
    {
        if (_taken == _arrays.Count)
        {
            _arrays.Add(new Cell[length]);
        }
        else if (_arrays[_taken].Length != length)
        {
            _arrays[_taken] = new Cell[length];
        }

        return _arrays[_taken++];
    }

    /// <summary>Clears them, so that they do not keep a large row in memory.</summary>
    public void ReturnAll()
    {
        while (_taken > 0)
        {
            _arrays[--_taken].AsSpan().Clear();
        }
    }
}
