using System.Globalization;
using System.Text;

namespace ActorOrchestrator.ChangeCapture.Kafka;

/// <summary>The options of librdkafka that follow from a feed's file. Pure.</summary>
internal sealed class ClientOptions
{
    private const string Fence = "transactional.id";

    /// <summary>librdkafka counts the header of the request, with the topic's name, towards a batch.</summary>
    private const int RequestHeaderBytes = 512;

    private readonly SortedDictionary<string, string> _all = new(StringComparer.Ordinal)
    {
        // Keys go to the partitions that Java's producer, and so Debezium, chooses.
        ["partitioner"] = "murmur2",
    };

    public ClientOptions(SinkContext context)
    {
        // What a suspended capture still holds has expired by the time that another one can have the feed.
        Expiry = context.SessionTtl / 2;
        HasPartitionRules = context.Spec.Rules.Any(rule => !rule.Partition.IsEmpty);
        _all["client.id"] = $"ao-{context.Feed}";

        // A topic that is missing is reported as that only if its messages have not expired before.
        _all["topic.metadata.propagation.max.ms"] = Milliseconds(Expiry / 2);
        if (context.Spec.Sink.NewTopics is not null)
        {
            _all["allow.auto.create.topics"] = "false";
        }

        foreach ((string name, string value) in context.Options.Where(one => one.Key is not ("brokers" or "too-large")))
        {
            if (name.EndsWith("message.timeout.ms", StringComparison.Ordinal)
                || name.EndsWith("delivery.timeout.ms", StringComparison.Ordinal))
            {
                Expiry = int.TryParse(value, CultureInfo.InvariantCulture, out int time) && time > 0
                    ? TimeSpan.FromMilliseconds(time)
                    : throw new SinkException($"sink.{name} must be a number above 0.", isFinal: true);
            }
            else if (name is not Fence || value is not "")
            {
                _all[name] = value;
            }
        }

        _all["bootstrap.servers"] = context.Options["brokers"];
        (_all["acks"], _all["enable.idempotence"]) = ("all", "true");
        _all["message.timeout.ms"] = Milliseconds(Expiry);

        // Messages without a key must share a partition. The _random partitioners treat all others the same way.
        string partitioner = _all.Remove("topic.partitioner", out string? alias) ? alias : _all["partitioner"];
        _all["partitioner"] = partitioner.Replace("_random", "", StringComparison.Ordinal);
        _all["sticky.partitioning.linger.ms"] = "0";

        // The sink decides when a record batch leaves, since a partial one could be overtaken by its rest.
        _all.Remove("queue.buffering.max.ms");
        _all["linger.ms"] = Milliseconds(Linger);

        // A request then refers to larger values instead of copying them. With TLS or on Windows, each reference
        // would be a separate write.
        string protocol = _all.GetValueOrDefault("security.protocol", "");
        if (!protocol.Contains("ssl", StringComparison.OrdinalIgnoreCase) && !OperatingSystem.IsWindows())
        {
            _all.TryAdd("message.copy.max.bytes", "1024");
        }
    }

    /// <summary>After this time a message is given up.</summary>
    public TimeSpan Expiry { get; }

    /// <summary>How long messages wait for a flush. It must be less than the expiry.</summary>
    public TimeSpan Linger => Expiry / 2 < Limits.Connect ? Expiry / 2 : Limits.Connect;

    /// <summary>Consumers wait for the commit, and the coordinator aborts a transaction that takes too long.</summary>
    public TimeSpan LongestTransaction => TimeSpan.FromMilliseconds(
        Math.Min(Limits.QueuedAnswer.TotalMilliseconds, Number("transaction.timeout.ms", 60_000) / 4));

    /// <summary>The bytes of records that librdkafka is certain to put into one batch.</summary>
    public int BatchBytes => Math.Min(Number("batch.size", 1_000_000), Number("message.max.bytes", 1_000_000))
        - RequestHeaderBytes - Encoding.UTF8.GetByteCount(_all["client.id"]);

    /// <summary>librdkafka may reject a larger message.</summary>
    public long MessageBytes =>
        Math.Min(Number("message.max.bytes", 1_000_000), 1024L * Number("queue.buffering.max.kbytes", 1 << 20));

    public int BatchMessages => Number("batch.num.messages", 10_000);

    public bool HasPartitionRules { get; }

    /// <summary>Whether the sink supplies the partitioner. That callback is also how it learns the partition counts
    /// that librdkafka uses.</summary>
    public bool ChoosesPartitions => HasPartitionRules || _all["partitioner"] is "murmur2";

    /// <summary>Confluent.Kafka implements these options itself. The first can make it fetch tokens from AWS.</summary>
    public bool NeedsConfluentClient => _all.ContainsKey("sasl.oauthbearer.metadata.authentication.type")
        || _all.Keys.Any(name => name.StartsWith("dotnet.", StringComparison.Ordinal));

    public bool HasFence => _all.ContainsKey(Fence);

    public bool HasProtocol => _all.ContainsKey("security.protocol");

    public IEnumerable<KeyValuePair<string, string>> ForProducer => _all;

    /// <summary>It must not fence the producer.</summary>
    public IEnumerable<KeyValuePair<string, string>> ForAdmin => _all
        .Where(one => one.Key is not (Fence or "enable.idempotence" or "allow.auto.create.topics")
            && !one.Key.StartsWith("dotnet.", StringComparison.Ordinal))
        .Append(new("allow.auto.create.topics", "false"));

    public bool AreSameAs(ClientOptions other) =>
        HasPartitionRules == other.HasPartitionRules && _all.SequenceEqual(other._all);

    private static string Milliseconds(TimeSpan time) =>
        time.TotalMilliseconds.ToString("0", CultureInfo.InvariantCulture);

    private int Number(string name, int fallback)
    {
        if (!_all.TryGetValue(name, out string? text))
        {
            return fallback;
        }

        // librdkafka would read 1MB as 1, and a leading zero as octal.
        return text is not ['0', ..] && int.TryParse(text, CultureInfo.InvariantCulture, out int number)
            ? number
            : throw new SinkException($"sink.{name} must be a decimal number above 0.", isFinal: true);
    }
}
