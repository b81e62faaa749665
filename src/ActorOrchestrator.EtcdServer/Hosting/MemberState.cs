using ActorOrchestrator.EtcdServer.Consensus;
using ActorOrchestrator.EtcdServer.Http;
using ActorOrchestrator.EtcdServer.Metrics;
using ActorOrchestrator.EtcdServer.Mvcc;
using ActorOrchestrator.EtcdServer.Watching;

namespace ActorOrchestrator.EtcdServer.Hosting;

/// <summary>What a member says of itself to health checks and metrics.</summary>
internal sealed class MemberState(MemberCore core, ServerMetrics metrics, long quota) : IServerState
{
    /// <inheritdoc/>
    public bool HasLeader => !core.IsOver && core.Progress.Leader != 0;

    /// <inheritdoc/>
    public bool IsLearner => core.Standing is Standing.Learner;

    /// <inheritdoc/>
    public bool IsDefragmenting => false;

    /// <inheritdoc/>
    public bool IsCorrupt => core.Alarms.Has(AlarmType.Corrupt);

    /// <inheritdoc/>
    public ImmutableArray<AlarmMember> Alarms => core.Alarms.Listed;

    /// <inheritdoc/>
    public ServerMetrics Metrics => metrics;

    /// <inheritdoc/>
    public void Refresh()
    {
        Progress progress = core.Progress;
        StoreView view = core.View;
        WatchStats watches = core.Watches.Stats;
        metrics.Peers.Show(core.Identity.MemberId, core.Members);
        metrics.HasLeader.Value = HasLeader ? 1 : 0;
        metrics.IsLeader.Value = progress.Leader == core.Identity.MemberId ? 1 : 0;
        metrics.IsLearner.Value = IsLearner ? 1 : 0;
        metrics.ProposalsCommitted.Value = progress.Commit;
        metrics.ProposalsApplied.Value = progress.Applied;
        metrics.ProposalsPending.Value = core.Waiting;
        metrics.DbSize.Value = view.SizeBytes;
        metrics.DbSizeInUse.Value = view.SizeBytes;
        metrics.Quota.Value = quota;
        metrics.Keys.Value = view.KeyCount;
        metrics.Revision.Value = view.Revision;
        metrics.CompactRevision.Value = view.CompactRevision;
        metrics.Watchers.Value = watches.Watchers;
        metrics.SlowWatchers.Value = watches.SlowWatchers;
        metrics.WatchStreams.Value = watches.Streams;
        metrics.PendingEvents.Value = watches.PendingEvents;
        metrics.Events.Value = watches.EventsSent;
    }
}
