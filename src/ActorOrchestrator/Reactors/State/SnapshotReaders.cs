using ActorOrchestrator.Reactors.Commands;
using ActorOrchestrator.Runtime;
using static ActorOrchestrator.OrchestratorProtocol;

namespace ActorOrchestrator.Reactors.State;

/// <summary>Serves snapshots to commands that wait for a revision, and to the root for its subscribers.</summary>
internal sealed class SnapshotReaders(ICarrier carrier, TreeContext tree, Feed feed)
{
    private readonly List<(long AtLeast, IPeer Asker, TimeSpan Until)> _requests = [];
    private (StateProtocol.WantSnapshot Has, IPeer Root)? _wanted;

    /// <returns>False if the message is not about snapshots.</returns>
    public bool Handle(object message, IPeer sender)
    {
        switch (message)
        {
            case GetSnapshot when _requests.Count >= Limits.Waiting:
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
            case StateProtocol.WantSnapshot want:
                _wanted = (want, sender);
                return true;
            default:
                return false;
        }
    }

    public void Serve()
    {
        if (_requests.Count > 0)
        {
            _requests.RemoveAll(request => TryAnswer(request.AtLeast, request.Asker, request.Until));
        }

        if (_wanted is var (has, root) && feed is { IsLoaded: true, IsListing: false }
            && (has.Revision != feed.State.Revision || has.Members != feed.State.Members))
        {
            _wanted = null;
            carrier.Send(root, new StateProtocol.NextSnapshot(tree.Reactor, feed.State.Look()));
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

    private sealed record WaitOver : IInnerMessage;
}
