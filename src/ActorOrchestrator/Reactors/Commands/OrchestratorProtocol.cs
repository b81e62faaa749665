using System.Diagnostics;

namespace ActorOrchestrator;

/// <summary>The commands that an orchestrator accepts, and their replies.</summary>
/// <remarks>
/// Send them with <see cref="IOrchestrator.AskAsync"/>, or from an actor with Tell to <see cref="IOrchestrator.Ref"/>;
/// the reply then goes to that actor. A null reactor name means the only reactor.
/// </remarks>
public static class OrchestratorProtocol
{
    /// <summary>Asks for the status of the orchestrator and its reactors.</summary>
    public sealed record GetStatus : ICommand<OrchestratorStatus>;

    /// <summary>Reads the current leader from etcd.</summary>
    public sealed record GetLeader : ICommand<ILeaderReply>;

    /// <summary>Asks why a reactor does not tick.</summary>
    public sealed record Explain(string? Reactor = null) : ICommand<IExplainReply>, ITreeCommand;

    /// <summary>Asks for a snapshot.</summary>
    /// <param name="Reactor">The name of the reactor.</param>
    /// <param name="AtLeast">The revision that it must have reached; the request waits up to 5 seconds.</param>
    public sealed record GetSnapshot(string? Reactor = null, long AtLeast = 0) : ICommand<ISnapshotReply>, ITreeCommand;

    /// <summary>Ticks even if nothing has changed, and ignores the rate limit.</summary>
    public sealed record TickNow(string? Reactor = null) : ICommand<ITickReply>, ITreeCommand
    {
        /// <summary>The trace that it belongs to. <see cref="IOrchestrator.AskAsync"/> sets it.</summary>
        public ActivityContext Trace { get; init; }
    }

    /// <summary>Commits groups as if the reactor had returned them. The reply comes when all are settled.</summary>
    /// <param name="Groups">1 to 256.</param>
    /// <param name="Reactor">
    /// The reactor whose prefix and fence apply; null selects the one with the longest prefix that contains all the
    /// keys.
    /// </param>
    public sealed record Submit(ImmutableArray<PatchGroup> Groups, string? Reactor = null)
        : ICommand<ISubmitReply>, ITreeCommand
    {
        /// <summary>The trace that it belongs to. <see cref="IOrchestrator.AskAsync"/> sets it.</summary>
        public ActivityContext Trace { get; init; }

        /// <summary>The names of the groups.</summary>
        public override string ToString() =>
            $"submit {ListText.Of(Groups.IsDefault ? [] : Groups.Select(group => group?.Name ?? "null"))}";
    }

    /// <summary>Passes an input to the next tick. A follower forwards it to the leader if its type has a codec, see
    /// <see cref="OrchestratorOptions.AddInput"/>.</summary>
    /// <param name="Payload">Immutable.</param>
    /// <param name="Reactor">The name of the reactor.</param>
    public sealed record SendInput(object Payload, string? Reactor = null) : ICommand<IInputReply>, ITreeCommand
    {
        /// <summary>The trace that it belongs to. <see cref="IOrchestrator.AskAsync"/> sets it.</summary>
        public ActivityContext Trace { get; init; }
    }

    /// <summary>Resigns the leadership: finishes pending work, then deletes the leader key.</summary>
    public sealed record Resign(string Reason) : ICommand<IResignReply>;

    /// <summary>Resigns, and stays out of the election until <see cref="CancelEvict"/>.</summary>
    public sealed record Evict(string Reason) : ICommand<Evicted>;

    /// <summary>Lets the member take part in the election again.</summary>
    public sealed record CancelEvict : ICommand<EvictionCancelled>;

    /// <summary>Ends the work of this member for good.</summary>
    /// <param name="Timeout">How long reactors may take; null uses the configured drain timeout.</param>
    /// <param name="Force">Stops without waiting, even if a drain is already in progress.</param>
    public sealed record Drain(TimeSpan? Timeout = null, bool Force = false) : ICommand<IDrainReply>;

    /// <summary>Pauses ticks. Pending groups are still committed.</summary>
    public sealed record PauseTicks(string? Reactor = null) : ICommand<IPauseReply>, ITreeCommand;

    /// <summary>Resumes ticks.</summary>
    public sealed record ResumeTicks(string? Reactor = null) : ICommand<IPauseReply>, ITreeCommand;

    /// <summary>Reads all keys again.</summary>
    public sealed record Resync(string? Reactor = null) : ICommand<IResyncReply>, ITreeCommand;

    /// <summary>Asks what is quarantined.</summary>
    public sealed record GetQuarantine(string? Reactor = null) : ICommand<IQuarantineReply>, ITreeCommand;

    /// <summary>Retries quarantined keys and groups.</summary>
    /// <param name="What">A key or the name of a group; null for all.</param>
    /// <param name="Reactor">The name of the reactor.</param>
    public sealed record ReleaseQuarantine(string? What = null, string? Reactor = null)
        : ICommand<IQuarantineReply>, ITreeCommand;

    /// <summary>
    /// Sends each new snapshot to the sender, until the sender terminates or unsubscribes. After each one, the sender
    /// must send <see cref="ReadyForSnapshot"/> to receive the next, which is then the latest.
    /// </summary>
    /// <remarks>It can be sent at any time, and outlives sessions and tenures. Snapshots come while the reactor runs in
    /// this process; when it stops, the subscriber gets <see cref="SnapshotsPaused"/>.</remarks>
    public sealed record Subscribe(string? Reactor = null) : ICommand<ISubscribeReply>, ITreeCommand;

    /// <summary>Ends a subscription of the sender.</summary>
    public sealed record Unsubscribe(string? Reactor = null) : ICommand<ISubscribeReply>, ITreeCommand;

    /// <summary>The subscriber is ready for the next snapshot.</summary>
    public sealed record ReadyForSnapshot(string? Reactor = null) : ITreeCommand;

    /// <summary>The current leader according to etcd.</summary>
    public sealed record LeaderIs(LeaderInfo Leader) : ILeaderReply;

    /// <summary>There is no leader.</summary>
    public sealed record NoLeader : ILeaderReply;

    /// <summary>Why a reactor does not tick.</summary>
    /// <param name="Reason">The first reason that applies.</param>
    /// <param name="Text">The reason as a sentence.</param>
    /// <param name="Since">How long this reason has applied.</param>
    /// <param name="Until">When the wait ends by itself; null if it only ends on an event.</param>
    public sealed record Explanation(WaitReason Reason, string Text, TimeSpan Since, TimeSpan? Until) : IExplainReply;

    /// <summary>A snapshot.</summary>
    public sealed record SnapshotIs(Snapshot Snapshot) : ISnapshotReply;

    /// <summary>A tick runs.</summary>
    public sealed record TickStarted(long Tick, long Revision) : ITickReply;

    /// <summary>A tick will run as soon as it may.</summary>
    public sealed record TickDeferred(string Reason) : ITickReply;

    /// <summary>All groups are settled.</summary>
    public sealed record Submitted(ImmutableArray<SettledGroup> Groups) : ISubmitReply
    {
        /// <summary>The outcome of each group, and why.</summary>
        public override string ToString() => ListText.Of(Groups.IsDefault ? [] : Groups);
    }

    /// <summary>The input is queued in memory for the next tick. It is lost if the reactor stops first.</summary>
    public sealed record InputAccepted : IInputReply;

    /// <summary>A forwarded input may or may not reach the leader. Sending it again may deliver it twice.</summary>
    /// <param name="Code">The code of the failed request to etcd.</param>
    /// <param name="Message">Why the outcome is unknown.</param>
    public sealed record InputOutcomeUnknown(string Code, string Message) : IInputReply;

    /// <summary>The member has resigned.</summary>
    public sealed record Resigned : IResignReply;

    /// <summary>The leadership has ended with the lease, since etcd did not answer.</summary>
    public sealed record ResignedByExpiry : IResignReply;

    /// <summary>The member was not the leader.</summary>
    public sealed record NotLeader : IResignReply;

    /// <summary>The member stays out of the election.</summary>
    /// <param name="Already">Whether it was already evicted.</param>
    public sealed record Evicted(bool Already) : ILocalMessage;

    /// <summary>The member may lead again.</summary>
    /// <param name="Already">Whether it already could.</param>
    public sealed record EvictionCancelled(bool Already) : ILocalMessage;

    /// <summary>All work is done.</summary>
    public sealed record Drained(FinishReport Report) : IDrainReply;

    /// <summary>The drain timed out; the remaining work was abandoned.</summary>
    public sealed record DrainTimedOut(FinishReport Report) : IDrainReply;

    /// <summary>Ticks are paused.</summary>
    public sealed record Paused(bool Already) : IPauseReply;

    /// <summary>Ticks are resumed.</summary>
    public sealed record Resumed(bool Already) : IPauseReply;

    /// <summary>All keys were read again.</summary>
    /// <param name="Revision">At which revision.</param>
    /// <param name="Changes">How many keys were different.</param>
    public sealed record Resynced(long Revision, int Changes) : IResyncReply;

    /// <summary>The quarantined keys and groups.</summary>
    public sealed record QuarantineIs(ImmutableArray<QuarantinedKey> Keys, ImmutableArray<QuarantinedGroup> Groups)
        : IQuarantineReply
    {
        /// <summary>Each key and group, and why.</summary>
        public override string ToString() => ListText.Of(
            Keys.Select(key => $"{key.Key}: {key.Code}  {key.Reason}")
                .Concat(Groups.Select(group => $"{group.Name}: {group.Code}  {group.Reason}")));
    }

    /// <summary>The released keys and groups will be retried.</summary>
    public sealed record Released(int Count) : IQuarantineReply;

    /// <summary>Snapshots will come.</summary>
    public sealed record Subscribed : ISubscribeReply
    {
        /// <summary>Why the first one cannot come yet, such as that another member leads; empty if it can.</summary>
        public string WaitsFor { get; init; } = "";
    }

    /// <summary>The reactor has stopped in this process, so the subscriber's last snapshot goes stale. Snapshots go on
    /// when it runs again.</summary>
    /// <param name="Reactor">The name of the reactor.</param>
    /// <param name="Reason">Why it does not run.</param>
    public sealed record SnapshotsPaused(string Reactor, string Reason) : ILocalMessage;

    /// <summary>No more snapshots will come.</summary>
    public sealed record Unsubscribed : ISubscribeReply;

    /// <summary>The command was refused.</summary>
    /// <param name="Code">Such as AO-ORC-0101.</param>
    /// <param name="Message">Why, and what to do.</param>
    public sealed record Refused(string Code, string Message) : IExplainReply, ISnapshotReply, ITickReply, ISubmitReply,
        IInputReply, IPauseReply, IResyncReply, IQuarantineReply, ISubscribeReply, ILeaderReply;
}
