using ActorOrchestrator.ChangeCapture;
using ActorOrchestrator.ChangeCapture.Files;
using ActorOrchestrator.ChangeCapture.Keys;
using ActorOrchestrator.ChangeCapture.Running;
using ActorOrchestrator.Dashboard.Api.Describing;
using ActorOrchestrator.Dashboard.Reading;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;

namespace ActorOrchestrator.Dashboard.Api;

/// <summary>Creates and updates feeds from the files that <c>ao</c> takes. A dry run is their check.</summary>
internal static class FeedFileRoutes
{
    public static void Map(RouteGroupBuilder feeds, DashboardOptions options)
    {
        feeds.WithMetadata(new OpenApiDocument.TakesBytes());
        feeds.MapPost("", ([AsParameters] ClusterCall call, bool? check, bool? dryRun) =>
            ApplyAsync(call, options, name: null, check, dryRun))
            .WithSummary("Checks the changefeed that the body has, as YAML or JSON, and creates it.");
        feeds.MapPut("/{feed}", ([AsParameters] ClusterCall call, string feed, bool? check, bool? dryRun) =>
            ApplyAsync(call, options, feed, check, dryRun))
            .WithSummary("Checks and replaces the file of a changefeed, which keeps its position.");
    }

    private static async Task<NodeAnswer> ApplyAsync(
        ClusterCall call, DashboardOptions options, string? name, bool? check, bool? dryRun)
    {
        Subject subject = await call.SubjectAsync();
        string cluster = subject.FeedCluster ?? throw ApiException.Missing("cluster of feeds", "in this dashboard");
        var feed = FeedDefinition.Read(await call.BodyAsync(), "The body", folder: null);
        var client = new FeedClient(subject.Etcd, cluster, call.Host.Time);
        MigrationFileRoutes.RequireName(name ?? feed.Name, feed.Name);
        bool exists = await client.SpecAsync(feed.Name, call.Aborted()) is not null;
        if (name is null && exists)
        {
            throw new ApiException("AO-CAP-8302", $"The feed {feed.Name} exists. Use PUT to change it.");
        }

        if (name is not null && !exists)
        {
            throw ApiException.Missing("changefeed", feed.Name);
        }

        ImmutableArray<string> found = [];
        if (check is not false)
        {
            var scope = new CaptureScope(new FeedKeys(cluster), subject.Etcd, call.Host.Time)
            {
                Sinks = options.Sinks,
                References = PolicyOf(options, subject.Etcd, call.Http.RequestServices),
            };
            found = await CheckAsync(scope, client, feed, call.Aborted());
        }

        string text = MigrationCommandRoutes.Lines(
            MigrationFileRoutes.Effect($"Feed {feed.Name}", exists ? "changed" : "created", dryRun), found);
        if (dryRun is true)
        {
            return NodeAnswer.Preview(text);
        }

        return await client.ApplyAsync(feed, call.Aborted())
            ? new NodeAnswer("done", text)
            : new NodeAnswer("unchanged", $"Feed {feed.Name} already has this file.");
    }

    // A check must not resolve what the capture beside it would refuse.
    private static ReferencePolicy PolicyOf(DashboardOptions options, IEtcdClient etcd, IServiceProvider services)
    {
        ReferencePolicy? confined =
            services.GetServices<ReferencePolicy>().Prepend(options.References).FirstOrDefault(one => one.IsConfined);
        return (confined ?? options.References).ProtectHost(etcd, services)
            .ProtectValues(options.Migration?.SecretKey?.Disclosures ?? []);
    }

    /// <returns>What will move, and the warnings.</returns>
    private static async Task<ImmutableArray<string>> CheckAsync(
        CaptureScope scope, FeedClient client, FeedDefinition feed, CancellationToken stop)
    {
        var probe = new FeedProbe(scope, feed.Resolve(scope.Variable, scope.References));
        ILookup<bool, Finding> byPassing = await probe.JudgeAsync(client, feed, mayBeAway: false, stop);
        if (byPassing[false].ToArray() is [var first, ..] errors)
        {
            throw new ApiException(
                first.Code,
                MigrationCommandRoutes.Lines($"The feed {feed.Name} cannot run.", [.. errors.Select(one => $"{one}")]));
        }

        TableRoutes routes = await probe.RoutesAsync(stop);
        return [.. routes.Lines, .. byPassing[true].Concat(routes.Warnings).Select(one => $"Warning: {one}")];
    }
}
