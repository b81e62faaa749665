using Confluent.Kafka;

namespace ActorOrchestrator.ChangeCapture.Kafka;

/// <summary>Copies a watermark for each partition of the feed's topics. For one thread at a time.</summary>
internal sealed class Broadcasts(TimeProvider time)
{
    // Also the topics of tables that are gone: their last rows need a watermark too.
    private readonly HashSet<string> _written = new(StringComparer.Ordinal);
    private Dictionary<string, int> _partitions = [with(StringComparer.Ordinal)];
    private long? _askedAt;

    /// <summary>A topic that does not exist gets none: it has no consumer that waits.</summary>
    /// <exception cref="KafkaException">No broker answers.</exception>
    public async Task<List<Parcel>> SpreadAsync(List<Parcel> parcels, Producer producer)
    {
        List<Parcel> spread = new(parcels.Count);
        foreach (IGrouping<Change, Parcel> same in
            parcels.Where(IsForAll).GroupBy<Parcel, Change>(one => one.Change, ReferenceEqualityComparer.Instance))
        {
            if (_askedAt is not { } at || time.GetElapsedTime(at) >= Limits.TopicLook
                || !_written.All(_partitions.ContainsKey))
            {
                (_partitions, _askedAt) = (await producer.PartitionsAsync().ConfigureAwait(false), time.GetTimestamp());
            }

            spread.AddRange(
                from topic in same.Select(one => one.Topic).Union(_written, StringComparer.Ordinal)
                from partition in Enumerable.Range(0, _partitions.GetValueOrDefault(topic))
                select new Parcel(same.First().Message with { Topic = topic, Partition = partition }, same.Key));
            _written.RemoveWhere(topic => _written.Count > Limits.CachedTables || !_partitions.ContainsKey(topic));
        }

        parcels.RemoveAll(IsForAll);
        _written.UnionWith(parcels.Select(one => one.Topic));

        // A watermark speaks only of changes that the brokers have already, so it may overtake those of its batch.
        spread.AddRange(parcels);
        return spread;
    }

    /// <summary>The next watermark asks the brokers for the partitions again.</summary>
    public void ForgetPartitions() => _askedAt = null;

    private static bool IsForAll(Parcel parcel) => parcel.Message.Partition is Messages.Message.AllPartitions;
}
