namespace ActorOrchestrator.ChangeCapture.Kafka;

/// <summary>Keeps a producer that has given requests up for the next sink of its feed, after a pause or a reconnect to
/// the source. Only the same producer makes a broker refuse those requests. Thread-safe.</summary>
internal sealed class ProducerShelf
{
    private readonly Lock _gate = new();
    private readonly Dictionary<string, (Producer Producer, ITimer Timer)> _kept = new(StringComparer.Ordinal);

    /// <returns>Null if none is kept for this feed with these options.</returns>
    public Producer? Take(string feed, ClientOptions options) =>
        Remove(feed, kept => kept.Options.AreSameAs(options));

    /// <summary>For as long as a broker keeps an idle connection, and with it a request that it has not read.</summary>
    public void Keep(string feed, Producer producer, TimeProvider time)
    {
        Producer? former;
        lock (_gate)
        {
            former = Remove(feed, _ => true);
            _kept[feed] = (producer, time.CreateTimer(
                _ => Remove(feed, kept => kept == producer)?.Dispose(), null, Limits.LateRequest,
                Timeout.InfiniteTimeSpan));
        }

        former?.Dispose();
    }

    private Producer? Remove(string feed, Func<Producer, bool> isWanted)
    {
        lock (_gate)
        {
            if (!_kept.TryGetValue(feed, out (Producer Producer, ITimer Timer) kept) || !isWanted(kept.Producer))
            {
                return null;
            }

            _kept.Remove(feed);
            kept.Timer.Dispose();
            return kept.Producer;
        }
    }
}
