using System.Globalization;
using System.Text;
using Confluent.Kafka;
using Message = ActorOrchestrator.ChangeCapture.Messages.Message;

namespace ActorOrchestrator.ChangeCapture.Kafka;

/// <summary>One producer of librdkafka. After a failed delivery it sends nothing that was queued behind it.</summary>
internal sealed class Producer : IDisposable
{
    private readonly IProducer<byte[]?, byte[]?> _producer;
    private volatile string _lastError = "";

    /// <exception cref="SinkException">An option is invalid.</exception>
    public Producer(SinkContext context)
    {
        try
        {
            _producer = new ProducerBuilder<byte[]?, byte[]?>(OptionsOf(context))
                .SetErrorHandler((_, error) =>
                    _lastError = error.Code is ErrorCode.Local_AllBrokersDown ? _lastError : error.Reason)
                .SetLogHandler((_, line) => _lastError = line.Level <= SyslogLevel.Error ? line.Message : _lastError)
                .Build();
        }
        catch (Exception wrong) when (wrong is ArgumentException or InvalidOperationException)
        {
            throw new SinkException($"Kafka's client refuses its options: {wrong.Message}", isFinal: true, wrong);
        }
    }

    /// <summary>What went wrong with a connection last, which says more than a time-out does.</summary>
    public string LastError => _lastError;

    /// <exception cref="KafkaException">It was not queued.</exception>
    public void Send(in Message message, Action<DeliveryReport<byte[]?, byte[]?>> delivered)
    {
        var record = new Message<byte[]?, byte[]?> { Key = message.Key, Value = message.Value };
        foreach ((string name, string value) in message.Headers)
        {
            (record.Headers ??= []).Add(name, Encoding.UTF8.GetBytes(value));
        }

        _producer.Produce(message.Topic, record, delivered);
    }

    /// <exception cref="KafkaException">No broker answers in time.</exception>
    public void Ping(TimeSpan time)
    {
        using IAdminClient admin = new DependentAdminClientBuilder(_producer.Handle).Build();
        admin.GetMetadata(time);
    }

    /// <summary>Drops what is still queued.</summary>
    public void Dispose() => _producer.Dispose();

    private static Dictionary<string, string> OptionsOf(SinkContext context)
    {
        Dictionary<string, string> options = new(StringComparer.Ordinal)
        {
            ["client.id"] = $"ao-{context.Feed}",

            // Keys go to the partitions that Java's producer, and so Debezium, chooses.
            ["partitioner"] = "murmur2",
            ["linger.ms"] = "2",
        };
        foreach ((string name, string value) in context.Options.Where(one => one.Key is not ("brokers" or "too-large")))
        {
            options[name] = value;
        }

        options["bootstrap.servers"] = context.Options["brokers"];
        (options["acks"], options["enable.idempotence"], options["enable.gapless.guarantee"]) = ("all", "true", "true");
        options["dotnet.producer.delivery.report.fields"] = "none";

        // What a suspended capture still holds has expired by the time that another one can have the feed.
        options["message.timeout.ms"] =
            (context.SessionTtl / 2).TotalMilliseconds.ToString("0", CultureInfo.InvariantCulture);
        return options;
    }
}
