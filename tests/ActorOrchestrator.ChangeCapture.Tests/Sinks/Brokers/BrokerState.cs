using System.Diagnostics;
using Confluent.Kafka;

namespace ActorOrchestrator.ChangeCapture.Tests.Sinks.Brokers;

/// <summary>The topics, producers and transactions of a <see cref="TestBroker"/>, by the rules of Kafka 4.</summary>
internal sealed class BrokerState
{
    private readonly Dictionary<(long Producer, string Topic, int Partition), (short Epoch, int Next)> _sequences = [];
    private readonly Dictionary<string, (long Producer, short Epoch)> _holders = [];
    private long _lastId;

    public string ClusterId { get; set; } = "first";

    /// <summary>0 for none, as librdkafka's mock has it.</summary>
    public int Controller { get; set; } = 1;

    public bool CreatesTopics { get; set; } = true;

    public int DefaultPartitions { get; set; } = 2;

    /// <summary>Whether an ACL allows Create.</summary>
    public bool AllowsCreate { get; set; } = true;

    /// <summary>Whether log.cleanup.policy is compact.</summary>
    public bool CompactsByDefault { get; set; }

    /// <summary>False if the transaction log lacks its replicas.</summary>
    public bool HasCoordinator { get; set; } = true;

    public Dictionary<string, BrokerTopic> Topics { get; } = [];

    /// <summary>Topics that no ACL allows.</summary>
    public HashSet<string> Denied { get; } = [];

    /// <summary>All that was appended, also what was aborted.</summary>
    public List<BrokerRecord> Records { get; } = [];

    public BrokerTopic Create(string name, int? partitions = null) =>
        Topics[name] = new(++_lastId, partitions ?? DefaultPartitions) { IsCompacted = CompactsByDefault };

    public ErrorCode Find(string name, bool mayCreate)
    {
        if (mayCreate && CreatesTopics && !AllowsCreate && !Topics.ContainsKey(name))
        {
            return ErrorCode.TopicAuthorizationFailed;
        }

        bool collides = Topics.ContainsKey(name)
            || Topics.Keys.Select(other => other.Replace('.', '_')).Contains(name.Replace('.', '_'));
        _ = mayCreate && CreatesTopics && !collides && !Denied.Contains(name) ? Create(name) : null;
        return Denied.Contains(name) ? ErrorCode.TopicAuthorizationFailed
            : Topics.ContainsKey(name) ? ErrorCode.NoError
            : ErrorCode.UnknownTopicOrPart;
    }

    /// <summary>A new holder of a transactional id aborts what the former one has left open.</summary>
    public (long Producer, short Epoch) Admit(string? id)
    {
        if (id is null || !_holders.TryGetValue(id, out (long Producer, short Epoch) former))
        {
            return _holders[id ?? ""] = (++_lastId, 0);
        }

        End(former.Producer, commits: false);
        return _holders[id] = (former.Producer, (short)(former.Epoch + 1));
    }

    public bool IsFenced(string? id, short epoch) => id is not null && epoch < _holders[id].Epoch;

    public void End(long producer, bool commits) => Records.FindAll(one => one.OpenFor == producer)
        .ForEach(one => (one.OpenFor, one.IsCommitted, one.VisibleAt) = (null, commits, Stopwatch.GetTimestamp()));

    /// <param name="id">The transactional id; null for none.</param>
    /// <param name="name">The topic.</param>
    /// <param name="partition">Its partition.</param>
    /// <param name="bytes">One batch of records, not compressed.</param>
    public ErrorCode Append(string? id, string name, int partition, ReadOnlyMemory<byte> bytes)
    {
        var batch = new WireReader(bytes[43..]);
        (long producer, short epoch, int sequence) = (batch.Int64(), batch.Int16(), batch.Int32());
        BrokerRecord[] records = batch.Array(() => RecordOf(new WireReader(batch.Bytes(batch.Signed()))));
        bool isKnown = _sequences.TryGetValue((producer, name, partition), out (short Epoch, int Next) last);
        ErrorCode code = Find(name, mayCreate: false) is not ErrorCode.NoError and var absent ? absent
            : Topics[name].IsReadOnly ? ErrorCode.TopicAuthorizationFailed
            : bytes.Length > Topics[name].MaxBytes ? ErrorCode.MsgSizeTooLarge
            : Topics[name].IsCompacted && records.Any(one => one.Key is null) ? ErrorCode.InvalidRecord
            : records.Any(Topics[name].IsInvalid) ? ErrorCode.InvalidRecord
            : IsFenced(id, epoch) || epoch < last.Epoch ? ErrorCode.InvalidProducerEpoch
            : isKnown && sequence > (epoch == last.Epoch ? last.Next : 0) ? ErrorCode.OutOfOrderSequenceNumber
            : ErrorCode.NoError;
        if (code is ErrorCode.NoError && !(isKnown && epoch == last.Epoch && sequence < last.Next))
        {
            _sequences[(producer, name, partition)] = (epoch, sequence + records.Length);
            Records.AddRange(records);
        }

        return code;

        BrokerRecord RecordOf(WireReader record)
        {
            _ = (record.Int8(), record.Signed(), record.Signed());
            return new(name, partition, record.Field(), record.Field())
            {
                OpenFor = id is null ? null : producer,
                IsCommitted = id is null,
            };
        }
    }
}

internal sealed record BrokerTopic(long Id, int Partitions)
{
    /// <summary>Of all partitions of a single broker; -1 for none.</summary>
    public int Leader { get; init; } = 1;

    public int LeaderEpoch { get; set; }

    public int MaxBytes { get; set; } = 1_048_588;

    /// <summary>A validation on the broker, as of schemas.</summary>
    public Func<BrokerRecord, bool> IsInvalid { get; set; } = _ => false;

    public bool IsCompacted { get; set; }

    /// <summary>Whether no ACL allows DescribeConfigs.</summary>
    public bool HidesConfig { get; set; }

    /// <summary>Whether an ACL allows Describe, but none allows Write.</summary>
    public bool IsReadOnly { get; set; }
}

internal sealed record BrokerRecord(string Topic, int Partition, string? Key, string? Value)
{
    /// <summary>The producer whose transaction has not ended.</summary>
    public long? OpenFor { get; set; }

    public bool IsCommitted { get; set; }

    /// <summary>The timestamp of its append, or of the end of its transaction.</summary>
    public long VisibleAt { get; set; } = Stopwatch.GetTimestamp();
}
