using ActorOrchestrator.ChangeCapture.Changes;
using ActorOrchestrator.ChangeCapture.Messages;
using ActorOrchestrator.MySql.Schemas;
using ActorOrchestrator.MySql.Schemas.Expressions;

namespace ActorOrchestrator.ChangeCapture.Files;

/// <summary>Reads an item of <c>rules:</c>. A field that would have no effect is a mistake. Pure.</summary>
internal static class RuleReader
{
    /// <param name="fields">Of the item.</param>
    /// <param name="table">Null if it is wrong, which has been noted.</param>
    /// <param name="format">The feed's.</param>
    /// <param name="sink">The feed's; null if it is wrong.</param>
    public static RowRule? Read(Fields fields, TableRule? table, MessageFormat format, SinkSpec? sink)
    {
        string topic = fields.Word("topic");
        ImmutableArray<string> key = Names(fields, "key"), partition = Names(fields, "partition");
        ImmutableArray<ChangeKind> operations = [.. Names(fields, "operations").Select(one => KindOf(fields, one))];
        string where = fields.Word("where");
        bool isEmpty = topic is "" && key.IsEmpty && partition.IsEmpty && operations.IsEmpty && where is "";
        Note(fields, "table", table is { IsNot: true } || (isEmpty && fields.Others is [])
            ? "A rule needs a table pattern without !, and at least one of topic, key, partition, operations and where."
            : null);
        Note(fields, "topic", topic is "" ? null : ObjectionToTopic(topic, format, sink));
        Note(fields, "partition", partition.IsEmpty ? null : ObjectionToPartition(sink));
        if (!isEmpty)
        {
            fields.RefuseIfEmpty("where");
        }

        Note(fields, "where", where is "" ? null : ObjectionToWhere(where));
        foreach (string name in ((string[])["topic", "key", "partition", "operations"]).Where(fields.Has))
        {
            Note(fields, name, format is MessageFormat.Outbox ? "It does not apply to an outbox. Remove it." : null);
        }

        fields.End();
        return table is null ? null : new RowRule(table)
        {
            Topic = topic is "" ? null : topic,
            Key = key,
            Partition = partition,
            Operations = operations,
            Where = where is "" ? null : where,
        };
    }

    private static void Note(Fields fields, string name, string? objection)
    {
        if (objection is not null)
        {
            fields.Wrong(name, objection);
        }
    }

    /// <summary>An empty list could mean none or all, so it is refused.</summary>
    private static ImmutableArray<string> Names(Fields fields, string name)
    {
        ImmutableArray<string> names = fields.Words(name);
        Note(fields, name, fields.Has(name) && names.IsEmpty ? "The list is empty. Add an item, or remove the field."
            : names.Distinct(StringComparer.OrdinalIgnoreCase).Count() < names.Length ? "A name is listed twice."
            : null);
        return names;
    }

    private static ChangeKind KindOf(Fields fields, string word)
    {
        ChangeKind? kind = word.ToLowerInvariant() switch
        {
            "insert" => ChangeKind.Insert,
            "update" => ChangeKind.Update,
            "delete" => ChangeKind.Delete,
            _ => null,
        };
        Note(fields, "operations", kind is null ? $"'{word}' is not one of insert, update, delete." : null);
        return kind.GetValueOrDefault();
    }

    private static string? ObjectionToTopic(string topic, MessageFormat format, SinkSpec? sink) =>
        !TopicName.IsTemplate(topic)
            ? "It can have letters, digits, . _ -, {feed}, {schema} and {table}, and up to 249 characters."
        : sink is { Type: SinkSpec.File or SinkSpec.Http } && format is MessageFormat.Debezium
            ? "Only Kafka and the format row have topics. Remove it."
        : null;

    private static string? ObjectionToPartition(SinkSpec? sink) =>
        sink is { Type: not (SinkSpec.Kafka or SinkSpec.Http) }
            ? "Only Kafka and the connections of a webhook have partitions. Remove it."
        : sink?.Options.Keys.Any(name => name.EndsWith("partitioner", StringComparison.Ordinal)) is true
            ? "This field requires the Java client's partitioner. Remove either this field or sink.partitioner."
        : null;

    private static string? ObjectionToWhere(string where)
    {
        try
        {
            return where.Length > SqlExpression.MostCharacters
                ? $"It has more than {SqlExpression.MostCharacters} characters."
                : SqlExpression.Parse(where).UsesTime
                    ? "The condition cannot use the current time, because rows would stop matching without a change. "
                        + "Use a fixed date."
                    : null;
        }
        catch (DdlException wrong)
        {
            return $"{wrong.Reason} Write an SQL condition, such as status <> 'test' AND amount > 0.";
        }
    }
}
