using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace ActorOrchestrator.Hosting;

/// <summary>Puts <see cref="IJobs{TValue}"/> into the container. The kinds are known only once the options are made,
/// so it is there for every type and key, and says at its first use if no kind fits.</summary>
internal static class JobServices
{
    public static void AddTo(IServiceCollection services)
    {
        services.TryAddSingleton(typeof(IJobs<>), typeof(OnlyKind<>));
        services.TryAddKeyedSingleton(typeof(IJobs<>), KeyedService.AnyKey, typeof(NamedKind<>));
    }

    internal sealed class OnlyKind<TValue>(OrchestratorDirectory directory)
        : JobsOfKind<TValue>(directory.Senders, null);

    internal sealed class NamedKind<TValue>(OrchestratorDirectory directory, [ServiceKey] object kind)
        : JobsOfKind<TValue>(directory.Senders, $"{kind}");
}
