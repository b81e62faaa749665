using ActorOrchestrator.ChangeCapture.Keys;
using ActorOrchestrator.DataMigration.Hosting;
using Microsoft.Extensions.Options;

namespace ActorOrchestrator.Dashboard;

/// <summary>Adds the options of tasks and feeds to what <see cref="WebRules"/> checks.</summary>
internal sealed class DashboardRules(IServiceProvider services) : IValidateOptions<DashboardOptions>
{
    /// <inheritdoc/>
    public ValidateOptionsResult Validate(string? name, DashboardOptions options) => new WebRules(services).Validate(
        options.Web,
        [
            WebRules.Thrown(nameof(options.Migration), () => MigrationRules.Checked(options.Migration ?? new())),
            WebRules.Thrown(nameof(options.FeedCluster), () => new FeedKeys(options.FeedCluster ?? "default")),
        ]);
}
