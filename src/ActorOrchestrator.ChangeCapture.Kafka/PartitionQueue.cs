namespace ActorOrchestrator.ChangeCapture.Kafka;

/// <summary>The messages of one partition, or of a topic whose partitions are not known.</summary>
internal sealed class PartitionQueue(string topic, int partition)
{
    public const int WholeTopic = int.MinValue;

    public string Topic => topic;

    public int Partition => partition;

    public Queue<Parcel> Waiting { get; } = [];

    public long WaitingBytes { get; private set; }

    /// <summary>The record batch that was last taken from <see cref="Waiting"/>.</summary>
    public List<Parcel> Batch { get; } = [];

    /// <summary>Of the part of that batch that librdkafka has got.</summary>
    public long SentBytes { get; set; }

    public TimeSpan SentAt { get; set; }

    public int Unreported { get; set; }

    public bool HasFailed { get; set; }

    /// <summary>The partitions in which librdkafka could send a part of the batch before it has the rest.</summary>
    public IEnumerable<(string Topic, int Partition)> PartitionsToPause => (Batch.Count, partition) switch
    {
        (1, _) => [],
        (_, WholeTopic) =>
            Batch.Select(one => one.Message.Partition).OfType<int>().Distinct().Select(at => (topic, at)),
        _ => [(topic, partition)],
    };

    public void Add(Parcel parcel)
    {
        parcel.Queue = this;
        Waiting.Enqueue(parcel);
        WaitingBytes += parcel.Size;
    }

    public void RemoveFirst() => WaitingBytes -= Waiting.Dequeue().Size;
}
