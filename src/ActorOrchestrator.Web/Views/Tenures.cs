namespace ActorOrchestrator.Dashboard.Views;

/// <summary>Who led when: what the watch of the election has seen, and what members remember. Thread-safe.</summary>
internal sealed class Tenures
{
    private readonly Lock _gate = new();
    private readonly SortedList<long, Tenure> _all = [];
    private long _current;

    /// <summary>Null if there is no leader.</summary>
    public Tenure? Current
    {
        get
        {
            lock (_gate)
            {
                return _all.GetValueOrDefault(_current);
            }
        }
    }

    /// <summary>The oldest first.</summary>
    public ImmutableArray<Tenure> All
    {
        get
        {
            lock (_gate)
            {
                return
                [
                    .. _all.Values.Select(one =>
                        one.Term == _current ? one : one with { Ending = one.Ending ?? TenureEnding.Unknown }),
                ];
            }
        }
    }

    /// <summary>The watch sees who leads.</summary>
    /// <param name="tenure">Null for no leader. Its beginning is null if it was found, not seen to begin.</param>
    public void Leads(Tenure? tenure)
    {
        lock (_gate)
        {
            _current = tenure?.Term ?? 0;
            if (tenure is not null)
            {
                Remember(tenure);
            }
        }
    }

    /// <summary>The watch sees the end of the current tenure.</summary>
    public void Ends(DateTimeOffset at, TenureEnding why)
    {
        lock (_gate)
        {
            if (_all.TryGetValue(_current, out Tenure? ended))
            {
                _all[_current] = ended with { Until = at, Ending = why };
            }

            _current = 0;
        }
    }

    /// <summary>A member remembers that it has become the leader.</summary>
    public void Remembered(Tenure tenure)
    {
        lock (_gate)
        {
            // The watch tells of a newer one in a moment; until then it would look as if it had ended.
            if (_current == 0 || tenure.Term <= _current)
            {
                Remember(tenure);
            }
        }
    }

    // The first time that is known stays: the watch's times are all by one clock.
    private void Remember(Tenure tenure)
    {
        _all[tenure.Term] = _all.TryGetValue(tenure.Term, out Tenure? known)
            ? known with { Since = known.Since ?? tenure.Since }
            : tenure;
        if (_all.Count > Limits.TenuresKept)
        {
            _all.RemoveAt(0);
        }
    }
}
