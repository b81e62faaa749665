using System.Text.Json;
using System.Text.Json.Nodes;
using ActorOrchestrator.ChangeCapture.Files;
using ActorOrchestrator.ChangeCapture.Handlers;
using ActorOrchestrator.ChangeCapture.Keys;
using ActorOrchestrator.ChangeCapture.Planning;
using ActorOrchestrator.MySql.Files;

namespace ActorOrchestrator.ChangeCapture.Hosting;

/// <summary>A feed as the code of this process declares it. Other replicas may have other versions of it.</summary>
internal sealed class DeclaredFeed(string name, FeedBuilder builder, string? settings)
{
    private static readonly ImmutableArray<string> FixedFields =
        ["name", "source", "tables", "sink", "format", "debezium", "ddl"];

    public FeedDefinition Definition { get; } = Define(name, builder, settings);

    public IEnumerable<string> Labels =>
    [
        FeedLabels.OfDefinition(JsonElement.Parse(Definition.Json)),
        .. FeedLabels.OfTables(name, builder.Tables),
        .. builder.Routes.OfType<ActorRoute>().Select(route => ActorVersions.LabelOf(name, route)),
    ];

    public bool HasActors => builder.Routes.Any(route => route is ActorRoute);

    /// <summary>The tables whose changes would be lost if this version replaced the stored one.</summary>
    public string[] WouldDrop(FeedRecord stored) =>
    [
        .. FeedLabels.DeclaredTables(stored).Except(
            [.. builder.Tables, .. builder.RemovedTables, .. stored.Excluded ?? []], StringComparer.OrdinalIgnoreCase),
    ];

    // A capture sees a new definition before the leader has moved the feed away from it.
    public IChangeSink CreateSink(IServiceProvider services, SinkContext feed) =>
        feed.Spec.Tables.Except(builder.Tables, StringComparer.OrdinalIgnoreCase).FirstOrDefault() is { } unknown
            ? throw new SinkException($"This process has no handler for {unknown}.")
            : builder.CreateSink(services, feed);

    private static FeedDefinition Define(string name, FeedBuilder builder, string? settings)
    {
        string subject = $"The feed {name}";
        JsonObject feed = string.IsNullOrWhiteSpace(settings) ? [] : FeedDefinition.TreeOf(settings, subject).Root;
        if (FixedFields.FirstOrDefault(feed.ContainsKey) is { } field)
        {
            throw FeedReader.Invalid(subject, [$"{field} cannot be set for a feed that is declared in code."]);
        }

        if (!builder.Accepted.Entries.IsEmpty
            && !feed.TryAdd(AcceptedGaps.Field, JsonSerializer.SerializeToNode(builder.Accepted.Entries)))
        {
            throw FeedReader.Invalid(subject, ["accept is given both in the settings and with Accept. Keep one."]);
        }

        feed["name"] = name;
        feed["tables"] = JsonSerializer.SerializeToNode(builder.Tables);
        feed["sink"] = new JsonObject { ["type"] = FeedLabels.SinkType };
        feed["truncate"] ??= "true";
        return FeedDefinition.Declare(feed);
    }
}
