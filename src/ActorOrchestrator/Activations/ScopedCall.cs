using Microsoft.Extensions.DependencyInjection;

namespace ActorOrchestrator.Activations;

/// <summary>Calls a class of the application, which need not be registered in the container.</summary>
internal static class ScopedCall
{
    // The awaits keep their context, which holds a simulated run on the thread of its cluster.
    public static async Task RunAsync<T>(IServiceProvider scope, Func<T, Task> call)
        where T : class
    {
        if (scope.GetService<T>() is { } registered)
        {
            await call(registered).ConfigureAwait(true);
            return;
        }

        T made = ActivatorUtilities.CreateInstance<T>(scope);
        try
        {
            await call(made).ConfigureAwait(true);
        }
        finally
        {
            if (made is IAsyncDisposable disposable)
            {
                await disposable.DisposeAsync().ConfigureAwait(true);
            }
            else
            {
                (made as IDisposable)?.Dispose();
            }
        }
    }
}
