using ActorOrchestrator.Dashboard.Api;
using ActorOrchestrator.Dashboard.Reading;
using ActorOrchestrator.Hosting;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace ActorOrchestrator.Dashboard;

/// <summary>Adds and maps the one dashboard of a host, for the Web package and for the Dashboard package.</summary>
/// <param name="Package">The last word of the package's name, which also ends the names of its methods.</param>
internal sealed record WebRegistration(string Package)
{
    /// <summary>Adds the services. A second call for the same package adds nothing.</summary>
    /// <typeparam name="TOptions">The package's public options.</typeparam>
    /// <typeparam name="TRules">Validates them.</typeparam>
    /// <exception cref="InvalidOperationException">The other package has added its dashboard.</exception>
    public void Add<TOptions, TRules>(IServiceCollection services, Func<TOptions, WebOptions> webOptionsOf)
        where TOptions : class
        where TRules : class, IValidateOptions<TOptions>
    {
        object? added = services.FirstOrDefault(service => service.ServiceType == typeof(WebRegistration))
            ?.ImplementationInstance;
        if (Equals(added))
        {
            return;
        }

        // With two sets of options, it would be unclear which one decides who may change the cluster.
        if (added is not null)
        {
            throw new InvalidOperationException(
                "AddActorOrchestratorWeb and AddActorOrchestratorDashboard are both called, but a host has one "
                + "dashboard. Keep AddActorOrchestratorDashboard if it shows tasks or feeds, and set all "
                + "options there.");
        }

        services.AddSingleton(this);
        services.AddOptions<TOptions>().Configure<IConfiguration>((options, configuration) => configuration
            .GetSection(WebOptions.SectionName)
            .Bind(options, binder => binder.ErrorOnUnknownConfiguration = true));
        services.AddSingleton<IValidateOptions<TOptions>, TRules>();
        services.AddSingleton(provider => webOptionsOf(provider.GetRequiredService<IOptions<TOptions>>().Value));
        AddServices(services);
    }

    /// <exception cref="InvalidOperationException">This package has not added its dashboard.</exception>
    public RouteGroupBuilder Map(IEndpointRouteBuilder endpoints, string path)
    {
        IServiceProvider services = endpoints.ServiceProvider;
        WebRegistration added = services.GetService<WebRegistration>() ?? throw new InvalidOperationException(
            $"The dashboard's services are missing. Call builder.Services.AddActorOrchestrator{Package}() first.");
        if (added != this)
        {
            throw new InvalidOperationException(
                $"The dashboard was added by AddActorOrchestrator{added.Package}. Call "
                + $"MapActorOrchestrator{added.Package} instead of MapActorOrchestrator{Package}.");
        }

        WebOptions options = services.GetRequiredService<WebOptions>();
        if (services.GetRequiredService<Callers>().Secret is { IsShared: true } secret)
        {
            _ = secret.Read(); // A wrong path stops the start, and not the first request.
        }

        string prefix = $"/{path.Trim('/')}".TrimEnd('/');
        services.GetRequiredService<MemberClient>().Path = options.MemberPath?.TrimEnd('/') ?? prefix;
        RouteGroupBuilder all = endpoints.MapGroup(prefix);
        OwnPolicy.MarkStart(all);
        DashboardApi.Map(all, options);

        // At the root, the paths of health checks belong to the host.
        if (prefix is not "")
        {
            HealthRoutes.MapIfRegistered(all);
        }

        return all;
    }

    private static void AddServices(IServiceCollection services)
    {
        _ = OrchestratorDirectory.Of(services);

        services.AddSingleton(provider => new Callers(HostSecrets.ClusterSecretOf(provider)));

        // The polling is not worth a log line.
        services.AddHttpClient(WebOptions.HttpClientName, http =>
                (http.MaxResponseContentBufferSize, http.Timeout) = (Limits.AnswerBytes, Timeout.InfiniteTimeSpan))
            .ConfigurePrimaryHttpMessageHandler(provider =>
                MemberTrust.CreateHandler(provider.GetRequiredService<Callers>().Secret, OptionsOf(provider).CaFile))
            .RemoveAllLoggers();
        services.AddSingleton(provider => new MemberClient(
            () => provider.GetRequiredService<IHttpClientFactory>().CreateClient(WebOptions.HttpClientName),
            provider.GetRequiredService<Callers>().Secret, DashboardDefaults.ClockOf(provider))
        {
            Insecure = OptionsOf(provider).Insecure,
        });
        services.AddSingleton(provider => Subjects.OwnOf(provider, OptionsOf(provider)));
        services.AddSingleton(provider =>
            new ClusterObserver(DashboardDefaults.ClockOf(provider), OptionsOf(provider).AlwaysPoll));
        services.AddSingleton<DashboardHost>();
        services.AddHostedService(provider => provider.GetRequiredService<DashboardHost>());

        static WebOptions OptionsOf(IServiceProvider provider) => provider.GetRequiredService<WebOptions>();
    }
}
