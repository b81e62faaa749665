using Microsoft.Extensions.DependencyInjection;

namespace ActorOrchestrator.Dashboard;

/// <summary>What the dashboard uses unless the host says otherwise.</summary>
internal static class DashboardDefaults
{
    /// <summary>The category of its log events.</summary>
    public const string LogName = "ActorOrchestrator.Dashboard";

    public static TimeProvider ClockOf(IServiceProvider services) =>
        services.GetService<TimeProvider>() ?? TimeProvider.System;
}
