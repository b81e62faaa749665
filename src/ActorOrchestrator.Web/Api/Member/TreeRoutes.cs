using ActorOrchestrator.Dashboard.Reading;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;

namespace ActorOrchestrator.Dashboard.Api.Member;

/// <summary>The reactors of a member, and what is set aside.</summary>
internal static class TreeRoutes
{
    public static void Map(RouteGroupBuilder api)
    {
        RouteGroupBuilder trees = api.MapGroup("/trees");
        trees.MapGet("", async (OwnMember own, CancellationToken cancel) => (await own.StatusAsync(cancel)).Trees)
            .WithSummary("The reactors of this member.");
        api.MapGet("/quarantine", (OwnMember own, CancellationToken cancel) => own.QuarantineAsync(cancel))
            .WithSummary("Quarantined keys and groups.");

        trees.MapPost("/{reactor}/pause", ([AsParameters] OwnCall call, string reactor) =>
            call.DoAsync(MemberOrder.Pause, reactor)).WithSummary("Pauses a reactor's ticks.");
        trees.MapPost("/{reactor}/resume", ([AsParameters] OwnCall call, string reactor) =>
            call.DoAsync(MemberOrder.Resume, reactor)).WithSummary("Resumes a reactor's ticks.");
        trees.MapPost("/{reactor}/tick", ([AsParameters] OwnCall call, string reactor) =>
            call.DoAsync(MemberOrder.Tick, reactor)).WithSummary("Makes a reactor tick.");
        trees.MapPost("/{reactor}/resync", ([AsParameters] OwnCall call, string reactor) =>
            call.DoAsync(MemberOrder.Resync, reactor)).WithSummary("Makes a reactor read all its keys again.");
        trees.MapPost("/{reactor}/release", ([AsParameters] OwnCall call, string reactor, string? what) =>
            call.DoAsync(MemberOrder.Release, reactor, what)).WithSummary("Retries what is quarantined.");
    }
}
