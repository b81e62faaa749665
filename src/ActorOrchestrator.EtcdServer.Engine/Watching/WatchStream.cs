using ActorOrchestrator.EtcdServer.Grpc;

namespace ActorOrchestrator.EtcdServer.Watching;

/// <summary>The watches of one call.</summary>
/// <remarks>
/// <para>One loop does everything: it answers requests, tells of revisions, reads the history for watches that are
/// behind, and waits for the client between. So what it writes has one order, and nothing here needs a lock.</para>
/// </remarks>
internal sealed partial class WatchStream
{
    private readonly WatchHub _hub;
    private readonly IServerStream _stream;
    private readonly ServerCall _call;
    private readonly IWatchAccess _access;
    private readonly CancellationToken _leaderLost;
    private readonly WatchFeed _feed;
    private readonly ReadAhead _requests;

    private readonly Dictionary<long, Watcher> _watchers = [];
    private readonly WatchIndex<Watcher> _index = new();
    private readonly Queue<Watcher> _behind = [];

    public WatchStream(WatchHub hub, IServerStream stream, ServerCall call, IWatchAccess access)
    {
        (_hub, _stream, _call, _access) = (hub, stream, call, access);
        _leaderLost = call.RequiresLeader ? access.LeaderLost : CancellationToken.None;
        _feed = new WatchFeed(hub.Options);
        _requests = new ReadAhead(stream, _feed.Alarm);
    }

    /// <summary>Serves the call until its end.</summary>
    /// <exception cref="RefusedException">It has no leader, or was cancelled.</exception>
    public async Task RunAsync()
    {
        _number = _hub.Open(_feed);
        try
        {
            using CancellationTokenRegistration gone = _feed.Alarm.CallOn(_call.Cancelled);
            using CancellationTokenRegistration alone = _feed.Alarm.CallOn(_leaderLost);
            await ServeAsync().ConfigureAwait(false);

            // As in etcd, who has nothing more to say may go on listening, while there is something to hear.
            while (!_requests.IsOver || _watchers.Count > 0)
            {
                await _feed.Alarm.WaitAsync().ConfigureAwait(false);
                await ServeAsync().ConfigureAwait(false);
            }
        }
        catch (OperationCanceledException)
        {
            throw new RefusedException(EtcdErrorTexts.WatchCanceled);
        }
        finally
        {
            Close();
        }
    }

    // Does all that there is to do.
    private async ValueTask ServeAsync()
    {
        do
        {
            ThrowIfOver();
            while (_requests.TryRead() is { } request)
            {
                Serve((WatchRequest)request);
                await FlushAsync(FlushBytes).ConfigureAwait(false);
            }

            // H9: read before the feed is emptied. So when that is done, all events up to it are written.
            long settled = _hub.Published;
            if (_feed.Take(out long missedFrom) is { } batches)
            {
                foreach (WatchBatch batch in batches)
                {
                    await TellAsync(batch).ConfigureAwait(false);
                }
            }

            if (missedFrom != 0)
            {
                FallBehind(missedFrom);
            }

            if (_behind.Count > 0)
            {
                _feed.Behind = _behind.Count;
                await CatchUpAsync().ConfigureAwait(false);
            }

            _feed.Behind = _behind.Count;
            TellProgress(settled);
            await FlushAsync().ConfigureAwait(false);
        }
        while (_behind.Count > 0);
    }

    private void ThrowIfOver()
    {
        _call.Cancelled.ThrowIfCancellationRequested();
        if (_leaderLost.IsCancellationRequested)
        {
            throw new RefusedException(EtcdErrorTexts.NoLeader);
        }
    }

    // H5: what the feed had no room for is in the history.
    private void FallBehind(long missedFrom)
    {
        foreach (Watcher watcher in _watchers.Values)
        {
            if (!watcher.IsBehind)
            {
                watcher.FallBehind(missedFrom);
                _behind.Enqueue(watcher);
            }
        }
    }

    private void Close()
    {
        _ticker?.Dispose();
        foreach (Watcher watcher in _watchers.Values)
        {
            Forget(watcher);
            _hub.Leave();
        }

        Forget(_lookout);
        _hub.Close(_feed);
    }

    // The hub knows which keys a stream watches, and the stream who of its watches does.
    private void Register(Watcher watcher)
    {
        if (_index.Add(watcher.Keys, watcher))
        {
            _hub.Add(watcher.Keys, _feed);
        }
    }

    private void Forget(Watcher watcher)
    {
        if (_index.Remove(watcher.Keys, watcher))
        {
            _hub.Remove(watcher.Keys, _feed);
        }
    }
}
