using ActorOrchestrator.EtcdServer.Hosting;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Diagnostics.HealthChecks;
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
    /// <param name="dataDir">Where its data is kept. Null keeps it in memory, but only in Development: anywhere else
    /// the host stops with AO-SRV-7001. A test calls <see cref="AddInMemoryEtcd"/>.</param>
    /// <param name="configure">Changes its options.</param>
    public static IServiceCollection AddEmbeddedEtcd(
        this IServiceCollection services, string? dataDir = null, Action<EtcdServerOptions>? configure = null) =>
        Add(services, dataDir, (provider, options) =>
        {
            configure?.Invoke(options);
            bool mayCreate = options.DataDir is not null || IsDevelopment(provider);
            return Private(provider, options, mayCreate);
        });

    /// <summary>Adds a server as <see cref="AddEmbeddedEtcd"/> does, whose data is lost when the host stops. It starts
    /// in every environment.</summary>
    /// <param name="services">The container.</param>
    /// <param name="configure">Changes its options.</param>
    public static IServiceCollection AddInMemoryEtcd(
        this IServiceCollection services, Action<EtcdServerOptions>? configure = null) =>
        Add(services, dataDir: null, (provider, options) =>
        {
            configure?.Invoke(options);
            return Private(provider, options, mayCreate: true);
        });

    /// <summary>
    /// Lets the host's configuration choose between an external etcd, a store that several replicas carry, and a
    /// private embedded store. An orchestrator follows that choice with <c>o.UseConfiguredEtcd()</c>.
    /// </summary>
    /// <remarks>
    /// <para>The section <c>EmbeddedEtcd</c> holds the <see cref="EtcdServerOptions"/>. If its <c>InitialCluster</c>
    /// lists several members, this process runs the one that has its <c>Name</c>, which is the machine's by default.
    /// Any other process is their client. Otherwise it starts a private server, unless <c>ConnectionStrings:etcd</c> is
    /// set.</para>
    /// <para>Several members need <c>https</c> URLs, and the cluster secret in the file that the setting
    /// <c>AO_SECRET_KEY_FILE</c> names. Otherwise the host stops with AO-SRV-7209.</para>
    /// <para>An unknown or invalid setting stops the host with AO-SRV-7001. If the default folder or <c>DataDir</c> has
    /// an orchestrator's data that the chosen store lacks, the host stops with AO-SRV-7018.</para>
    /// <para>The health check <c>embedded-etcd</c>, with the tag <c>ready</c>, fails while this process runs a member
    /// that does not take part in its cluster.</para>
    /// </remarks>
    /// <param name="services">The container.</param>
    /// <param name="defaultDataDir">The folder if <c>EmbeddedEtcd:DataDir</c> is not set. Only in Development is an
    /// empty private store created there. Anywhere else, or with null, a host without any of these settings refuses to
    /// start, unless the folder has a store already.</param>
    /// <param name="configure">Changes the options after they were read.</param>
    public static IServiceCollection AddConfiguredEtcd(
        this IServiceCollection services, string? defaultDataDir, Action<EtcdServerOptions>? configure = null) =>
        Add(services, defaultDataDir, (provider, options) =>
        {
            IConfiguration configuration = provider.GetRequiredService<IConfiguration>();
            IConfigurationSection section = configuration.GetSection(StorePlan.Section);
            SectionBinder.Bind(section, options);
            configure?.Invoke(options);
            bool hasConnectionString = HasConnectionString(provider);
            if (!hasConnectionString)
            {
                MisspelledSettings.ThrowIfAny(configuration);
            }

            var plan = StorePlan.Of(options, hasConnectionString, Environment.MachineName);
            bool namesFolder = section[nameof(options.DataDir)] is not null
                || !string.Equals(options.DataDir, defaultDataDir, StringComparison.Ordinal);
            return new StoreGuard(options, plan)
            {
                MayCreate = namesFolder || IsDevelopment(provider),
                HasConnectionString = hasConnectionString,
                DefaultDataDir = defaultDataDir,
            };
        }).Configure<HealthCheckServiceOptions>(health => health.Registrations.Add(MemberHealthCheck.Registration));

    private static StoreGuard Private(IServiceProvider provider, EtcdServerOptions options, bool mayCreate) =>
        new(options, new StorePlan()) { MayCreate = mayCreate, HasConnectionString = HasConnectionString(provider) };

    private static bool IsDevelopment(IServiceProvider provider) =>
        provider.GetService<IHostEnvironment>()?.IsDevelopment() is true;

    private static bool HasConnectionString(IServiceProvider provider) =>
        provider.GetService<IConfiguration>() is { } configuration
        && EmbeddedAccess.ConnectionSettings.Any(setting => configuration[setting] is not null);

    private static IServiceCollection Add(
        IServiceCollection services, string? dataDir, Func<IServiceProvider, EtcdServerOptions, StoreGuard> configure)
    {
        ArgumentNullException.ThrowIfNull(services);
        var formerStores = new FormerStores();
        services.AddSingleton(formerStores);
        services.TryAddSingleton(provider => ClusterSecret.Find(
            provider.GetService<IConfiguration>()?[ClusterSecret.Setting],
            provider.GetRequiredService<ILogger<EmbeddedEtcd>>()));
        services.AddSingleton(provider =>
        {
            var options = new EtcdServerOptions
            {
                DataDir = dataDir,
                Time = provider.GetService<TimeProvider>(),
                Log = provider.GetRequiredService<ILogger<EmbeddedEtcd>>(),
                Secret = provider.GetRequiredService<ClusterSecret>(),
                IsForOrchestrator = services.Any(service => service.ServiceType.FullName is Orchestrator),
            };
            StoreGuard guard = configure(provider, options);
            return new EmbeddedEtcdHost(
                options, guard, formerStores, provider.GetRequiredService<IHostApplicationLifetime>());
        });
        services.AddHostedService(provider => provider.GetRequiredService<EmbeddedEtcdHost>());
        services.AddSingleton(provider => provider.GetRequiredService<EmbeddedEtcdHost>().Server);
        services.AddSingleton(provider => provider.GetRequiredService<EmbeddedEtcdHost>().Access);
        services.AddSingleton(provider => provider.GetRequiredService<EmbeddedEtcdHost>().Secrets);
        return services.AddSingleton(provider => provider.GetRequiredService<EmbeddedEtcd>().Address
            ?? throw new InvalidOperationException(
                "The embedded etcd has no address: give it one in ListenClientUrls."));
    }
}
