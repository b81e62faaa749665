using ActorOrchestrator.ChangeCapture;
using ActorOrchestrator.Dashboard.Reading;
using ActorOrchestrator.Dashboard.Views;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;

namespace ActorOrchestrator.Dashboard.Api;

/// <summary>The changefeeds.</summary>
internal static class FeedRoutes
{
    public static void Map(RouteGroupBuilder feeds)
    {
        feeds.MapGet("", async ([AsParameters] ClusterCall call, [AsParameters] Paging page) => page.Of(
                await FeedsAsync(call), one => [one.Feed, one.State, one.Health, one.Status, one.Capture, one.Reason],
                one => (int)one.Health))
            .WithSummary("All changefeeds and their status.");
        feeds.MapGet("/{feed}", async ([AsParameters] ClusterCall call, string feed) =>
            ClusterCall.Find(await FeedsAsync(call), one => one.Feed, feed, "changefeed"))
            .WithSummary("One changefeed and its status.");
        feeds.MapPost("/{feed}/{order}", CommandAsync).WithSummary("Pauses, resumes or removes a changefeed.");
    }

    private static async Task<IEnumerable<ChangefeedInfo>> FeedsAsync(ClusterCall call)
    {
        Look look = await call.LookAsync();
        return look.Feeds.Fresh.Select(feed => feed.WithStatus(look));
    }

    private static async Task<NodeAnswer> CommandAsync(
        [AsParameters] ClusterCall call, string feed, Word<FeedOrder> order, bool? dryRun, string? skip, string? from)
    {
        if (from is not null && (skip is not null || order.Value is not FeedOrder.Resume))
        {
            throw new ApiException("AO-CAP-8302", "The parameter from is only valid for resume, and not with skip.");
        }

        string name = ClusterCall.Find((await call.LookAsync()).Feeds.Fresh, one => one.Feed, feed, "changefeed").Feed;
        Subject subject = await call.SubjectAsync();
        var client = new FeedClient(subject.Etcd, subject.FeedCluster ?? "", call.Host.Time);
        FeedStart? start = (skip, from) switch
        {
            (not null, _) => FeedStart.Skipping(skip),
            (_, not null) => FeedStart.After(from),
            _ => null,
        };
        (string Effect, Func<Task> DoAsync) change = order.Value switch
        {
            FeedOrder.Pause => (
                "stops after its current write. Resume it before the source deletes its log.",
                () => client.PauseAsync(name, call.Aborted())),
            FeedOrder.Resume when skip is not null => (
                $"continues at its checkpoint, and never sends the transaction {skip}.",
                () => client.ResumeAsync(name, start, call.Aborted())),
            FeedOrder.Resume when from is not null => (
                $"gives up its checkpoint and continues at {from}, if the source can be read from there.",
                () => client.ResumeAsync(name, start, call.Aborted())),
            FeedOrder.Resume => ("continues at its checkpoint.", () => client.ResumeAsync(name, null, call.Aborted())),
            _ => (
                "is removed with its checkpoint. Messages already sent are kept.",
                () => client.RemoveAsync(name, call.Aborted())),
        };
        if (dryRun is true)
        {
            if (order.Value is FeedOrder.Resume)
            {
                await client.CheckResumeAsync(name, start, call.Aborted());
            }

            return NodeAnswer.Preview($"{name} {change.Effect}");
        }

        await change.DoAsync();
        return new NodeAnswer("done", $"{name} {change.Effect}");
    }

    private enum FeedOrder
    {
        Pause,
        Resume,
        Remove,
    }
}
