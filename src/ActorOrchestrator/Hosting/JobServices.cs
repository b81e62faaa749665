using ActorOrchestrator.Entities;
using ActorOrchestrator.Jobs;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace ActorOrchestrator.Hosting;

/// <summary>Puts <see cref="IJobs{TValue}"/> and <see cref="ScheduleClient"/> into the container. The kinds are known
/// only once the options are made, so they are there for every type and key, and say at their first use if nothing
/// fits.</summary>
internal static class JobServices
{
    public static void AddTo(IServiceCollection services)
    {
        services.TryAddSingleton(typeof(IJobs<>), typeof(OnlyKind<>));
        services.TryAddKeyedSingleton(typeof(IJobs<>), KeyedService.AnyKey, typeof(NamedKind<>));
        services.TryAddSingleton(typeof(IEntities<>), typeof(OnlyEntities<>));
        services.TryAddKeyedSingleton(typeof(IEntities<>), KeyedService.AnyKey, typeof(NamedEntities<>));
        services.TryAddKeyedSingleton(KeyedService.AnyKey, (provider, kind) =>
            EntityKind.ClientOf(provider.GetRequiredService<OrchestratorDirectory>().Senders(), $"{kind}"));
        services.TryAddSingleton(provider => SchedulesOf(provider, orchestrator: null));
        services.TryAddKeyedSingleton(KeyedService.AnyKey, (provider, name) => SchedulesOf(provider, $"{name}"));
    }

    private static ScheduleClient SchedulesOf(IServiceProvider services, string? orchestrator)
    {
        OrchestratorDirectory directory = services.GetRequiredService<OrchestratorDirectory>();
        return new ScheduleClient(() => directory.Names is [var first, _, ..] && orchestrator is null
            ? throw new InvalidOperationException(
                $"There are several orchestrators: {ListText.Of(directory.Names)}. Name one: "
                + $"[FromKeyedServices(\"{first}\")] ScheduleClient schedules.")
            : directory.Require(orchestrator).Setting);
    }

    internal sealed class OnlyKind<TValue>(OrchestratorDirectory directory)
        : JobsOfKind<TValue>(directory.Senders, null);

    internal sealed class NamedKind<TValue>(OrchestratorDirectory directory, [ServiceKey] object kind)
        : JobsOfKind<TValue>(directory.Senders, $"{kind}");

    internal sealed class OnlyEntities<TState>(OrchestratorDirectory directory)
        : EntityClient<TState>(directory.Senders, null);

    internal sealed class NamedEntities<TState>(OrchestratorDirectory directory, [ServiceKey] object kind)
        : EntityClient<TState>(directory.Senders, $"{kind}");
}
