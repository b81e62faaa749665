using System.Collections.Concurrent;

namespace ActorOrchestrator.ChangeCapture.Kafka;

/// <summary>The partition counts by which messages are sorted into queues. They come from librdkafka's calls to the
/// partitioner, which any thread may make.</summary>
internal sealed class PartitionCounts
{
    private readonly ConcurrentDictionary<string, int> _inUse = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<string, int> _reported = new(StringComparer.Ordinal);
    private volatile bool _haveChanged;

    public bool HaveChanged => _haveChanged;

    /// <returns>0 if it is not known.</returns>
    public int Of(string topic) => _inUse.GetValueOrDefault(topic);

    public bool IsOutdated(string topic) => _inUse.ContainsKey(topic) && _reported.ContainsKey(topic);

    /// <summary>The partitioner. If the message was sorted by another count, it could join the record batch of
    /// another queue. The result is then out of range, so that librdkafka rejects it.</summary>
    public int Choose(string topic, int hash, int count)
    {
        bool isKnown = _inUse.TryGetValue(topic, out int inUse);
        if (inUse != count)
        {
            _reported[topic] = count;
            _haveChanged = true;
        }

        return isKnown && inUse != count ? count : hash % count;
    }

    /// <summary>Adopts the reported counts, and forgets all other topics. No message may be in flight.</summary>
    public void Update(IReadOnlySet<string> topics)
    {
        foreach ((string topic, int count) in _reported)
        {
            _inUse[topic] = count;
        }

        foreach (string topic in _inUse.Keys.Where(topic => !topics.Contains(topic)))
        {
            _inUse.TryRemove(topic, out _);
        }

        _reported.Clear();
        _haveChanged = false;
    }
}
