using System.Diagnostics;
using Confluent.Kafka;

namespace Benchmarks.MySql;

/// <summary>The peer of the Kafka sink: the same librdkafka and durability, but its records are finished, and it waits
/// only for a full queue or a commit.</summary>
internal static class BareProducer
{
    /// <summary>The default of Kafka Streams with transactions.</summary>
    private static readonly TimeSpan CommitInterval = TimeSpan.FromMilliseconds(100);

    /// <summary>Sends the records again and again, until the brokers have confirmed that many. It blocks.</summary>
    public static void Send(
        string brokers, ConsumeResult<byte[]?, byte[]?>[] records, int count, bool hasFence, int? queueKiB = null,
        Action<int>? pace = null)
    {
        var config = new ProducerConfig
        {
            BootstrapServers = brokers,
            EnableIdempotence = true,
            Partitioner = Partitioner.Murmur2,
            DeliveryReportFields = "none",
            TransactionalId = hasFence ? "bare" : null,
            QueueBufferingMaxKbytes = queueKiB,
        };
        using IProducer<byte[]?, byte[]?> producer =
            new ProducerBuilder<byte[]?, byte[]?>(config).SetLogHandler((_, _) => { }).Build();
        if (hasFence)
        {
            producer.InitTransactions(TimeSpan.FromMinutes(1));
            producer.BeginTransaction();
        }

        Error? failure = null;
        Action<DeliveryReport<byte[]?, byte[]?>> report = one => failure ??= one.Error.IsError ? one.Error : null;
        var open = Stopwatch.StartNew();

        // Over many partitions, a short transaction would have almost empty requests.
        bool fillsQueue = queueKiB is not null && pace is null;
        for (int sent = 0; sent < count;)
        {
            bool isFull = false;
            try
            {
                pace?.Invoke(sent);
                ConsumeResult<byte[]?, byte[]?> record = records[sent % records.Length];
                producer.Produce(record.Topic, record.Message, report);
                sent++;
            }
            catch (KafkaException full) when (full.Error.Code is ErrorCode.Local_QueueFull)
            {
                isFull = true;
                Thread.Sleep(10);
            }

            if (hasFence && (sent == count || (fillsQueue ? isFull : open.Elapsed >= CommitInterval)))
            {
                producer.CommitTransaction();
                producer.BeginTransaction();
                open.Restart();
            }
        }

        producer.Flush();
        if (failure is not null)
        {
            throw new KafkaException(failure);
        }
    }
}
