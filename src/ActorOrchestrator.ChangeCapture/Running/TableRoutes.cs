using ActorOrchestrator.ChangeCapture.Changes;
using ActorOrchestrator.ChangeCapture.Files;
using ActorOrchestrator.ChangeCapture.Messages;
using ActorOrchestrator.ChangeCapture.Sinks;

namespace ActorOrchestrator.ChangeCapture.Running;

/// <summary>What a feed will move. Pure.</summary>
/// <param name="Count">Its tables.</param>
/// <param name="Lines">Such as <c>shop.orders → topic f.shop.orders</c>, for the first tables.</param>
/// <param name="Warnings">The rules that match nothing, and tables that would share a topic.</param>
internal sealed record TableRoutes(int Count, ImmutableArray<string> Lines, ImmutableArray<Finding> Warnings)
{
    private const int MaxLines = 50;

    /// <param name="spec">The feed.</param>
    /// <param name="all">The tables of the source, also those that the feed leaves out.</param>
    public static TableRoutes Of(FeedSpec spec, ImmutableArray<QualifiedName> all)
    {
        QualifiedName[] own = [.. all.Where(spec.Filter.Passes).OrderBy(table => $"{table}", StringComparer.Ordinal)];
        IEnumerable<string> lines =
            own.Take(MaxLines).Select(table => $"{table.Schema}.{table.Table} → {TargetOf(spec, table)}");
        return new TableRoutes(
            own.Length,
            [.. own.Length > MaxLines ? lines.Append($"and {own.Length - MaxLines} more") : lines],
            [.. TableCheck.Unmatched(spec, all), .. TopicOwners.Check(spec, own)]);
    }

    /// <summary>Of a web hook only the host, since the rest of a URL may hold a token.</summary>
    private static string TargetOf(FeedSpec spec, QualifiedName table) => spec.Sink switch
    {
        { Hook: { } hook } => $"webhook {spec.Redactor.Redact(hook.Url.Authority)}",
        { Type: SinkSpec.Kafka } => $"topic {(spec.Debezium is null ? TopicName.Of(spec, table)
            : TopicName.Routed(spec, table) ?? "of each event")}",
        { Type: SinkSpec.File } =>
            Path.Combine(spec.Redactor.Redact(spec.Sink.Options["folder"]), $"{FileSink.StemOf(table)}.*.jsonl"),
        _ => $"sink {spec.Sink.Type}",
    };
}
