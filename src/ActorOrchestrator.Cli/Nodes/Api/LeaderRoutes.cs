using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using static ActorOrchestrator.OrchestratorProtocol;

namespace ActorOrchestrator.Cli.Nodes.Api;

/// <summary>Who leads, and who shall not.</summary>
internal static class LeaderRoutes
{
    /// <summary>Adds them.</summary>
    public static void Map(RouteGroupBuilder api)
    {
        RouteGroupBuilder leader = api.MapGroup("/leader");
        leader.MapGet("", async (IOrchestrator own, CancellationToken cancel) =>
            await own.AskAsync(new GetLeader(), cancel) switch
            {
                LeaderIs found => Answers.Of(NodeLeader.Of(found.Leader), NodeJson.Default.NodeLeader),
                NoLeader => Answers.Problem(Fault.NoLeader, status: StatusCodes.Status404NotFound),
                var other => Answers.Of(other),
            });

        leader.MapPost("/resign", async (IOrchestrator own, string? reason, CancellationToken cancel) =>
            Answers.Of(await own.AskAsync(new Resign(reason ?? Unsaid), cancel)));
        leader.MapPost("/evict", async (IOrchestrator own, string? reason, CancellationToken cancel) =>
            Answers.Of(await own.AskAsync(new Evict(reason ?? Unsaid), cancel)));
        leader.MapPost("/cancel-evict", async (IOrchestrator own, CancellationToken cancel) =>
            Answers.Of(await own.AskAsync(new CancelEvict(), cancel)));
    }

    private const string Unsaid = "requested through the API";
}
