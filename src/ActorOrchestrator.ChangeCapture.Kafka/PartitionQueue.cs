namespace ActorOrchestrator.ChangeCapture.Kafka;

/// <summary>The messages of one partition, or of a topic whose partitions are not known.</summary>
internal sealed class PartitionQueue(string topic, int partition)
{
    public const int WholeTopic = int.MinValue;

    public string Topic => topic;

    public int Partition => partition;

    public Queue<Parcel> Waiting { get; } = [];

    /// <summary>The record batch that was last taken from <see cref="Waiting"/>.</summary>
    public List<Parcel> Batch { get; } = [];

    public int InFlight { get; set; }

    /// <summary>The partitions in which librdkafka could send a part of the batch before it has the rest.</summary>
    public IEnumerable<(string Topic, int Partition)> PartitionsToPause => (Batch.Count, partition) switch
    {
        (1, _) => [],
        (_, WholeTopic) =>
            Batch.Select(one => one.Message.Partition).OfType<int>().Distinct().Select(at => (topic, at)),
        _ => [(topic, partition)],
    };
}
