using System.Text.Json.Nodes;
using ActorOrchestrator.ChangeCapture.Changes;
using ActorOrchestrator.ChangeCapture.Connect;
using ActorOrchestrator.MySql.Files;

namespace ActorOrchestrator.ChangeCapture.Files;

/// <summary>Reads a feed, from its file and from etcd alike: a capture refuses what it does not know. Pure.</summary>
internal static class FeedReader
{
    public const int NameChars = 63;

    /// <summary>Whether a feed, a cluster or a sink can have this name.</summary>
    public static bool IsName(string name) => name.Length is > 0 and <= NameChars && name[0] is not '-'
        && name.All(one => char.IsAsciiLetterLower(one) || char.IsAsciiDigit(one) || one is '-' or '_');

    /// <param name="root">Its paths are rewritten if the reading has a folder.</param>
    /// <param name="subject">What the message calls it.</param>
    /// <param name="reading">How.</param>
    /// <exception cref="FeedException">AO-CAP-8100, with all mistakes.</exception>
    public static FeedSpec Read(JsonObject root, string subject, Reading reading) =>
        TryRead(root, reading) ?? throw Invalid(subject, reading.Mistakes);

    /// <returns>Null if the reading has mistakes.</returns>
    public static FeedSpec? TryRead(JsonObject root, Reading reading)
    {
        var fields = new Fields(root, "", reading);
        string name = fields.Require("name", "shop").Word("name");
        if (name is not "" && !IsName(name))
        {
            fields.Wrong("name", $"It must be 1 to {NameChars} of a-z, 0-9, - and _.");
        }

        SourceSpec? source = SourceReader.Read(fields.Require("source", "{ type: mysql, … }").Child("source"), name);
        DebeziumSpec? debezium = Debezium(fields, source);
        ImmutableArray<string> tables = source is EtcdSpec ? ["etcd.kv"] : debezium?.Tables ?? Tables(fields);
        ImmutableArray<ColumnRule> columns = [.. fields.Children("columns").Select(Rule).OfType<ColumnRule>()];
        fields.TakeNamedSecret("hash-key");
        if (columns.Any(rule => !rule.Hash.IsEmpty))
        {
            fields.Require("hash-key", "${env:HASH_KEY}");
        }

        string hashKey = fields.Secret("hash-key").Text("hash-key");
        bool hasSnapshot = fields.Choice("snapshot", "initial", "none") is "initial"
            && debezium?.HasSnapshot is not false;
        MessageFormat format = Format(fields, source);
        bool isCanal = format is MessageFormat.CanalJson;
        bool sendsDdl = debezium?.SendsSchemaChanges ?? (source is not EtcdSpec && fields.Flag("ddl", isCanal));
        bool sendsTruncates = debezium?.SendsTruncates ?? (source is not EtcdSpec && fields.Flag("truncate"));
        if (sendsTruncates && format is not MessageFormat.Debezium)
        {
            fields.Wrong("truncate", "Only the format debezium has truncate messages.");
        }

        TopicNames topicNames = Enum.Parse<TopicNames>(
            fields.Choice("topic-names", "plain", "escaped", "shared"), ignoreCase: true);
        SinkSpec? sink = SinkReader.Read(fields.Require("sink", "{ type: file, folder: out }").Child("sink"), format);
        bool hasWatermarks = isCanal && fields.Flag("tidb-extension", fallback: true);
        ImmutableArray<RowRule> rules =
        [
            .. fields.Children("rules").Select(rule => RuleReader.Read(rule, TableOf(rule), format, sink))
                .OfType<RowRule>(),
        ];
        if (WithholdingCheck.FindOverridden(rules) is { } overridden)
        {
            fields.Wrong("rules", overridden);
        }

        StartPosition? start = Start(fields, source);
        ImmutableArray<string> accepted = debezium is null ? [] : fields.Words("accept-key-changes");
        AcceptedGaps gaps = Accept(fields);
        fields.End();
        FeedSpec? spec = source is null || sink is null
            ? null
            : new FeedSpec
            {
                Name = name,
                Source = source,
                Tables = tables,
                Columns = columns,
                Rules = rules,
                Start = start?.Text,
                StartOffset = start?.Offset,
                AcceptedKeyChanges = accepted,
                Accept = gaps,
                HashKey = hashKey,
                HasSnapshot = hasSnapshot,
                SendsDdl = sendsDdl,
                SendsTruncates = sendsTruncates,
                Format = format,
                TopicNames = topicNames,
                Sink = sink,
                Debezium = debezium,
                HasWatermarks = hasWatermarks,
                Redactor = reading.References?.ToRedactor() ?? Redactor.None,
            };
        if (spec is not null)
        {
            RequireFittingSink(fields, spec);
        }

        return reading.Mistakes.Count > 0 ? null : spec;
    }

    public static FeedException Invalid(string subject, IReadOnlyList<string> mistakes) =>
        new("AO-CAP-8100", $"{subject} is invalid ({mistakes.Count} {(mistakes.Count is 1 ? "error" : "errors")}).")
        {
            Details = [.. mistakes],
        };

    private static AcceptedGaps Accept(Fields fields)
    {
        if (fields.Child(AcceptedGaps.Field) is not { } tables)
        {
            return AcceptedGaps.None;
        }

        Dictionary<string, ImmutableArray<string>> entries = new(StringComparer.Ordinal);
        foreach (string table in tables.Others)
        {
            ImmutableArray<string> kinds = tables.Words(table);
            if (AcceptedGaps.Objection(table, kinds, GapKinds.All) is { } objection)
            {
                tables.Wrong(table, objection);
            }
            else
            {
                entries[table] = kinds;
            }
        }

        return new AcceptedGaps(entries);
    }

    private static DebeziumSpec? Debezium(Fields fields, SourceSpec? source)
    {
        if (fields.Child("debezium") is not { } settings)
        {
            return null;
        }

        if (source is EtcdSpec)
        {
            fields.Wrong("debezium", "It requires a MySQL or MariaDB source.");
        }

        foreach ((string own, string setting) in (ReadOnlySpan<(string, string)>)
            [
                ("tables", "table.include.list"), ("ddl", "include.schema.changes"), ("truncate", "skipped.operations"),
                ("format", "transforms"),
            ])
        {
            if (fields.Has(own))
            {
                fields.Refuse(own, $"With debezium, use the connector setting {setting} instead.");
            }
        }

        return DebeziumReader.Read(settings, fields.Child("declared-types"));
    }

    private static MessageFormat Format(Fields fields, SourceSpec? source)
    {
        string word = fields.Choice("format", "debezium", "row", "outbox", "canal-json");
        if (word is "canal-json" && source is EtcdSpec)
        {
            fields.Wrong("format", "canal-json is for MySQL and MariaDB.");
        }

        return Enum.Parse<MessageFormat>(word.Replace("-", "", StringComparison.Ordinal), ignoreCase: true);
    }

    private static void RequireFittingSink(Fields fields, FeedSpec spec)
    {
        SinkSpec sink = spec.Sink;
        if (sink.NewTopics is { AreCompacted: true }
            && (spec.SendsTruncates || spec.IsOutbox || spec.Format is MessageFormat.CanalJson))
        {
            fields.Wrong(
                "sink",
                "A compacted topic refuses truncates and watermarks, and drops events of an outbox. Remove compact.");
        }

        bool hasAvro = spec.Debezium is { Key: AvroSpec } or { Value: AvroSpec };
        if (hasAvro && sink.Type is not SinkSpec.Kafka)
        {
            fields.Wrong("debezium", "Avro is for Kafka. All other sinks take JSON.");
        }

        if (spec.Debezium is not null && (hasAvro || spec.IsOutbox)
            && sink.Options.GetValueOrDefault("too-large") is "key-only")
        {
            fields.Wrong("sink", "too-large: key-only would change an Avro schema, or lose an event. Remove it.");
        }
    }

    private static ImmutableArray<string> Tables(Fields fields)
    {
        ImmutableArray<string> rules = fields.Require("tables", "['shop.*']").Words("tables");
        TableRule?[] read = [.. rules.Select(rule => Parse(fields, "tables", rule))];
        if (read is [_, ..] && read.All(rule => rule is { IsNot: true }))
        {
            fields.Wrong("tables", "It only excludes tables. Begin with a rule that includes some, such as '*.*'.");
        }
        else if (WithholdingCheck.FindOverridden([.. read.OfType<TableRule>()]) is { } overridden)
        {
            fields.Wrong("tables", overridden);
        }

        return rules;
    }

    private static StartPosition? Start(Fields fields, SourceSpec? source)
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
        if (lists.Any(list => !list.IsEmpty))
        {
            Array.ForEach(["keep", "drop", "mask", "hash"], fields.RefuseIfEmpty);
        }

        bool isOptional = fields.Flag("optional");
        fields.End();
        if (table is { IsNot: true } || (lists.All(list => list.IsEmpty) && fields.Others is []))
        {
            fields.Wrong("table", "A rule needs tables without !, and columns to keep, drop, mask or hash.");
        }

        return table is null
            ? null
            : new ColumnRule(table, lists[0], lists[1], lists[2], lists[3], lists[4]) { IsOptional = isOptional };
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
