namespace ActorOrchestrator.EtcdServer.Watching;

/// <content>H9: news that nothing has happened.</content>
internal sealed partial class WatchStream
{
    // Its multiples spread evenly.
    private const double GoldenRatio = 0.618_033_988_749_895;

    // Wants nothing, but wakes the loop at each revision while it is registered.
    private readonly Watcher _lookout = new(NoId, WatchedKeys.All) { Next = long.MaxValue };

    private ITimer? _ticker;
    private long _number;
    private volatile bool _isTickDue;
    private bool _isProgressAsked;
    private bool _isLookingOut;

    private void StartTicker()
    {
        if (_ticker is null)
        {
            double spread = ((_number * GoldenRatio) + 0.5) % 1;
            TimeSpan interval = _hub.Options.ProgressInterval * (0.9 + (0.2 * spread));
            _ticker = _hub.Time.CreateTimer(_ => Tick(), null, interval, interval);
        }
    }

    private void Tick()
    {
        _isTickDue = true;
        _feed.Alarm.Call();
    }

    /// <param name="settled">All events up to this revision were written.</param>
    private void TellProgress(long settled)
    {
        if (_isTickDue)
        {
            _isTickDue = false;
            TellQuietOnes(settled);
        }

        if (_isProgressAsked && _behind.Count == 0)
        {
            AnswerProgress(settled);
        }
    }

    private void TellQuietOnes(long settled)
    {
        foreach (Watcher watcher in _watchers.Values)
        {
            if (watcher.WithProgress && !watcher.IsBusy && watcher.IsThere(settled))
            {
                Write(new WatchResponse { Header = _access.Header(settled), WatchId = watcher.Id });
            }

            watcher.IsBusy = false;
        }
    }

    // One answer for all watches: so each of them must have been told of everything up to its revision.
    private void AnswerProgress(long settled)
    {
        foreach (Watcher watcher in _watchers.Values)
        {
            if (!watcher.IsThere(settled))
            {
                LookOut();
                return;
            }
        }

        if (_watchers.Count > 0)
        {
            Write(new WatchResponse { Header = _access.Header(settled), WatchId = NoId });
        }

        _isProgressAsked = false;
        if (_isLookingOut)
        {
            _isLookingOut = false;
            Forget(_lookout);
        }
    }

    // H2: the store has to come to where a watch begins, whatever is written.
    private void LookOut()
    {
        if (!_isLookingOut)
        {
            _isLookingOut = true;
            Register(_lookout);

            // It may have come there just before.
            _feed.Alarm.Call();
        }
    }
}
