using System.Net;
using System.Net.Sockets;
using ActorOrchestrator.ChangeCapture;
using ActorOrchestrator.Cli.Connecting;
using ActorOrchestrator.Cli.Nodes.Api;
using ActorOrchestrator.Cli.Nodes.Telemetry;
using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Workers;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Console;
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
        _listening = ListenAsync(app.Services.GetRequiredService<EventLog>());
    }

    /// <summary>Its name among the members.</summary>
    public string Name { get; }

    /// <summary>Where its API answers.</summary>
    public string Address { get; }

    /// <summary>Its orchestrator.</summary>
    public IOrchestrator Own { get; }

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
        // Others read the address in the member key, which is written before the server of the host is started. So the
        // port is taken here, and who calls too early waits instead of being refused.
        var socket = new Socket(setting.Listen.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
        socket.Bind(setting.Listen);
        socket.Listen();
        var bound = (IPEndPoint)socket.LocalEndPoint!;
        bool isEverywhere = bound.Address.Equals(IPAddress.Any) || bound.Address.Equals(IPAddress.IPv6Any);
        string name = setting.Name is "" ? $"{Environment.MachineName}-{Environment.ProcessId}" : setting.Name;
        string address = $"http://{(isEverywhere ? $"{Environment.MachineName}:{bound.Port}" : bound)}";

        WebApplicationBuilder builder = WebApplication.CreateSlimBuilder(
            new WebApplicationOptions { EnvironmentName = Environments.Production });
        builder.Configuration.Sources.Clear(); // What lies in the folder is for other programs.
        builder.WebHost.ConfigureKestrel(kestrel => kestrel.Listen(bound));
        builder.Services.Configure<SocketTransportOptions>(sockets => sockets.CreateBoundListenSocket = _ => socket);
        AddLogging(builder.Logging, setting.IsVerbose);
        NodeTelemetry.Add(builder, name, setting.Telemetry);
        AddServices(builder.Services, setting with { Name = name }, address, connect, time);
        WebApplication app = builder.Build();
        NodeApi.Map(app);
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

    private static void AddLogging(ILoggingBuilder logging, bool isVerbose)
    {
        logging.ClearProviders();
        logging.SetMinimumLevel(isVerbose ? LogLevel.Debug : LogLevel.Information);
        logging.AddFilter("Microsoft", LogLevel.Warning);
        logging.AddConsole(console => (console.FormatterName, console.LogToStandardErrorThreshold) =
            (LineFormatter.Key, LogLevel.Trace));
        logging.AddConsoleFormatter<LineFormatter, ConsoleFormatterOptions>();
    }

    private static void AddServices(
        IServiceCollection services, NodeSetting setting, string address, Func<ILogger, IEtcdClient> connect,
        TimeProvider time)
    {
        services.AddSingleton(time);
        services.AddSingleton(provider => connect(provider.GetRequiredService<ILogger<EtcdClient>>()));
        services.AddSingleton(new EventLog(setting.Name));
        services.AddSingleton(provider => new Callers(
            new ApiToken(provider.GetRequiredService<IEtcdClient>(), RootOf(setting)), setting.Listen.Address, time));
        services.AddSingleton<IHostLifetime, NoLifetime>();
        _ = setting.Feeds is { } feeds
            ? services.AddChangeCapture(feeds.Cluster, o => o.AddKafka().Configure(Name))
            : services.AddActorOrchestrator(setting.Work is NodeWork.Migration ? "migration" : "work", o =>
                Name(setting.Work is NodeWork.Migration ? AddMigration(o, setting, address) : AddJobs(o, setting)));
        services.AddHealthChecks().AddActorOrchestrator();

        void Name(OrchestratorOptions o) =>
            (o.Address, o.MemberId, o.AskTimeout) = (address, setting.Name, Limits.NodeAnswer);
    }

    private static KeyPrefix RootOf(NodeSetting setting) => setting.Feeds?.Root
        ?? (setting.Work is NodeWork.Migration ? DmKeys.Of(setting.Migration.Cluster).Root : WorkKeys.Prefix);

    private static OrchestratorOptions AddMigration(OrchestratorOptions o, NodeSetting setting, string address)
    {
        if (setting.IsMaster)
        {
            o.AddMigrationMaster(setting.Migration);
        }

        return !setting.IsWorker ? o : o.AddMigrationWorker(
            new MigrationWorkerOptions(setting.Name, Path.Combine(setting.Data, FolderName.OfOne(setting.Name)))
            {
                // A free port is another one after a restart: that would be another worker of the same name.
                Address = setting.Listen.Port == 0 ? "" : address,
                Capacity = setting.Capacity,
            }.WithMySql(),
            setting.Migration);
    }

    private static OrchestratorOptions AddJobs(OrchestratorOptions o, NodeSetting setting) => o
        .AddReactor<Assigner>(WorkKeys.Prefix)
        .AddReactor(
            nameof(Worker), WorkKeys.Prefix, () => new Worker(setting.Name), ReactorScope.Member,
            worker => worker.TickInterval = setting.Pace);

    private async Task ListenAsync(EventLog log)
    {
        try
        {
            await foreach (OrchestratorEvent happened in Own.EventsAsync(_over.Token))
            {
                log.Take(happened);
                HandOver.Take(happened);
            }
        }
        catch (OperationCanceledException) when (_over.IsCancellationRequested)
        {
            // The host has ended.
        }
    }

    /// <summary>Signals are the tool's: it drains first, and stops the host afterwards.</summary>
    private sealed class NoLifetime : IHostLifetime
    {
        public Task WaitForStartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

        public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
    }
}
