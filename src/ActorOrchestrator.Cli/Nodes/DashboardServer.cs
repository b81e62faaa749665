using System.Net;
using System.Net.Sockets;
using ActorOrchestrator.ChangeCapture.Files;
using ActorOrchestrator.Cli.Connecting;
using ActorOrchestrator.Dashboard;
using ActorOrchestrator.DataMigration;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace ActorOrchestrator.Cli.Nodes;

/// <summary>The web page of a cluster that this process is not a member of.</summary>
internal sealed class DashboardServer : IAsyncDisposable
{
    private readonly WebApplication _app;

    private DashboardServer(WebApplication app, string address) => (_app, Address) = (app, address);

    /// <summary>Where it answers.</summary>
    public string Address { get; }

    /// <summary>What people open.</summary>
    public string SignInLink => WebHosts.SignInLink(Address, _app.Services.GetRequiredService<ClusterSecret>().Read());

    /// <summary>Starts it.</summary>
    /// <param name="setting">Where it listens, and what it shows.</param>
    /// <param name="etcd">It is not disposed of.</param>
    /// <param name="time">The clock.</param>
    /// <param name="stop">Gives up.</param>
    /// <exception cref="CliException">AO-CLI-9115: the port is taken, or a setting is wrong.</exception>
    public static async Task<DashboardServer> StartAsync(
        DashboardSetting setting, IEtcdClient etcd, TimeProvider time, CancellationToken stop)
    {
        (WebApplicationBuilder builder, string address) = Begin(setting, time);
        builder.Services.AddSingleton(etcd).AddActorOrchestratorDashboard(o =>
        {
            (o.Root, o.MemberPath, o.ShowsTasksAndFeeds) =
                (setting.Root.Text, setting.MemberPath, setting.ShowsTasksAndFeeds);
            o.Sinks = CaptureRoot.Sinks;
            o.References = setting.References.Protect(setting.Security.Tls?.KeyFile);
            (o.AllowCommands, o.AlwaysPoll) = (setting.AllowsCommands, setting.AlwaysPolls);
            setting.KeyPrefixes.ToList().ForEach(o.KeyPrefixes.Add);
        });
        WebApplication app = builder.Build();
        try
        {
            app.MapActorOrchestratorDashboard("");
            await app.StartAsync(stop);
            return new DashboardServer(app, address + "/");
        }
        catch (OptionsValidationException wrong)
        {
            await app.DisposeAsync();
            throw new CliException("AO-CLI-9115", exit: ExitCodes.Usage, details: [.. wrong.Failures]);
        }
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await _app.StopAsync();
        await _app.DisposeAsync();
    }

    private static (WebApplicationBuilder, string) Begin(DashboardSetting setting, TimeProvider time)
    {
        try
        {
            return WebHosts.Begin(
                setting.Listen ?? new IPEndPoint(IPAddress.Loopback, Limits.DashboardPort), setting.Security,
                advertised: null, setting.LogLevel, logsJson: false, time);
        }
        catch (SocketException) when (setting.Listen is null)
        {
            return Begin(setting with { Listen = new IPEndPoint(IPAddress.Loopback, 0) }, time);
        }
        catch (SocketException taken)
        {
            throw new CliException(
                "AO-CLI-9115", $"The dashboard cannot listen on {setting.Listen}: {taken.Message}.",
                exit: ExitCodes.Unreachable);
        }
    }
}

/// <summary>How a dashboard outside its cluster runs.</summary>
/// <param name="Root">Of the cluster.</param>
internal sealed record DashboardSetting(KeyPrefix Root)
{
    /// <summary>Null for the usual port of 127.0.0.1, or a free one if that is taken.</summary>
    public IPEndPoint? Listen { get; init; }

    public bool AllowsCommands { get; init; }

    public WebSecurity Security { get; init; } = new();

    /// <inheritdoc cref="DashboardOptions.References"/>
    public ReferencePolicy References { get; init; } = ReferencePolicy.Unconfined;

    public bool AlwaysPolls { get; init; } = true;

    /// <inheritdoc cref="DashboardOptions.ShowsTasksAndFeeds"/>
    public bool ShowsTasksAndFeeds { get; init; }

    public string? MemberPath { get; init; }

    public ImmutableArray<string> KeyPrefixes { get; init; } = [];

    public LogLevel LogLevel { get; init; } = LogLevel.Information;
}
