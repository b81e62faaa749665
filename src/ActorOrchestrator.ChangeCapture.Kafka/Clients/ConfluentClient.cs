using System.Collections.Concurrent;
using System.Text;
using System.Text.Json;
using Confluent.Kafka;
using Message = ActorOrchestrator.ChangeCapture.Messages.Message;

namespace ActorOrchestrator.ChangeCapture.Kafka;

/// <summary>The producer of Confluent.Kafka, for whatever <see cref="NativeClient.TryCreate"/> declines.</summary>
internal sealed class ConfluentClient : IProducerClient
{
    private const int StatisticsMilliseconds = 2_000;

    private readonly IProducer<byte[]?, byte[]?> _producer;
    private readonly PartitionCounts _counts;
    private readonly Action<Parcel> _report;

    // Of the queued keys. The partitioner gets only the topic and the key, perhaps later on librdkafka's thread.
    private readonly ConcurrentDictionary<(string Topic, string Key), int> _hashes = new();
    private readonly bool _hasPartitionRules;
    private int _unreported;

    /// <exception cref="SinkException">An option is invalid.</exception>
    public ConfluentClient(ClientOptions options, ClientLog log, PartitionCounts counts, Action<Parcel> report)
    {
        (_counts, _report, _hasPartitionRules) = (counts, report, options.HasPartitionRules);
        var config = new ProducerConfig(options.ForProducer.ToDictionary(StringComparer.Ordinal))
        {
            EnableBackgroundPoll = false,
            DeliveryReportFields = "none",
        };

        // This client shows throttle times only in its statistics.
        config.StatisticsIntervalMs ??= StatisticsMilliseconds;
        ProducerBuilder<byte[]?, byte[]?> builder = new ProducerBuilder<byte[]?, byte[]?>(config)
            .SetErrorHandler((_, error) => log.Take(error))
            .SetStatisticsHandler((_, json) => log.Throttled(LongestThrottle(json)))
            .SetLogHandler((_, line) => log.Take(line));
        _producer =
            ClientLog.Build((options.ChoosesPartitions ? builder.SetDefaultPartitioner(Choose) : builder).Build);
    }

    public bool CanPause => false;

    /// <summary>A long <c>linger.ms</c> holds all partitions until a flush.</summary>
    public bool TryHold(IEnumerable<(string Topic, int Partition)> partitions) => true;

    public Error? Queue(Parcel parcel)
    {
        if (parcel.Hash is { } hash)
        {
            _hashes[(parcel.Topic, Convert.ToBase64String(parcel.Message.Key!))] = hash;
        }

        try
        {
            var partition = new TopicPartition(parcel.Topic, parcel.Message.Partition ?? Partition.Any);
            _producer.Produce(partition, RecordOf(parcel.Message), report =>
            {
                parcel.Failure = report.Error.IsError ? report.Error : null;
                _unreported--;
                _report(parcel);
            });
            _unreported++;
            return null;
        }
        catch (KafkaException refused)
        {
            return refused.Error;
        }
    }

    public void Release()
    {
        // The flush in Wait does it.
    }

    public void Wait(TimeSpan timeout)
    {
        // A flush of nothing returns at once.
        _ = _unreported is 0 ? _producer.Poll(timeout) : _producer.Flush(timeout);
        if (_unreported is 0)
        {
            _hashes.Clear();
        }
    }

    public void EndWait()
    {
        // Nothing can be queued before the flush has ended.
    }

    public void Poll() => _producer.Poll(TimeSpan.Zero);

    public Dictionary<string, int> ReadPartitionCounts(TimeSpan timeout)
    {
        using IAdminClient admin = new DependentAdminClientBuilder(_producer.Handle).Build();
        return admin.GetMetadata(timeout).Topics.Where(topic => topic.Partitions.Count > 0)
            .ToDictionary(topic => topic.Topic, topic => topic.Partitions.Count, StringComparer.Ordinal);
    }

    public void InitTransactions(TimeSpan timeout) => _producer.InitTransactions(timeout);

    public void BeginTransaction() => _producer.BeginTransaction();

    public void CommitTransaction(TimeSpan timeout) => _producer.CommitTransaction(timeout);

    public void AbortTransaction(TimeSpan timeout) => _producer.AbortTransaction(timeout);

    public void Dispose() => _producer.Dispose();

    private static TimeSpan LongestThrottle(string statistics)
    {
        using var document = JsonDocument.Parse(statistics);
        return TimeSpan.FromMilliseconds(document.RootElement.GetProperty("brokers").EnumerateObject()
            .Select(broker => broker.Value.GetProperty("throttle").GetProperty("max").GetInt64())
            .DefaultIfEmpty().Max());
    }

    private static Message<byte[]?, byte[]?> RecordOf(Message message)
    {
        Headers headers = [];
        foreach ((string name, string? value) in message.Headers)
        {
            headers.Add(name, value is null ? null : Encoding.UTF8.GetBytes(value));
        }

        return new()
        {
            Key = message.Key,
            Value = message.Value,
            Headers = headers,
            Timestamp = message.Time is { } time ? new Timestamp(time) : Timestamp.Default,
        };
    }

    private Partition Choose(string topic, int partitions, ReadOnlySpan<byte> key, bool isNull)
    {
        int hash = _hasPartitionRules && _hashes.TryGetValue((topic, Convert.ToBase64String(key)), out int ofPart)
            ? ofPart
            : Murmur2.Of(key);
        return _counts.Choose(topic, hash, partitions);
    }
}
