namespace ActorOrchestrator.EtcdServer.Watching;

/// <summary>The revisions that a stream still has to look at. The section fills it, the stream's loop empties
/// it.</summary>
/// <remarks>
/// <para>Its size is bounded: from some revision on nothing is added any more, until the loop has taken what is there
/// and knows which revision to look up first (H5). So a client that does not read costs the section nothing.</para>
/// </remarks>
internal sealed class WatchFeed(WatchHubOptions options)
{
    private readonly Lock _gate = new();
    private List<WatchBatch> _batches = [];
    private long _bytes;
    private long _events;
    private long _missedFrom;

    /// <summary>Wakes the loop.</summary>
    public WakeUp Alarm { get; } = new(options.SingleThreaded);

    /// <summary>The newest revision that was offered. Belongs to who offers.</summary>
    public long Offered { get; set; }

    /// <summary>How many watches of the stream catch up. Set by its loop, for metrics. While the client does not
    /// read, the loop stands: then at least one is behind as soon as a revision finds no room.</summary>
    public int Behind { get => Math.Max(field, Volatile.Read(ref _missedFrom) == 0 ? 0 : 1); set; }

    /// <summary>How many events it was told of. Set by its loop, for metrics.</summary>
    public long Sent { get; set; }

    /// <summary>How many events wait, for metrics.</summary>
    public long Waiting => Volatile.Read(ref _events);

    /// <summary>Adds a revision, if there is room.</summary>
    public void Offer(WatchBatch batch)
    {
        lock (_gate)
        {
            if (_missedFrom != 0)
            {
                return;
            }

            if (_batches.Count >= options.QueuedRevisions || _bytes >= options.QueuedBytes)
            {
                _missedFrom = batch.Revision;
                return;
            }

            _batches.Add(batch);
            _bytes += batch.Weight;
            _events += batch.Events.Count;
        }
    }

    /// <summary>Revisions were not offered.</summary>
    public void Miss(long from)
    {
        lock (_gate)
        {
            _missedFrom = _missedFrom == 0 ? from : _missedFrom;
        }
    }

    /// <summary>Takes everything, in order.</summary>
    /// <param name="missedFrom">The first revision that has to be looked up, after what is taken; 0 for none. Whatever
    /// is published from now on is added again.</param>
    /// <returns>Null if nothing waits.</returns>
    public List<WatchBatch>? Take(out long missedFrom)
    {
        lock (_gate)
        {
            (missedFrom, _missedFrom) = (_missedFrom, 0);
            if (_batches.Count == 0)
            {
                return null;
            }

            List<WatchBatch> taken = _batches;
            (_batches, _bytes, _events) = ([], 0, 0);
            return taken;
        }
    }
}
