using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace ActorOrchestrator;

/// <summary>Adds elections to a host whose programs need a leader and nothing else.</summary>
public static class LeaderElectionExtensions
{
    /// <summary>
    /// Adds an election: of all processes that add it with the same etcd and name, one leads. Its
    /// <see cref="ILeadership"/> is registered in the container, also keyed by name, and a <see cref="LeaderService"/>
    /// runs on the leader.
    /// </summary>
    /// <remarks>It is an orchestrator whose reactor does nothing, so everything that holds for
    /// <see cref="ActorOrchestratorExtensions.AddActorOrchestrator"/> holds for it: options, health checks, metrics.
    /// </remarks>
    /// <param name="services">The container.</param>
    /// <param name="name">Letters, digits and hyphens. Its keys are below <c>/{name}/</c>, unless
    /// <see cref="AdvancedOrchestratorOptions.Root"/> is set.</param>
    /// <param name="configure">Chooses etcd.</param>
    /// <example><code>
    /// services.AddLeaderElection("billing", o => o.UseEtcd("http://127.0.0.1:2379"));
    /// </code></example>
    public static IServiceCollection AddLeaderElection(
        this IServiceCollection services, string name, Action<OrchestratorOptions> configure)
    {
        ArgumentNullException.ThrowIfNull(configure);
        services.AddActorOrchestrator(name, options =>
        {
            configure(options);
            options.Advanced.Root ??= KeyPrefix.Of($"/{name}/");
            options.AddReactor("leader", options.Advanced.Root, static () => new Standing(), configure: reactor =>
                reactor.Advanced.IdleTickInterval = Timeout.InfiniteTimeSpan);
        });
        services.AddKeyedSingleton(
            name, static (provider, key) => provider.GetRequiredKeyedService<IOrchestrator>(key).Leadership);
        services.TryAddSingleton(static provider => provider.GetRequiredService<IOrchestrator>().Leadership);
        return services;
    }

    /// <summary>Stands in the election by being there.</summary>
    private sealed class Standing : IReactor
    {
        public TickResult Tick(Snapshot snapshot, TickContext context) => TickResult.Nothing;
    }
}
