using ActorOrchestrator.ChangeCapture;
using ActorOrchestrator.Cli.Connecting;
using ActorOrchestrator.Cli.Output;
using ActorOrchestrator.Dashboard.Reading;
using ActorOrchestrator.DataMigration.Commands;
using ActorOrchestrator.DataMigration.Keys;

namespace ActorOrchestrator.Cli.Commands.Store;

/// <summary><c>ao store release</c>.</summary>
internal sealed class StoreRelease() : Verb(
    "release", "Resumes the tasks and feeds that are on hold after a restore.", "ao store release --dry-run")
{
    private static readonly ImmutableArray<Column> Columns = ["kind", "name"];

    /// <inheritdoc/>
    public override async Task<int> RunAsync(Call call, CancellationToken stop)
    {
        await using ClusterClient cluster = call.ConnectCluster(withCaptures: true);
        Subject subject = cluster.Subject;
        TimeProvider time = call.Shell.Time;
        TaskHold? tasks =
            subject.Migration is { } options ? new(subject.Etcd, DmKeys.Of(options.Cluster), time) : null;
        FeedClient? feeds = subject.FeedCluster is { } name ? new(subject.Etcd, name, time) : null;
        IReadOnlyList<string>? heldTasks = tasks is null ? null : await tasks.FindAsync(stop);
        IReadOnlyList<string>? heldFeeds =
            feeds is null ? null : await FindAsync(feeds, isOptional: tasks is not null, stop);
        if (heldTasks is null && heldFeeds is null)
        {
            return call.Print(new Report(Columns, []) { Note = "Nothing is held." });
        }

        var report = new Report(
            Columns,
            [
                .. heldTasks?.Select(task => new Row("task", task)) ?? [],
                .. heldFeeds?.Select(feed => new Row("feed", feed)) ?? [],
            ])
        {
            Note = "These will continue as they were at the backup. First repeat the commands that were given since "
                + "then: a task or feed that was stopped, paused, changed or removed is back in its earlier state.",
        };
        if (!await call.ConfirmAsync(report, stop))
        {
            return ExitCodes.Done;
        }

        if (heldTasks is not null)
        {
            await tasks!.ReleaseAsync(stop);
        }

        if (heldFeeds is not null)
        {
            await feeds!.ReleaseAfterRestoreAsync(stop);
        }

        return call.Print(report with { Note = "Released." });
    }

    // A user of etcd who may read the tasks need not be allowed to read the feeds.
    private static async Task<IReadOnlyList<string>?> FindAsync(
        FeedClient feeds, bool isOptional, CancellationToken stop)
    {
        try
        {
            return await feeds.FindHeldAsync(stop);
        }
        catch (EtcdException denied) when (isOptional && denied.Status is GrpcStatusCode.PermissionDenied)
        {
            return null;
        }
    }
}
