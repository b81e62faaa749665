using ActorOrchestrator.ChangeCapture.Handlers;
using ActorOrchestrator.ChangeCapture.Hosting;
using ActorOrchestrator.ChangeCapture.Keys;
using ActorOrchestrator.ChangeCapture.Planning;
using ActorOrchestrator.ChangeCapture.Running;
using ActorOrchestrator.Context;
using ActorOrchestrator.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;

namespace ActorOrchestrator.ChangeCapture;

/// <summary>Makes a host a capture: a process that runs feeds.</summary>
public static class ChangeCaptureExtensions
{
    /// <summary>Adds a capture. The captures of a cluster share its feeds, and take over from each other.</summary>
    /// <remarks>It adds an orchestrator with the cluster's name, a <see cref="FeedClient"/> (also keyed by that name),
    /// and the health check <c>feeds-{cluster}</c>, which is degraded while a feed of this capture warns or has failed.
    /// </remarks>
    /// <param name="services">The container.</param>
    /// <param name="cluster">1 to 63 of a-z, 0-9 and <c>-</c>. Its keys are below <c>/cdc/{cluster}/</c>.</param>
    /// <param name="configure">Chooses etcd, unless the container has a client, and adds sinks and feeds.</param>
    /// <exception cref="ArgumentException">The name is invalid.</exception>
    /// <example><code>
    /// services.AddChangeCapture("shop", o =>
    /// o.UseEmbeddedEtcd().AddFeed("shop.yaml").AddSink&lt;Search&gt;("search"));
    /// </code></example>
    public static IServiceCollection AddChangeCapture(
        this IServiceCollection services, string cluster, Action<ChangeCaptureOptions> configure)
    {
        ArgumentNullException.ThrowIfNull(services);
        ArgumentNullException.ThrowIfNull(configure);
        var keys = new FeedKeys(cluster);
        var options = new ChangeCaptureOptions(services);
        configure(options);
        services.AddKeyedSingleton(cluster, (_, _) => new CaptureDesk(cluster));
        services.AddSingleton(options.References);
        NamedServices.Add(services, cluster, provider =>
            new FeedClient(() => SettingOf(provider, cluster).Etcd, keys, provider.GetService<TimeProvider>()));
        ImmutableArray<string> labels = [.. options.DeclaredFeeds.Values.SelectMany(feed => feed.Labels)];
        services.AddHealthChecks().Add(new HealthCheckRegistration(
            $"feeds-{cluster}", provider => new FeedsHealthCheck(DeskOf(provider).Meters), null, null));
        services.AddActorOrchestrator(cluster, orchestrator =>
        {
            options.Orchestrator.ForEach(change => change(orchestrator));
            AddReactors(orchestrator, keys, provider => new CaptureReactor(
                keys, SettingOf(provider!, cluster).MemberId,
                new CaptureRecord([.. options.Sinks.Keys.Order(StringComparer.Ordinal)])
                {
                    Labels = labels.IsEmpty ? null : labels,
                },
                DeskOf(provider!).Take));
            orchestrator.Monitor.Workloads.Add((etcd, time, _) => new FeedsWorkload(etcd, cluster, time));
            orchestrator.AddActor(CaptureReactor.Name, provider =>
                ProcessorsActor.Props(DeskOf(provider!), ScopeOf(provider!)));
        });
        foreach (DeclaredFeed feed in options.DeclaredFeeds.Values)
        {
            services.AddSingleton<IHostedService>(provider => new DeclaredFeedApplier(feed, () => ScopeOf(provider)));
            if (feed.HasActors)
            {
                services.AddSingleton<IHostedService>(provider => new MigrationReader(
                    feed.Definition.Name, provider.GetRequiredService<KnownMigrations>(), () => ScopeOf(provider)));
            }
        }

        return services.AddSingleton<IHostedService>(provider =>
            new FeedApplier([.. options.Feeds.Select(load => load())], () => ScopeOf(provider)));

        CaptureDesk DeskOf(IServiceProvider provider) => provider.GetRequiredKeyedService<CaptureDesk>(cluster);

        CaptureScope ScopeOf(IServiceProvider provider)
        {
            OrchestratorSetting setting = SettingOf(provider, cluster);
            return new CaptureScope(keys, setting.Etcd, setting.Time)
            {
                Meters = DeskOf(provider).Meters,
                Sinks = options.Sinks.ToImmutableDictionary(
                    sink => sink.Key,
                    sink => (Func<SinkContext, IChangeSink>)(context => sink.Value(provider, context)),
                    StringComparer.Ordinal),
                References = options.References.ProtectHost(setting.Etcd, provider),
                SessionTtl = setting.Options.SessionTtl,
                Log = new EscapingLogger(
                    provider.GetService<ILoggerFactory>()?.CreateLogger("ActorOrchestrator.ChangeCapture")
                    ?? NullLogger.Instance),
            };
        }
    }

    /// <summary>The same in a host and in a simulation.</summary>
    internal static void AddReactors(
        OrchestratorOptions orchestrator, FeedKeys keys, Func<IServiceProvider?, IReactor> capture)
    {
        orchestrator.Advanced.Root = keys.Root;
        orchestrator.AddReactor(OwnerReactor.Name, keys.Root, () => new OwnerReactor(keys), ReactorScope.Owner, Quiet);
        orchestrator.AddReactor(CaptureReactor.Name, keys.Work, capture, ReactorScope.Member, reactor =>
        {
            Quiet(reactor);
            reactor.RestoreGuard = keys.Restore;
        });

        static void Quiet(ReactorOptions reactor) => reactor.Advanced.IdleTickInterval = Limits.RetryLast;
    }

    private static OrchestratorSetting SettingOf(IServiceProvider provider, string cluster) =>
        ((Orchestrator)provider.GetRequiredKeyedService<IOrchestrator>(cluster)).Setting;
}
