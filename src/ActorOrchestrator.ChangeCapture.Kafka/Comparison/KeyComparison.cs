using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using ActorOrchestrator.ChangeCapture.Changes;
using ActorOrchestrator.ChangeCapture.Connect;
using ActorOrchestrator.ChangeCapture.Files;
using ActorOrchestrator.ChangeCapture.Messages;

namespace ActorOrchestrator.ChangeCapture.Kafka;

/// <summary>Explains why a record's key has other bytes than the feed's key for its row. Pure.</summary>
internal sealed partial class KeyComparison(FeedSpec spec)
{
    private const int MaxValueLength = 100;

    private static readonly JsonSerializerOptions Readable = new() { Encoder = OutputBuffer.Encoder };

    private readonly ColumnRules _rules = new(spec);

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

    /// <summary>The fields whose values differ. A finding is stored and logged, so it has no protected value.</summary>
    public IEnumerable<string> Fields(RecordPart key, RecordPart feedKey, RowDecoder decoder)
    {
        JsonObject ofFeed = decoder.FieldsOf(feedKey);
        foreach ((string name, JsonNode? value) in decoder.FieldsOf(key))
        {
            (string inTopic, string inFeed) = (JsonOf(value), JsonOf(ofFeed[name]));
            if (!inTopic.Equals(inFeed, StringComparison.Ordinal))
            {
                yield return decoder.ColumnOf(name) is { } column && IsShown(decoder.Table, column)
                    ? $"{name} is {Cut(inTopic)} in the topic, and {Cut(inFeed)} in the feed"
                    : $"{name} has another value in the topic than in the feed";
            }
        }
    }

    private static string JsonOf(JsonNode? value) => value?.ToJsonString(Readable) ?? "null";

    private static string Cut(string json) => json.Length > MaxValueLength ? $"{json[..MaxValueLength]}…" : json;

    private bool IsShown(ChangeTable table, ChangeColumn column)
    {
        ColumnSettings settings = spec.Debezium!.Columns;
        string name = $"{table}.{column.Name}";
        return _rules.Keeps(table.Id, column.Name, orHashes: false) && settings.Sends(name)
            && !settings.Masked.Concat(settings.Truncated).Any(rule => rule.Pattern.IsMatch(name));
    }
}
