using Confluent.Kafka;

namespace ActorOrchestrator.ChangeCapture.Kafka;

/// <summary>Reads the last committed records of topics. It joins no group, and commits and creates nothing.</summary>
internal sealed class TopicTails : IAsyncDisposable
{
    private const int PartitionsPerTopic = 64;
    private const int RecordsPerPartition = 16;

    /// <summary>Transaction markers, aborted records and compaction can leave the last offsets without a record.
    /// </summary>
    private const int WideWindow = 4_096;
    private const int BytesPerTopic = 4 << 20;

    /// <summary>librdkafka's RD_KAFKA_OFFSET_TAIL_BASE: an offset below it counts back from the end.</summary>
    private const long TailBase = -2_000;

    private static readonly TimeSpan Poll = TimeSpan.FromMilliseconds(100);

    private readonly IConsumer<byte[]?, byte[]?> _consumer;
    private readonly ClientLog _log;
    private readonly TimeProvider _time;

    public TopicTails(ClientOptions options, TimeProvider time)
    {
        (_log, _time) = (new ClientLog(options), time);
        Dictionary<string, string> config = new(options.ForAdmin, StringComparer.Ordinal)
        {
            ["group.id"] = "ao-feed-check",
            ["enable.auto.commit"] = "false",
            ["enable.partition.eof"] = "true",
            ["isolation.level"] = "read_committed",
            ["auto.offset.reset"] = "earliest",
            ["fetch.wait.max.ms"] = "10",
            ["fetch.queue.backoff.ms"] = "10",
            ["queued.max.messages.kbytes"] = "16384",
        };
        _consumer = ClientLog.Build(new ConsumerBuilder<byte[]?, byte[]?>(config)
            .SetErrorHandler((_, error) => _log.Take(error))
            .SetLogHandler((_, line) => _log.Take(line))
            .Build);
    }

    public Task<TopicTail[]> ReadAsync(TopicMetadata[] topics, CancellationToken cancel) => Blocking.RunAsync(() =>
    {
        TopicTail[] tails = [.. topics.Select(topic => new TopicTail(topic.Topic, topic.Partitions.Count))];
        Read(tails, RecordsPerPartition, cancel);
        Read(tails.Where(tail => tail is { Records: [], Failure: null }), WideWindow, cancel);
        foreach (TopicTail unread in tails.Where(tail => tail is { Records: [], Failure: not null }))
        {
            cancel.ThrowIfCancellationRequested();
            unread.Failure = IsEmpty(unread) ? null : unread.Failure;
        }

        return tails;
    });

    public ValueTask DisposeAsync() => new(Blocking.RunAsync(_consumer.Dispose));

    /// <summary>The offsets need only the permission Describe, which a login that may write has too.</summary>
    private bool IsEmpty(TopicTail tail)
    {
        try
        {
            return tail.Partitions > 0 && Enumerable.Range(0, tail.Partitions)
                .Select(partition => _consumer.QueryWatermarkOffsets(new(tail.Topic, partition), Limits.Connect))
                .All(offsets => offsets.Low == offsets.High);
        }
        catch (KafkaException)
        {
            // The topic then counts as unread, and its failure is reported.
            return false;
        }
    }

    private void Read(IEnumerable<TopicTail> tails, int window, CancellationToken cancel)
    {
        var open = (
            from tail in tails
            from partition in Enumerable.Range(0, Math.Min(tail.Partitions, PartitionsPerTopic))
            select (new TopicPartition(tail.Topic, partition), tail)).ToDictionary();
        var left = open.Keys.ToDictionary(partition => partition, _ => window);
        _consumer.Assign(open.Keys.Select(partition => new TopicPartitionOffset(partition, TailBase - window)));
        for (long began = _time.GetTimestamp(); open.Count > 0 && _time.GetElapsedTime(began) < Limits.Connect;)
        {
            cancel.ThrowIfCancellationRequested();
            if (Next(open) is not { } next || !open.TryGetValue(next.TopicPartition, out TopicTail? tail))
            {
                continue;
            }

            if (!next.IsPartitionEOF)
            {
                tail.Add(next, PartitionsPerTopic * RecordsPerPartition, BytesPerTopic);
            }

            // A partition that the connector still writes to may never report its end.
            if (next.IsPartitionEOF || --left[next.TopicPartition] is 0)
            {
                open.Remove(next.TopicPartition);
            }
        }

        foreach (TopicTail late in open.Values)
        {
            late.Failure ??= $"A partition could not be read in time.{_log.Hint}";
        }

        _consumer.Unassign();
    }

    /// <summary>A partition that fails is no longer open.</summary>
    private ConsumeResult<byte[]?, byte[]?>? Next(Dictionary<TopicPartition, TopicTail> open)
    {
        try
        {
            return _consumer.Consume(Poll);
        }
        catch (ConsumeException failure)
        {
            // An error without a topic, such as a denied group, does not prevent reading assigned partitions.
            _log.Take(failure.Error);
            if (failure.ConsumerRecord is { Topic: not null } at && open.Remove(at.TopicPartition, out TopicTail? tail))
            {
                tail.Failure = failure.Error.Code is ErrorCode.TopicAuthorizationFailed
                    ? "The Kafka user lacks the Read permission."
                    : $"{failure.Error.Reason.TrimEnd('.')}.";
            }

            return null;
        }
    }
}

/// <summary>The last records of a topic.</summary>
internal sealed class TopicTail(string topic, int partitions)
{
    private long _bytes;

    public string Topic => topic;

    public int Partitions => partitions;

    /// <summary>The newest first.</summary>
    public List<ConsumeResult<byte[]?, byte[]?>> Records { get; } = [];

    /// <summary>Why some or all of it could not be read.</summary>
    public string? Failure { get; set; }

    /// <summary>Drops the oldest records beyond the limits, but never the only one.</summary>
    public void Add(ConsumeResult<byte[]?, byte[]?> record, int maxRecords, int maxBytes)
    {
        long time = record.Message.Timestamp.UnixTimestampMs;
        Records.Insert(Records.TakeWhile(one => one.Message.Timestamp.UnixTimestampMs > time).Count(), record);
        _bytes += SizeOf(record.Message);
        while (Records.Count > maxRecords || (_bytes > maxBytes && Records.Count > 1))
        {
            _bytes -= SizeOf(Records[^1].Message);
            Records.RemoveAt(Records.Count - 1);
        }
    }

    private static long SizeOf(Message<byte[]?, byte[]?> message) =>
        (message.Key?.LongLength ?? 0) + (message.Value?.LongLength ?? 0);
}
