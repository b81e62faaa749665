using System.Collections.Concurrent;
using Akka.Actor;
using Akka.Cluster;
using Akka.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace ActorOrchestrator.Cluster.Tests.Support;

/// <summary>A host with an actor system named shop. It reaches etcd through a proxy of its own.</summary>
internal sealed class Node : IAsyncDisposable, ILoggerProvider, ILogger
{
    /// <summary>Akka.Cluster at five times its usual pace, and no waiting for a leave that cannot succeed.</summary>
    private const string Quick = """
        akka.cluster { gossip-interval = 200ms, leader-actions-interval = 200ms, periodic-tasks-initial-delay = 200ms }
        akka.remote.retry-gate-closed-for = 500ms
        akka.coordinated-shutdown.phases { cluster-leave.timeout = 3s, cluster-exiting.timeout = 3s }
        """;

    private readonly IHost _host;
    private readonly ConcurrentQueue<string> _log = [];
    private Task? _stopped;

    public Node(int etcdPort, Action<AkkaConfigurationBuilder> configure, TimeProvider? clock = null)
    {
        Line = new TcpProxy(etcdPort);
        HostApplicationBuilder builder = Host.CreateEmptyApplicationBuilder(new());
        builder.Logging.AddProvider(this);
        builder.Services.AddSingleton(clock ?? new JumpingClock()).AddHealthChecks();
        builder.Services.AddOrchestrators().AddAkka("shop", akka => configure(akka
            .ConfigureLoggers(loggers => loggers.ClearLoggers().AddLoggerFactory())
            .AddHocon(Quick, HoconAddMode.Prepend)
            .WithEtcd($"{Line.Endpoint with { Tls = true }}")));
        _host = builder.Build();
    }

    public TcpProxy Line { get; }

    public ActorSystem System => Get<ActorSystem>();

    public Akka.Cluster.Cluster Cluster => Akka.Cluster.Cluster.Get(System);

    public int Up => Cluster.State.Members.Count(member => member.Status is MemberStatus.Up);

    public string Log => string.Join('\n', _log);

    public T Get<T>()
        where T : notnull => _host.Services.GetRequiredService<T>();

    public Task StartAsync() => _host.StartAsync();

    public Task StopAsync() => _stopped ??= _host.StopAsync();

    public void CutFromEtcd()
    {
        Line.Refuse();
        Line.Cut();
    }

    public Task LoggedAsync(string text) =>
        RealTime.UntilAsync(() => Log.Contains(text, StringComparison.Ordinal), () => Log);

    public async Task<HealthReportEntry> HealthAsync(string check) =>
        (await Get<HealthCheckService>().CheckHealthAsync(one => one.Name.Equals(check, StringComparison.Ordinal)))
        .Entries[check];

    public async ValueTask DisposeAsync()
    {
        Line.Accept();
        await StopAsync();
        _host.Dispose();
        await Line.DisposeAsync();
    }

    ILogger ILoggerProvider.CreateLogger(string categoryName) => this;

    IDisposable? ILogger.BeginScope<TState>(TState state) => null;

    bool ILogger.IsEnabled(LogLevel logLevel) => logLevel >= LogLevel.Information;

    void ILogger.Log<TState>(
        LogLevel logLevel, EventId eventId, TState state, Exception? exception,
        Func<TState, Exception?, string> formatter) =>
        _log.Enqueue($"{formatter(state, exception)} {exception?.Message}");

    void IDisposable.Dispose()
    {
    }
}
