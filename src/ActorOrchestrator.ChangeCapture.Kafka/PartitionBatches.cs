namespace ActorOrchestrator.ChangeCapture.Kafka;

/// <summary>Splits a round into record batches, of which each partition has at most one in flight. The partition with
/// the oldest message goes first. Pure.</summary>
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

    // librdkafka also keeps every topic until the producer ends.
    private readonly HashSet<string> _writtenTopics = new(StringComparer.Ordinal);

    // Only queues with messages that wait or are in flight.
    private readonly Dictionary<(string Topic, int Partition), PartitionQueue> _queues = [];
    private readonly PriorityQueue<PartitionQueue, (bool IsKnown, long Oldest)> _ready = new();
    private readonly List<PartitionQueue> _inFlight = [];
    private readonly List<PartitionQueue> _answered = [];
    private readonly List<Parcel> _putBack = [];
    private Round _round = null!;
    private bool _mustSort;
    private bool _isFull;

    /// <summary>In the order in which they were sent.</summary>
    public IReadOnlyList<PartitionQueue> InFlight => _inFlight;

    public int ActiveQueues => _queues.Count;

    public bool HasWaiting => _ready.Count > 0 || _putBack.Count > 0;

    /// <summary>Whether a message has failed. Nothing more is taken in this round.</summary>
    public bool IsStopped { get; private set; }

    /// <summary>Enough for the record batch in flight and a full one behind it, in each active partition.</summary>
    public long UsefulBytes => 2 * BatchLimit * Math.Max(1, _queues.Count);

    private long BatchLimit => Math.Min(maxBytes, _round.Allowance.RequestBytes);

    public bool WasWritten(string topic) => _writtenTopics.Contains(topic);

    /// <summary>Forgets what the last round has left unsent.</summary>
    public void Begin(Round round)
    {
        (_round, _mustSort, IsStopped) = (round, _mustSort || IsStopped, false);
        Clear();
    }

    public void Add(List<Parcel> parcels)
    {
        (string? topic, int count) = (null, 0);
        var ofTopic = new PartitionQueue?[16];
        foreach (Parcel parcel in parcels)
        {
            if (!ReferenceEquals(topic, parcel.Topic))
            {
                (topic, count) = (parcel.Topic, counts?.Of(parcel.Topic) ?? 0);
                Array.Clear(ofTopic);
            }

            // The small cache saves hashing the topic for each message.
            int partition = count is 0 ? PartitionQueue.WholeTopic : parcel.PartitionAmong(count);
            ref PartitionQueue? queue = ref ofTopic[partition & (ofTopic.Length - 1)];
            if (queue?.Partition != partition && !_queues.TryGetValue((topic, partition), out queue))
            {
                _queues[(topic, partition)] = queue = new PartitionQueue(topic, partition);
                MakeReady(queue, parcel);
            }

            queue!.Add(parcel);
        }
    }

    /// <summary>Fills the <see cref="PartitionQueue.Batch"/> of queues with nothing in flight, within the allowance.
    /// The caller must send all of these messages, or call <see cref="PutBack"/>.</summary>
    /// <param name="enoughBytes">After this many, the other queues are left for the next call.</param>
    public List<PartitionQueue> Take(long enoughBytes)
    {
        _mustSort |= counts is { HaveChanged: true } || _confirmedTopics.Count > Limits.CachedTables;
        (long allowed, int requests) = (_round.Allowance.Bytes, _round.Allowance.Requests);

        // Record batches leave in groups, since each group costs a transaction a request to its coordinator.
        _isFull &= _inFlight.Count > requests / 2;
        if (IsStopped || _isFull || (_mustSort && _inFlight.Count > 0))
        {
            return [];
        }

        if (_mustSort)
        {
            SortAgain();
        }

        List<PartitionQueue> taken = [];
        (long held, long cumulative) = (0, 0);
        foreach (PartitionQueue sent in _inFlight)
        {
            cumulative += held += sent.SentBytes;
        }

        (long bytes, long limit) = (0, BatchLimit);
        while (!_isFull && bytes < enoughBytes && _ready.TryPeek(out PartitionQueue? queue, out _)
            && held + bytes + Math.Min(SizeOfNext(queue), limit) <= allowed
            && _round.Allowance.AdmitsBehind(_inFlight.Count + taken.Count, cumulative))
        {
            bytes += FillBatch(_ready.Dequeue(), limit);
            if (queue.Batch is [])
            {
                _queues.Remove((queue.Topic, queue.Partition));
                continue;
            }

            taken.Add(queue);
            cumulative += held + bytes;
            _isFull = _inFlight.Count + taken.Count >= requests;
        }

        return taken;
    }

    /// <summary>Takes back the messages that were taken and not sent.</summary>
    public void PutBack(List<PartitionQueue> taken)
    {
        foreach (PartitionQueue queue in taken)
        {
            _putBack.AddRange(queue.Batch.Where(one => !one.IsSent));
            queue.Batch.RemoveAll(one => !one.IsSent);
        }

        _mustSort = true;
    }

    public void Sent(Parcel parcel, TimeSpan now)
    {
        PartitionQueue queue = parcel.Queue!;
        if (queue.SentBytes is 0)
        {
            queue.SentAt = now;
            _inFlight.Add(queue);
        }

        parcel.IsSent = true;
        queue.SentBytes += parcel.Size;
        queue.Unreported++;
    }

    /// <summary>Takes the outcome of a sent message from its <see cref="Parcel.Failure"/>. librdkafka's callback calls
    /// it, so all that could throw is left to <see cref="Collect"/>.</summary>
    public void Reported(Parcel parcel)
    {
        PartitionQueue queue = parcel.Queue!;
        if (parcel.Failure is not null)
        {
            IsStopped = queue.HasFailed = true;
            if (!Refusals.IsTooLarge(parcel.Failure))
            {
                _confirmedTopics.Remove(queue.Topic);
            }
        }

        if (--queue.Unreported is 0)
        {
            _answered.Add(queue);
        }
    }

    /// <summary>Passes the record batches that have ended on to the round.</summary>
    public void Collect(TimeSpan now)
    {
        _round.Allowance.AdvanceTo(now);
        foreach (PartitionQueue queue in _answered)
        {
            _inFlight.Remove(queue);
            queue.Batch.RemoveAll(one => !one.IsSent);
            _round.Ended(queue.Batch, queue.SentBytes, !queue.HasFailed);
            if (!queue.HasFailed)
            {
                _round.Allowance.Confirmed(queue.SentBytes, now - queue.SentAt);
                Confirmed(queue);
            }
        }

        _answered.Clear();
    }

    private void Confirmed(PartitionQueue queue)
    {
        if (queue.Batch is [_] && queue.Partition is PartitionQueue.WholeTopic)
        {
            _confirmedTopics.Add(queue.Topic);
            _writtenTopics.Add(queue.Topic);
        }

        queue.Batch.Clear();
        queue.SentBytes = 0;
        if (queue.Waiting.TryPeek(out Parcel? next))
        {
            MakeReady(queue, next);
        }
        else
        {
            _queues.Remove((queue.Topic, queue.Partition));
        }
    }

    /// <summary>New topics go first and together, since each newly learned count stops all queues for a moment.
    /// </summary>
    private void MakeReady(PartitionQueue queue, Parcel oldest) =>
        _ready.Enqueue(queue, (IsKnown(queue), oldest.Number));

    private bool IsKnown(PartitionQueue queue) => _confirmedTopics.Contains(queue.Topic);

    private long SizeOfNext(PartitionQueue queue) => IsKnown(queue) ? queue.WaitingBytes : queue.Waiting.Peek().Size;

    private long FillBatch(PartitionQueue queue, long limit)
    {
        int messages = IsKnown(queue) ? maxMessages : 1;
        bool lacksCount = counts is not null && queue.Partition is PartitionQueue.WholeTopic;
        (long bytes, long cap) = (0, Math.Min(limit, _round.Caps.GetValueOrDefault(queue.Topic, limit)));
        while (queue.Batch.Count < messages && queue.Waiting.TryPeek(out Parcel? next))
        {
            // An unknown partition cannot be paused, so such a message is sent alone. That reveals the count.
            bool isAlone = lacksCount && next.Message.Partition is null;
            if (queue.Batch.Count > 0 && (isAlone || bytes + next.Size > cap))
            {
                break;
            }

            queue.RemoveFirst();
            if (next.Batch!.TryBegin())
            {
                queue.Batch.Add(next);
                bytes += next.Size;
                messages = isAlone ? 1 : messages;
            }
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
        List<Parcel> waiting =
            [.. _putBack.Concat(_queues.Values.SelectMany(queue => queue.Waiting)).OrderBy(one => one.Number)];
        Clear();
        Add(waiting);
        _mustSort = false;
    }

    private void Clear()
    {
        _queues.Clear();
        _ready.Clear();
        _putBack.Clear();
    }
}
