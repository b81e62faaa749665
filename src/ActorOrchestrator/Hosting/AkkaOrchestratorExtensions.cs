using ActorOrchestrator.Configuration;
using ActorOrchestrator.Hosting;
using Akka.Actor;
using Akka.Hosting;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Hosting;

namespace ActorOrchestrator;

/// <summary>Adds orchestrators to an actor system of Akka.Hosting.</summary>
public static class AkkaOrchestratorExtensions
{
    /// <summary>Starts an orchestrator with the actor system. Its actor is an
    /// <see cref="IRequiredActor{TActor}"/> of <see cref="Orchestrator{TReactor}"/>.</summary>
    /// <remarks>
    /// <para>
    /// Reactors and the etcd client come from the container, options that code has not set from the places that
    /// <see cref="ActorOrchestratorExtensions.AddActorOrchestrator"/> names. All errors in them are reported together,
    /// when the actor system starts.
    /// </para>
    /// <para>
    /// The checks <c>actororchestrator-{name}-live</c> and <c>actororchestrator-{name}-ready</c> are among those of
    /// <c>AddHealthChecks</c>. <see cref="AddOrchestrators"/> makes the orchestrator an <see cref="IOrchestrator"/> of
    /// the container.
    /// </para>
    /// </remarks>
    /// <typeparam name="TReactor">The reactor that runs while this process leads; <paramref name="configure"/> can add
    /// more.</typeparam>
    /// <param name="builder">The builder of the actor system.</param>
    /// <param name="name">Letters, digits and hyphens; unique in the actor system.</param>
    /// <param name="prefix">The prefix that the reactor watches and writes under.</param>
    /// <param name="configure">
    /// Chooses etcd, unless the actor system (through <c>WithEtcd</c>) or the container already provides it.
    /// </param>
    /// <param name="reactor">Configures the reactor's options.</param>
    /// <example><code>
    /// services.AddAkka("app", akka => akka.WithOrchestrator&lt;Restocker&gt;(
    ///     "shop", KeyPrefix.Of("/shop/"), o => o.UseEtcd("http://127.0.0.1:2379")));
    /// </code></example>
    public static AkkaConfigurationBuilder WithOrchestrator<TReactor>(
        this AkkaConfigurationBuilder builder,
        string name,
        KeyPrefix prefix,
        Action<OrchestratorOptions> configure,
        Action<ReactorOptions>? reactor = null)
        where TReactor : class, IReactor
    {
        ArgumentNullException.ThrowIfNull(builder);
        ArgumentNullException.ThrowIfNull(prefix);
        ArgumentNullException.ThrowIfNull(configure);
        return Start(builder, name, Configure, (registry, actor) => registry.Register<Orchestrator<TReactor>>(actor));

        void Configure(OrchestratorOptions options)
        {
            configure(options);

            // The first one's prefix is the root, and views apply to what comes after them.
            options.AddReactor<TReactor>(prefix, ReactorScope.Owner, reactor);
            options.Reactors.Insert(0, options.Reactors[^1]);
            options.Reactors.RemoveAt(options.Reactors.Count - 1);
        }
    }

    /// <summary>Starts an orchestrator with the actor system, for jobs, singletons or any reactors.</summary>
    /// <remarks>It has the health checks and the sources of options that the other overloads name.
    /// <see cref="AddOrchestrators"/> puts it and its <see cref="IJobs{TValue}"/> into the container.</remarks>
    /// <param name="builder">The builder of the actor system.</param>
    /// <param name="name">Letters, digits and hyphens; unique in the actor system.</param>
    /// <param name="configure">Chooses etcd, and adds what runs.</param>
    /// <example><code>
    /// services.AddOrchestrators().AddAkka("app", akka => akka.WithOrchestrator("app", o => o
    ///     .UseEtcd("http://127.0.0.1:2379").AddJobs&lt;TenantActor, Tenant, Position&gt;("tenants")));
    /// </code></example>
    public static AkkaConfigurationBuilder WithOrchestrator(
        this AkkaConfigurationBuilder builder, string name, Action<OrchestratorOptions> configure)
    {
        ArgumentNullException.ThrowIfNull(builder);
        ArgumentNullException.ThrowIfNull(configure);
        return Start(builder, name, configure, register: null);
    }

    /// <summary>Starts an orchestrator on the etcd of <c>WithEtcd</c>, or else on the container's client.</summary>
    /// <inheritdoc cref="WithOrchestrator{TReactor}(AkkaConfigurationBuilder, string, KeyPrefix,
    /// Action{OrchestratorOptions}, Action{ReactorOptions})" path="/remarks|/typeparam"/>
    public static AkkaConfigurationBuilder WithOrchestrator<TReactor>(
        this AkkaConfigurationBuilder builder, string name, KeyPrefix prefix)
        where TReactor : class, IReactor => builder.WithOrchestrator<TReactor>(name, prefix, _ => { });

    /// <summary>Makes the orchestrators that the actor system starts by <c>WithOrchestrator</c> available as
    /// <see cref="IOrchestrator"/>: without a name if there is one, else by its name. It adds their
    /// <see cref="IJobs{TValue}"/>, too.</summary>
    /// <remarks>
    /// It can be injected at any time. Used before the actor system has started, it throws an
    /// <see cref="InvalidOperationException"/> that says so.
    /// </remarks>
    /// <param name="services">The container, to which <c>AddAkka</c> adds the actor system.</param>
    public static IServiceCollection AddOrchestrators(this IServiceCollection services)
    {
        ArgumentNullException.ThrowIfNull(services);
        var directory = OrchestratorDirectory.Of(services);
        services.TryAddKeyedSingleton<IOrchestrator>(
            KeyedService.AnyKey, (_, name) => new OrchestratorOfSystem(name as string, directory));

        // The one of AddActorOrchestrator may not be the only one.
        return services.Replace(ServiceDescriptor.Singleton<IOrchestrator>(new OrchestratorOfSystem(null, directory)));
    }

    private static AkkaConfigurationBuilder Start(
        AkkaConfigurationBuilder builder, string name, Action<OrchestratorOptions> configure,
        Action<IActorRegistry, IActorRef>? register)
    {
        OrchestratorDirectory.CheckName(name);
        AkkaOrchestratorNames.Add(builder, name);
        Orchestrator? started = null;
        foreach ((string title, string[] tags, IHealthCheck check) in OrchestratorHealthCheck.Of(name, () => started))
        {
            builder.WithHealthCheck(
                title, (_, _, cancel) => check.CheckHealthAsync(new HealthCheckContext(), cancel), tags: tags);
        }

        return builder.AddHocon(ActorOrchestratorExtensions.AnySystem, HoconAddMode.Append)
            .StartActors(async (system, registry, resolver) =>
            {
                var options = new OrchestratorOptions();
                configure(options);
                if (options.Etcd is null && system.Settings.Setup.Get<SharedEtcd>() is { HasValue: true } shared)
                {
                    options.UseEtcd(shared.Value.ClientOf(system));
                }

                IServiceProvider services = resolver.GetService<IServiceProvider>();
                OptionLayers.Apply(
                    name, options, Environment.GetEnvironmentVariables(), services.GetService<IConfiguration>(),
                    system.Settings.Config);
                var orchestrator = new Orchestrator(name, options, services);
                _ = DisposeAfterAsync(system, orchestrator);
                await CheckAsync(orchestrator, system, services).ConfigureAwait(false);
                await orchestrator.CheckKindsAsync(system).ConfigureAwait(false);
                orchestrator.Start(system);
                register?.Invoke(registry, orchestrator.Ref);
                started = orchestrator;
            })
            .AddStartup((_, _) => started!.MakeReactors());
    }

    private static Task CheckAsync(Orchestrator orchestrator, ActorSystem system, IServiceProvider services)
    {
        ImmutableArray<string> ofContainer = services.GetService<OrchestratorDirectory>()?.Names ?? [];
        UnknownSections.ThrowIfAny(
            services.GetService<IConfiguration>(), [.. ofContainer, .. AkkaOrchestratorNames.Of(system)]);
        return orchestrator.CheckStoreAsync(
            services.GetService<IHostApplicationLifetime>()?.ApplicationStopping ?? CancellationToken.None);
    }

    // No container has made it, so none disposes of it.
    private static async Task DisposeAfterAsync(ActorSystem system, Orchestrator orchestrator)
    {
        await system.WhenTerminated.ConfigureAwait(false);
        await orchestrator.DisposeAsync().ConfigureAwait(false);
    }
}

/// <summary>The key of an orchestrator in Akka's registry. It is never instantiated.</summary>
/// <typeparam name="TReactor">The reactor that it was started with.</typeparam>
public sealed class Orchestrator<TReactor>
    where TReactor : class, IReactor
{
    private Orchestrator()
    {
    }
}
