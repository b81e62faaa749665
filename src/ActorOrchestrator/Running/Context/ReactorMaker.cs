using System.Collections.Concurrent;
using ActorOrchestrator.Api.Options;

namespace ActorOrchestrator.Running.Context;

/// <summary>Makes reactors. The first one of each is made when the process starts, so that a missing dependency is
/// found then, and not by the first one that leads. It is not wasted: the first tree takes it.</summary>
/// <param name="services">The container; null if there is none.</param>
internal sealed class ReactorMaker(IServiceProvider? services) : IAsyncDisposable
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
                place.Waiting = ReactorInstance.Make(reactor, services);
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
            ReactorInstance made = place.Waiting ?? ReactorInstance.Make(reactor, services);
            (place.Waiting, place.IsMade) = (null, true);
            return made;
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
                await unused.DisposeAsync().ConfigureAwait(false);
            }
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
