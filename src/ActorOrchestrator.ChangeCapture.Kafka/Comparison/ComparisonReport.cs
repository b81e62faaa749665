using System.IO.Enumeration;
using ActorOrchestrator.ChangeCapture.Files;
using ActorOrchestrator.ChangeCapture.Running;
using ActorOrchestrator.MySql.Schemas;

namespace ActorOrchestrator.ChangeCapture.Kafka;

/// <summary>Judges the records of topics against the feed's messages, and collects the findings. Pure.</summary>
internal sealed class ComparisonReport(FeedSpec spec)
{
    private const int MaxFields = 30;

    private readonly List<Finding> _refusals = [];
    private readonly List<(string Topic, string Text)> _values = [];
    private readonly List<(string Topic, string Text)> _skipped = [];

    public int Records { get; private set; }

    public SwitchResult Result => new(
        Records,
        [
            .. _refusals,
            .. Warnings(_values, SwitchCheck.ValuesDiffer, "The value schema differs in"),
            .. Warnings(_skipped, SwitchCheck.NotCompared, "The feed could not compare its messages with"),
        ]);

    public void Skip(string topic, string why) => _skipped.Add((topic, why));

    /// <summary>No key of a topic that may have records was compared, so the feed could give its rows second keys.
    /// </summary>
    public void NotCompared(string topic, IEnumerable<QualifiedName> tables, string why) => Refuse(
        SwitchCheck.NotCompared, $"The feed could not compare its keys with {topic}: {why}", tables,
        GapKinds.UncomparedKeys);

    public void KeysDiffer(string topic, string how)
    {
        bool isAccepted = spec.AcceptedKeyChanges.Any(
            pattern => FileSystemName.MatchesSimpleExpression(pattern, topic, ignoreCase: false));
        string advice = isAccepted
            ? "The file accepts this."
            : "That breaks the order and the compaction of a row's records. Correct the settings, or accept it with "
                + $"accept-key-changes: [{topic}].";
        _refusals.Add(new(SwitchCheck.KeysDiffer, $"In the topic {topic}, {how}. {advice}") { IsWarning = isAccepted });
    }

    /// <param name="tail">The topic.</param>
    /// <param name="pairs">Its records, the newest first.</param>
    public void Add(TopicTail tail, List<RecordPair> pairs)
    {
        // The newest record of a table shows what the connector writes today. Others may precede an ALTER.
        ILookup<ChangeTable, RecordPair> tables = pairs.ToLookup(pair => pair.Row.Table);
        RecordPair[] current =
            [.. pairs.Where(pair => pair.Key.DifferencesTo(tables[pair.Row.Table].First().Key) is [])];
        Records += current.Length;
        if (current.Length < pairs.Count)
        {
            Skip(tail.Topic, "Older records have another key schema than the newest, and were left out.");
        }

        CompareKeys(tail, current);
        RecordPair[] latest = [.. tables.SelectMany(WithLatestSchema)];
        string[] fields = [.. latest.SelectMany(pair => pair.ValueDifferences).Distinct(StringComparer.Ordinal)];
        if (fields is not [])
        {
            bool hasBoolean = fields.Any(one => one.Contains("type boolean in the topic", StringComparison.Ordinal));
            string advice = hasBoolean
                ? $" To keep a boolean, set declared-types: {{ {BooleansOf(latest)} }}."
                : " Check the converter's settings, or set declared-types for a JSON, REAL or binary text column.";
            QualifiedName[] changed = [.. latest.Where(pair => pair.ChangesType).Select(pair => pair.Row.Table.Id)];
            if (changed is [])
            {
                _values.Add((tail.Topic, $"{Described(fields)}.{advice}"));
            }
            else
            {
                string text = $"The value schema differs in {tail.Topic}: {Described(fields)}.{advice}";
                Refuse(SwitchCheck.ValuesDiffer, text, changed, GapKinds.ChangedTypes);
            }
        }
    }

    private static IEnumerable<RecordPair> WithLatestSchema(IEnumerable<RecordPair> table)
    {
        RecordPair[] rows = [.. table.Where(pair => pair.Value.Payload is not null)];
        return rows.Where(pair => pair.Value.DifferencesTo(rows[0].Value) is []);
    }

    private static string BooleansOf(RecordPair[] pairs)
    {
        IEnumerable<string> columns =
            from pair in pairs
            from column in pair.Row.Table.Columns
            let subject = $"{column.Name} has type boolean in the topic"
            where pair.ValueDifferences.Any(one => $".{one}".Contains($".{subject}", StringComparison.Ordinal))
            select $"{pair.Row.Table}.{column.Name}: BOOLEAN";
        return string.Join(", ", columns.Distinct(StringComparer.Ordinal).DefaultIfEmpty("DB.TABLE.COLUMN: BOOLEAN"));
    }

    private static IEnumerable<Finding> Warnings(List<(string Topic, string Text)> all, string code, string start) =>
        all.GroupBy(one => one.Text, one => one.Topic, StringComparer.Ordinal).Select(topics =>
            new Finding(code, $"{start} {Listed([.. topics], ", ", Limits.Notes)}: {topics.Key}") { IsWarning = true });

    private static string Listed(string[] items, string separator, int most) =>
        string.Join(separator, items.Take(most)) + (items.Length > most ? $" and {items.Length - most} more" : "");

    private static string Described(string[] fields) => Listed(fields, "; ", MaxFields);

    /// <summary>Whether the misplaced records fit a smaller number of partitions, and a newer record is beyond it.
    /// </summary>
    private static bool HasGrown(RecordPair[] pairs, int partitions)
    {
        RecordPair[] newer = [.. pairs.TakeWhile(pair => pair.HasSamePartition(partitions))];
        int highest = newer.Select(pair => pair.At.Partition.Value).DefaultIfEmpty().Max();
        return Enumerable.Range(1, highest)
            .Any(former => pairs.Skip(newer.Length).All(pair => pair.HasSamePartition(former)));
    }

    private void Refuse(string code, string text, IEnumerable<QualifiedName> tables, string kind)
    {
        QualifiedName[] open = [.. tables.Distinct().Where(table => !spec.Accept.Accepts(table, kind))];
        string advice = open is []
            ? "The file accepts this."
            : $"To send anyway, add to the file: {spec.Accept.LineWith(open.Select(table => (table, kind)))}";
        _refusals.Add(new Finding(code, $"{text} {advice}") { IsWarning = open is [] });
    }

    private void CompareKeys(TopicTail tail, RecordPair[] pairs)
    {
        if (Array.FindAll(pairs, pair => !pair.HasSameKey) is [var first, ..] different)
        {
            string how = (first.Key.DifferencesTo(first.FeedKey), first.Key.Format) switch
            {
                ([_, ..] fields, _) => Described(fields),
                _ when first.KeyDifferences is [_, ..] values => $"{Described(values)}; check decimal.handling.mode, "
                    + "binary.handling.mode and time.precision.mode",
                (_, "Avro") => "the schema's id in the registry differs",
                _ => "the same values are written differently; check key.converter",
            };
            KeysDiffer(
                tail.Topic,
                $"the feed would write another key for {different.Length} of the last {pairs.Length} records, as at "
                + $"offset {first.At.Offset} of partition {first.At.Partition.Value}: {how}");
        }
        else if (Array.Find(pairs, pair => !pair.HasSamePartition(tail.Partitions)) is { } moved)
        {
            if (HasGrown(pairs, tail.Partitions))
            {
                Skip(tail.Topic, "Older records are from before partitions were added, and were left out.");
                return;
            }

            KeysDiffer(
                tail.Topic,
                $"the key at offset {moved.At.Offset} of partition {moved.At.Partition.Value} would go to partition "
                + $"{moved.Hash % tail.Partitions}: the connector has another partitioner, or partitions were added");
        }
    }
}
