using System.IO.Enumeration;
using System.Net;
using System.Runtime.CompilerServices;
using System.Text;
using System.Text.RegularExpressions;
using ActorOrchestrator.ChangeCapture.Connect;
using ActorOrchestrator.ChangeCapture.Files;
using ActorOrchestrator.ChangeCapture.Messages;
using ActorOrchestrator.ChangeCapture.Running;
using ActorOrchestrator.ChangeCapture.Sources.MySql;
using ActorOrchestrator.MySql.Schemas;
using Confluent.Kafka;
using Confluent.SchemaRegistry;

namespace ActorOrchestrator.ChangeCapture.Kafka;

/// <summary>Compares a feed with the last records of its tables' topics, and changes nothing (decision 0053).</summary>
internal sealed partial class TopicComparison(SinkContext context, ClientOptions options, TableLookup source)
{
    private const int TopicsPerRead = 16;
    private const int LookupsPerTopic = 16;

    private static readonly TimeSpan TimeLimit = TimeSpan.FromMinutes(2);

    private readonly ComparisonReport _report = new(context.Spec);

    [GeneratedRegex(@"\$\{\w+\}", RegexOptions.None, 10_000)]
    private static partial Regex GroupReference { get; }

    private FeedSpec Spec => context.Spec;

    /// <exception cref="SinkException">The brokers or the registry cannot be reached.</exception>
    public async Task<SwitchResult> RunAsync(CancellationToken cancel)
    {
        List<TopicMetadata> existing;
        var cluster = new Cluster(options);
        await using (cluster.ConfigureAwait(false))
        {
            existing = (await cluster.MetadataAsync().ConfigureAwait(false)).Topics;
        }

        ILookup<string, QualifiedName> routes = source.Tables
            .SelectMany(table => TopicsOf(table, existing), (table, topic) => (Topic: topic, Table: table))
            .ToLookup(route => route.Topic, route => route.Table, StringComparer.Ordinal);
        List<TopicMetadata> left = existing.FindAll(topic => routes.Contains(topic.Topic));
        using var timeout = new CancellationTokenSource(TimeLimit, context.Time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(cancel, timeout.Token);
        try
        {
            using var pairs = new RecordPairs(Spec, source);
            await foreach (TopicTail tail in ReadAsync([.. left], either.Token).ConfigureAwait(false))
            {
                if (tail is not { Records: [], Failure: null })
                {
                    await CompareAsync(tail, routes[tail.Topic], pairs, either.Token).ConfigureAwait(false);
                }

                left.RemoveAt(0);
            }
        }
        catch (OperationCanceledException) when (!cancel.IsCancellationRequested)
        {
            left.ForEach(topic =>
                _report.NotCompared(topic.Topic, routes[topic.Topic], "The time limit of the comparison was reached."));
        }

        return _report.Result;
    }

    private async IAsyncEnumerable<TopicTail> ReadAsync(
        TopicMetadata[] topics, [EnumeratorCancellation] CancellationToken cancel)
    {
        var tails = new TopicTails(options, context.Time);
        await using (tails.ConfigureAwait(false))
        {
            foreach (TopicMetadata[] some in topics.Chunk(TopicsPerRead))
            {
                foreach (TopicTail tail in await tails.ReadAsync(some, cancel).ConfigureAwait(false))
                {
                    yield return tail;
                }
            }
        }
    }

    /// <summary>An outbox is often empty, so its topics are those that fit its replacement.</summary>
    private IEnumerable<string> TopicsOf(QualifiedName table, List<TopicMetadata> existing)
    {
        if (TopicName.Routed(Spec, table) is { } routed)
        {
            return [routed];
        }

        if (!Spec.IsOutboxTable(table))
        {
            _report.NotCompared($"the topics of {table}", [table], "With route.by.field, any topic can have its rows.");
            return [];
        }

        TransformSpec[] steps = [.. Spec.Debezium!.Transforms.SkipWhile(step => step is not OutboxSpec)];
        string pattern = steps.Skip(1).Aggregate(
            GroupReference.Replace(((OutboxSpec)steps[0]).Topic.Replacement, "*"),
            (topic, step) => step.Route(topic, isOfRows: false)!);
        return existing.Select(topic => topic.Topic)
            .Where(topic => FileSystemName.MatchesSimpleExpression(pattern, topic, ignoreCase: false))
            .DefaultIfEmpty(pattern);
    }

    /// <summary>A topic that only fits the pattern of an outbox can be that of another application.</summary>
    private bool MayBeOwnEvent(Headers headers) => headers.TryGetLastBytes("id", out _)
        && (!headers.TryGetLastBytes("__debezium.context.connectorLogicalName", out byte[]? name)
            || Encoding.UTF8.GetString(name ?? []).Contains(Spec.Debezium!.Prefix, StringComparison.Ordinal));

    private async Task CompareAsync(
        TopicTail tail, IEnumerable<QualifiedName> tables, RecordPairs maker, CancellationToken cancel)
    {
        List<RecordPair> pairs = [];
        List<byte[]?> otherKeys = [];
        foreach (ConsumeResult<byte[]?, byte[]?> record in tail.Records)
        {
            IEnumerable<QualifiedName> candidates =
                tables.Where(table => !Spec.IsOutboxTable(table) || MayBeOwnEvent(record.Message.Headers));
            try
            {
                if (await maker.PairAsync(record, candidates, cancel).ConfigureAwait(false) is { } pair)
                {
                    pairs.Add(pair);
                }
                else
                {
                    otherKeys.Add(record.Message.Key);
                }
            }
            catch (FeedException unfit)
            {
                tail.Failure ??= unfit.Reason;
            }
            catch (SinkException denied) when (
                denied.InnerException is SchemaRegistryException { Status: HttpStatusCode.Forbidden })
            {
                tail.Failure ??= denied.Message;
                break;
            }
        }

        // A tombstone does not name its table, but the delete before it does.
        pairs.RemoveAll(pair => pair.Value.Bytes is null && otherKeys.Exists(key => key.SequenceEqual(pair.Key.Bytes)));

        // A record without a key among rows is a truncate. The pattern of an outbox also fits the topics of others.
        bool hasOtherKeys = otherKeys.Exists(key => key is not null);
        if (pairs is [] && (tail.Failure is not null || (hasOtherKeys && !tables.All(Spec.IsOutboxTable))))
        {
            _report.NotCompared(tail.Topic, tables, tail.Failure ?? "None of its last records is a row of this feed.");
        }
        else if (tail.Failure is not null || hasOtherKeys || (otherKeys.Count > 0 && pairs is []))
        {
            _report.Skip(tail.Topic, tail.Failure ?? "Records that are not rows of this feed were left out.");
        }

        _report.Add(tail, pairs);
        if (pairs.TrueForAll(pair => pair.HasSameKey))
        {
            await LookUpAsync(tail.Topic, pairs, cancel).ConfigureAwait(false);
            await LookUpEventsAsync(tail.Topic, pairs, cancel).ConfigureAwait(false);
        }
    }

    private async Task LookUpEventsAsync(string topic, List<RecordPair> pairs, CancellationToken cancel)
    {
        foreach (RecordPair pair in pairs.Take(LookupsPerTopic))
        {
            if (pair.Event is var (id, column)
                && await source.HasOtherValueAsync(id, pair.Row, column, cancel).ConfigureAwait(false))
            {
                _report.KeysDiffer(
                    topic,
                    $"the key at offset {pair.At.Offset} of partition {pair.At.Partition.Value} is not its event's "
                    + $"{pair.Row.Table.Columns[column].Name}: the connector has another table.field.event.key");
                return;
            }
        }
    }

    private async Task LookUpAsync(string topic, List<RecordPair> pairs, CancellationToken cancel)
    {
        RecordPair[] live =
        [
            .. pairs.Where(pair => pair.NeedsLookup)
                .DistinctBy(pair => Convert.ToBase64String(pair.Key.Bytes!), StringComparer.Ordinal)
                .Where(pair => !pair.IsDelete).Take(LookupsPerTopic),
        ];
        int missing = 0;
        foreach (RecordPair pair in live)
        {
            missing += await source.LacksAsync(pair.Row, cancel).ConfigureAwait(false) ? 1 : 0;
        }

        if (missing > 0 && missing == live.Length)
        {
            _report.KeysDiffer(
                topic,
                $"none of the last keys is the feed's key for a row of {live[0].Row.Table}: unless all these rows were "
                + "deleted, the connector writes times, decimals or binary values differently");
        }
        else if (missing > 0)
        {
            _report.Skip(topic, "Some keys match no row. The rows were deleted, or the feed writes them differently.");
        }
    }
}
