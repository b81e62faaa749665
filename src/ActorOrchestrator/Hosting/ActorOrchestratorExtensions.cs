using ActorOrchestrator.Activations.Actors;
using ActorOrchestrator.Configuration;
using ActorOrchestrator.Hosting;
using ActorOrchestrator.Reactors.Reactor;
using ActorOrchestrator.Runtime;
using Akka.Actor;
using Akka.Configuration;
using Akka.Hosting;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Options;

namespace ActorOrchestrator;

/// <summary>Adds orchestrators to a host.</summary>
public static class ActorOrchestratorExtensions
{
    /// <summary>Adds an orchestrator. It starts with the host and hands its work over when the host stops.</summary>
    /// <remarks>
    /// <para>Uses the actor system of the application if that was added before; else it adds one.</para>
    /// <para>
    /// Options that code has not set come from the environment, the section <c>ActorOrchestrator:{name}</c> of the
    /// host's configuration, and the HOCON of the actor system. All errors in them are reported together, when the host
    /// starts.
    /// </para>
    /// <para>
    /// When the host stops, the web server and the services that were added later stop first, and can still use the
    /// orchestrator; see <see cref="AdvancedOrchestratorOptions.DrainDelay"/>. A drain that is cut off sets
    /// <see cref="Environment.ExitCode"/> to 6.
    /// </para>
    /// </remarks>
    /// <param name="services">The container.</param>
    /// <param name="name">
    /// Letters, digits and hyphens. Several orchestrators can live in one process; then <see cref="IOrchestrator"/> is
    /// resolved by name.
    /// </param>
    /// <param name="configure">Chooses etcd and adds reactors.</param>
    /// <example><code>
    /// services.AddActorOrchestrator("shop", o => o
    ///     .UseEtcd("http://127.0.0.1:2379")
    ///     .AddReactor&lt;Restocker&gt;(KeyPrefix.Of("/shop/")));
    /// </code></example>
    public static IServiceCollection AddActorOrchestrator(
        this IServiceCollection services, string name, Action<OrchestratorOptions> configure)
    {
        ArgumentNullException.ThrowIfNull(services);
        ArgumentNullException.ThrowIfNull(configure);
        var directory = OrchestratorDirectory.Of(services);
        directory.Add(name);
        if (!services.Any(service => service.ServiceType == typeof(ActorSystem)))
        {
            services.AddAkka(name, akka => akka
                .ConfigureLoggers(loggers => loggers.ClearLoggers().AddLoggerFactory())
                .AddHocon(OwnSystem, HoconAddMode.Append));
        }
        else
        {
            AddDefaultsToAkka(services);
        }

        services.TryAddEnumerable(
            ServiceDescriptor.Singleton<IValidateOptions<OrchestratorOptions>, OrchestratorOptionsValidator>());
        services.AddOptions<OrchestratorOptions>(name)
            .Configure(configure)
            .PostConfigure<IServiceProvider>((options, provider) => OptionLayers.Apply(
                name, options, Environment.GetEnvironmentVariables(), provider.GetService<IConfiguration>(),
                HoconOf(provider)))
            .ValidateOnStart();
        services.AddKeyedSingleton<IOrchestrator>(name, (provider, _) => new Orchestrator(
            name, () => provider.GetRequiredService<IOptionsMonitor<OrchestratorOptions>>().Get(name), provider));
        services.TryAddSingleton(provider => provider.GetRequiredKeyedService<IOrchestrator>(directory.Single()));
        return services.AddHostedService<OrchestratorHost>();
    }

    /// <summary>The defaults for each actor system that has orchestrators.</summary>
    internal static Config AnySystem =>
        DrainPhase.Defaults.WithFallback(ReactorDispatcher.Config).WithFallback(GuestSystem.Config);

    /// <summary>The HOCON of an actor system that is there for orchestrators alone.</summary>
    internal static Config OwnSystem => AnySystem.WithFallback(TicklessScheduler.Hocon);

    // AddAkka registers a factory that runs the application's configuration; the defaults go below that.
    private static void AddDefaultsToAkka(IServiceCollection services)
    {
        if (services.LastOrDefault(service => service.ServiceType == typeof(AkkaConfigurationBuilder))
            is { IsKeyedService: false, ImplementationFactory: { } configure } akka)
        {
            services[services.IndexOf(akka)] = ServiceDescriptor.Singleton(provider =>
                ((AkkaConfigurationBuilder)configure(provider)).AddHocon(AnySystem, HoconAddMode.Append));
        }
    }

    // Options are checked before there is an actor system, unless the application has made one itself.
    private static Config? HoconOf(IServiceProvider provider) =>
        provider.GetService<AkkaConfigurationBuilder>() is { } akka
            ? akka.Configuration.GetOrElse(Config.Empty)
            : provider.GetService<ActorSystem>()?.Settings.Config;
}
