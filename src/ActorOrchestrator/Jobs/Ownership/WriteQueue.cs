namespace ActorOrchestrator.Jobs.Ownership;

/// <summary>The jobs that wait for room in a request of the session.</summary>
/// <remarks>Each job is queued once, so no job waits behind several saves of a busier one. Jobs that arrive or leave
/// take turns with those that stay: a handover does not wait for the saves of all jobs, nor the reverse.</remarks>
internal sealed class WriteQueue
{
    private readonly LinkedList<HeldJob> _moving = [];
    private readonly LinkedList<HeldJob> _staying = [];
    private readonly Dictionary<HeldJob, (LinkedListNode<HeldJob> Node, TimeSpan Since)> _queued = [];
    private bool _isTurnOfMoving;
    private TimeSpan _advancedAt;

    public int MovingCount => _moving.Count;

    public HeldJob? Next =>
        (_isTurnOfMoving ? _moving.First ?? _staying.First : _staying.First ?? _moving.First)?.Value;

    public void Add(HeldJob job, TimeSpan now)
    {
        if (!_queued.TryGetValue(job, out (LinkedListNode<HeldJob> Node, TimeSpan Since) entry))
        {
            _queued[job] = ((job.IsMoving ? _moving : _staying).AddLast(job), now);
        }
        else if (job.IsMoving && entry.Node.List == _staying)
        {
            _staying.Remove(entry.Node);
            _moving.AddLast(entry.Node);
        }
    }

    public void Remove(HeldJob job, TimeSpan now)
    {
        _advancedAt = now;
        _queued.Remove(job, out (LinkedListNode<HeldJob> Node, TimeSpan Since) entry);
        job.PastQueueTime += now - entry.Since;
        _isTurnOfMoving = entry.Node.List == _staying;
        entry.Node.List!.Remove(entry.Node);
    }

    /// <summary>How long a job has been queued. It counts only up to the queue's last progress, so that a stop still
    /// times out while etcd commits nothing.</summary>
    public TimeSpan WaitOf(HeldJob job) =>
        _queued.TryGetValue(job, out (LinkedListNode<HeldJob> Node, TimeSpan Since) entry) && _advancedAt > entry.Since
            ? _advancedAt - entry.Since
            : TimeSpan.Zero;
}
