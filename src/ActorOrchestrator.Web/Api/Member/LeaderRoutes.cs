using ActorOrchestrator.Dashboard.Reading;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using static ActorOrchestrator.OrchestratorProtocol;

namespace ActorOrchestrator.Dashboard.Api.Member;

/// <summary>Who leads, and who shall not.</summary>
internal static class LeaderRoutes
{
    public static void Map(RouteGroupBuilder api)
    {
        RouteGroupBuilder leader = api.MapGroup("/leader");
        leader.MapGet("", async (OwnMember own, CancellationToken cancel) =>
            await own.Orchestrator.AskAsync(new GetLeader(), cancel) is LeaderIs found
                ? NodeLeader.Of(found.Leader)
                : throw new ApiException("AO-CLI-9202", "There is no leader.", StatusCodes.Status404NotFound))
            .WithSummary("The current leader, as this member sees it.");

        leader.MapPost("/resign", ([AsParameters] OwnCall call, string? reason) =>
            call.DoAsync(MemberOrder.Resign, detail: reason)).WithSummary("Resigns the leadership.");
        leader.MapPost("/evict", ([AsParameters] OwnCall call, string? reason) =>
            call.DoAsync(MemberOrder.Evict, detail: reason)).WithSummary("Keeps this member out of the election.");
        leader.MapPost("/cancel-evict", ([AsParameters] OwnCall call) =>
            call.DoAsync(MemberOrder.CancelEvict)).WithSummary("Lets this member campaign again.");
    }
}
