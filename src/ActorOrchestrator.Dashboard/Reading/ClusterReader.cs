using ActorOrchestrator.ChangeCapture;
using ActorOrchestrator.ChangeCapture.Keys;
using ActorOrchestrator.Dashboard.Views;
using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.Commands;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Scheduling;
using Microsoft.Extensions.Logging;

namespace ActorOrchestrator.Dashboard.Reading;

/// <summary>Takes one look at a cluster. A part that cannot be read keeps its last value, and says why.</summary>
internal sealed class ClusterReader(
    Subject subject, MemberClient client, TimeSpan interval, TimeProvider time, ILogger log)
{
    private readonly MemberReader _members = new(subject, client, time);
    private readonly MemberReader? _companions = subject.Companion is { } other ? new(other, client, time) : null;
    private readonly StoreReader _store = new(subject.Etcd, time);
    private readonly JobReader _jobs = new(subject, time);
    private bool _isCompanionDenied;

    /// <summary>False reads etcd alone.</summary>
    public bool AsksMembers { get; init; } = true;

    /// <returns>The look, and the members' new events.</returns>
    public async Task<(Look Look, ImmutableArray<NodeEvent> Events)> ReadAsync(Look before, CancellationToken stop)
    {
        long began = time.GetTimestamp();
        (long revision, ImmutableArray<LostMember> lost) = (before.Revision, before.Lost);
        Task<Part<StoreInfo>> store =
            TryAsync(before.Store, bound => _store.ReadAsync(before.Store.Value, bound), stop);
        Part<ImmutableArray<ClusterMember>> found = await TryAsync(
            before.Members,
            async bound =>
            {
                (ImmutableArray<ClusterMember> members, lost, revision) = await FindAsync(bound);
                return members;
            },
            stop);

        // The members are asked also while etcd is away: that is when their view matters most.
        Task<(ImmutableArray<ClusterMember> Members, ImmutableArray<NodeEvent> Events)> asked =
            AskAsync(found.Value, before.Members.Value, stop);
        Part<MigrationLook?> migration =
            subject.Migration is not { } options || IsDenied(DmKeys.Of(options.Cluster).Root) ? before.Migration
            : found.Failure is not null ? before.Migration with { Failure = found.Failure }
            : await TryAsync(before.Migration, bound => MigrationAsync(options, before, revision, bound), stop);
        Part<ImmutableArray<ChangefeedInfo>> feeds =
            subject.FeedCluster is not { } cluster || IsDenied(new FeedKeys(cluster).Root) ? before.Feeds
            : found.Failure is not null ? before.Feeds with { Failure = found.Failure }
            : await TryAsync(before.Feeds, bound => FeedsAsync(cluster, bound), stop);
        Part<JobsLook> jobs = found.Failure is not null ? before.Jobs with { Failure = found.Failure }
            : await TryAsync(before.Jobs, bound => _jobs.ReadAsync(revision, bound), stop);
        TimeSpan rest = found.Failure is null ? Limits.RestPerRead * time.GetElapsedTime(began) : interval;

        (ImmutableArray<ClusterMember> told, ImmutableArray<NodeEvent> events) = await asked;
        Part<StoreInfo> etcd = await store;
        var look = new Look(time.GetUtcNow())
        {
            Revision = revision,
            Members = found with { Value = told },
            Lost = lost,
            Store = etcd,
            Migration = migration,
            Feeds = feeds,
            Jobs = jobs,
            Pause = rest > interval ? rest : interval,
        };
        return (look, events);
    }

    private async Task<FoundMembers> FindAsync(CancellationToken stop)
    {
        FoundMembers own = await _members.FindAsync(stop);
        try
        {
            FoundMembers? others = _companions is null ? null : await _companions.FindAsync(stop);
            _isCompanionDenied = false;
            return others is null
                ? own
                : own with { Members = own.Members.AddRange(others.Members), Lost = own.Lost.AddRange(others.Lost) };
        }
        catch (EtcdException denied) when (denied.Status is GrpcStatusCode.PermissionDenied)
        {
            _isCompanionDenied = true;
            return own;
        }
    }

    private async Task<(ImmutableArray<ClusterMember>, ImmutableArray<NodeEvent>)> AskAsync(
        ImmutableArray<ClusterMember> members, ImmutableArray<ClusterMember> before, CancellationToken stop)
    {
        if (!AsksMembers)
        {
            return (members, []);
        }

        (ImmutableArray<ClusterMember> Members, ImmutableArray<NodeEvent> Events)[] told = await Task.WhenAll(
            new[] { _members, _companions }.OfType<MemberReader>().Select(one => one.AskAsync(members, before, stop)));
        return ([.. told.SelectMany(one => one.Members)], [.. told.SelectMany(one => one.Events)]);
    }

    // A user of etcd who has the tasks need not have the feeds, and that is no fault of the cluster.
    private bool IsDenied(KeyPrefix root) => _isCompanionDenied && root == subject.Companion?.Root;

    private async Task<MigrationLook?> MigrationAsync(
        MigrationOptions options, Look before, long revision, CancellationToken stop)
    {
        SchedulerView? old = before.Migration.Value?.Picture.View;
        DmKeys keys = old?.Keys ?? DmKeys.Of(options.Cluster);
        SchedulerView view = old?.Snapshot.Revision == revision
            ? old
            : SchedulerView.Of(keys, await Snapshot.ReadAgainAsync(subject.Etcd, keys.Root, old?.Snapshot, stop));
        return MigrationViews.Of(new MigrationPicture(view, options, time.GetUtcNow()), before.Migration.Value);
    }

    private async Task<ImmutableArray<ChangefeedInfo>> FeedsAsync(string cluster, CancellationToken stop) =>
        [.. (await new FeedClient(subject.Etcd, cluster, time).ListAsync(stop)).Select(MigrationViews.Of)];

    private async Task<Part<T>> TryAsync<T>(
        Part<T> before, Func<CancellationToken, Task<T>> read, CancellationToken stop)
    {
        using var deadline = new CancellationTokenSource(Limits.PartWait, time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(stop, deadline.Token);
        try
        {
            return new Part<T>(await read(either.Token), time.GetUtcNow());
        }
        catch (EtcdException failed)
        {
            return before with { Failure = Failure.Of(failed) };
        }
        catch (JobException failed)
        {
            return before with { Failure = new Failure(failed.Code, $"The jobs cannot be read: {failed.Reason()}") };
        }
        catch (Exception failed) when (!stop.IsCancellationRequested)
        {
            // The application must not fall with its dashboard.
            var failure = new Failure("AO-API-9509", deadline.IsCancellationRequested
                ? FormattableString.Invariant($"Reading the keys took longer than {Limits.PartWait.TotalSeconds} s.")
                : $"The keys cannot be shown: {failed.Message}");
            if (failure != before.Failure)
            {
                log.ReadFailed(failure.Code, failed);
            }

            return before with { Failure = failure };
        }
    }
}
