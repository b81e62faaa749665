namespace ActorOrchestrator.Reactors;

/// <summary>One pass over all keys, spread over many ticks. It finds its ids as it goes, so it costs nothing before the
/// first one. Not thread-safe.</summary>
/// <param name="ids">From an immutable snapshot; an id may come several times.</param>
internal sealed class KeySweep<TId>(IEnumerable<TId> ids)
    where TId : notnull
{
    private readonly IEnumerator<TId> _ids = ids.GetEnumerator();
    private readonly HashSet<TId> _done = [];

    public bool IsOver { get; private set; }

    /// <summary>An id was reconciled since the sweep began, so the sweep leaves it out.</summary>
    public void Skip(TId id) => _done.Add(id);

    /// <summary>Takes the ids that are left, as far as they are enumerated.</summary>
    public IEnumerable<TId> Take()
    {
        while (_ids.MoveNext())
        {
            if (_done.Add(_ids.Current))
            {
                yield return _ids.Current;
            }
        }

        IsOver = true;
    }
}
