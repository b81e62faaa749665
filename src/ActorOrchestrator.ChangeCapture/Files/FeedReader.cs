using System.Text.Json.Nodes;
using ActorOrchestrator.ChangeCapture.Changes;

namespace ActorOrchestrator.ChangeCapture.Files;

/// <summary>Reads a feed, from its file and from etcd alike: a capture refuses what it does not know. Pure.</summary>
internal static class FeedReader
{
    private const int NameChars = 63;

    /// <summary>Whether a feed, a cluster or a sink can have this name.</summary>
    public static bool IsName(string name) => name.Length is > 0 and <= NameChars && name[0] is not '-'
        && name.All(one => char.IsAsciiLetterLower(one) || char.IsAsciiDigit(one) || one is '-' or '_');

    /// <param name="root">Its paths are rewritten if the reading has a folder.</param>
    /// <param name="subject">What the message calls it.</param>
    /// <param name="reading">How.</param>
    /// <exception cref="FeedException">AO-CAP-8100, with all mistakes.</exception>
    public static FeedSpec Read(JsonObject root, string subject, Reading reading)
    {
        var fields = new Fields(root, "", reading);
        string name = fields.Require("name", "shop").Word("name");
        if (name is not "" && !IsName(name))
        {
            fields.Wrong("name", $"It must be 1 to {NameChars} of a-z, 0-9, - and _.");
        }

        SourceSpec? source = SourceReader.Read(fields.Require("source", "{ type: mysql, … }").Child("source"));
        ImmutableArray<string> tables = source is EtcdSpec ? ["etcd.kv"] : Tables(fields);
        ImmutableArray<ColumnRule> columns = [.. fields.Children("columns").Select(Rule).OfType<ColumnRule>()];
        fields.TakeNamedSecret("hash-key");
        if (columns.Any(rule => !rule.Hash.IsEmpty))
        {
            fields.Require("hash-key", "${env:HASH_KEY}");
        }

        string hashKey = fields.Secret("hash-key").Text("hash-key");
        bool hasSnapshot = fields.Choice("snapshot", "initial", "none") is "initial";
        bool sendsDdl = source is not EtcdSpec && fields.Flag("ddl");
        MessageFormat format = Enum.Parse<MessageFormat>(
            fields.Choice("format", "debezium", "row", "outbox"), ignoreCase: true);
        bool sendsTruncates = source is not EtcdSpec && fields.Flag("truncate");
        if (sendsTruncates && format is not MessageFormat.Debezium)
        {
            fields.Wrong("truncate", "Only the format debezium has a message for it.");
        }

        TopicNames topicNames = Enum.Parse<TopicNames>(
            fields.Choice("topic-names", "plain", "escaped", "shared"), ignoreCase: true);
        SinkSpec? sink = SinkReader.Read(fields.Require("sink", "{ type: file, folder: out }").Child("sink"), format);
        if (sink?.NewTopics is { AreCompacted: true } && (sendsTruncates || format is MessageFormat.Outbox))
        {
            fields.Wrong("sink", "A compacted topic refuses truncates, and drops events of an outbox. Remove compact.");
        }

        if (fields.Has("format") && sink is { Type: not (SinkSpec.File or SinkSpec.Http or SinkSpec.Kafka) })
        {
            fields.Wrong("format", $"Only file, http and kafka have a format; {sink.Type} gets typed changes.");
        }

        ImmutableArray<RowRule> rules =
        [
            .. fields.Children("rules").Select(rule => RuleReader.Read(rule, TableOf(rule), format, sink))
                .OfType<RowRule>(),
        ];
        string? start = Start(fields, source);
        fields.End();
        return source is null || sink is null || reading.Mistakes.Count > 0
            ? throw Invalid(subject, reading.Mistakes)
            : new FeedSpec
            {
                Name = name,
                Source = source,
                Tables = tables,
                Columns = columns,
                Rules = rules,
                Start = start,
                HashKey = hashKey,
                HasSnapshot = hasSnapshot,
                SendsDdl = sendsDdl,
                SendsTruncates = sendsTruncates,
                Format = format,
                TopicNames = topicNames,
                Sink = sink,
            };
    }

    public static FeedException Invalid(string subject, IReadOnlyList<string> mistakes) =>
        new("AO-CAP-8100", $"{subject} is invalid ({mistakes.Count} {(mistakes.Count is 1 ? "error" : "errors")}).")
        {
            Details = [.. mistakes],
        };

    private static ImmutableArray<string> Tables(Fields fields)
    {
        ImmutableArray<string> rules = fields.Require("tables", "['shop.*']").Words("tables");
        TableRule?[] read = [.. rules.Select(rule => Parse(fields, "tables", rule))];
        if (read is [_, ..] && read.All(rule => rule is { IsNot: true }))
        {
            fields.Wrong("tables", "It only excludes tables. Begin with a rule that includes some, such as '*.*'.");
        }

        return rules;
    }

    private static string? Start(Fields fields, SourceSpec? source)
    {
        try
        {
            return fields.WordOrJson("start").Trim() is not "" and var typed
                ? StartPosition.Of(typed, isEtcd: source is EtcdSpec)
                : null;
        }
        catch (FormatException wrong)
        {
            fields.Wrong("start", wrong.Message);
            return null;
        }
    }

    private static TableRule? TableOf(Fields rule) =>
        rule.Require("table", "shop.customers").Word("table") is not "" and var text
            ? Parse(rule, "table", text)
            : null;

    private static ColumnRule? Rule(Fields fields)
    {
        TableRule? table = TableOf(fields);
        ImmutableArray<string>[] lists =
            [.. ((string[])["keep", "drop", "mask", "hash", "clear"]).Select(fields.Words)];
        fields.End();
        if (table is { IsNot: true } || (lists.All(list => list.IsEmpty) && fields.Others is []))
        {
            fields.Wrong("table", "A rule needs tables without !, and columns to keep, drop, mask or hash.");
        }

        return table is null ? null : new ColumnRule(table, lists[0], lists[1], lists[2], lists[3], lists[4]);
    }

    private static TableRule? Parse(Fields fields, string name, string text)
    {
        try
        {
            return TableRule.Parse(text);
        }
        catch (FormatException wrong)
        {
            fields.Wrong(name, wrong.Message);
            return null;
        }
    }
}
