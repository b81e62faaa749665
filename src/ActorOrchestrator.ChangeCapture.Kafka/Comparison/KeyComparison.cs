using System.Text;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace ActorOrchestrator.ChangeCapture.Kafka;

/// <summary>Explains why a record's key has other bytes than the feed's key for its row. Pure.</summary>
internal static partial class KeyComparison
{
    /// <summary>In Avro, a byte with the length precedes the text.</summary>
    [GeneratedRegex(
        @"(?<length>.?)(?<seconds>\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d)(?<fraction>\.\d+)Z", RegexOptions.Singleline, 10_000)]
    private static partial Regex Timestamp { get; }

    /// <summary>Whether the key is the feed's as Debezium's snapshot writes it, which drops the trailing zeros of a
    /// TIMESTAMP. From the binlog, Debezium writes the feed's key too.</summary>
    public static bool IsSnapshotForm(RecordPart key, RecordPart feedKey, ChangeTable table)
    {
        if (key.Bytes is null || feedKey.Bytes is null
            || !table.Columns.Any(column => column.Kind is ColumnKind.Timestamp))
        {
            return false;
        }

        string written = Timestamp.Replace(Encoding.Latin1.GetString(feedKey.Bytes), Shortened);
        return written.Equals(Encoding.Latin1.GetString(key.Bytes), StringComparison.Ordinal);

        string Shortened(Match time)
        {
            string text = $"{time.Groups["seconds"]}{time.Groups["fraction"].Value.TrimEnd('0').TrimEnd('.')}Z";
            return (feedKey.Format is "Avro" ? $"{(char)(2 * text.Length)}" : time.Groups["length"].Value) + text;
        }
    }

    /// <summary>The fields whose values differ. A finding is stored and logged, so it quotes no value.</summary>
    public static IEnumerable<string> Fields(RecordPart key, RecordPart feedKey, RowDecoder decoder)
    {
        JsonObject ofFeed = decoder.FieldsOf(feedKey);
        return from written in decoder.FieldsOf(key)
               where !string.Equals(
                   written.Value?.ToJsonString(), ofFeed[written.Key]?.ToJsonString(), StringComparison.Ordinal)
               select $"{written.Key} has another value in the topic than in the feed";
    }
}
