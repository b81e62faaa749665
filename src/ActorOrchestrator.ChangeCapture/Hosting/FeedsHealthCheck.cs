using ActorOrchestrator.ChangeCapture.Running;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace ActorOrchestrator.ChangeCapture.Hosting;

/// <summary>A feed in trouble only degrades its capture: a restart would not help it, and would disturb the others.
/// </summary>
internal sealed class FeedsHealthCheck(FeedMeters meters) : IHealthCheck
{
    public Task<HealthCheckResult> CheckHealthAsync(
        HealthCheckContext context, CancellationToken cancellationToken = default)
    {
        FeedView? worst =
            meters.Feeds.Where(feed => feed.State is FeedState.Warning or FeedState.Failed).MaxBy(feed => feed.State);
        if (worst is null)
        {
            return Task.FromResult(HealthCheckResult.Healthy());
        }

        var data = new Dictionary<string, object?>(StringComparer.Ordinal)
        {
            ["code"] = worst.Code,
            ["since"] = worst.Since,
        };
        string reason = UserText.Escape($"{worst.Code}  Feed {worst.Name}: {worst.Reason}");
        return Task.FromResult(HealthCheckResult.Degraded(reason, data: data!));
    }
}
