using System.Text;
using System.Text.Json.Serialization;
using ActorOrchestrator.ChangeCapture;
using ActorOrchestrator.ChangeCapture.Keys;
using ActorOrchestrator.ChangeCapture.Operations;
using ActorOrchestrator.Dashboard.Api;
using ActorOrchestrator.Dashboard.Reading;
using ActorOrchestrator.Dashboard.Views;
using Google.Protobuf;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;

namespace ActorOrchestrator.Dashboard;

/// <summary>Adds the changefeeds to the dashboard.</summary>
internal sealed class FeedsModule(DashboardOptions options) : IWebModule
{
    private static readonly Lazy<ImmutableDictionary<string, AoError>> KnownErrors =
        new(() => ErrorIndex.ByCode(ErrorIndex.Of(typeof(FeedClient).Assembly)));

    public Area Area => Area.Changefeed;

    public JsonSerializerContext Json => ModuleJson.Default;

    public ImmutableDictionary<string, string> ParameterDescriptions { get; } =
        new Dictionary<string, string>(StringComparer.Ordinal)
        {
            ["check"] = "False does not connect to the servers; use it when only the workers can reach them.",
            ["skip"] = "With resume: the GTID of a transaction that the changefeed leaves out.",
        }.ToImmutableDictionary(StringComparer.Ordinal);

    /// <summary>The cluster whose feeds are shown for a root; null if there is none.</summary>
    public string? ClusterOf(KeyPrefix clusterRoot) =>
        options.FeedCluster ?? ModuleSubjects.FeedClusterOf(clusterRoot, options.ShowsTasksAndFeeds);

    public KeyPrefix? RootOf(KeyPrefix clusterRoot) =>
        ClusterOf(clusterRoot) is { } cluster ? new FeedKeys(cluster).Root : null;

    public void Map(RouteGroupBuilder api)
    {
        FeedRoutes.Map(Group());
        FeedFileRoutes.Map(Group(), options);

        RouteGroupBuilder Group() =>
            api.MapGroup("/changefeeds").WithTags("Changefeeds").AddEndpointFilter(TranslateErrorsAsync);
    }

    public ModuleReader CreateReader(Subject subject, TimeProvider time)
    {
        var client = new FeedClient(subject.Etcd, ClusterOf(subject.Root)!, time);
        return async (_, _, stop) =>
        {
            ImmutableArray<FeedView> feeds = await client.ListAsync(stop);
            return new FeedsLook([.. feeds.Select(MigrationViews.Of)], FeedAlerts.ReportOf(feeds, time.GetUtcNow()));
        };
    }

    public ClusterInfo AddCounts(ClusterInfo cluster, Look look) =>
        cluster with { Changefeeds = look.Feeds.Value.Length };

    // The URL of a webhook is often its password. This holds for the feeds of every cluster, shown or not.
    public ImmutableArray<string> SecretWordsOf(ByteString key) =>
        key.Span.StartsWith(Encoding.UTF8.GetBytes(FeedKeys.Above)) ? ["url", "headers"] : [];

    public AoError? FindError(string code) => KnownErrors.Value.GetValueOrDefault(code);

    private static async ValueTask<object?> TranslateErrorsAsync(
        EndpointFilterInvocationContext context, EndpointFilterDelegate next)
    {
        try
        {
            return await next(context);
        }
        catch (FeedException refused)
        {
            throw new ApiException(
                refused.Code, refused.Message,
                refused.Details.IsEmpty ? StatusCodes.Status409Conflict : StatusCodes.Status400BadRequest);
        }
    }
}
