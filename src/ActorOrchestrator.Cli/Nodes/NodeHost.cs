using System.Net.Sockets;
using ActorOrchestrator.ChangeCapture;
using ActorOrchestrator.ChangeCapture.Files;
using ActorOrchestrator.Cli.Connecting;
using ActorOrchestrator.Cli.Nodes.Telemetry;
using ActorOrchestrator.Dashboard;
using ActorOrchestrator.Dashboard.Api;
using ActorOrchestrator.Dashboard.Reading;
using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Workers;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace ActorOrchestrator.Cli.Nodes;

/// <summary>One member: a control plane in a .NET host, with an HTTP API.</summary>
internal sealed class NodeHost : IAsyncDisposable
{
    /// <summary>Where a process that runs tasks and feeds answers as a capture.</summary>
    public const string CapturePath = "/cdc";

    private readonly WebApplication _app;
    private readonly ImmutableArray<(IOrchestrator Orchestrator, HandOver HandOver)> _orchestrators;
    private readonly CancellationTokenSource _over = new();
    private readonly Task _listening;

    private NodeHost(WebApplication app, string name, string address)
    {
        _app = app;
        Name = name;
        Address = address;
        ImmutableArray<OwnMember> members = app.Services.GetRequiredService<OwnMember>().WithTwin;
        _orchestrators = [.. members.Select(own => (own.Orchestrator, new HandOver()))];
        _listening = Task.WhenAll(_orchestrators.Select(one => ListenAsync(one.Orchestrator, one.HandOver)));
    }

    /// <summary>Its name among the members.</summary>
    public string Name { get; }

    /// <summary>Where its API answers.</summary>
    public string Address { get; }

    /// <summary>Its orchestrator; of two, that of the migration.</summary>
    public IOrchestrator Own => _orchestrators[0].Orchestrator;

    /// <summary>Its container.</summary>
    public IServiceProvider Services => _app.Services;

    /// <summary>Fires when the host ends by itself: somebody has drained it, or it cannot go on.</summary>
    public CancellationToken Stopping => _app.Lifetime.ApplicationStopping;

    /// <summary>Starts it.</summary>
    /// <param name="setting">How it runs.</param>
    /// <param name="connect">Makes the client of its store, which ends with the host.</param>
    /// <param name="time">The clock.</param>
    /// <param name="stop">Gives up.</param>
    /// <exception cref="SocketException">The port is taken.</exception>
    public static async Task<NodeHost> StartAsync(
        NodeSetting setting, Func<ILogger, IEtcdClient> connect, TimeProvider time, CancellationToken stop)
    {
        string name = setting.Name is "" ? $"{Environment.MachineName}-{Environment.ProcessId}" : setting.Name;
        (WebApplicationBuilder builder, string bound) = WebHosts.Begin(
            setting.Listen, setting.Security, setting.Advertise,
            setting.IsVerbose ? LogLevel.Debug : LogLevel.Information, setting.LogsJson, time);
        string address = setting.Advertise ?? bound;
        NodeTelemetry.Add(builder, name, setting.Telemetry);
        AddServices(builder.Services, setting with { Name = name }, address, connect);
        WebApplication app = builder.Build();
        app.MapActorOrchestratorDashboard("");
        HealthRoutes.Map(app, HealthTable.Of);
        app.MapPrometheusScrapingEndpoint();

        var node = new NodeHost(app, name, address);
        await app.StartAsync(stop);
        return node;
    }

    /// <summary>Hands all its work over.</summary>
    /// <returns>The exit code.</returns>
    public async Task<int> DrainAsync() => (await Task.WhenAll(_orchestrators.Select(async one =>
        one.HandOver.ExitOf(await one.Orchestrator.AskAsync(new OrchestratorProtocol.Drain()))))).Max();

    /// <summary>Ends the host. Drains before that if nobody has.</summary>
    public async ValueTask DisposeAsync()
    {
        await _app.StopAsync();
        await _over.CancelAsync();
        await _listening;
        await _app.DisposeAsync();
        _over.Dispose();
    }

    private static void AddServices(
        IServiceCollection services, NodeSetting setting, string address, Func<ILogger, IEtcdClient> connect)
    {
        // The orchestrator of a capture has the name of its cluster.
        string migration = setting.Feeds?.Cluster is "migration" ? "dm" : "migration";
        ReferencePolicy references = setting.References.Protect(setting.Security.Tls?.KeyFile);
        services.AddSingleton(provider => connect(provider.GetRequiredService<ILogger<EtcdClient>>()));
        services.AddActorOrchestratorDashboard(o =>
        {
            (o.Web.IsMemberOnly, o.Web.ObeysPrograms, o.Web.IsMissed) = (!setting.HasDashboard, true, setting.IsMissed);
            (o.ShowsTasksAndFeeds, o.AllowCommands) = (true, setting.AllowsCommands);
            (o.Sinks, o.References) = (CaptureRoot.Sinks, references);
            if (setting is { Work: NodeWork.Migration, Feeds: { } feeds })
            {
                (o.Orchestrator, o.Web.Twin) = (migration, (feeds.Cluster, CapturePath));
            }
        });
        switch (setting)
        {
            case { Work: NodeWork.Capture, Feeds: { } feeds }:
                services.AddChangeCapture(feeds.Cluster, o => Capture(o).Configure(Name));
                break;
            case { Work: NodeWork.Migration, Feeds: { } feeds }:
                services.AddActorOrchestrator(migration, o => Name(AddMigration(o, setting, address)));
                services.AddChangeCapture(feeds.Cluster, capture => Capture(capture).Configure(o =>
                {
                    Name(o);
                    (o.Advanced.Address, o.Monitor.Interval) = (address + CapturePath, null);
                }));
                break;
            case { Work: NodeWork.Migration }:
                services.AddActorOrchestrator(migration, o => Name(AddMigration(o, setting, address)));
                break;
            default:
                services.AddActorOrchestrator("demo", o => Name(CounterJobs.AddTo(o, CounterJobs.Root)));
                break;
        }

        services.AddHealthChecks().AddActorOrchestrator();
        NodeAlerts.AddHealthCheck(services);

        void Name(OrchestratorOptions o)
        {
            (o.Advanced.Address, o.MemberId, o.Advanced.AskTimeout) = (address, setting.Name, Limits.NodeAnswer);
            NodeAlerts.Configure(o.Monitor, setting);
        }

        ChangeCaptureOptions Capture(ChangeCaptureOptions o)
        {
            o.References = references;
            return o.AddKafka();
        }
    }

    private static OrchestratorOptions AddMigration(OrchestratorOptions o, NodeSetting setting, string address)
    {
        if (setting.HasCounters)
        {
            CounterJobs.AddTo(o, DmKeys.Of(setting.Migration.Cluster).Root);
            DemoAccountActor.AddTo(o);
        }

        if (setting.IsMaster)
        {
            o.AddMigrationMaster(setting.Migration);
        }

        return !setting.IsWorker ? o : o.AddMigrationWorker(
            new MigrationWorkerOptions(setting.Name, Path.Combine(setting.Data, FolderName.OfOne(setting.Name)))
            {
                Address = address,
                Capacity = setting.Capacity,
            }.WithMySql(),
            setting.Migration);
    }

    private async Task ListenAsync(IOrchestrator orchestrator, HandOver handOver)
    {
        try
        {
            await foreach (OrchestratorEvent happened in orchestrator.EventsAsync(_over.Token))
            {
                handOver.Take(happened);
            }
        }
        catch (OperationCanceledException) when (_over.IsCancellationRequested)
        {
            // The host has ended.
        }
    }
}
