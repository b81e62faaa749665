using ActorOrchestrator.EtcdServer.Grpc;
using ActorOrchestrator.Testing.Model.Serving;
using Google.Protobuf;

namespace ActorOrchestrator.Testing.Model.Watching;

/// <summary>Stands between a client's watches and the member that serves them.</summary>
/// <remarks>Responses pass <see cref="CatchUp"/>, which gives them etcd's pace, and then the faults of
/// <see cref="WatchOutlet"/>.</remarks>
internal sealed class WatchStream : IRequestStream
{
    private const long AllWatches = -1;

    private readonly ModelKernel _kernel;
    private readonly ModelCall _call;
    private readonly WatchOutlet _outlet;
    private readonly CatchUp _catchUp;
    private readonly RequestQueue _requests;
    private readonly Queue<WatchCreateRequest> _creating = [];
    private readonly Dictionary<long, ModelWatcher> _watchers = [];

    // Watches that the client was told the end of, and that the member has yet to end.
    private readonly HashSet<long> _ending = [];
    private bool _isProgressAsked;
    private bool _isOver;

    public WatchStream(ModelKernel kernel, ModelCall call)
    {
        _kernel = kernel;
        _call = call;
        _outlet = new WatchOutlet(kernel, call);
        _catchUp = new CatchUp(kernel.Time, call, Send, AfterPass);
        Member = new MemberStream(kernel.Pump, call, OnReply, () => call.IsBlocked || _catchUp.IsFull);
        _requests = new RequestQueue(kernel, call, ServeAsync, () => Member.Push(null));
    }

    public MemberStream Member { get; }

    public void OnRequest(IMessage request) => _requests.Add(request);

    public void OnHalfClose() => _requests.HalfClose();

    public void OnGone()
    {
        _isOver = true;
        _requests.Clear();
        _catchUp.Clear();
    }

    /// <summary>Ends a watch, as a member does that cancels it or finds its history compacted.</summary>
    public void End(ModelWatcher watcher, string reason = "", long compactRevision = 0)
    {
        Send(new WatchResponse
        {
            Header = _call.Process.Core.Header(compactRevision == 0 ? _call.Face.Revision : 0),
            WatchId = watcher.Id,
            Canceled = true,
            CancelReason = reason,
            CompactRevision = compactRevision,
        });
        _ending.Add(watcher.Id);
        Member.Push(new WatchRequest { CancelRequest = new WatchCancelRequest { WatchId = watcher.Id } });
    }

    private Task<IMessage?> ServeAsync(IMessage message)
    {
        var request = (WatchRequest)message;
        if (request.CreateRequest is { } create)
        {
            _creating.Enqueue(create);
        }

        if (request.ProgressRequest is null)
        {
            Member.Push(request);
        }
        else
        {
            AskProgress();
        }

        return Task.FromResult<IMessage?>(null);
    }

    // The engine remembers the request; the other two ways are those of etcd's versions.
    private void AskProgress()
    {
        long revision = _call.Face.Revision;
        switch (_kernel.Options.UnsyncedProgress)
        {
            case UnsyncedProgress.Answered:
                Send(new WatchResponse { Header = _call.Process.Core.Header(revision), WatchId = AllWatches });
                break;
            case UnsyncedProgress.Dropped when !_catchUp.IsEmpty || _call.IsBlocked
                || _watchers.Values.Any(watcher => watcher.Request.StartRevision > revision + 1):
                break;
            default:
                Member.Push(new WatchRequest { ProgressRequest = new WatchProgressRequest() });
                break;
        }
    }

    private void AfterPass()
    {
        Member.Resume();
        if (_isProgressAsked && _catchUp.IsEmpty)
        {
            _isProgressAsked = false;
            AskProgress();
        }
    }

    private void OnReply(Reply reply)
    {
        if (_isOver)
        {
            return;
        }

        var response = (WatchResponse)reply.ToMessage(WatchResponse.Parser);
        if (response.Created)
        {
            OnCreated(response, _creating.Dequeue());
        }
        else if (_ending.Contains(response.WatchId))
        {
            if (response.Canceled)
            {
                _ending.Remove(response.WatchId);
            }
        }
        else if (response.WatchId == AllWatches && !_catchUp.IsEmpty)
        {
            // It speaks for events that are still held back.
            _isProgressAsked = true;
        }
        else if (!_catchUp.Holds(response))
        {
            Send(response);
        }
    }

    private void OnCreated(WatchResponse response, WatchCreateRequest request)
    {
        if (!response.Canceled)
        {
            ModelWatcher watcher = _watchers[response.WatchId] = new(this, response.WatchId, request);
            if (request.StartRevision > 0 && request.StartRevision <= response.Header.Revision)
            {
                _catchUp.Add(watcher);
            }
        }

        _outlet.Send(response);
    }

    private void Send(WatchResponse response)
    {
        if (response.Canceled)
        {
            _watchers.Remove(response.WatchId);
            _catchUp.Remove(response.WatchId);
        }

        if (response.Events.Count == 0)
        {
            _outlet.Send(response);
        }
        else if (_watchers.TryGetValue(response.WatchId, out ModelWatcher? watcher))
        {
            _outlet.SendEvents(watcher, response);
        }
    }
}
