using ActorOrchestrator.EtcdServer.Grpc;
using ActorOrchestrator.EtcdServer.Mvcc;

namespace ActorOrchestrator.EtcdServer.Watching;

/// <summary>Tells clients, and the server itself, of changes.</summary>
/// <remarks>
/// <para>
/// <b>Who does what.</b> The section puts each revision into the feeds of the streams that watch one of its keys, as
/// one object that they share, and wakes them. Each stream has a loop that sorts, encodes and sends, as fast as its
/// client reads. What a feed has no room for, and what was written before a watch began, the loop reads in the history.
/// </para>
/// <para>
/// <b>Why nothing is lost or told twice.</b> A stream first adds its keys here, and then looks at the newest view. What
/// that view does not hold is published after it, so it comes through the feed; what the view holds is read there, and
/// passed over when it comes through the feed as well. So the view may be ahead of what was published.
/// </para>
/// <para>Thread-safe, but for <see cref="Publish"/> and <see cref="Reset"/>, which belong to the section.</para>
/// </remarks>
internal sealed partial class WatchHub : IKeyEvents
{
    private readonly Func<IHistory> _newest;
    private readonly Lock _gate = new();
    private readonly HashSet<WatchFeed> _feeds = [];
    private readonly WatchIndex<WatchFeed> _index = new();
    private readonly List<WatchFeed> _found = [];
    private long _published;
    private long _streams;
    private long _sentBefore;
    private int _watchers;

    // Belongs to the section.
    private readonly List<WatchFeed> _woken = [];

    /// <param name="options">How watches are served.</param>
    /// <param name="time">The clock and the timers.</param>
    /// <param name="newest">The newest view that was published. Called by any thread, but not by this.</param>
    public WatchHub(WatchHubOptions options, TimeProvider time, Func<IHistory> newest) =>
        (Options, Time, _newest) = (options, time, newest);

    /// <summary>How watches are served.</summary>
    public WatchHubOptions Options { get; }

    /// <summary>The clock and the timers.</summary>
    public TimeProvider Time { get; }

    /// <summary>What there is to watch, for metrics.</summary>
    public WatchStats Stats
    {
        get
        {
            lock (_gate)
            {
                return new WatchStats(
                    _feeds.Count,
                    _watchers,
                    _feeds.Sum(feed => feed.Behind),
                    _feeds.Sum(feed => feed.Waiting),
                    _sentBefore + _feeds.Sum(feed => feed.Sent));
            }
        }
    }

    /// <summary>Every revision up to this one is in the feeds that it concerns.</summary>
    public long Published => Volatile.Read(ref _published);

    /// <summary>The newest view.</summary>
    public IHistory Newest => _newest();

    /// <summary>Tells of one revision.</summary>
    /// <param name="changes">All of it, in order. Each revision is told once, in order, and after a view that contains
    /// it was published. Not kept.</param>
    public void Publish(ReadOnlySpan<Record> changes)
    {
        long revision = changes[0].Main;
        lock (_gate)
        {
            foreach (Record change in changes)
            {
                _index.Find(change.KeySpan, _found, round: revision);
            }

            WatchBatch? batch = null;
            foreach (WatchFeed feed in _found)
            {
                if (feed.Offered != revision)
                {
                    feed.Offered = revision;
                    feed.Offer(batch ??= new WatchBatch(changes));
                    _woken.Add(feed);
                }
            }

            _found.Clear();
            Volatile.Write(ref _published, Math.Max(_published, revision));
        }

        Wake();
    }

    /// <summary>The store was replaced by a newer one: the revisions between them are not told, but looked up. Call it
    /// after the view was published.</summary>
    public void Reset()
    {
        lock (_gate)
        {
            foreach (WatchFeed feed in _feeds)
            {
                feed.Miss(_published + 1);
                _woken.Add(feed);
            }

            Volatile.Write(ref _published, Newest.Revision);
        }

        Wake();
    }

    /// <summary>Serves a call of <c>Watch</c>.</summary>
    /// <param name="stream">Its requests are <see cref="WatchRequest"/>s. A read may still be under way when the task
    /// ends with an error.</param>
    /// <param name="call">Who watches.</param>
    /// <param name="access">The rest of the member.</param>
    /// <exception cref="RefusedException">"no leader" (H10), or "watch canceled" because the call is over.</exception>
    public Task ServeAsync(IServerStream stream, ServerCall call, IWatchAccess access) =>
        new WatchStream(this, stream, call, access).RunAsync();

    /// <summary>A stream begins.</summary>
    /// <returns>How many came before it.</returns>
    public long Open(WatchFeed feed)
    {
        lock (_gate)
        {
            if (_feeds.Count == 0)
            {
                // Nobody was there to miss what the store has.
                Volatile.Write(ref _published, Math.Max(_published, Newest.Revision));
            }

            _feeds.Add(feed);
            return _streams++;
        }
    }

    /// <summary>A stream has ended, and watches nothing any more.</summary>
    public void Close(WatchFeed feed)
    {
        lock (_gate)
        {
            _feeds.Remove(feed);
            _sentBefore += feed.Sent;
        }
    }

    /// <summary>From now on a stream is told of some keys.</summary>
    public void Add(in WatchedKeys keys, WatchFeed feed)
    {
        lock (_gate)
        {
            _index.Add(keys, feed);
        }
    }

    /// <summary>A stream does not watch some keys any more.</summary>
    public void Remove(in WatchedKeys keys, WatchFeed feed)
    {
        lock (_gate)
        {
            _index.Remove(keys, feed);
        }
    }

    /// <summary>Counts a watch of a client.</summary>
    /// <returns>False if there are too many.</returns>
    public bool TryEnter()
    {
        if (Interlocked.Increment(ref _watchers) <= Options.WatchersMax)
        {
            return true;
        }

        Leave();
        return false;
    }

    /// <summary>A watch of a client is over.</summary>
    public void Leave() => Interlocked.Decrement(ref _watchers);

    // Outside the gate: in a simulation the streams send now.
    private void Wake()
    {
        foreach (WatchFeed feed in _woken)
        {
            feed.Alarm.Call();
        }

        _woken.Clear();
    }
}
