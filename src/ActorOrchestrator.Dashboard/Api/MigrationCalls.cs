using ActorOrchestrator.Dashboard.Views;

namespace ActorOrchestrator.Dashboard.Api;

/// <summary>What the routes of a migration read for a request.</summary>
internal static class MigrationCalls
{
    /// <exception cref="ApiException">No migration cluster is shown, or it cannot be read.</exception>
    public static async Task<MigrationLook> MigrationAsync(this ClusterCall call) =>
        (await call.LookAsync()).Migration.Fresh
        ?? throw ApiException.Missing("migration cluster", "in this dashboard");
}
