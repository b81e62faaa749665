using ActorOrchestrator.EtcdServer.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace ActorOrchestrator.EtcdServer;

/// <summary>Adds an embedded server to a host.</summary>
public static class EmbeddedEtcdExtensions
{
    // By name, because this package does not reference that of the orchestrator.
    private const string Orchestrator = "ActorOrchestrator.IOrchestrator";

    /// <summary>
    /// Adds a server that starts with the host and stops after its other services. Add those that need it
    /// afterwards, so that they start after it; an orchestrator selects it with <c>o.UseEmbeddedEtcd()</c>.
    /// </summary>
    /// <remarks>
    /// <para>When the server cannot go on, because its disk failed, the host stops.</para>
    /// <para>The container has its <see cref="EtcdAddress"/> and its <see cref="EmbeddedEtcd"/> as soon as it has
    /// started.</para>
    /// </remarks>
    /// <param name="services">The container.</param>
    /// <param name="dataDir">Where its data is kept; null keeps it in memory.</param>
    /// <param name="configure">Changes its options.</param>
    public static IServiceCollection AddEmbeddedEtcd(
        this IServiceCollection services, string? dataDir = null, Action<EtcdServerOptions>? configure = null)
    {
        ArgumentNullException.ThrowIfNull(services);
        services.AddSingleton(provider =>
        {
            var options = new EtcdServerOptions
            {
                DataDir = dataDir,
                Time = provider.GetService<TimeProvider>(),
                Log = provider.GetRequiredService<ILogger<EmbeddedEtcd>>(),
                IsForOrchestrator = services.Any(service => service.ServiceType.FullName is Orchestrator),
            };
            configure?.Invoke(options);
            return new EmbeddedEtcdHost(options, provider.GetRequiredService<IHostApplicationLifetime>());
        });
        services.AddHostedService(provider => provider.GetRequiredService<EmbeddedEtcdHost>());
        services.AddSingleton(provider => provider.GetRequiredService<EmbeddedEtcdHost>().Server);
        return services.AddSingleton(provider => provider.GetRequiredService<EmbeddedEtcd>().Address
            ?? throw new InvalidOperationException(
                "The embedded etcd has no address: give it one in ListenClientUrls."));
    }
}
