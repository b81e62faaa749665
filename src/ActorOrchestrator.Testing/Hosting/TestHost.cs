using System.Diagnostics.CodeAnalysis;
using ActorOrchestrator.Context.Telemetry;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Leasing;
using ActorOrchestrator.Hosting;
using ActorOrchestrator.Testing.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace ActorOrchestrator.Testing;

/// <summary>One run of one of the <see cref="TestHosts"/>: it stands for a process.</summary>
[SuppressMessage("Design", "CA1001", Justification = "TestHosts ends it.")]
public sealed class TestHost
{
    // This package does not reference the embedded server, which needs ASP.NET Core.
    private const string EmbeddedEtcdService = "ActorOrchestrator.EtcdServer.Hosting.EmbeddedEtcdHost";

    private readonly EtcdClient _client;
    private readonly TimeProvider _time;
    private readonly HostLog _log = new();
    private ImmutableList<HostedOrchestrator> _orchestrators = [];
    private IHost? _host;
    private volatile bool _hasStarted;
    private volatile bool _isOver;

    internal TestHost(string name, IEtcdTransport etcd, TimeProvider time)
    {
        (Name, _time) = (name, time);
        Link = new HostLink(etcd);
        _client = MemoryEtcd.ClientOf(Link);
    }

    /// <summary>Its member id.</summary>
    public string Name { get; }

    /// <summary>The host itself, for extensions such as ASP.NET Core's <c>GetTestClient</c>.</summary>
    /// <exception cref="InvalidOperationException">It was stopped or killed.</exception>
    public IHost Host => IsRunning ? _host! : throw new InvalidOperationException($"The host {Name} does not run.");

    /// <summary>Its container.</summary>
    /// <inheritdoc cref="Host" path="/exception"/>
    public IServiceProvider Services => Host.Services;

    /// <summary>Whether it has started, and was neither stopped nor killed.</summary>
    public bool IsRunning => _hasStarted && !_isOver;

    internal HostLink Link { get; }

    internal ImmutableList<HostedOrchestrator> Orchestrators => _orchestrators;

    /// <summary>Its name.</summary>
    public override string ToString() => Name;

    internal string Describe() => (IsRunning, Link.IsCut) switch
    {
        (false, _) => $"{Name} does not run",
        (_, true) => $"{Name} is cut off: {string.Join("; ", _orchestrators)}",
        _ => $"{Name} runs: {string.Join("; ", _orchestrators)}",
    } + _log;

    internal async Task StartAsync(Func<Action<IServiceCollection>, IServiceProvider> build)
    {
        // A WebApplicationFactory blocks until the application has started, for which that needs the thread pool.
        IServiceProvider services = await Task.Factory.StartNew(
            () => build(Prepare), CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default)
            .ConfigureAwait(false);
        _host = services.GetRequiredService<IHost>();
        if (services.GetService<Orchestrator.TestHook>() is null)
        {
            throw new InvalidOperationException(
                "The host was built without the action that TestHosts has passed. Call prepare(builder.Services) "
                + "before Build, or web.ConfigureServices(prepare).");
        }

        if (!services.GetRequiredService<IHostApplicationLifetime>().ApplicationStarted.IsCancellationRequested)
        {
            await _host.StartAsync().ConfigureAwait(false);
        }

        if (_orchestrators.IsEmpty)
        {
            throw new InvalidOperationException(
                $"The host {Name} has no orchestrator. Call services.AddActorOrchestrator(\"app\", o => …).");
        }

        _hasStarted = true;
    }

    /// <summary>Cuts the link, and ends the sessions here, as their local deadline would.</summary>
    /// <returns>The leases, which etcd still has.</returns>
    internal long[] EndSessions()
    {
        long[] leases = Link.Cut();
        Array.ForEach(leases, ((LeaseClient)_client.Lease).Gone);
        return leases;
    }

    internal async Task StopAsync()
    {
        _isOver = true;
        try
        {
            await (_host?.StopAsync() ?? Task.CompletedTask).ConfigureAwait(false);
        }
        finally
        {
            if (_host is IAsyncDisposable host)
            {
                await host.DisposeAsync().ConfigureAwait(false);
            }

            await _client.DisposeAsync().ConfigureAwait(false);
            _orchestrators.ForEach(orchestrator => orchestrator.Dispose());
        }
    }

    private void Prepare(IServiceCollection services)
    {
        // Each host would start a server that nobody uses, and all of them in the same folder.
        foreach (ServiceDescriptor embedded in services.Where(IsEmbeddedEtcd).ToList())
        {
            services.Remove(embedded);
        }

        if (services.Any(service => service.ServiceType == typeof(IEtcdClient)))
        {
            services.AddSingleton<IEtcdClient>(_client);
        }

        // A clock that the test has registered stays.
        ServiceDescriptor? clock =
            services.LastOrDefault(service => service.ServiceType == typeof(TimeProvider) && !service.IsKeyedService);
        if (clock is null || ReferenceEquals(clock.ImplementationInstance, MemoryEtcd.Clock))
        {
            services.AddSingleton(_time);
        }

        services.AddSingleton<IHostLifetime, TestLifetime>()
            .AddSingleton<ILoggerProvider>(_log).AddSingleton<Orchestrator.TestHook>(Adopt);

        static bool IsEmbeddedEtcd(ServiceDescriptor service) => service.ServiceType == typeof(IHostedService)
            && service.ImplementationFactory?.Method.ReturnType.FullName is EmbeddedEtcdService;
    }

    private void Adopt(Orchestrator orchestrator, OrchestratorOptions options, Instruments instruments)
    {
        options.UseEtcd(_client).MemberId = Name;

        // These spare a real etcd, or wait for a process that may still act. Here they would only stall the test.
        options.Advanced.RestartInterval = TimeSpan.FromMilliseconds(10);
        options.Advanced.CampaignRate = 100;
        options.Advanced.TakeoverDelay = TimeSpan.Zero;
        options.FindsCrashingJobs = false;

        // A test opens no port, and must be able to cut a host off. Calls between hosts are stored.
        options.CallTransport = null;

        // The exit code of the process belongs to the tests.
        options.Advanced.StopHostOnFailure = false;
        orchestrator.SharesProcess = true;
        var hosted = new HostedOrchestrator(orchestrator, instruments);
        ImmutableInterlocked.Update(ref _orchestrators, all => all.Add(hosted));
    }
}
