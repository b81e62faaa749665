using System.Runtime.InteropServices;

namespace ActorOrchestrator.ChangeCapture.Kafka;

/// <summary>Splits rounds into record batches, of which each partition has at most one in flight. Pure.</summary>
/// <remarks>A broker appends a record batch completely or not at all. After a rejection, librdkafka raises its epoch
/// and sends the partition's next batch, which would overtake the rejected one. So it must not have a next batch
/// (decision 0054).</remarks>
/// <param name="maxBytes">Of a record batch.</param>
/// <param name="maxMessages">Of a record batch.</param>
/// <param name="counts">Null if the sink does not supply the partitioner. A topic then has one queue.</param>
internal sealed class PartitionBatches(long maxBytes, int maxMessages, PartitionCounts? counts)
{
    // Any other topic gets a single message. librdkafka holds messages back until it has a topic's metadata, and then
    // moves them to their partitions one by one while it is already sending.
    private readonly HashSet<string> _confirmedTopics = new(StringComparer.Ordinal);

    // Only queues with messages that wait or are in flight.
    private readonly Dictionary<string, Dictionary<int, PartitionQueue>> _queues = new(StringComparer.Ordinal);
    private readonly Queue<PartitionQueue> _ready = [];
    private readonly List<Round> _rounds = [];
    private bool _isStopped;
    private bool _mustSort;

    public int InFlight { get; private set; }

    public IEnumerable<PartitionQueue> QueuesInFlight =>
        _queues.Values.SelectMany(ofTopic => ofTopic.Values).Where(queue => queue.InFlight > 0);

    public void Add(Round round)
    {
        if (_isStopped && !round.Overlaps)
        {
            _rounds.Clear();
            (_isStopped, _mustSort) = (false, true);
        }

        _rounds.Add(round);
        Sort(round);
    }

    /// <summary>If it has ended without being confirmed, nothing of any round is in flight.</summary>
    public bool HasEnded(Round round) => round.IsConfirmed || (_isStopped && InFlight is 0);

    /// <summary>Nothing more is taken until a round is added that does not overlap.</summary>
    public void Stop() => _isStopped = true;

    /// <summary>Takes back the messages that were taken and not sent.</summary>
    public void PutBack() => _mustSort = true;

    /// <summary>Fills the <see cref="PartitionQueue.Batch"/> of queues with nothing in flight. The caller must send
    /// all of these messages, or call <see cref="PutBack"/>.</summary>
    /// <param name="enoughBytes">After this many, the other queues are left for the next call.</param>
    public List<PartitionQueue> Take(long enoughBytes)
    {
        _mustSort |= counts is { HaveChanged: true } || _confirmedTopics.Count > Limits.CachedTables;
        if (_isStopped || (_mustSort && InFlight > 0))
        {
            return [];
        }

        if (_mustSort)
        {
            SortAgain();
        }

        List<PartitionQueue> taken = [];
        for (long bytes = 0; bytes < enoughBytes && _ready.TryDequeue(out PartitionQueue? queue);)
        {
            bytes += FillBatch(queue);
            taken.Add(queue);
        }

        return taken;
    }

    public void Sent(Parcel parcel)
    {
        parcel.IsSent = true;
        parcel.Queue!.InFlight++;
        InFlight++;
    }

    /// <summary>Takes the outcome of a sent message from its <see cref="Parcel.Failure"/>.</summary>
    public void Reported(Parcel parcel)
    {
        (PartitionQueue queue, Round round) = (parcel.Queue!, parcel.Round!);
        InFlight--;
        queue.InFlight--;
        if (parcel.Failure is not null)
        {
            Stop();
            if (!Refusals.IsTooLarge(parcel.Failure))
            {
                _confirmedTopics.Remove(queue.Topic);
            }

            return;
        }

        round.Confirmed++;
        if (round.IsConfirmed)
        {
            _rounds.Remove(round);
        }

        if (queue.InFlight is 0)
        {
            BatchEnded(queue);
        }
    }

    private void BatchEnded(PartitionQueue queue)
    {
        if (queue.Batch is [_] && queue.Partition is PartitionQueue.WholeTopic)
        {
            _confirmedTopics.Add(queue.Topic);
        }

        queue.Batch.Clear();
        if (queue.Waiting.Count > 0)
        {
            _ready.Enqueue(queue);
        }
        else if (_queues.TryGetValue(queue.Topic, out Dictionary<int, PartitionQueue>? ofTopic)
            && ofTopic.Remove(queue.Partition) && ofTopic.Count is 0)
        {
            _queues.Remove(queue.Topic);
        }
    }

    private long FillBatch(PartitionQueue queue)
    {
        int messages = _confirmedTopics.Contains(queue.Topic) ? maxMessages : 1;
        bool lacksCount = counts is not null && queue.Partition is PartitionQueue.WholeTopic;
        long cap = queue.Waiting.Peek().Round!.Caps?.GetValueOrDefault(queue.Topic, maxBytes) ?? maxBytes;
        (long bytes, long limit) = (0, Math.Min(cap, maxBytes));
        while (queue.Batch.Count < messages && queue.Waiting.TryPeek(out Parcel? next))
        {
            // An unknown partition cannot be paused, so such a message is sent alone. That reveals the count.
            bool isAlone = lacksCount && next.Message.Partition is null;
            if (queue.Batch.Count > 0 && (isAlone || bytes + next.Size > limit))
            {
                break;
            }

            queue.Batch.Add(queue.Waiting.Dequeue());
            bytes += next.Size;
            messages = isAlone ? 1 : messages;
        }

        return bytes;
    }

    private void SortAgain()
    {
        if (_confirmedTopics.Count > Limits.CachedTables)
        {
            _confirmedTopics.Clear();
        }

        counts?.Update(_confirmedTopics);
        _queues.Clear();
        _ready.Clear();
        _rounds.ForEach(Sort);
        _mustSort = false;
    }

    private void Sort(Round round)
    {
        Dictionary<int, PartitionQueue> ofTopic = [];
        (string? topic, int count) = (null, 0);
        foreach (Parcel parcel in round.Parcels)
        {
            if (parcel.IsSent)
            {
                continue;
            }

            if (!ReferenceEquals(topic, parcel.Topic))
            {
                topic = parcel.Topic;
                ofTopic = CollectionsMarshal.GetValueRefOrAddDefault(_queues, topic, out _) ??= [];
                count = counts?.Of(topic) ?? 0;
            }

            int partition = count is 0 ? PartitionQueue.WholeTopic : parcel.PartitionAmong(count);
            if (!ofTopic.TryGetValue(partition, out PartitionQueue? queue))
            {
                _ready.Enqueue(ofTopic[partition] = queue = new PartitionQueue(topic, partition));
            }

            parcel.Queue = queue;
            queue.Waiting.Enqueue(parcel);
        }
    }
}
