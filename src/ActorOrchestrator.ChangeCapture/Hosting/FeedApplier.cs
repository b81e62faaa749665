using ActorOrchestrator.ChangeCapture.Planning;
using ActorOrchestrator.ChangeCapture.Running;
using Microsoft.Extensions.Hosting;

namespace ActorOrchestrator.ChangeCapture.Hosting;

/// <summary>Applies the feeds that a host brings along, as soon as etcd answers. A refusal stops the host.</summary>
internal sealed class FeedApplier(ImmutableArray<FeedDefinition> feeds, Func<CaptureScope> find) : BackgroundService
{
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        CaptureScope scope = find();
        var client = new FeedClient(scope.Etcd, scope.Keys.Cluster, scope.Time);
        foreach (FeedDefinition feed in feeds)
        {
            for (var pace = new RetryPace(); !stoppingToken.IsCancellationRequested;)
            {
                try
                {
                    await client.ApplyAsync(feed, stoppingToken).ConfigureAwait(false);
                    break;
                }
                catch (EtcdException failure)
                {
                    scope.Log.FeedWarns("AO-CAP-8306", feed.Name, failure.Message);
                    await scope.PauseAsync(pace.Next(), stoppingToken).ConfigureAwait(false);
                }
            }
        }
    }
}
