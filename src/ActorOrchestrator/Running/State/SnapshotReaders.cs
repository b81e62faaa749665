using ActorOrchestrator.Api.Commands;
using ActorOrchestrator.Running.Context;
using ActorOrchestrator.Running.Loops;
using static ActorOrchestrator.OrchestratorProtocol;

namespace ActorOrchestrator.Running.State;

/// <summary>Serves snapshots to commands that wait for a revision, and to subscribers.</summary>
internal sealed class SnapshotReaders(ICarrier carrier, TreeContext tree, Feed feed)
{
    private readonly List<(long AtLeast, IPeer Asker, TimeSpan Until)> _requests = [];

    // What was sent last, and whether the subscriber is ready for the next one.
    private readonly Dictionary<IPeer, (long Sent, bool IsReady)> _subscribers = [];

    /// <returns>False if the message is not about snapshots.</returns>
    public bool Handle(object message, IPeer sender)
    {
        switch (message)
        {
            case GetSnapshot when _requests.Count >= Limits.Waiting:
            case Subscribe when _subscribers.Count >= Limits.Waiting:
                carrier.Send(sender, Refusals.QueueFull);
                return true;
            case GetSnapshot request:
                _requests.Add((request.AtLeast, sender, tree.Now + Limits.SnapshotWait));
                RemindOfOldest();
                return true;
            case WaitOver:
                Serve();
                RemindOfOldest();
                return true;
            case Subscribe:
                if (_subscribers.TryAdd(sender, (0, true)))
                {
                    carrier.Watch(sender);
                }

                carrier.Send(sender, new Subscribed());
                return true;
            case Unsubscribe:
                _subscribers.Remove(sender);
                carrier.Send(sender, new Unsubscribed());
                return true;
            case Seen when _subscribers.TryGetValue(sender, out var subscriber):
                _subscribers[sender] = subscriber with { IsReady = true };
                return true;
            case ChildEnded ended:
                _subscribers.Remove(ended.Child);
                return true;
            default:
                return message is Seen;
        }
    }

    public void Serve()
    {
        if (_requests.Count > 0)
        {
            _requests.RemoveAll(request => TryAnswer(request.AtLeast, request.Asker, request.Until));
        }

        if (_subscribers.Count > 0 && feed is { IsLoaded: true, IsListing: false })
        {
            ServeSubscribers();
        }
    }

    public void End() => _requests.ForEach(request => carrier.Send(request.Asker, Refusals.NotReady));

    /// <summary>All requests share one reminder, and the oldest has the earliest deadline.</summary>
    private void RemindOfOldest()
    {
        if (_requests.Count > 0)
        {
            carrier.Remind<WaitOver>(_requests[0].Until - tree.Now);
        }
    }

    private bool TryAnswer(long atLeast, IPeer asker, TimeSpan until)
    {
        bool isThere = feed.IsLoaded && atLeast <= feed.State.Revision;
        if (!isThere && until > tree.Now)
        {
            return false;
        }

        carrier.Send(asker, isThere ? new SnapshotIs(feed.State.Look()) : Refusals.NotReady);
        return true;
    }

    private void ServeSubscribers()
    {
        Snapshot? now = null; // This runs after every message, and usually has nothing to send.
        foreach ((IPeer subscriber, (long sent, bool isReady)) in _subscribers.ToArray())
        {
            if (isReady && sent < feed.State.Revision)
            {
                now ??= feed.State.Look();
                _subscribers[subscriber] = (now.Revision, false);
                carrier.Send(subscriber, new SnapshotIs(now));
            }
        }
    }

    private sealed record WaitOver : IInnerMessage;
}
