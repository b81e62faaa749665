using System.Globalization;
using System.Text.RegularExpressions;
using ActorOrchestrator.ChangeCapture.Changes;
using ActorOrchestrator.ChangeCapture.Connect;
using ActorOrchestrator.ChangeCapture.Messages;

namespace ActorOrchestrator.ChangeCapture.Files;

/// <summary>Reads <c>debezium:</c>, the settings of a connector under their own names. Pure.</summary>
internal static partial class DebeziumReader
{
    private const int MaxMaskLength = 65_535;

    /// <summary>A table or a database by its name alone; a dot in it stands for itself in all but the oddest cases.
    /// </summary>
    [GeneratedRegex(@"^[\w-]+(\\?\.[\w-]+)?$", RegexOptions.ExplicitCapture, 10_000)]
    private static partial Regex PlainName { get; }

    [GeneratedRegex(@"^column\.(?<how>mask\.with|truncate\.to)\.(?<length>\d{1,9})\.chars$", RegexOptions.None, 10_000)]
    private static partial Regex Concealing { get; }

    public static DebeziumSpec Read(Fields fields, Fields? declaredTypes)
    {
        string prefix = TopicPart(fields.Require("topic.prefix", "shop"), "topic.prefix", "");
        string delimiter = TopicPart(fields, "topic.delimiter", ".");
        long heartbeat = fields.Number("heartbeat.interval.ms", 0, 0, int.MaxValue);
        string transactions = prefix + delimiter + TopicPart(fields, "topic.transaction", "transaction");
        string heartbeats = TopicPart(
            fields, "topic.heartbeat.prefix", TopicPart(fields, "heartbeat.topics.prefix", "__debezium-heartbeat"));
        var spec = new DebeziumSpec
        {
            Routing = string.Join('\0', fields.Others.Append("topic.prefix").Append("topic.delimiter")
                .Where(DecidesRouting)
                .Order(StringComparer.Ordinal).Select(name => $"{name}={fields.Peek(name)}")),
            Prefix = prefix,
            Delimiter = delimiter,
            Connector = fields.Word<string?>("connector.class", null, ConnectorOf),
            Tables = Tables(fields),
            ListsTables = fields.Peek("table.include.list") is not "",
            HasSnapshot = HasSnapshot(fields),
            Columns = Columns(fields) with { Declared = declaredTypes is null ? [] : Declared(declaredTypes) },
            KeyColumns = fields.Word("message.key.columns", [], KeyColumns),
            Skipped = fields.Word("skipped.operations", [ChangeKind.Truncate], Operations),
            HasTombstones = fields.Flag("tombstones.on.delete", fallback: true),
            SendsSchemaChanges = fields.Flag("include.schema.changes", fallback: true),
            HasContextHeaders = fields.Flag("extended.headers.enabled", fallback: true),
            TransactionTopic = fields.Flag("provide.transaction.metadata") ? transactions : null,
            Heartbeat = heartbeat is 0 ? null : TimeSpan.FromMilliseconds(heartbeat),
            HeartbeatTopic = heartbeats + delimiter + prefix,
            SchemaNames = Names(fields, "schema.name.adjustment.mode"),
            Key = ConverterReader.Read(fields, "key"),
            Value = ConverterReader.Read(fields, "value"),
            Header = ConverterReader.ReadHeader(fields),
            Transforms = TransformReader.Read(fields),
        };
        OtherSettings.Judge(fields);
        return spec;
    }

    private static bool HasSnapshot(Fields fields)
    {
        const string Mode = "snapshot.mode";
        if (fields.Word(Mode).Equals("never", StringComparison.OrdinalIgnoreCase))
        {
            fields.Refuse(
                Mode, "'never' begins at the oldest binlog. Use no_data, and set start to the connector's offset.");
            return false;
        }

        return fields.Choice(
            Mode, "initial", "when_needed", "no_data", "schema_only", "recovery", "schema_only_recovery")
            is "initial" or "when_needed";
    }

    public static NameAdjustment Names(Fields fields, string name) =>
        Mode<NameAdjustment>(fields, name, "none", "avro", "avro_unicode");

    /// <summary>The first word is the default. Without their separators, they are the names of the enum.</summary>
    public static T Mode<T>(Fields fields, string name, params string[] words)
        where T : struct, Enum =>
        Enum.Parse<T>(string.Concat(fields.Choice(name, words).Where(char.IsAsciiLetterOrDigit)), ignoreCase: true);

    private static bool DecidesRouting(string name) =>
        name is "topic.prefix" or "topic.delimiter" or "message.key.columns"
        or "key.converter" or "key.converter.schemas.enable" || name.StartsWith("transforms", StringComparison.Ordinal);

    private static string TopicPart(Fields fields, string name, string fallback) => fields.Word(name, fallback, text =>
        TopicName.Allowed(text).Equals(text, StringComparison.Ordinal)
            ? text
            : throw new FormatException("It must consist of up to 249 letters, digits, dots, - and _."));

    private static string ConnectorOf(string type) => type.Split('.')[^1] switch
    {
        "MySqlConnector" => "mysql",
        "MariaDbConnector" => "mariadb",
        _ => throw new FormatException("Only the connectors for MySQL and MariaDB are supported."),
    };

    private static ImmutableArray<ChangeKind> Operations(string list) => list.Trim() is "none" ? [] :
    [
        .. JavaPattern.Split(list).Select(letter => letter switch
        {
            "c" => ChangeKind.Insert,
            "u" => ChangeKind.Update,
            "d" => ChangeKind.Delete,
            "t" => ChangeKind.Truncate,
            _ => throw new FormatException($"'{letter}' is not one of c, u, d and t. To skip no operations, use none."),
        }),
    ];

    private static ImmutableArray<Regex> KeyColumns(string list) =>
    [
        .. list.Split(';', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries).SelectMany(table =>
            table.LastIndexOf(':') is > 0 and var colon && JavaPattern.Split(table[(colon + 1)..]) is [_, ..] columns
                ? columns.Select(column => JavaPattern.Whole($@"(?:{table[..colon]})\.(?:{column})", hasAnyCase: true))
                : throw new FormatException($"'{table}' is not of the form schema.table:column,column.")),
    ];

    private static (string[] Included, string[] Excluded) Lists(Fields fields, string noun)
    {
        string[] List(string name) => fields.Word(name, [], text =>
        {
            string[] patterns = JavaPattern.Split(text);
            Array.ForEach(patterns, pattern => JavaPattern.Whole(pattern));
            return patterns;
        });

        (string[] included, string[] excluded) = (List($"{noun}.include.list"), List($"{noun}.exclude.list"));
        if (included is [] && excluded is [])
        {
            fields.RefuseIfEmpty($"{noun}.include.list");
            fields.RefuseIfEmpty($"{noun}.exclude.list");
        }

        if (included is not [] && excluded is not [])
        {
            fields.Wrong($"{noun}.exclude.list", $"As in Debezium, it cannot be combined with {noun}.include.list.");
        }

        return (included, excluded);
    }

    /// <summary>A table has to pass both lists, and of rules the last one that matches decides.</summary>
    private static ImmutableArray<string> Tables(Fields fields)
    {
        (string[] databases, string[] otherDatabases) = Lists(fields, "database");
        (string[] tables, string[] otherTables) = Lists(fields, "table");
        static string Database(string name) =>
            PlainName.IsMatch(name) && !name.Contains('.') ? $"{name}.*" : $"/{name}/.*";
        static string Table(string name) => PlainName.IsMatch(name) && name.Contains('.')
            ? name.Replace("\\", "", StringComparison.Ordinal)
            : $"/{name}/";
        IEnumerable<string> included = (tables, databases) switch
        {
            ([], []) => ["*.*"],
            ([], _) => databases.Select(Database),
            (_, []) => tables.Select(Table),
            _ => tables.Select(Table).Append($@"!/(?!(?:{string.Join('|', databases)})\z).*/.*"),
        };
        IEnumerable<string> excluded = otherDatabases.Select(Database).Concat(otherTables.Select(Table));
        return [.. included, .. excluded.Select(rule => $"!{rule}")];
    }

    private static ImmutableArray<DeclaredType> Declared(Fields fields) =>
    [
        .. fields.Others.Select(columns => fields.Require(columns, "BOOLEAN").Word<DeclaredType?>(
            columns, null,
            _ => new(JavaPattern.Whole(columns, hasAnyCase: true), fields.Choice(columns, [.. DeclaredType.Names]))))
            .OfType<DeclaredType>(),
    ];

    private static ColumnSettings Columns(Fields fields)
    {
        static Regex Pattern(string text) => JavaPattern.Whole(text, hasAnyCase: true);
        (string[] included, string[] excluded) = Lists(fields, "column");
        ILookup<string, (Regex, int)> concealed = (
            from name in fields.Others
            let found = Concealing.Match(name)
            where found.Success
            let length = int.Parse(found.Groups["length"].ValueSpan, CultureInfo.InvariantCulture)
            where length <= MaxMaskLength || found.Groups["how"].Value is "truncate.to"
            from pattern in fields.Word<Regex[]>(name, [], text => [.. JavaPattern.Split(text).Select(Pattern)])
            select (How: found.Groups["how"].Value, Rule: (pattern, length)))
            .ToLookup(one => one.How, one => one.Rule, StringComparer.Ordinal);
        return new ColumnSettings
        {
            Included = [.. included.Select(Pattern)],
            Excluded = [.. excluded.Select(Pattern)],
            Masked = [.. concealed["mask.with"]],
            Truncated = [.. concealed["truncate.to"]],
            Decimals = Mode<DecimalMode>(fields, "decimal.handling.mode", "precise", "double", "string"),
            Times = Mode<TimeMode>(fields, "time.precision.mode", "adaptive_time_microseconds", "connect", "isostring"),
            Binaries = Mode<BinaryMode>(fields, "binary.handling.mode", "bytes", "base64", "base64-url-safe", "hex"),
            HasPreciseUnsigned = fields.Choice("bigint.unsigned.handling.mode", "long", "precise") is "precise",
            Names = Names(fields, "field.name.adjustment.mode"),
        };
    }
}
