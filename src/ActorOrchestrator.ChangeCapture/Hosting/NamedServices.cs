using ActorOrchestrator.Keys.Json;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace ActorOrchestrator.ChangeCapture.Hosting;

internal static class NamedServices
{
    /// <summary>Adds a keyed singleton, which needs no key as long as it is the only one of its type.</summary>
    public static void Add<T>(IServiceCollection services, string name, Func<IServiceProvider, T> create)
        where T : class
    {
        services.TryAddKeyedSingleton(name, (provider, _) => create(provider));
        services.TryAddSingleton(provider =>
            services.Count(service => service.IsKeyedService && service.ServiceType == typeof(T)) is 1
                ? provider.GetRequiredKeyedService<T>(name)
                : throw new InvalidOperationException(
                    $"There are several services of type {TypeNames.Of(typeof(T))}. Choose one by its name, such as "
                    + $"[FromKeyedServices(\"{name}\")]."));
    }
}
