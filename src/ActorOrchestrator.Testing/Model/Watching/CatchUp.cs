using ActorOrchestrator.Testing.Model.Serving;
using ActorOrchestrator.Testing.Virtual;

namespace ActorOrchestrator.Testing.Model.Watching;

/// <summary>Lets watches that start in the past catch up at etcd's pace: one response every 100 ms.</summary>
/// <remarks>The engine sends the history at once. Clients must also be right when it takes time, and when a compaction
/// or a request for progress comes first.</remarks>
/// <param name="time">The clock.</param>
/// <param name="call">Whose watches.</param>
/// <param name="send">Gets the responses.</param>
/// <param name="afterPass">Called after each pass.</param>
internal sealed class CatchUp(VirtualTime time, ModelCall call, Action<WatchResponse> send, Action afterPass)
{
    private const int RevisionsPerResponse = 1_000;

    // The member waits while so many events are held; it has them in its history.
    private const int EventsMax = 100_000;

    private static readonly TimeSpan PassInterval = TimeSpan.FromMilliseconds(100);

    private readonly SortedDictionary<long, Behind> _behind = [];
    private long _events;
    private bool _isScheduled;

    /// <summary>Whether no watch is behind.</summary>
    public bool IsEmpty => _behind.Count == 0;

    public bool IsFull => _events >= EventsMax;

    public void Add(ModelWatcher watcher)
    {
        _behind[watcher.Id] = new Behind(watcher) { Next = watcher.Request.StartRevision };
        Schedule();
    }

    public void Remove(long id)
    {
        if (_behind.Remove(id, out Behind? behind))
        {
            _events -= behind.Held.Sum(response => response.Events.Count);
            behind.Held.Clear();
        }
    }

    public void Clear() => Array.ForEach([.. _behind.Keys], Remove);

    /// <summary>Takes a response of the member, if its watch is behind.</summary>
    /// <returns>False if the response is to be sent now.</returns>
    public bool Holds(WatchResponse response)
    {
        if (!_behind.TryGetValue(response.WatchId, out Behind? behind)
            || response is { Canceled: true, CompactRevision: 0 })
        {
            return false;
        }

        // A watch that is behind hears of no progress.
        if (response.Canceled || response.Events.Count > 0)
        {
            behind.Held.Enqueue(response);
            behind.IsEnded = response.Canceled;
            _events += response.Events.Count;
        }

        return true;
    }

    // The passes of a member lie on a grid, as those of a loop that sleeps between them.
    private void Schedule()
    {
        if (!_isScheduled)
        {
            _isScheduled = true;
            var wait = new TimeSpan(PassInterval.Ticks - (time.Now % PassInterval.Ticks));
            time.After(wait, () => call.Face.Inbound(Pass));
        }
    }

    private void Pass()
    {
        _isScheduled = false;
        foreach (Behind behind in _behind.Values.ToArray())
        {
            long compacted = call.Process.Core.View.CompactRevision;
            if (!behind.IsEnded && behind.Next < compacted && _behind.ContainsKey(behind.Watcher.Id))
            {
                behind.Watcher.Stream.End(behind.Watcher, compactRevision: compacted);
                continue;
            }

            SendNext(behind);
            if (behind.Held.Count == 0)
            {
                Remove(behind.Watcher.Id);
            }
        }

        if (!IsEmpty)
        {
            Schedule();
        }

        afterPass();
    }

    // One response: all its fragments, or several small ones joined.
    private void SendNext(Behind behind)
    {
        while (behind.Held.Count > 0)
        {
            WatchResponse response = Take(behind);
            bool isFragment = response.Fragment;
            if (!response.Canceled)
            {
                Join(behind, response);
                behind.Next = response.Events[^1].Kv.ModRevision + 1;
                response.Header = call.Process.Core.Header(call.Face.Revision);
            }

            send(response);
            if (!isFragment)
            {
                return;
            }
        }
    }

    // The member has cut responses for a watch that wants fragments: joined, they could be too large for it.
    private void Join(Behind behind, WatchResponse response)
    {
        int revisions = RevisionsOf(response);
        while (!behind.Watcher.Fragments && behind.Held.TryPeek(out WatchResponse? next) && !next.Canceled
            && (revisions += RevisionsOf(next)) <= RevisionsPerResponse)
        {
            response.Events.AddRange(Take(behind).Events);
        }
    }

    private WatchResponse Take(Behind behind)
    {
        WatchResponse response = behind.Held.Dequeue();
        _events -= response.Events.Count;
        return response;
    }

    private static int RevisionsOf(WatchResponse response) =>
        response.Events.DistinctBy(change => change.Kv.ModRevision).Count();

    private sealed class Behind(ModelWatcher watcher)
    {
        public ModelWatcher Watcher => watcher;

        public Queue<WatchResponse> Held { get; } = [];

        /// <summary>The first revision that the client has not been sent.</summary>
        public long Next { get; set; }

        /// <summary>Whether the member has ended the watch.</summary>
        public bool IsEnded { get; set; }
    }
}
