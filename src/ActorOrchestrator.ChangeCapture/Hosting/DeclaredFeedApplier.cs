using ActorOrchestrator.ChangeCapture.Keys;
using ActorOrchestrator.ChangeCapture.Planning;
using ActorOrchestrator.ChangeCapture.Running;
using Microsoft.Extensions.Hosting;

namespace ActorOrchestrator.ChangeCapture.Hosting;

/// <summary>Stores a feed that is declared in code.</summary>
/// <remarks>An old replica that restarts during a deploy stores its old settings. So the feed is stored again whenever
/// no running capture declares the stored version. It never loses a table that way.</remarks>
internal sealed class DeclaredFeedApplier(DeclaredFeed feed, Func<CaptureScope> find) : BackgroundService
{
    private static readonly TimeSpan CheckInterval = TimeSpan.FromSeconds(5);

    private string Name => feed.Definition.Name;

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        CaptureScope scope = find();
        var client = new FeedClient(scope.Etcd, scope.Keys.Cluster, scope.Time);
        var journal = new FeedJournal(scope, Name);
        bool isStarting = true;
        while (!stoppingToken.IsCancellationRequested)
        {
            try
            {
                if (isStarting || await IsOrphanedAsync(scope, stoppingToken).ConfigureAwait(false))
                {
                    await client.ApplyAsync(feed.Definition, old => MayReplace(old, journal), stoppingToken)
                        .ConfigureAwait(false);
                }

                isStarting = false;
            }
            catch (EtcdException failure)
            {
                journal.Warn(new Finding("AO-CAP-8306", failure.Message));
            }
            catch (FeedException refusal) when (!isStarting)
            {
                journal.Warn(refusal.Finding);
            }

            await scope.PauseAsync(isStarting ? Limits.RetryFirst : CheckInterval, stoppingToken).ConfigureAwait(false);
        }
    }

    private bool MayReplace(FeedRecord stored, FeedJournal journal)
    {
        string[] dropped = feed.WouldDrop(stored);
        if (dropped is not [])
        {
            journal.Warn(new Finding(
                "AO-CAP-8303",
                $"This process cannot run the feed, because it has no handler for {string.Join(", ", dropped)}. "
                + FeedLabels.RemovalAdvice));
        }

        return dropped is [];
    }

    private async Task<bool> IsOrphanedAsync(CaptureScope scope, CancellationToken stop)
    {
        Snapshot work = await Snapshot.ReadAsync(scope.Etcd, scope.Keys.Work, stop).ConfigureAwait(false);
        if (work.Get(scope.Keys.Feeds, Name) is not Lookup<Stored<FeedRecord>>.Found { Value.Value: { } stored })
        {
            return false;
        }

        return !work.Entries(scope.Keys.Captures).SelectMany(capture => capture.Value.Value.Value?.Labels ?? [])
            .Contains(FeedLabels.OfDefinition(stored.Spec), StringComparer.Ordinal);
    }
}
