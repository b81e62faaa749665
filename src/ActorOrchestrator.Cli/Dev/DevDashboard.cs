using ActorOrchestrator.ChangeCapture.Files;
using ActorOrchestrator.Cli.Commands;
using ActorOrchestrator.Cli.Commands.Cluster;
using ActorOrchestrator.Cli.Nodes;
using Microsoft.Extensions.Logging;

namespace ActorOrchestrator.Cli.Dev;

/// <summary>The web page of <c>ao dev</c>. It runs in this process, so it outlives any member.</summary>
internal static class DevDashboard
{
    /// <summary>Starts it, and prints its address.</summary>
    /// <returns>Null if it is turned off.</returns>
    public static async Task<DashboardServer?> StartAsync(
        Call call, DevSetting setting, IEtcdClient etcd, CancellationToken stop)
    {
        if (!setting.HasDashboard)
        {
            return null;
        }

        var page = new DashboardSetting(setting.Root)
        {
            Listen = setting.DashboardPort is { } port ? new(System.Net.IPAddress.Loopback, port) : null,
            Security = WebSecurity.Of(call.Settings),
            AllowsCommands = setting.AllowsCommands,
            References = ReferenceOptions.ProtectOwn(ReferencePolicy.Unconfined, call),
            AlwaysPolls = !setting.IsOnce,
            KeyPrefixes = setting.Etcd is null ? [""] : [], // An etcd that was there before has other people's keys.
            LogLevel = LogLevel.None, // Lines of a log would tear the screen; the page shows what fails.
        };
        DashboardServer server = await DashboardServer.StartAsync(page, etcd, call.Shell.Time, stop);

        // The output of a single run often ends in the log of a build.
        call.Progress($"The dashboard is at {(setting.IsOnce ? server.Address : server.SignInLink)}");
        DashboardVerb.TellOfAbsence(call);
        return server;
    }
}
