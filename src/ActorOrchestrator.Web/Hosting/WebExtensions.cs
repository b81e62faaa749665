using ActorOrchestrator.Dashboard;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace ActorOrchestrator.Web;

/// <summary>Adds the dashboard and its HTTP API to an ASP.NET Core application.</summary>
/// <remarks>It shows members, reactors, jobs, keys, the store and alerts. For migration tasks and changefeeds, use the
/// package ActorOrchestrator.Dashboard instead.</remarks>
/// <example><code>
/// builder.Services.AddActorOrchestratorWeb();
/// app.MapActorOrchestratorWeb("/ao");
/// </code></example>
public static class WebExtensions
{
    private static readonly WebRegistration Registration = new("Web");

    /// <summary>Adds the services of the dashboard. A host has one; a second call only configures it further.</summary>
    /// <param name="services">The container.</param>
    /// <param name="configure">Sets options; null keeps the defaults, which are read-only.</param>
    /// <exception cref="InvalidOperationException"><c>AddActorOrchestratorDashboard</c> was called too.</exception>
    public static IServiceCollection AddActorOrchestratorWeb(
        this IServiceCollection services, Action<WebOptions>? configure = null)
    {
        ArgumentNullException.ThrowIfNull(services);
        Registration.Add<WebOptions, WebRules>(services, options => options);
        return configure is null ? services : services.Configure(configure);
    }

    /// <summary>Maps the page, the API below <c>api/v1</c>, and its description at <c>openapi/v1.json</c>.</summary>
    /// <param name="endpoints">The application, or a group of it.</param>
    /// <param name="path">Where the page is, such as <c>/ao</c>.</param>
    /// <returns>All its routes. Callers need the cluster's token, except local ones in Development. To replace the
    /// token, call <c>RequireAuthorization</c> on it with a policy that requires more than a login, such as a role.
    /// <c>AllowAnonymous</c> on it serves everyone.</returns>
    /// <exception cref="InvalidOperationException"><see cref="AddActorOrchestratorWeb"/> was not called.
    /// </exception>
    /// <exception cref="OptionsValidationException">AO-API-9500: options are invalid; it lists all of them.</exception>
    public static RouteGroupBuilder MapActorOrchestratorWeb(
        this IEndpointRouteBuilder endpoints, string path = "/ao")
    {
        ArgumentNullException.ThrowIfNull(endpoints);
        ArgumentNullException.ThrowIfNull(path);
        return Registration.Map(endpoints, path);
    }
}
