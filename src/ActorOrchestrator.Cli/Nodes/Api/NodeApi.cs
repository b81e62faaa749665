using ActorOrchestrator.Dashboard;
using ActorOrchestrator.Dashboard.Api;
using ActorOrchestrator.Dashboard.Reading;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;

namespace ActorOrchestrator.Cli.Nodes.Api;

/// <summary>The dashboard's routes as <c>ao</c> serves them: at the root, to the callers that
/// <see cref="Callers"/> lets in.</summary>
internal static class NodeApi
{
    /// <param name="app">The host.</param>
    /// <param name="captures">The root whose token opens the routes of a second member; null if there is none.</param>
    public static void Map(IEndpointRouteBuilder app, KeyPrefix? captures = null)
    {
        Callers own = app.ServiceProvider.GetRequiredService<Callers>();
        Callers twin = captures is { } root ? own.Below(root) : own;
        app.MapActorOrchestratorDashboard("").AllowAnonymous().AddEndpointFilter(async (context, next) =>
        {
            HttpContext http = context.HttpContext;
            EndpointMetadataCollection? route = http.GetEndpoint()?.Metadata;
            Callers callers = route?.GetMetadata<OwnMember>() is null ? own : twin;
            return route?.GetMetadata<PageRoutes.HasNoData>() is not null
                ? await next(context)
                : await callers.RefuseAsync(http, http.RequestAborted) ?? await next(context);
        });
    }
}
