using System.Runtime.CompilerServices;
using System.Threading.Channels;

namespace ActorOrchestrator.Context;

/// <summary>Hands events to those who listen, each at its own pace.</summary>
internal sealed class EventHub
{
    private ImmutableList<Listener> _listeners = [];

    /// <summary>Told at once, on the thread of whom it happens to: a simulation has no other.</summary>
    public Action<OrchestratorEvent>? Tap { get; init; }

    public bool HasListeners => Tap is not null || !Volatile.Read(ref _listeners).IsEmpty;

    /// <summary>Never waits: a slow listener loses its oldest events.</summary>
    public void Publish(OrchestratorEvent happened)
    {
        Tap?.Invoke(happened);
        foreach (Listener listener in Volatile.Read(ref _listeners))
        {
            listener.Take(happened);
        }
    }

    public async IAsyncEnumerable<OrchestratorEvent> ListenAsync([EnumeratorCancellation] CancellationToken cancel)
    {
        var listener = new Listener();
        ImmutableInterlocked.Update(ref _listeners, static (all, one) => all.Add(one), listener);
        try
        {
            await foreach (OrchestratorEvent happened in listener.ReadAllAsync(cancel).ConfigureAwait(false))
            {
                yield return happened;
            }
        }
        finally
        {
            ImmutableInterlocked.Update(ref _listeners, static (all, one) => all.Remove(one), listener);
        }
    }

    private sealed class Listener
    {
        private readonly Channel<OrchestratorEvent> _events;
        private long _lost;

        public Listener() => _events = Channel.CreateBounded<OrchestratorEvent>(
            new BoundedChannelOptions(Limits.EventsWaiting) { FullMode = BoundedChannelFullMode.DropOldest },
            _ => Interlocked.Increment(ref _lost));

        public void Take(OrchestratorEvent happened) => _events.Writer.TryWrite(happened);

        public async IAsyncEnumerable<OrchestratorEvent> ReadAllAsync([EnumeratorCancellation] CancellationToken cancel)
        {
            await foreach (OrchestratorEvent happened in _events.Reader.ReadAllAsync(cancel).ConfigureAwait(false))
            {
                if (Interlocked.Exchange(ref _lost, 0) is > 0 and var lost)
                {
                    yield return new OrchestratorEvent.EventsLost(lost) { At = happened.At };
                }

                yield return happened;
            }
        }
    }
}
