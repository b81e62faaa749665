using ActorOrchestrator.Dashboard;
using ActorOrchestrator.Dashboard.Api;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;

namespace ActorOrchestrator.Cli.Nodes.Api;

/// <summary>The dashboard's routes as <c>ao</c> serves them: at the root, to the callers that
/// <see cref="Callers"/> lets in.</summary>
internal static class NodeApi
{
    /// <summary>Adds them.</summary>
    public static void Map(IEndpointRouteBuilder app) =>
        app.MapActorOrchestratorDashboard("").AllowAnonymous().AddEndpointFilter(RefuseStrangersAsync);

    private static async ValueTask<object?> RefuseStrangersAsync(
        EndpointFilterInvocationContext context, EndpointFilterDelegate next)
    {
        HttpContext http = context.HttpContext;
        return http.GetEndpoint()?.Metadata.GetMetadata<PageRoutes.HasNoData>() is not null
            ? await next(context)
            : await http.RequestServices.GetRequiredService<Callers>().RefuseAsync(http, http.RequestAborted)
                ?? await next(context);
    }
}
