using ActorOrchestrator.Runtime;
using Akka.Actor;

namespace ActorOrchestrator.Reactors.Watcher;

/// <summary>Lists the keys of a tree's prefix at one revision, then watches them from the next one, without a gap.
/// <see cref="WatchLoop"/> has the logic, <see cref="WatcherProtocol"/> the messages.</summary>
/// <remarks>
/// <para><b>Receives.</b> <c>Start</c> from the TreeActor; <c>Applied</c>, <c>Probe</c> and <c>Resync</c> from the
/// StateActor; etcd's range responses and watch events from its <see cref="FeedClient"/>.</para>
/// <para><b>Sends.</b> Everything goes to the StateActor: a list as <c>ListBegan</c>, <c>ListPage</c> and
/// <c>ListCompleted</c>; events as <c>Changed</c>; progress notifications as <c>Advanced</c>; <c>FeedDegraded</c> and
/// <c>FeedRecovered</c> when it loses and regains access to etcd. It stops reading the watch while too many batches are
/// unacknowledged.</para>
/// <para><b>Failure.</b> It retries a failed range request or watch with backoff, and lists all keys again if the
/// revision it needs has been compacted. If it throws, the TreeActor stops all four actors and starts new ones after a
/// backoff. It also throws when the cluster id changes or the revision goes back; then the TreeActor reports
/// <c>TreeFailed</c> instead of restarting them.</para>
/// </remarks>
internal sealed class WatcherActor(WatcherSpec spec) : LoopActor(spec)
{
    public static Props Props(WatcherSpec spec) =>
        Akka.Actor.Props.Create(() => new WatcherActor(spec)).WithDeploy(Deploy.Local);
}
