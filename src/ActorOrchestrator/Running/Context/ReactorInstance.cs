using ActorOrchestrator.Api.Options;
using Microsoft.Extensions.DependencyInjection;

namespace ActorOrchestrator.Running.Context;

/// <summary>A reactor, and the scope of the container that its services come from.</summary>
internal sealed class ReactorInstance(IReactor reactor, AsyncServiceScope? scope = null) : IAsyncDisposable
{
    public IReactor Reactor => reactor;

    /// <param name="registration">What to make.</param>
    /// <param name="services">The container; null if there is none.</param>
    public static ReactorInstance Make(ReactorRegistration registration, IServiceProvider? services)
    {
        AsyncServiceScope? scope = services?.GetService<IServiceScopeFactory>()?.CreateAsyncScope();
        try
        {
            return new ReactorInstance(registration.Make(scope?.ServiceProvider ?? services), scope);
        }
        catch
        {
            // Not awaited: the constructor's exception is the one to report, and the caller is synchronous.
            _ = scope?.DisposeAsync().AsTask();
            throw;
        }
    }

    /// <summary>Disposes of the reactor, then of the services that it may use until then.</summary>
    public async ValueTask DisposeAsync()
    {
        try
        {
            if (reactor is IAsyncDisposable later)
            {
                await later.DisposeAsync().ConfigureAwait(false);
            }
            else
            {
                (reactor as IDisposable)?.Dispose();
            }
        }
        finally
        {
            if (scope is { } services)
            {
                await services.DisposeAsync().ConfigureAwait(false);
            }
        }
    }
}
