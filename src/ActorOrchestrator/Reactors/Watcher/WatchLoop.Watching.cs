using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Runtime;
using static ActorOrchestrator.Reactors.Watcher.WatcherProtocol;

namespace ActorOrchestrator.Reactors.Watcher;

/// <content>Events, credit and silence.</content>
internal sealed partial class WatchLoop
{
    private readonly FeedWindow _window = new();
    private TimeSpan _heardAt;
    private bool _isAsking;
    private bool _isProbed;

    private void Watch()
    {
        _phase = Phase.Watching;
        _heardAt = _tree.Now;
        _client.Open(_cursor.Watermark + 1);
        _carrier.Remind(nameof(Silence), _tree.Options.Advanced.WatchIdle, new Silence());
        _isAsking = _isProbed = false;
        _number++;
        Ask();
    }

    /// <summary>Backpressure: stop reading the watch while the state is behind.</summary>
    private void Ask()
    {
        if (!_isAsking && _window.IsOpen)
        {
            _isAsking = true;
            _client.Next(_number);
        }
    }

    private void OnApplied()
    {
        _window.OnReceipt();
        if (_phase is Phase.Watching)
        {
            Ask();
        }
    }

    private void OnBatch(BatchRead read)
    {
        _isAsking = _isProbed = false;
        _heardAt = _tree.Now;
        if (read.Batch is not { } batch)
        {
            OnWatchEnded(read.Failure!);
            return;
        }

        CheckStore(batch.Header, atLeast: 0);
        if (_auditsAfterInterruption && _client.WasInterrupted)
        {
            List(ResyncReason.Audit);
            return;
        }

        Recovered();
        long before = _cursor.Watermark;
        ImmutableArray<FeedChange> changes = _cursor.Take(batch);
        _tree.Telemetry.Events(changes, _cursor.Duplicates, _cursor.Outside);
        if (changes.Length > 0)
        {
            long bytes = changes.Sum(change => change.Key.Bytes.Length + (change.State?.Value.Length ?? 0L));
            _state.Tell(new Changed(_cursor.Watermark, changes) { WantsReceipt = _window.Send(bytes) }, _carrier.Self);
        }
        else if (batch.Header.Revision >= before)
        {
            bool isSure = _cursor.Watermark > before;
            _state.Tell(
                new Advanced(isSure ? _cursor.Watermark : batch.Header.Revision, isSure), _carrier.Self);
        }
        else
        {
            // A member that lags, or a store that went back: only a linearizable answer can tell.
            AskForTheRevision();
        }

        Ask();
    }

    private void OnWatchEnded(StoreFailure failure)
    {
        if (failure.Is(EtcdErrorTexts.Compacted))
        {
            _tree.Telemetry.Resyncing(ResyncReason.Compacted);
            List(ResyncReason.Compacted);
            return;
        }

        _isAsking = true; // There is nothing to be asked until it is opened anew.
        _tree.Telemetry.WatchReplaced(failure.Code, failure.Text);
        Degraded(failure, isSure: failure.Class is ErrorClass.Permanent);
        _carrier.Remind(nameof(Woken), _tree.Pauses.AfterFailures(_failures++), new Woken());
    }

    private void OnProbe(bool reconnect)
    {
        if (_phase is Phase.Watching && reconnect)
        {
            _tree.Telemetry.WatchReplaced("AO-WAT-2007", "a revision that is waited for did not come");
            Watch();
        }
        else if (_phase is Phase.Watching)
        {
            _client.AskForProgress();
        }
    }

    private void OnSilence()
    {
        if (_phase is not Phase.Watching)
        {
            return;
        }

        CheckStoreOfClient();
        TimeSpan silent = _tree.Now - _heardAt;
        // Silence counts only after a progress request. A timer that fires a moment early has not sent one yet.
        if (silent >= _tree.Options.Advanced.WatchSilent && _isAsking && _isProbed)
        {
            _tree.Telemetry.WatchReplaced("AO-WAT-2007", "nothing came, not even the progress that was asked for");
            Watch();
            return;
        }

        if (silent >= _tree.Options.Advanced.WatchIdle)
        {
            _isProbed = true;
            _client.AskForProgress();
        }

        TimeSpan next = silent < _tree.Options.Advanced.WatchIdle ? _tree.Options.Advanced.WatchIdle
            : silent < _tree.Options.Advanced.WatchSilent ? _tree.Options.Advanced.WatchSilent
            : silent + _tree.Options.Advanced.WatchIdle;
        _carrier.Remind(nameof(Silence), next - silent, new Silence());
    }

    // Several of these reads may be in flight, so each carries the revision that was known when it was sent.
    private void AskForTheRevision() => _client.Read(
        _number, new RangeRequest { Key = _tree.Keys.Marker.Bytes, KeysOnly = true }, askedAt: _cursor.Watermark);
}
