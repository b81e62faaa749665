using System.Globalization;
using System.Text.Json;
using System.Text.Unicode;

namespace ActorOrchestrator.ChangeCapture.Messages;

/// <summary>The envelope of Debezium's messages, without the schema part. Pure.</summary>
internal static class DebeziumJson
{
    private static readonly string Version = typeof(DebeziumJson).Assembly.GetName().Version!.ToString(3);

    public static string OpOf(Change change) => change.Kind switch
    {
        ChangeKind.Insert => "c",
        ChangeKind.Update => "u",
        ChangeKind.Delete => "d",
        ChangeKind.Snapshot => "r",
        ChangeKind.Truncate => "t",
        _ => "ddl",
    };

    public static void Write(Utf8JsonWriter json, Change change, string feed, DateTimeOffset now)
    {
        json.WriteStartObject();
        if (change.Kind is ChangeKind.Ddl)
        {
            WriteSource(json, change, feed);
            json.WriteString("databaseName"u8, change.Table.Schema);
            json.WriteString("ddl"u8, change.Sql);
            json.WriteStartArray("tableChanges"u8);
            json.WriteEndArray();
        }
        else
        {
            json.WritePropertyName("before"u8);
            ValueJson.WriteRow(json, change.Before);
            json.WritePropertyName("after"u8);
            ValueJson.WriteRow(json, change.After);
            WriteSource(json, change, feed);
            json.WriteString("op"u8, OpOf(change));
        }

        json.WriteNumber("ts_ms"u8, now.ToUnixTimeMilliseconds());
        json.WriteEndObject();
    }

    private static void WriteSource(Utf8JsonWriter json, Change change, string feed)
    {
        ChangeOrigin origin = change.Origin;
        Span<byte> sequence = stackalloc byte[48];
        Utf8.TryWrite(sequence, CultureInfo.InvariantCulture, $"[\"{origin.Ts}\",\"{change.Number}\"]", out int length);
        json.WriteStartObject("source"u8);
        json.WriteString("version"u8, Version);
        json.WriteString("connector"u8, origin.Connector);
        json.WriteString("name"u8, feed);
        json.WriteNumber("ts_ms"u8, origin.Time.ToUnixTimeMilliseconds());
        json.WriteString("snapshot"u8, change.Kind is ChangeKind.Snapshot ? "true"u8 : "false"u8);
        json.WriteString("db"u8, change.Table.Schema);
        json.WriteString("sequence"u8, sequence[..length]);
        json.WriteString("table"u8, change.Table.Name is "" ? null : change.Table.Name);
        json.WriteNumber("server_id"u8, origin.ServerId);
        json.WriteString("gtid"u8, origin.Gtid);
        json.WriteString("file"u8, origin.File);
        json.WriteNumber("pos"u8, origin.Offset);
        json.WriteNumber("row"u8, change.Number);
        json.WriteEndObject();
    }
}
