using ActorOrchestrator.Reactors.Commands;
using ActorOrchestrator.Runtime;
using static ActorOrchestrator.OrchestratorProtocol;
using static ActorOrchestrator.Reactors.State.StateProtocol;

namespace ActorOrchestrator.Hosting.Root;

/// <summary>Keeps the subscribers of each reactor while its trees come and go.</summary>
/// <remarks>A subscriber gets one snapshot for each time it says that it is ready, so it is the root that knows who
/// is owed one. It asks the tree for one snapshot at a time, and only while somebody is ready.</remarks>
internal sealed class Subscriptions(ICarrier carrier, Trees trees)
{
    private readonly Dictionary<TreeSlot, Topic> _topics = [];

    /// <returns>False if the message is not about subscriptions, or names no reactor that is known.</returns>
    public bool Handle(object message, IPeer sender)
    {
        switch (message)
        {
            case Subscribe subscribe when TopicOf(subscribe) is { } topic:
                OnSubscribe(topic, sender);
                return true;
            case Unsubscribe unsubscribe when TopicOf(unsubscribe) is { } topic:
                topic.Subscribers.Remove(sender);
                carrier.Send(sender, new Unsubscribed());
                return true;
            case ReadyForSnapshot when TopicOf((ITreeCommand)message) is { } topic:
                if (topic.Subscribers.TryGetValue(sender, out Subscriber? subscriber))
                {
                    subscriber.IsReady = true;
                    AskTree(topic);
                }

                return true;
            case NextSnapshot next:
                OnSnapshot(_topics[trees.Find(next.Reactor)!], next.Snapshot);
                return true;
            case ChildEnded ended:
                foreach (Topic topic in _topics.Values)
                {
                    topic.Subscribers.Remove(ended.Child);
                }

                return false; // It may be a child as well.
            default:
                return false;
        }
    }

    /// <summary>Follows the trees that the last message has started or ended.</summary>
    public void Update()
    {
        foreach (Topic topic in _topics.Values)
        {
            if (topic.IsServed == IsServing(topic.Slot))
            {
                continue;
            }

            // The next tree may see another store, so its first snapshot is new whatever its revision.
            (topic.IsServed, topic.Latest) = (!topic.IsServed, null);
            AskTree(topic);
            foreach (IPeer subscriber in topic.IsServed ? [] : topic.Subscribers.Keys.ToArray())
            {
                carrier.Send(subscriber, new SnapshotsPaused(topic.Slot.Name, WhyPaused(topic.Slot)));
            }
        }
    }

    public void End()
    {
        foreach (IPeer subscriber in _topics.Values.SelectMany(topic => topic.Subscribers.Keys))
        {
            carrier.Send(subscriber, new Unsubscribed());
        }
    }

    private static bool IsServing(TreeSlot slot) => slot is { Tree: not null, IsReady: true };

    private string WhyPaused(TreeSlot slot) =>
        slot.Tree is null ? trees.WhyIdle(slot) : "the reactor has to read its keys first";

    private Topic? TopicOf(ITreeCommand command)
    {
        TreeSlot? slot = command.Reactor is null ? trees.Only : trees.Find(command.Reactor);
        if (slot is null)
        {
            return null;
        }

        if (!_topics.TryGetValue(slot, out Topic? topic))
        {
            _topics[slot] = topic = new Topic(slot) { IsServed = IsServing(slot) };
        }

        return topic;
    }

    private void OnSubscribe(Topic topic, IPeer sender)
    {
        if (!topic.Subscribers.ContainsKey(sender))
        {
            if (topic.Subscribers.Count >= Limits.Waiting)
            {
                carrier.Send(sender, Refusals.QueueFull);
                return;
            }

            topic.Subscribers.Add(sender, new Subscriber());
            carrier.Watch(sender);
        }

        carrier.Send(sender, new Subscribed { WaitsFor = topic.IsServed ? "" : WhyPaused(topic.Slot) });
        AskTree(topic);
    }

    private void OnSnapshot(Topic topic, Snapshot snapshot)
    {
        if (!topic.IsServed)
        {
            return; // Its tree has ended, and the subscribers were told so.
        }

        var version = new WantSnapshot(snapshot.Revision, snapshot.Members);
        if (topic.Latest != version)
        {
            topic.Latest = version;
        }

        foreach ((IPeer peer, Subscriber subscriber) in topic.Subscribers)
        {
            if (topic.Owes(subscriber))
            {
                (subscriber.IsReady, subscriber.Has) = (false, topic.Latest);
                carrier.Send(peer, new SnapshotIs(snapshot));
            }
        }

        AskTree(topic);
    }

    private void AskTree(Topic topic)
    {
        if (topic.IsServed && topic.Subscribers.Values.Any(subscriber => subscriber.IsReady))
        {
            // Whoever is behind gets the snapshot of now, not the last one that passed here.
            bool isOwed = topic.Subscribers.Values.Any(topic.Owes);
            carrier.Send(topic.Slot.Tree!, isOwed ? new WantSnapshot(0, null) : topic.Latest!);
        }
    }

    private sealed class Topic(TreeSlot slot)
    {
        public TreeSlot Slot => slot;

        public Dictionary<IPeer, Subscriber> Subscribers { get; } = [];

        public bool IsServed { get; set; }

        /// <summary>Stands for the last snapshot of the present tree, by its identity; null before the first.</summary>
        public WantSnapshot? Latest { get; set; }

        public bool Owes(Subscriber subscriber) =>
            subscriber.IsReady && (Latest is null || !ReferenceEquals(subscriber.Has, Latest));
    }

    private sealed class Subscriber
    {
        public bool IsReady { get; set; } = true;

        public WantSnapshot? Has { get; set; }
    }
}
