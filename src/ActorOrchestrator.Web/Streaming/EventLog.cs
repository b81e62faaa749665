namespace ActorOrchestrator.Dashboard.Streaming;

/// <summary>The last events, numbered without gaps. Thread-safe.</summary>
/// <param name="before">The id before the first one.</param>
internal sealed class EventLog(long before = 0)
{
    private readonly Lock _gate = new();
    private readonly Queue<NodeEvent> _events = new();
    private TaskCompletionSource _more = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private long _last = before;
    private int _streams;

    /// <summary>Numbers events, and keeps them.</summary>
    public void Add(params IEnumerable<NodeEvent> events)
    {
        lock (_gate)
        {
            foreach (NodeEvent told in events)
            {
                _events.Enqueue(told with { Id = ++_last });
                if (_events.Count > Limits.EventsKept)
                {
                    _events.Dequeue();
                }
            }

            _more.SetResult();
            _more = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        }
    }

    /// <summary>The events behind one that was seen.</summary>
    /// <param name="id">0 for all that are left.</param>
    /// <returns>Them, and what completes at the next call of <see cref="Add"/>.</returns>
    public (ImmutableArray<NodeEvent> Events, Task More) After(long id)
    {
        lock (_gate)
        {
            // A reader that has seen more than there is has seen them of an earlier process.
            return ([.. _events.Where(told => told.Id > id || id > _last)], _more.Task);
        }
    }

    /// <summary>Counts a stream in. It is counted out by <see cref="CloseStream"/>, whatever the answer.</summary>
    /// <returns>Whether there is room for it.</returns>
    public bool OpenStream() => Interlocked.Increment(ref _streams) <= Limits.Streams;

    public void CloseStream() => Interlocked.Decrement(ref _streams);
}
