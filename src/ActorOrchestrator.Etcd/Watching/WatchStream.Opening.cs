using System.Buffers;
using ActorOrchestrator.Etcd.Channels;

namespace ActorOrchestrator.Etcd.Watching;

/// <content>When the stream is opened and given up, and what is asked of the member behind it.</content>
internal sealed partial class WatchStream
{
    private static readonly TimeSpan MaxCreateWait = TimeSpan.FromSeconds(5);

    /// <inheritdoc cref="WatchClient.Leave"/>
    public void Leave(EtcdEndpoint endpoint)
    {
        Attempt attempt;
        lock (_gate)
        {
            if (options.Endpoint is not null || _open?.Endpoint != endpoint)
            {
                return;
            }

            attempt = _attempt!;
        }

        Lose(attempt, failure: null);
    }

    private void Open()
    {
        _attempt = new Attempt(this);
        _ = OpenAsync(_attempt);
    }

    private async Task OpenAsync(Attempt attempt)
    {
        try
        {
            // Without a leader nothing would come, and another member may have one: W6.
            CallOptions withLeader = options with { RequireLeader = options.RequireLeader ?? true };
            OpenStream open = await calls.OpenStreamAsync(
                EtcdMethods.Watch, withLeader, CallLane.Streams, readsSlowly: false, attempt, CancellationToken.None)
                .ConfigureAwait(false);
            lock (_gate)
            {
                if (!ReferenceEquals(_attempt, attempt) || _disposed)
                {
                    open.Call.Abort();
                    return;
                }

                _open = open;
                _progress = new StreamProgress();
                if (_wantsVersion)
                {
                    AskForStatus();
                }

                Advance();
            }
        }
        catch (EtcdException e)
        {
            OnEnd(attempt, e);
        }
        catch (ObjectDisposedException)
        {
            // The client was closed meanwhile, and with it all watches.
        }
    }

    // W3: without an answer, which has the member's version, progress only shows that the stream lives.
    private void AskForStatus()
    {
        Attempt attempt;
        EtcdEndpoint endpoint;
        lock (_gate)
        {
            if (_open is not { } open || _attempt is not { IsAskingForStatus: false } || !_progress.NeedsStatus)
            {
                return;
            }

            (attempt, endpoint) = (_attempt, open.Endpoint);
            attempt.IsAskingForStatus = true;
        }

        _ = AskForStatusAsync(attempt, endpoint);
    }

    private async Task AskForStatusAsync(Attempt attempt, EtcdEndpoint endpoint)
    {
        try
        {
            StatusResponse status = await calls.UnaryAsync(
                EtcdMethods.Status,
                new StatusRequest(),
                new CallOptions { Endpoint = endpoint },
                CancellationToken.None).ConfigureAwait(false);

            // Before the readers hear of it: one of them may ask again at once.
            attempt.IsAskingForStatus = false;
            OnStatus(attempt, status);
        }
        catch (EtcdException refused) when (refused.Is(EtcdErrorTexts.PermissionDenied))
        {
            attempt.IsAskingForStatus = false;
            lock (_gate)
            {
                if (ReferenceEquals(_attempt, attempt))
                {
                    _progress.StatusRefused();
                }
            }
        }
        catch (Exception e) when (e is EtcdException or ObjectDisposedException)
        {
            attempt.IsAskingForStatus = false;
            if (!attempt.HasLoggedUnknownVersion)
            {
                attempt.HasLoggedUnknownVersion = true;
                VersionUnknown(calls.Log, endpoint, e.Message);
            }
        }
    }

    // The token of a stream is checked with each create, and etcd may never finish that; see TokenSource.Unanswered.
    private void LimitCreate(OpenStream open)
    {
        if (open.Token is not null && calls.HasOtherToken(EtcdMethods.Watch, options))
        {
            _createTimer ??= calls.Time.CreateTimer(
                _ => OnCreateLate(), state: null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
            _createTimer.Change(MaxCreateWait, Timeout.InfiniteTimeSpan);
        }
    }

    private void OnCreateLate()
    {
        Attempt attempt;
        string? token;
        lock (_gate)
        {
            if (_creating is null || _open is not { } open)
            {
                return;
            }

            (attempt, token) = (_attempt!, open.Token);
        }

        calls.Tokens.Unanswered(token);
        Lose(attempt, failure: null);
    }

    private void CloseStream()
    {
        _createTimer?.Dispose();
        _createTimer = null;
        _open?.Call.Abort();
        _open = null;
        _attempt = null;
        _live.Clear();
        _creating = null;
    }

    private void RunAfter(TimeSpan wait)
    {
        _timer ??= calls.Time.CreateTimer(
            static stream => ((WatchStream)stream!).OnTimer(),
            this,
            Timeout.InfiniteTimeSpan,
            Timeout.InfiniteTimeSpan);
        _timer.Change(wait, Timeout.InfiniteTimeSpan);
    }

    // One timer for two waits that exclude each other: until the stream is opened again, and until it is given up.
    private void OnTimer()
    {
        bool over;
        lock (_gate)
        {
            over = _all.Count == 0 && !_disposed;
            if (over)
            {
                _disposed = true;
                CloseStream();
                _timer?.Dispose();
            }
            else if (_attempt is null && !_disposed)
            {
                Open();
            }
        }

        if (over)
        {
            idle(this);
        }
    }

    /// <summary>One opening of the stream.</summary>
    private sealed class Attempt(WatchStream stream) : IStreamSink
    {
        /// <summary>Whether the member's status was asked for and has not come.</summary>
        public bool IsAskingForStatus { get; set; }

        public bool HasLoggedUnknownVersion { get; set; }

        public void OnMessage(ReadOnlySequence<byte> message) => stream.OnMessage(this, message);

        public void OnEnd(EtcdException? failure) => stream.OnEnd(this, failure);
    }
}
