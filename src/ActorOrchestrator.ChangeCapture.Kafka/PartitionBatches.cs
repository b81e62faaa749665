using System.Collections.Concurrent;
using System.Runtime.InteropServices;

namespace ActorOrchestrator.ChangeCapture.Kafka;

/// <summary>Limits a round to one record batch for each partition.</summary>
/// <remarks>A broker appends a record batch completely or not at all. After a rejection, librdkafka raises its epoch
/// and sends the partition's next batch, which would overtake the rejected one. So there must be no next batch
/// (decision 0054).</remarks>
internal sealed class PartitionBatches(long maxBytes, int maxMessages)
{
    private readonly ConcurrentDictionary<string, int> _partitionCounts = new(StringComparer.Ordinal);

    // Any other topic gets a single message. librdkafka holds messages back until it has a topic's metadata, and then
    // moves them to their partitions one by one while it is already sending.
    private readonly HashSet<string> _confirmedTopics = new(StringComparer.Ordinal);

    /// <summary>Any thread may call it. Without a count, a topic is treated as one partition.</summary>
    public void SetPartitionCount(string topic, int count)
    {
        if (!_partitionCounts.TryGetValue(topic, out int known) || known != count)
        {
            _partitionCounts[topic] = count;
        }
    }

    /// <summary>For each partition, its first message and those that fit into the same batch.</summary>
    public IEnumerable<Parcel> FirstOf(IEnumerable<Parcel> waiting)
    {
        Dictionary<string, Dictionary<int, (long Bytes, int Messages)>> topics = new(StringComparer.Ordinal);
        Dictionary<int, (long Bytes, int Messages)> batches = [];
        (string? topic, int partitions, int messages) = (null, 1, 1);
        foreach (Parcel parcel in waiting)
        {
            if (!ReferenceEquals(topic, parcel.Topic))
            {
                topic = parcel.Topic;
                batches = CollectionsMarshal.GetValueRefOrAddDefault(topics, topic, out _) ??= [];
                (partitions, messages) = _confirmedTopics.Contains(topic)
                    ? (_partitionCounts.GetValueOrDefault(topic, 1), maxMessages)
                    : (1, 1);
            }

            // A message that does not fit counts too, so that no smaller one overtakes it.
            int partition = parcel.PartitionAmong(partitions);
            ref (long Bytes, int Messages) batch =
                ref CollectionsMarshal.GetValueRefOrAddDefault(batches, partition, out bool hasOthers);
            batch = (batch.Bytes + parcel.Size, batch.Messages + 1);
            if (!hasOthers || (batch.Bytes <= maxBytes && batch.Messages <= messages))
            {
                yield return parcel;
            }
        }
    }

    /// <summary>Puts the messages of each partition next to each other, in their order. librdkafka then allocates,
    /// reads and frees adjacent memory.</summary>
    /// <remarks>A round that exceeds a batch stays as it is. Its partitions should all begin early, and what precedes
    /// an oversized message should be delivered before the feed fails.</remarks>
    public void Group(List<Parcel> round)
    {
        Dictionary<int, (List<Parcel> Parcels, long Bytes)> groups = [];
        (string? topic, int partitions) = (null, 1);
        foreach (Parcel parcel in round)
        {
            if (!ReferenceEquals(topic, parcel.Topic))
            {
                topic = parcel.Topic;
                partitions = _partitionCounts.GetValueOrDefault(topic, 1);
            }

            ref (List<Parcel> Parcels, long Bytes) group =
                ref CollectionsMarshal.GetValueRefOrAddDefault(groups, parcel.PartitionAmong(partitions), out _);
            (group.Parcels ??= []).Add(parcel);
            group.Bytes += parcel.Size;
            if (group.Bytes > maxBytes)
            {
                return;
            }
        }

        round.Clear();
        foreach ((List<Parcel> parcels, _) in groups.Values)
        {
            round.AddRange(parcels);
        }
    }

    /// <summary>Takes the outcome of a round.</summary>
    public void Settle(List<Parcel> round)
    {
        if (_confirmedTopics.Count > Limits.CachedTables)
        {
            _confirmedTopics.Clear();
            _partitionCounts.Clear();
        }

        _confirmedTopics.UnionWith(Parcel.FirstOfEachRun(round).Select(one => one.Topic));
        _confirmedTopics.ExceptWith(
            round.Where(one => one.Failure is not null && !Refusals.IsTooLarge(one.Failure)).Select(one => one.Topic));
    }
}
