using System.IO.Hashing;
using System.Text;
using System.Text.Json.Nodes;
using ActorOrchestrator.ChangeCapture.Changes;
using ActorOrchestrator.ChangeCapture.Files;
using ActorOrchestrator.ChangeCapture.Messages;
using ActorOrchestrator.ChangeCapture.Sources.MySql;
using ActorOrchestrator.MySql.Schemas;
using ActorOrchestrator.MySql.Schemas.Values;
using Confluent.Kafka;
using Message = ActorOrchestrator.ChangeCapture.Messages.Message;

namespace ActorOrchestrator.ChangeCapture.Kafka;

/// <summary>A record of a topic, and what the feed would send for its row.</summary>
internal sealed record RecordPair(
    TopicPartitionOffset At, ChangeRow Row, RecordPart Key, RecordPart Value, RecordPart FeedKey, RecordPart FeedValue)
{
    /// <summary>Chooses the feed's partition; null if the key does not.</summary>
    public long? Hash { get; init; }

    /// <inheritdoc cref="RowDecoder.NeedsLookup"/>
    public bool NeedsLookup { get; init; }

    /// <inheritdoc cref="RowDecoder.EventOf"/>
    public (Cell Id, int KeyColumn)? Event { get; init; }

    /// <inheritdoc cref="KeyComparison.IsSnapshotForm"/>
    public bool IsSnapshotForm { get; init; }

    /// <inheritdoc cref="KeyComparison.Fields"/>
    public string[] KeyDifferences { get; init; } = [];

    public bool HasSameKey => IsSnapshotForm
        || (Key.Bytes.AsSpan().SequenceEqual(FeedKey.Bytes) && Key.Bytes is null == FeedKey.Bytes is null);

    public bool IsDelete => Value.Payload is null || $"{Value["op"]}" is "d" || $"{Value["__deleted"]}" is "true";

    public string[] ValueDifferences => field ??= Value.Payload is null ? [] : Value.DifferencesTo(FeedValue);

    public bool ChangesType => Value.Payload is not null && FeedValue.Payload is not null
        && (!Value.Format.Equals(FeedValue.Format, StringComparison.Ordinal)
            || Value.Fields.ChangesTypeTo(FeedValue.Fields));

    public bool HasSamePartition(int partitions) => Hash is null || Hash % partitions == At.Partition.Value;
}

/// <summary>Passes the rows of a topic's records through the feed's own rules and writer.</summary>
internal sealed class RecordPairs(FeedSpec spec, TableLookup source) : IDisposable
{
    private readonly PartDecoder _keys = new(spec.Debezium!.Key, isKey: true);
    private readonly PartDecoder _values = new(spec.Debezium.Value, isKey: false);
    private readonly RowRules _rules = new(spec);
    private readonly MessageWriter _writer = MessageWriter.For(spec);
    private readonly ChangeOrigin _origin =
        new(0, DateTimeOffset.UnixEpoch) { Connector = spec.Debezium.Connector ?? source.Connector };
    private readonly Dictionary<QualifiedName, RowDecoder?> _decoders = [];

    /// <param name="record">Of a topic.</param>
    /// <param name="tables">Those routed there. Unless the record names one, the best match counts.</param>
    /// <param name="cancel">Gives up.</param>
    /// <returns>Null if it is not a row that the feed would send.</returns>
    public async Task<RecordPair?> PairAsync(
        ConsumeResult<byte[]?, byte[]?> record, IEnumerable<QualifiedName> tables, CancellationToken cancel)
    {
        RecordPart key = await _keys.OfTopicAsync(record.Message.Key, cancel).ConfigureAwait(false);
        RecordPart value = await _values.OfTopicAsync(record.Message.Value, cancel).ConfigureAwait(false);
        RecordPair? best = null;
        foreach (QualifiedName table in tables.Where(table => spec.IsOutboxTable(table) || MayBeRowOf(table, value)))
        {
            cancel.ThrowIfCancellationRequested();
            RecordPair? pair = await PairAsync(record, key, value, table, cancel).ConfigureAwait(false);
            if (pair is { HasSameKey: true, ValueDifferences: [] })
            {
                return pair;
            }

            best = new[] { best, pair }.OfType<RecordPair>()
                .MinBy(one => (!one.HasSameKey, one.ValueDifferences.Length));
        }

        return best;
    }

    public void Dispose()
    {
        _keys.Dispose();
        _values.Dispose();
    }

    /// <summary>A router can put heartbeats, transaction markers and schema changes into a table's topic.</summary>
    private static bool MayBeRowOf(QualifiedName table, RecordPart value)
    {
        if (value["source"] is JsonObject origin && origin["db"] is { } database)
        {
            return $"{value["op"]}" is "c" or "u" or "d" or "r"
                && $"{database}.{origin["table"]}".Equals(
                    $"{table.Schema}.{table.Table}", StringComparison.OrdinalIgnoreCase);
        }

        return (value.Payload as JsonObject)?.Select(field => field.Key).ToArray()
            is not (["ts_ms"] or ["status", "id", "event_count", "data_collections", ..]);
    }

    private async Task<RecordPair?> PairAsync(
        ConsumeResult<byte[]?, byte[]?> record, RecordPart key, RecordPart value, QualifiedName name,
        CancellationToken cancel)
    {
        TopicPartitionOffset at = record.TopicPartitionOffset;
        if (!_decoders.TryGetValue(name, out RowDecoder? decoder))
        {
            ChangeTable? table = await source.DescribeAsync(name, cancel).ConfigureAwait(false);
            _decoders[name] = decoder = table is null ? null : new RowDecoder(spec, table, _rules.Apply(table));
        }

        if (decoder?.RowOf(key, value) is not { } row)
        {
            return null;
        }

        // All operations have the same key and schemas, and no setting skips the rows of a snapshot.
        List<Change> sent = [];
        List<Message> messages = [];
        _rules.Apply(new Change(ChangeKind.Snapshot, row.Table, null, row, _origin), sent);
        sent.ForEach(change => _writer.AddMessages(change, _origin.Time, messages));
        if (messages is [])
        {
            return null;
        }

        Message message = BrokerKeys.Normalize(messages[0]);
        RecordPart feedKey = await _keys.OfFeedAsync(message, at.Topic, cancel).ConfigureAwait(false);
        RecordPart feedValue = await _values.OfFeedAsync(message, at.Topic, cancel).ConfigureAwait(false);
        _ = record.Message.Headers.TryGetLastBytes("id", out byte[]? id);
        bool isSnapshotForm = KeyComparison.IsSnapshotForm(key, feedKey, row.Table);
        byte[]? hashed = isSnapshotForm ? key.Bytes : message.Key;
        return new RecordPair(at, row, key, value, feedKey, feedValue)
        {
            IsSnapshotForm = isSnapshotForm,
            KeyDifferences = [.. KeyComparison.Fields(key, feedKey, decoder)],
            Hash = hashed is not null && message.Partition is null ? HashOf(hashed, sent[0]) : null,
            NeedsLookup = decoder.NeedsLookup,
            Event = decoder.EventOf(id is null ? null : Encoding.UTF8.GetString(id)),
        };
    }

    /// <summary>As the producer computes it. librdkafka's partitioners cannot be called without sending.</summary>
    private long HashOf(byte[] key, Change change)
    {
        const uint FnvBasis = 0x811c9dc5;
        const uint FnvPrime = 0x01000193;
        if (!change.Table.Partition.IsEmpty)
        {
            return Murmur2.Of(BrokerKeys.AsConnectWrites(_writer.PartitionOf(change)!));
        }

        ImmutableDictionary<string, string> options = spec.Sink.Options;
        return (options.GetValueOrDefault("topic.partitioner") ?? options.GetValueOrDefault("partitioner")) switch
        {
            "consistent" or "consistent_random" => Crc32.HashToUInt32(key),
            "fnv1a" or "fnv1a_random" =>
                Math.Abs((long)(int)key.Aggregate(FnvBasis, (hash, next) => (hash ^ next) * FnvPrime)),
            _ => Murmur2.Of(key),
        };
    }
}
