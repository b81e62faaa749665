using System.Collections.Concurrent;
using Microsoft.Extensions.DependencyInjection;

namespace ActorOrchestrator.Reactors;

/// <summary>Makes reactors, and disposes of them. The first one of each is made when the process starts, so that a
/// missing dependency is found then, and not by the first one that leads. The first tree takes it.</summary>
/// <param name="services">The container; null if there is none.</param>
internal sealed class ReactorService(IServiceProvider? services) : IAsyncDisposable
{
    private readonly ConcurrentDictionary<string, Place> _places = new(StringComparer.Ordinal);

    /// <summary>Makes the first one of a reactor, unless a tree was faster.</summary>
    /// <exception cref="InvalidOperationException">The container lacks something that it needs.</exception>
    public void MakeFirst(ReactorRegistration reactor)
    {
        Place place = PlaceOf(reactor);
        lock (place.Gate)
        {
            if (!place.IsMade)
            {
                place.Waiting = MakeInScope(reactor);
                place.IsMade = true;
            }
        }
    }

    /// <summary>Makes one for a tree.</summary>
    public ReactorInstance Make(ReactorRegistration reactor)
    {
        Place place = PlaceOf(reactor);
        lock (place.Gate)
        {
            ReactorInstance made = place.Waiting ?? MakeInScope(reactor);
            (place.Waiting, place.IsMade) = (null, true);
            return made;
        }
    }

    /// <summary>Begins to dispose of a reactor.</summary>
    /// <param name="instance">What has ended.</param>
    /// <param name="done">Called once: with what was thrown, and whether this method had to return before.</param>
    /// <returns>Whether the disposal goes on.</returns>
    public static bool BeginDisposal(ReactorInstance instance, Action<Exception?, bool> done)
    {
        Task disposal = DisposeOfAsync(instance);
        bool isLater = !disposal.IsCompleted;
        _ = ReportAsync();
        return isLater;

        async Task ReportAsync()
        {
            Exception? thrown = null;
            try
            {
                await disposal.ConfigureAwait(false);
            }
            catch (Exception fault)
            {
                thrown = fault;
            }

            done(thrown, isLater);
        }
    }

    /// <summary>Disposes of those that no tree has taken.</summary>
    public async ValueTask DisposeAsync()
    {
        foreach (Place place in _places.Values)
        {
            ReactorInstance? unused;
            lock (place.Gate)
            {
                (unused, place.Waiting) = (place.Waiting, null);
            }

            if (unused is not null)
            {
                await DisposeOfAsync(unused).ConfigureAwait(false);
            }
        }
    }

    // The reactor first: it may use its services until then.
    private static async Task DisposeOfAsync(ReactorInstance instance)
    {
        try
        {
            if (instance.Reactor is IAsyncDisposable later)
            {
                await later.DisposeAsync().ConfigureAwait(false);
            }
            else
            {
                (instance.Reactor as IDisposable)?.Dispose();
            }
        }
        finally
        {
            if (instance.Scope is { } scope)
            {
                await scope.DisposeAsync().ConfigureAwait(false);
            }
        }
    }

    private ReactorInstance MakeInScope(ReactorRegistration reactor)
    {
        AsyncServiceScope? scope = services?.GetService<IServiceScopeFactory>()?.CreateAsyncScope();
        try
        {
            return new ReactorInstance(reactor.Make(scope?.ServiceProvider ?? services), scope);
        }
        catch
        {
            // Not awaited: the constructor's exception is the one to report, and the caller is synchronous.
            _ = scope?.DisposeAsync().AsTask();
            throw;
        }
    }

    private Place PlaceOf(ReactorRegistration reactor) => _places.GetOrAdd(reactor.Name, static _ => new Place());

    private sealed class Place
    {
        // Who comes while the first one is being made waits for it: a constructor may do something that must not be
        // done twice.
        public Lock Gate { get; } = new();

        public bool IsMade { get; set; }

        public ReactorInstance? Waiting { get; set; }
    }
}
