using System.Text;
using ActorOrchestrator.ChangeCapture.Changes;
using ActorOrchestrator.ChangeCapture.Files;

namespace ActorOrchestrator.ChangeCapture.Messages;

/// <summary>The format <c>canal-json</c>, as TiCDC writes it.</summary>
internal sealed class CanalWriter(FeedSpec spec) : MessageWriter(spec)
{
    private readonly TableCache<ChangeTable, string> _topics = TopicName.Cache(spec);
    private readonly TableCache<ChangeTable, CanalTable> _tables = new(table => new CanalTable(table));

    protected override void Make(Change change, DateTimeOffset now, List<Message> messages)
    {
        ArraySegment<byte> value = Buffer.ToSegment(
            (Writer: this, Change: change, Now: now), static (json, it) => it.Writer.Value(json, it.Change, it.Now));
        if (change.Detail is Signal.Watermark watermark)
        {
            messages.AddRange(watermark.Tables.Select(table => TopicName.Of(Spec, table)).Append(Spec.Name)
                .Distinct(StringComparer.Ordinal)
                .Select(topic => new Message(topic, null, value, []) { Partition = Message.AllPartitions }));
        }
        else if (change.Row is not { } row)
        {
            string topic = change.Table.Name is "" ? Spec.Name : _topics[change.Table];
            messages.Add(new Message(topic, null, value, []) { Partition = 0 });
        }
        else
        {
            byte[]? key = change.Table.Key.IsEmpty ? null : Buffer.ToArray(row, ValueJson.WriteKey);
            messages.Add(new Message(_topics[change.Table], key, value, []));
        }
    }

    protected override void Write(Change change, DateTimeOffset now, OutputBuffer lines)
    {
        Value(lines, change, now);
        lines.Write('\n');
    }

    private static ReadOnlySpan<byte> TypeOf(Change change) => change.Kind switch
    {
        ChangeKind.Insert or ChangeKind.Snapshot => "INSERT"u8,
        ChangeKind.Update => "UPDATE"u8,
        ChangeKind.Delete => "DELETE"u8,
        _ => (change.Detail as SchemaChange)?.Kind switch
        {
            null => "TIDB_WATERMARK"u8,
            SchemaChangeKind.Create => "CREATE"u8,
            SchemaChangeKind.Alter => "ALTER"u8,
            SchemaChangeKind.Rename => "RENAME"u8,
            SchemaChangeKind.Drop => "ERASE"u8,
            SchemaChangeKind.Truncate => "TRUNCATE"u8,
            SchemaChangeKind.CreateIndex => "CINDEX"u8,
            SchemaChangeKind.DropIndex => "DINDEX"u8,
            _ => "QUERY"u8,
        },
    };

    private void Value(OutputBuffer json, Change change, DateTimeOffset now)
    {
        CanalTable? table = change.Row is null ? null : _tables[change.Table];
        json.Write("{\"id\":0,\"database\":"u8);
        json.WriteString(change.IsSignal ? "" : change.Table.Schema);
        json.Write(",\"table\":"u8);
        json.WriteString(change.IsSignal ? "" : change.Table.Name);
        json.Write(",\"pkNames\":"u8);
        json.Write(table is null ? "null"u8 : table.KeyNames);
        json.Write(change.Detail is SchemaChange ? ",\"isDdl\":true,\"type\":"u8 : ",\"isDdl\":false,\"type\":"u8);
        json.WriteString(TypeOf(change));
        json.Write(",\"es\":"u8);
        json.WriteNumber(change.Origin.Time.ToUnixTimeMilliseconds());
        json.Write(",\"ts\":"u8);
        json.WriteNumber(now.ToUnixTimeMilliseconds());
        json.Write(",\"sql\":"u8);
        json.WriteString(Encoding.UTF8.GetBytes(change.Sql ?? ""));
        if (table is null)
        {
            json.Write(",\"sqlType\":null,\"mysqlType\":null,\"data\":null,\"old\":null"u8);
        }
        else
        {
            table.Write(json, change.Row!, change.Kind is ChangeKind.Update ? change.Before : null);
        }

        if (Spec.HasWatermarks)
        {
            json.Write(change.IsSignal ? ",\"_tidb\":{\"watermarkTs\":"u8 : ",\"_tidb\":{\"commitTs\":"u8);
            json.WriteNumber(change.Ts);
            json.Write('}');
        }

        json.Write('}');
    }
}
