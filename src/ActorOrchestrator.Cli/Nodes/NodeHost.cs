using System.Net.Sockets;
using ActorOrchestrator.ChangeCapture;
using ActorOrchestrator.Cli.Nodes.Api;
using ActorOrchestrator.Cli.Nodes.Telemetry;
using ActorOrchestrator.Dashboard;
using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Workers;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using WorkAssignment;

namespace ActorOrchestrator.Cli.Nodes;

/// <summary>One member: a control plane in a .NET host, with an HTTP API.</summary>
internal sealed class NodeHost : IAsyncDisposable
{
    private readonly WebApplication _app;
    private readonly CancellationTokenSource _over = new();
    private readonly Task _listening;

    private NodeHost(WebApplication app, string name, string address)
    {
        _app = app;
        Name = name;
        Address = address;
        Own = app.Services.GetRequiredService<IOrchestrator>();
        _listening = ListenAsync();
    }

    /// <summary>Its name among the members.</summary>
    public string Name { get; }

    /// <summary>Where its API answers.</summary>
    public string Address { get; }

    /// <summary>Its orchestrator.</summary>
    public IOrchestrator Own { get; }

    /// <summary>Its container.</summary>
    public IServiceProvider Services => _app.Services;

    /// <summary>Whether its work is handed over when it ends.</summary>
    public HandOver HandOver { get; } = new();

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
            setting.Listen, setting.RequiresToken, RootOf(setting),
            setting.IsVerbose ? LogLevel.Debug : LogLevel.Information, setting.LogsJson, time);
        string address = setting.Advertise ?? bound;
        NodeTelemetry.Add(builder, name, setting.Telemetry);
        AddServices(builder.Services, setting with { Name = name }, address, connect);
        WebApplication app = builder.Build();
        NodeApi.Map(app);
        HealthRoutes.Map(app);
        app.MapPrometheusScrapingEndpoint();

        var node = new NodeHost(app, name, address);
        await app.StartAsync(stop);
        return node;
    }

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
        services.AddSingleton(provider => connect(provider.GetRequiredService<ILogger<EtcdClient>>()));
        services.AddActorOrchestratorDashboard(o =>
        {
            (o.IsMemberOnly, o.ObeysPrograms, o.AllowCommands) = (!setting.HasDashboard, true, setting.AllowsCommands);
            o.ShowsTasksAndFeeds = setting.HasDashboard;
        });
        switch (setting)
        {
            case { Feeds: { } feeds }:
                services.AddChangeCapture(feeds.Cluster, o => o.AddKafka().Configure(Name));
                break;
            case { Work: NodeWork.Migration }:
                services.AddActorOrchestrator("migration", o => Name(AddMigration(o, setting, address)));
                break;
            case { Work: NodeWork.Counters }:
                services.AddActorOrchestrator("demo", o => Name(CounterJobs.AddTo(o)));
                break;
            default:
                services.AddActorOrchestrator("work", o => Name(AddJobs(o, setting)));
                break;
        }

        services.AddHealthChecks().AddActorOrchestrator();

        void Name(OrchestratorOptions o) =>
            (o.Address, o.MemberId, o.AskTimeout) = (address, setting.Name, Limits.NodeAnswer);
    }

    private static KeyPrefix RootOf(NodeSetting setting) => setting switch
    {
        { Feeds: { } feeds } => feeds.Root,
        { Work: NodeWork.Migration } => DmKeys.Of(setting.Migration.Cluster).Root,
        { Work: NodeWork.Counters } => CounterJobs.Root,
        _ => WorkKeys.Prefix,
    };

    private static OrchestratorOptions AddMigration(OrchestratorOptions o, NodeSetting setting, string address)
    {
        if (setting.IsMaster)
        {
            o.AddMigrationMaster(setting.Migration);
        }

        return !setting.IsWorker ? o : o.AddMigrationWorker(
            new MigrationWorkerOptions(setting.Name, Path.Combine(setting.Data, FolderName.OfOne(setting.Name)))
            {
                // A free port is another one after each restart, which a leader of 0.2.0 would refuse.
                Address = setting is { Listen.Port: 0, Advertise: null } ? "" : address,
                Capacity = setting.Capacity,
            }.WithMySql(),
            setting.Migration);
    }

    private static OrchestratorOptions AddJobs(OrchestratorOptions o, NodeSetting setting) => o
        .AddReactor<Assigner>(WorkKeys.Prefix)
        .AddReactor(
            nameof(Worker), WorkKeys.Prefix, () => new Worker(setting.Name), ReactorScope.Member,
            worker => worker.TickInterval = setting.Pace);

    private async Task ListenAsync()
    {
        try
        {
            await foreach (OrchestratorEvent happened in Own.EventsAsync(_over.Token))
            {
                HandOver.Take(happened);
            }
        }
        catch (OperationCanceledException) when (_over.IsCancellationRequested)
        {
            // The host has ended.
        }
    }
}
