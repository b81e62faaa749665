using ActorOrchestrator.EtcdServer.Mvcc;

namespace ActorOrchestrator.EtcdServer.Watching;

/// <content>What clients ask for.</content>
internal sealed partial class WatchStream
{
    // The id of a watch that does not come to be.
    private const long NoId = -1;

    private long _nextId;

    private void Serve(WatchRequest request)
    {
        switch (request.RequestUnionCase)
        {
            case WatchRequest.RequestUnionOneofCase.CreateRequest:
                Create(request.CreateRequest);
                break;
            case WatchRequest.RequestUnionOneofCase.CancelRequest:
                Cancel(request.CancelRequest.WatchId);
                break;
            case WatchRequest.RequestUnionOneofCase.ProgressRequest:
                _isProgressAsked = true;
                break;
            default:
                // etcd passes over what it does not know, so that newer clients work.
                break;
        }
    }

    private void Create(WatchCreateRequest request)
    {
        var keys = WatchedKeys.Of(request.Key.Span, request.RangeEnd.Span);
        if (WhyRefused(request, keys) is { } reason)
        {
            Write(new WatchResponse
            {
                Header = _access.Header(_hub.Newest.Revision),
                WatchId = NoId,
                Created = true,
                Canceled = true,
                CancelReason = reason,
            });
            return;
        }

        var watcher = new Watcher(TakeId(request.WatchId), keys)
        {
            WithBefore = request.PrevKv,
            WithFragments = request.Fragment,
            WithProgress = request.ProgressNotify,
            WithoutPuts = request.Filters.Contains(WatchCreateRequest.Types.FilterType.Noput),
            WithoutDeletes = request.Filters.Contains(WatchCreateRequest.Types.FilterType.Nodelete),
        };
        _watchers.Add(watcher.Id, watcher);
        Register(watcher);

        // Only now: what this view does not hold comes through the feed.
        IHistory newest = _hub.Newest;
        watcher.Next = request.StartRevision == 0 ? newest.Revision + 1 : request.StartRevision;
        if (watcher.Next <= newest.Revision)
        {
            watcher.IsBehind = true;
            _behind.Enqueue(watcher);
        }

        if (watcher.WithProgress)
        {
            StartTicker();
        }

        Write(new WatchResponse
        {
            Header = _access.Header(newest.Revision),
            WatchId = watcher.Id,
            Created = true,
        });
    }

    // H1, in etcd's order. Who is not refused is counted.
    private string? WhyRefused(WatchCreateRequest request, in WatchedKeys keys)
    {
        if (_access.RefusalOf(_call, keys.Key, request.RangeEnd.Memory) is { } refusal)
        {
            return refusal;
        }

        if (request.StartRevision < 0)
        {
            return EtcdErrorTexts.Compacted.Text;
        }

        if (keys.IsEmpty)
        {
            return "mvcc: watcher range is empty";
        }

        if (request.WatchId != 0 && _watchers.ContainsKey(request.WatchId))
        {
            return "mvcc: duplicate watch ID provided on the WatchStream";
        }

        return _watchers.Count >= _hub.Options.WatchersPerStream || !_hub.TryEnter() ? "too many watches" : null;
    }

    private long TakeId(long wanted)
    {
        if (wanted != 0)
        {
            return wanted;
        }

        while (_watchers.ContainsKey(_nextId))
        {
            _nextId++;
        }

        return _nextId++;
    }

    // Ids that are not there are passed over without a word.
    private void Cancel(long id)
    {
        if (_watchers.TryGetValue(id, out Watcher? watcher))
        {
            End(watcher, new WatchResponse { Header = _access.Header(_hub.Newest.Revision) });
        }
    }

    // H6: what the watch still needs is gone.
    private void EndCompacted(Watcher watcher, long compactRevision) =>
        End(watcher, new WatchResponse { Header = _access.Header(0), CompactRevision = compactRevision });

    private void End(Watcher watcher, WatchResponse last)
    {
        watcher.IsCanceled = true;
        _watchers.Remove(watcher.Id);
        Forget(watcher);
        _hub.Leave();
        last.WatchId = watcher.Id;
        last.Canceled = true;
        Write(last);
    }
}
