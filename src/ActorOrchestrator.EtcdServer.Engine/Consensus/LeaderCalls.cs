using ActorOrchestrator.EtcdServer.Peers;
using ActorOrchestrator.Raft;
using Google.Protobuf;

namespace ActorOrchestrator.EtcdServer.Consensus;

/// <summary>Requests of this member's clients that the leader has to answer. Belongs to the section.</summary>
/// <param name="raft">Knows who leads.</param>
/// <param name="completions">Lets callers continue.</param>
/// <param name="send">Sends a frame, also to this member itself.</param>
/// <param name="firstId">Above those of this member's earlier lives, whose answers may still come.</param>
internal sealed class LeaderCalls(RaftNode raft, Completions completions, Action<ulong, PeerFrame> send, long firstId)
{
    private readonly SortedDictionary<long, Call> _calls = [];
    private long _lastId = firstId;

    /// <summary>Sends a request to the leader, as soon as there is one.</summary>
    public void Add(IMessage request, Waiter caller)
    {
        if (_calls.Count >= Limits.ReadersWaiting)
        {
            completions.Add(caller, Outcome.Refused(EtcdErrorTexts.TooManyRequests));
            return;
        }

        var call = new Call(new PeerFrame.Call(++_lastId, request), caller);
        _calls.Add(_lastId, call);
        Send(call);
    }

    /// <summary>A member has answered.</summary>
    public void OnAnswer(PeerFrame.Answer answer)
    {
        if (!_calls.TryGetValue(answer.Id, out Call? call))
        {
            return;
        }

        if (answer is { Response: null, Refusal: null })
        {
            call.IsSent = false;
            return;
        }

        _calls.Remove(answer.Id);
        completions.Add(call.Caller, answer.Refusal is { } why ? Outcome.Refused(why) : Outcome.Of(answer.Response!));
    }

    /// <summary>Another member leads, or none.</summary>
    public void OnLeaderChanged() => SendAll(ticksWaited: 0);

    /// <summary>One unit of time has passed.</summary>
    /// <param name="since">Those who came before this timestamp have waited for too long.</param>
    /// <param name="repeatTicks">After how many a request counts as lost.</param>
    public void Tick(long since, int repeatTicks)
    {
        if (_calls.Count > 0)
        {
            Refuse(since, EtcdErrorTexts.RequestTimedOut);
            SendAll(repeatTicks);
        }
    }

    /// <summary>Refuses all, since the member has stopped.</summary>
    public void Close() => Refuse(long.MaxValue, EtcdErrorTexts.ServerStopped);

    // A change of members is never sent twice: the second would be refused because of the first.
    private void SendAll(int ticksWaited)
    {
        foreach (Call call in _calls.Values)
        {
            bool isRepeatable = call.Frame.Request is LeaseKeepAliveRequest or LeaseTimeToLiveRequest;
            if (!call.IsSent || (isRepeatable && ++call.Ticks >= ticksWaited))
            {
                Send(call);
            }
        }
    }

    private void Send(Call call)
    {
        (call.IsSent, call.Ticks) = (raft.Leader != 0, 0);
        if (call.IsSent)
        {
            send(raft.Leader, call.Frame);
        }
    }

    private void Refuse(long since, EtcdError error)
    {
        foreach (Call call in _calls.Values.Where(call => call.Caller.Since < since).ToArray())
        {
            _calls.Remove(call.Frame.Id);
            completions.Add(call.Caller, Outcome.Refused(error));
        }
    }

    private sealed record Call(PeerFrame.Call Frame, Waiter Caller)
    {
        public bool IsSent { get; set; }

        public int Ticks { get; set; }
    }
}
