using System.Globalization;
using ActorOrchestrator.ChangeCapture.Changes;
using ActorOrchestrator.ChangeCapture.Files;

namespace ActorOrchestrator.ChangeCapture.Messages;

/// <summary>The formats without schemas: <c>debezium</c>, <c>row</c> and <c>outbox</c>.</summary>
internal sealed class PlainWriter(FeedSpec spec) : MessageWriter(spec)
{
    private readonly DebeziumJson _envelopes = new(spec.Name);
    private readonly TableCache<ChangeTable, string> _topics = TopicName.Cache(spec);
    private readonly TableCache<ChangeTable, OutboxColumns> _outboxes = new(OutboxColumns.Of);

    public override byte[]? PartitionOf(Change change) =>
        Spec.Format is MessageFormat.Outbox || change.Kind is ChangeKind.Ddl ? KeyOf(change) : base.PartitionOf(change);

    protected override void Make(Change change, DateTimeOffset now, List<Message> messages)
    {
        if (change.Row is not { } row || Spec.Format is MessageFormat.Debezium)
        {
            string topic = change.Kind is ChangeKind.Ddl ? Spec.Name : _topics[change.Table];
            var message = new Message(topic, KeyOf(change), Envelope(change, now), []);
            messages.Add(message);

            // Compaction needs a message without a value.
            if (change.Kind is ChangeKind.Delete && message.Key is not null)
            {
                messages.Add(message with { ValueTail = default });
            }

            return;
        }

        (string, string) ts = ("ts", change.Ts.ToString(CultureInfo.InvariantCulture));
        if (Spec.Format is MessageFormat.Row)
        {
            ArraySegment<byte> value = change.After is null ? default : Buffer.ToSegment(row, ValueJson.WriteRow);
            messages.Add(
                new(_topics[change.Table], KeyOf(change), value, [("op", DebeziumJson.OpOf(change.Kind)), ts]));
        }
        else if (change.Kind is not (ChangeKind.Update or ChangeKind.Delete))
        {
            // An outbox is emptied by deletes, which are not events.
            OutboxColumns at = _outboxes[change.Table];
            string route = OutboxColumns.TextAt(row, at.AggregateType) ?? throw new FeedException(
                "AO-CAP-8205",
                $"The row {ValueJson.KeyText(row, _ => true)} of {change.Table} has NULL in aggregatetype, which is "
                + "its topic. To leave such rows out, add a rule with `where: aggregatetype IS NOT NULL`.");
            messages.Add(new Message(
                TopicName.Allowed($"outbox.event.{route}"),
                KeyOf(change),
                OutboxColumns.BytesAt(row, at.Payload) ?? default(ArraySegment<byte>),
                [("id", OutboxColumns.TextAt(row, at.Id)), ("type", OutboxColumns.TextAt(row, at.Type)), ts])
            {
                KeyIs = Encoded.Raw,
                ValueIs = Encoded.Raw,
            });
        }
    }

    protected override void Write(Change change, DateTimeOffset now, OutputBuffer lines)
    {
        if (Spec.Format is MessageFormat.Debezium)
        {
            _envelopes.Write(lines, change, now.ToUnixTimeMilliseconds());
            lines.Write('\n');
        }
        else
        {
            base.Write(change, now, lines);
        }
    }

    private ArraySegment<byte> Envelope(Change change, DateTimeOffset now) => Buffer.ToSegment(
        (Envelopes: _envelopes, Change: change, Now: now.ToUnixTimeMilliseconds()),
        static (json, it) => it.Envelopes.Write(json, it.Change, it.Now));

    private byte[]? KeyOf(Change change) => change.Row switch
    {
        null when change.Kind is ChangeKind.Truncate => null,
        null => Buffer.ToArray(change.Table.Schema, static (json, schema) =>
        {
            json.Write("{\"databaseName\":"u8);
            json.WriteString(schema);
            json.Write('}');
        }),
        var row when Spec.Format is MessageFormat.Outbox => _outboxes[change.Table].KeyOf(row),
        var row => change.Table.Key.IsEmpty ? null : Buffer.ToArray(row, ValueJson.WriteKey),
    };
}
