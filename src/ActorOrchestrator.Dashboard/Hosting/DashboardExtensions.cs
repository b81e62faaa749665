using ActorOrchestrator.Dashboard.Api;
using ActorOrchestrator.Dashboard.Reading;
using ActorOrchestrator.Hosting;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace ActorOrchestrator.Dashboard;

/// <summary>Adds the web page and its HTTP API to an ASP.NET Core application.</summary>
/// <example><code>
/// builder.Services.AddActorOrchestratorDashboard();
/// app.MapActorOrchestratorDashboard("/ao");
/// </code></example>
public static class DashboardExtensions
{
    /// <summary>Adds the services of the dashboard. A host has one; a second call only configures it further.</summary>
    /// <param name="services">The container.</param>
    /// <param name="configure">Sets options; null keeps the defaults, which are read-only.</param>
    public static IServiceCollection AddActorOrchestratorDashboard(
        this IServiceCollection services, Action<DashboardOptions>? configure = null)
    {
        ArgumentNullException.ThrowIfNull(services);
        if (!services.Any(service => service.ServiceType == typeof(DashboardHost)))
        {
            AddServices(services);
        }

        return configure is null ? services : services.Configure(configure);
    }

    /// <summary>Maps the page, the API below <c>api/v1</c>, and its description at <c>openapi/v1.json</c>.</summary>
    /// <param name="endpoints">The application, or a group of it.</param>
    /// <param name="path">Where the page is, such as <c>/ao</c>.</param>
    /// <returns>All its routes. Call <c>RequireAuthorization</c> or <c>AllowAnonymous</c> on it; until then, and unless
    /// the host has a fallback policy, it serves its own machine only and refuses others with AO-API-9502.</returns>
    /// <exception cref="InvalidOperationException"><see cref="AddActorOrchestratorDashboard"/> was not called.
    /// </exception>
    /// <exception cref="OptionsValidationException">AO-API-9500: options are invalid; it lists all of them.</exception>
    public static RouteGroupBuilder MapActorOrchestratorDashboard(
        this IEndpointRouteBuilder endpoints, string path = "/ao")
    {
        ArgumentNullException.ThrowIfNull(endpoints);
        ArgumentNullException.ThrowIfNull(path);
        MemberClient members = endpoints.ServiceProvider.GetService<MemberClient>()
            ?? throw new InvalidOperationException(
                "The dashboard's services are missing. Call builder.Services.AddActorOrchestratorDashboard() first.");
        DashboardOptions options = endpoints.ServiceProvider.GetRequiredService<IOptions<DashboardOptions>>().Value;
        string prefix = $"/{path.Trim('/')}".TrimEnd('/');
        members.Path = options.MemberPath?.TrimEnd('/') ?? prefix;
        RouteGroupBuilder all = endpoints.MapGroup(prefix);
        DashboardApi.Map(all, options);
        return all;
    }

    private static void AddServices(IServiceCollection services)
    {
        _ = OrchestratorDirectory.Of(services);
        services.AddOptions<DashboardOptions>().Configure<IConfiguration>((options, configuration) => configuration
            .GetSection(DashboardOptions.SectionName)
            .Bind(options, binder => binder.ErrorOnUnknownConfiguration = true));
        services.AddSingleton<IValidateOptions<DashboardOptions>, DashboardRules>();

        // Members are reached directly, and only at the address that they publish. The polling is not worth a log line.
        services.AddHttpClient(DashboardOptions.HttpClientName, http =>
                (http.MaxResponseContentBufferSize, http.Timeout) = (Limits.AnswerBytes, Timeout.InfiniteTimeSpan))
            .ConfigurePrimaryHttpMessageHandler(() =>
                new SocketsHttpHandler { UseProxy = false, AllowAutoRedirect = false, UseCookies = false })
            .RemoveAllLoggers();
        services.AddSingleton(provider => new MemberClient(
            () => provider.GetRequiredService<IHttpClientFactory>().CreateClient(DashboardOptions.HttpClientName),
            DashboardDefaults.ClockOf(provider)));
        services.AddSingleton(provider => Subjects.OwnOf(provider, OptionsOf(provider)));
        services.AddSingleton(provider =>
            new ClusterObserver(DashboardDefaults.ClockOf(provider), OptionsOf(provider).AlwaysPoll));
        services.AddSingleton<DashboardHost>();
        services.AddHostedService(provider => provider.GetRequiredService<DashboardHost>());

        static DashboardOptions OptionsOf(IServiceProvider provider) =>
            provider.GetRequiredService<IOptions<DashboardOptions>>().Value;
    }
}
