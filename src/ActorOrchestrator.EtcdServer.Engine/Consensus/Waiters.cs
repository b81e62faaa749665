namespace ActorOrchestrator.EtcdServer.Consensus;

/// <summary>Who waits for a proposal. Thread-safe: a disk that hangs must not keep them waiting.</summary>
/// <param name="max">More are refused with "too many requests".</param>
/// <param name="maxBytes">The same, for all that they want to write; one of them may be larger.</param>
internal sealed class Waiters(int max, long maxBytes)
{
    private readonly Lock _gate = new();
    private readonly Dictionary<ulong, Proposal> _waiting = [];
    private long _bytes;
    private Exception? _closed;

    /// <summary>How many wait.</summary>
    public int Count
    {
        get
        {
            lock (_gate)
            {
                return _waiting.Count;
            }
        }
    }

    /// <summary>Adds one.</summary>
    /// <exception cref="RefusedException">There are too many, or nobody will answer any more.</exception>
    public void Add(Proposal proposal)
    {
        lock (_gate)
        {
            if (_closed is not null)
            {
                throw _closed;
            }

            if (_waiting.Count >= max || (_bytes > 0 && _bytes + proposal.Data.Length > maxBytes))
            {
                throw new RefusedException(EtcdErrorTexts.TooManyRequests);
            }

            _waiting.Add(proposal.Id, proposal);
            _bytes += proposal.Data.Length;
        }
    }

    /// <summary>Takes one out, to be answered by the caller. None for an entry of another member, or from before a
    /// restart, or when it has waited for too long.</summary>
    public Proposal? Take(ulong id)
    {
        lock (_gate)
        {
            if (_waiting.Remove(id, out Proposal? proposal))
            {
                _bytes -= proposal.Data.Length;
                proposal.IsOver = true;
            }

            return proposal;
        }
    }

    /// <summary>One that waits; null for none.</summary>
    public Proposal? Find(ulong id)
    {
        lock (_gate)
        {
            return _waiting.GetValueOrDefault(id);
        }
    }

    /// <summary>Takes out everybody who came before a timestamp.</summary>
    public IReadOnlyList<Proposal> TakeOlderThan(long since)
    {
        lock (_gate)
        {
            if (_waiting.Count == 0)
            {
                return [];
            }

            List<Proposal> late = [.. _waiting.Values.Where(proposal => proposal.Since < since)];
            foreach (Proposal proposal in late)
            {
                _waiting.Remove(proposal.Id);
                _bytes -= proposal.Data.Length;
                proposal.IsOver = true;
            }

            return late;
        }
    }

    /// <summary>Takes out everybody, and refuses whoever comes later.</summary>
    public List<Proposal> Close(Exception why)
    {
        lock (_gate)
        {
            _closed ??= why;
            List<Proposal> left = [.. _waiting.Values];
            _waiting.Clear();
            return left;
        }
    }
}
