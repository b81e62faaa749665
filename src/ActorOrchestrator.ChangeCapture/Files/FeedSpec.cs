using ActorOrchestrator.ChangeCapture.Changes;
using ActorOrchestrator.ChangeCapture.Connect;
using ActorOrchestrator.ChangeCapture.Mapping;
using ActorOrchestrator.ChangeCapture.Messages;
using ActorOrchestrator.MySql.Connecting;
using ActorOrchestrator.MySql.Files;

namespace ActorOrchestrator.ChangeCapture.Files;

/// <summary>What the file of a feed says. A class, so that no secret is ever printed with it.</summary>
internal sealed class FeedSpec
{
    public required string Name { get; init; }

    public required SourceSpec Source { get; init; }

    /// <summary>The rules of <see cref="Filter"/>, as written.</summary>
    public required ImmutableArray<string> Tables { get; init; }

    public TableFilter Filter { get => field ??= new TableFilter(Tables); private set; }

    public ImmutableArray<ColumnRule> Columns { get; init; } = [];

    public ImmutableArray<RowRule> Rules { get; init; } = [];

    /// <summary>Where a feed that has sent nothing begins; null for the end of the log.</summary>
    public string? Start { get; init; }

    /// <summary>Set if <see cref="Start"/> was given as an offset of Debezium.</summary>
    public DebeziumOffset? StartOffset { get; init; }

    /// <summary>The topics whose keys may differ from those of the connector; <c>*</c> is a wildcard.</summary>
    public ImmutableArray<string> AcceptedKeyChanges { get; init; } = [];

    /// <summary>The gaps that do not stop the feed, by the names in <see cref="GapKinds"/>.</summary>
    public AcceptedGaps Accept { get; init; } = AcceptedGaps.None;

    public string HashKey { get; init; } = "";

    /// <summary>Whether the rows of a table are sent when it becomes part of the feed.</summary>
    public bool HasSnapshot { get; init; }

    public bool SendsDdl { get; init; }

    public bool SendsTruncates { get; init; }

    public MessageFormat Format { get; init; }

    /// <summary>Null unless the file has the settings of a connector.</summary>
    public DebeziumSpec? Debezium { get; init; }

    public bool HasWatermarks { get; init; }

    /// <summary>Whether its sink maps rows to an application's types.</summary>
    public bool HasTypedRoutes { get; private set; }

    /// <summary>Whether its messages say more of a column than the log does.</summary>
    public bool DescribesTables => Debezium is not null || Format is MessageFormat.CanalJson;

    public bool NeedsDefinitions =>
        DescribesTables || Source.Conventions.ReordersGuids || Rules.Any(rule => rule.NeedsCollations);

    public bool ProtectsColumns => !Columns.IsEmpty || Debezium?.Columns.ConcealsAny is true;

    /// <summary>Whether only new rows are messages, of all its tables.</summary>
    public bool IsOutbox => Format is MessageFormat.Outbox
        || Debezium?.Transforms.Any(step => step is OutboxSpec { Predicate: null }) is true;

    /// <summary>Whether any of its tables can be an outbox.</summary>
    public bool HasOutbox =>
        Format is MessageFormat.Outbox || Debezium?.Transforms.Any(step => step is OutboxSpec) is true;

    public TopicNames TopicNames { get; init; }

    public required SinkSpec Sink { get; init; }

    /// <summary>Every text about the feed passes it before it is stored, logged or returned.</summary>
    public Redactor Redactor { get; init; } = Redactor.None;

    /// <summary>The same feed with a wider <see cref="Filter"/>, for the source of a sink with typed routes.</summary>
    public FeedSpec ForTypedRoutes(ImmutableArray<string> tables)
    {
        var wider = (FeedSpec)MemberwiseClone();
        wider.Filter = new TableFilter([.. Tables, .. tables]);
        wider.HasTypedRoutes = true;
        return wider;
    }

    /// <summary>Whether the rows of a table are events. A predicate can limit EventRouter to some topics.</summary>
    public bool IsOutboxTable(QualifiedName table)
    {
        if (IsOutbox || !HasOutbox)
        {
            return IsOutbox;
        }

        string? topic = TopicName.Of(this, table);
        foreach (TransformSpec step in Debezium!.Transforms.TakeWhile(_ => topic is not null))
        {
            if (step is OutboxSpec && step.Takes(topic!))
            {
                return true;
            }

            topic = step.Route(topic!, isOfRows: true);
        }

        return false;
    }

    /// <summary>Each field comes from the last rule that matches the table and has it.</summary>
    public RowRule RuleOf(QualifiedName table) => Rules.Where(rule => rule.Table.Matches(table)).Aggregate(
        new RowRule(TableRule.Of(table)) { Operations = Debezium?.Operations ?? [] },
        (found, rule) => found with
        {
            Topic = rule.Topic ?? found.Topic,
            Key = rule.Key.IsEmpty ? found.Key : rule.Key,
            Partition = rule.Partition.IsEmpty ? found.Partition : rule.Partition,
            Operations = rule.Operations.IsEmpty ? found.Operations : rule.Operations,
            Where = rule.Where ?? found.Where,
        });
}

/// <summary>Which changes of some tables are sent, and where to. What is null or empty is not set.</summary>
internal sealed record RowRule(TableRule Table)
{
    /// <summary>Whether its condition has a text, which is compared by the collation of a column.</summary>
    public bool NeedsCollations => Where?.AsSpan().ContainsAny('\'', '"') is true;

    /// <summary>With <c>{feed}</c>, <c>{schema}</c> and <c>{table}</c>.</summary>
    public string? Topic { get; init; }

    public ImmutableArray<string> Key { get; init; } = [];

    /// <summary>Columns of the key.</summary>
    public ImmutableArray<string> Partition { get; init; } = [];

    public ImmutableArray<ChangeKind> Operations { get; init; } = [];

    public string? Where { get; init; }

    public bool Withholds => Where is not null || !Operations.IsEmpty;

    /// <summary>All that it does, for comparing; empty if it does nothing.</summary>
    public string Effect => string.Join(
        '\0', Topic, string.Join(',', Key), string.Join(',', Partition), string.Join(',', Operations), Where)
        .TrimEnd('\0');
}

/// <summary>What becomes of the characters in a table's name that Kafka does not allow.</summary>
internal enum TopicNames
{
    /// <summary>An underscore; tables that then share a topic are refused.</summary>
    Plain,

    /// <summary>Their code, as in <c>_u00e4</c>.</summary>
    Escaped,

    /// <summary>An underscore, whatever follows from it.</summary>
    Shared,
}

internal enum MessageFormat
{
    Debezium,
    Row,
    Outbox,
    CanalJson,
}

internal sealed record ColumnRule(
    TableRule Table, ImmutableArray<string> Keep, ImmutableArray<string> Drop, ImmutableArray<string> Mask,
    ImmutableArray<string> Hash, ImmutableArray<string> Clear)
{
    /// <summary>Whether it may name a table or column that does not exist.</summary>
    public bool IsOptional { get; init; }

    public IEnumerable<string> Names => [.. Keep, .. Drop, .. Mask, .. Hash, .. Clear];
}

internal abstract class SourceSpec
{
    public ValueConventions Conventions { get; init; }
}

internal sealed class MySqlSpec : SourceSpec
{
    public required ImmutableArray<(string Host, int Port)> Hosts { get; init; }

    public required string User { get; init; }

    public required string Password { get; init; }

    /// <summary>Null if nothing is written; <see cref="TlsPolicy"/> then decides for each host.</summary>
    public required MySql.BinlogTlsOptions? Tls { get; init; }

    public TlsAdvice TlsAdvice { get; init; } = TlsAdvice.FeedFile;

    /// <summary>0 derives one.</summary>
    public required uint ServerId { get; init; }

    /// <summary>Whether a login without TLS may ask the server for the key that encrypts the password.</summary>
    public bool AllowsPublicKeyRetrieval { get; init; } = true;

    public string? ServerPublicKeyPem { get; init; }
}

internal sealed class EtcdSpec : SourceSpec
{
    public required string Prefix { get; init; }

    /// <summary>Whether keys and values are bytes; else they must be UTF-8.</summary>
    public required bool IsBinary { get; init; }
}

/// <summary>A sink by its type. Its options are text, but for those of a web hook.</summary>
internal sealed class SinkSpec
{
    public const string File = "file";
    public const string Http = "http";
    public const string Kafka = "kafka";

    public required string Type { get; init; }

    public ImmutableDictionary<string, string> Options { get; init; } = ImmutableDictionary<string, string>.Empty;

    public HookSpec? Hook { get; init; }

    /// <summary>Set if it would send plaintext beyond loopback, which the file has not accepted. This is no mistake of
    /// the reading: commands must still read a stored feed, and a reference may resolve differently on each capture.
    /// </summary>
    public Finding? TlsRefusal { get; init; }

    /// <summary>How Kafka's missing topics are created; null leaves that to the brokers.</summary>
    public NewTopics? NewTopics { get; init; }

    /// <summary>Of the messages that wait for Kafka.</summary>
    public long WindowBytes { get; init; } = Limits.WindowBytes;
}

/// <param name="Partitions">-1 for the brokers' default.</param>
/// <param name="Replicas">The same.</param>
/// <param name="AreCompacted">For those whose messages have keys.</param>
internal sealed record NewTopics(int Partitions, short Replicas, bool AreCompacted);

internal sealed class HookSpec
{
    public required Uri Url { get; init; }

    /// <summary>Each signs every request: none, one, or two while one replaces the other.</summary>
    public required ImmutableArray<byte[]> Secrets { get; init; }

    public required ImmutableDictionary<string, string> Headers { get; init; }

    public required int Connections { get; init; }

    public required int ChangesMax { get; init; }

    public required int BytesMax { get; init; }

    public required TimeSpan Timeout { get; init; }
}
