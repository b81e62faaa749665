using ActorOrchestrator.Dashboard.Reading;
using ActorOrchestrator.Dashboard.Streaming;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using static ActorOrchestrator.OrchestratorProtocol;

namespace ActorOrchestrator.Dashboard.Api.Member;

/// <summary>How the member is, whom it sees, and its end.</summary>
internal static class StatusRoutes
{
    public static void Map(RouteGroupBuilder api)
    {
        api.MapGet("/status", (OwnMember own, CancellationToken cancel) => own.StatusAsync(cancel))
            .WithSummary("The status of this member.");
        api.MapGet("/explain", ExplainAsync).WithSummary("What this member's reactors are waiting for.");
        api.MapGet("/members", MembersAsync).WithSummary("The members known to this member.");
        api.MapGet("/events", (OwnMember own, long? after) => new EventStream(own.Log, after ?? 0))
            .WithSummary("This member's last 1,024 events, as a list or a stream.");
        api.MapPost("/drain", ([AsParameters] OwnCall call) => call.DoAsync(MemberOrder.Drain))
            .WithSummary("Hands over this member's work, and ends its process.");
    }

    private static async Task<ImmutableArray<NodeExplanation>> ExplainAsync(
        OwnMember own, string? reactor, CancellationToken cancel)
    {
        NodeStatus status = await own.StatusAsync(cancel);
        var explained = ImmutableArray.CreateBuilder<NodeExplanation>();
        foreach (string name in reactor is null ? status.Trees.Select(tree => tree.Reactor) : [reactor])
        {
            Explanation one = Granted<Explanation>(await own.Orchestrator.AskAsync(new Explain(name), cancel));
            explained.Add(new NodeExplanation(name, one.Reason, one.Text, one.Since, one.Until));
        }

        return explained.ToImmutable();
    }

    private static async Task<ImmutableArray<NodeMember>> MembersAsync(OwnMember own, CancellationToken cancel)
    {
        ImmutableArray<TreeStatus> trees = (await own.StatusAsync(cancel)).Trees;
        TreeStatus knowing = trees.FirstOrDefault(tree => tree.Phase is TreePhase.Ready) ?? trees[0];
        SnapshotIs reply =
            Granted<SnapshotIs>(await own.Orchestrator.AskAsync(new GetSnapshot(knowing.Reactor), cancel));
        return
        [
            .. reply.Snapshot.Members.Select(member => new NodeMember(
                member.Id, member.Info.Address, member.Info.Version, member.Info.StartedAt, member.IsLeaving)),
        ];
    }

    private static T Granted<T>(object reply) =>
        reply is Refused refused ? throw new ApiException(refused.Code, refused.Message) : (T)reply;
}
