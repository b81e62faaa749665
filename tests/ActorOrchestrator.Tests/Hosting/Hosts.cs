using System.Net;
using System.Net.Sockets;
using Akka.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Hosting;

namespace ActorOrchestrator.Tests.Hosting;

/// <summary>What the tests of hosts share: an etcd that nobody reaches, and reactors that it never comes to.</summary>
internal static class Hosts
{
    /// <summary>Longer than anything here takes; a test that waits for it has failed.</summary>
    public static readonly TimeSpan Long = RealTime.Patience;

    public static KeyPrefix Prefix { get; } = KeyPrefix.Of("/bank/");

    /// <summary>An address that refuses connections: its port was free a moment ago.</summary>
    public static string Nowhere()
    {
        using var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        socket.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        return $"http://{socket.LocalEndPoint}";
    }

    // A stop that hangs must fail its test, and the host's own timeout would end it before Long is over.
    public static IHost Build(Action<IServiceCollection> configure) => new HostBuilder()
        .ConfigureHostOptions(host => host.ShutdownTimeout = Timeout.InfiniteTimeSpan)
        .ConfigureServices(configure).Build();

    /// <summary>Adds an actor system, and to it or beside it the orchestrator "bank".</summary>
    public static IServiceCollection AddBank(
        IServiceCollection services, bool isWithAkka, Action<OrchestratorOptions>? configure = null, string hocon = "")
    {
        services.AddAkka("app", akka =>
        {
            akka.AddHocon(hocon, HoconAddMode.Prepend);
            if (isWithAkka)
            {
                akka.WithOrchestrator<Teller>("bank", Prefix, Configure);
            }
        });
        return isWithAkka
            ? services.AddOrchestrators()
            : services.AddActorOrchestrator("bank", o => Configure(o.AddReactor<Teller>(Prefix)));

        void Configure(OrchestratorOptions options)
        {
            options.UseEtcd(Nowhere());
            configure?.Invoke(options);
        }
    }

    public static async Task<IReadOnlyDictionary<string, HealthReportEntry>> HealthAsync(this IHost host)
    {
        HealthReport report = await host.Services.GetRequiredService<HealthCheckService>().CheckHealthAsync()
            .WaitAsync(Long);
        return report.Entries;
    }
}

/// <summary>A reactor without work.</summary>
internal sealed class Teller : IReactor
{
    public TickResult Tick(Snapshot snapshot, TickContext context) => TickResult.Nothing;
}

/// <summary>Another one.</summary>
internal sealed class Clerk : IReactor
{
    public TickResult Tick(Snapshot snapshot, TickContext context) => TickResult.Nothing;
}
