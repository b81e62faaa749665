using System.Collections.Concurrent;
using ActorOrchestrator.Cluster.Configuration;
using ActorOrchestrator.Cluster.Diagnostics;
using ActorOrchestrator.Cluster.Hosting;
using ActorOrchestrator.Hosting;
using Akka;
using Akka.Actor;
using Akka.Actor.Setup;
using Akka.Configuration;
using Akka.DependencyInjection;
using Akka.Event;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace ActorOrchestrator.Cluster;

/// <summary>The etcd of an actor system: leases, formation, discovery and orchestrators share its client.</summary>
/// <remarks>Thread-safe. It ends with the actor system, and then gives up its leases at once.</remarks>
public sealed class EtcdExtension : IExtension
{
    private EtcdExtension(ExtendedActorSystem system)
    {
        Settings = SettingsReader.Read(system.Settings.Config, system.Name);
        IServiceProvider? services = system.Settings.Setup.Get<DependencyResolverSetup>() is { HasValue: true } found
            ? found.Value.DependencyResolver.GetService<IServiceProvider>()
            : null;
        TimeProvider time = services?.GetService<TimeProvider>() ?? EtcdDefaults.Clock;
        var log = new EscapingLogger(
            services?.GetService<ILoggerFactory>()?.CreateLogger("ActorOrchestrator.Cluster")
            ?? new AkkaLogger(Logging.GetLogger(system, typeof(EtcdExtension))));
        EtcdChoice choice = system.Settings.Setup.Get<EtcdChoice>().GetOrElse(new EtcdChoice());
        IEtcdClient? given = choice.Client ?? (choice.Address is null ? services?.GetService<IEtcdClient>() : null);
        Shared = new SharedClient(given ?? Connect(choice, services, time, log), time, log, new(system.Name));
        CoordinatedShutdown.Get(system).AddTask(
            CoordinatedShutdown.PhaseBeforeActorSystemTerminate,
            "close-etcd-sessions",
            async () =>
            {
                await Shared.DisposeAsync().ConfigureAwait(false);
                return Done.Instance;
            });
        _ = DisposeAfterAsync(system, ownsClient: given is null);
    }

    /// <summary>The defaults of all options. An actor system without Akka.Hosting needs them as a fallback.</summary>
    public static Config DefaultConfig => SettingsReader.Defaults;

    /// <summary>The client, also for your own keys. Do not dispose of it.</summary>
    public IEtcdClient Client => Shared.Etcd;

    internal ClusterSettings Settings { get; }

    internal SharedClient Shared { get; }

    /// <summary>By the name of a lease, the token of its last hold.</summary>
    internal ConcurrentDictionary<string, FencingToken> Tokens { get; } = new(StringComparer.Ordinal);

    /// <summary>The extension of an actor system; the first call creates it, without connecting.</summary>
    /// <exception cref="ConfigurationException">AO-CLU-0200: no etcd is chosen, or options are invalid. The message has
    /// a line for each fault.</exception>
    public static EtcdExtension Get(ActorSystem system)
    {
        ArgumentNullException.ThrowIfNull(system);
        return system.WithExtension<EtcdExtension, Provider>();
    }

    private EtcdClient Connect(EtcdChoice choice, IServiceProvider? services, TimeProvider time, ILogger log)
    {
        ClientSettings client = Settings.Client;
        EtcdAddress address = choice.Address ?? services?.GetService<EtcdAddress>() ?? client.Address
            ?? throw SettingsReader.Fault(
                "No etcd is chosen. Call akka.WithEtcd(\"http://127.0.0.1:2379\"), or set akka.etcd.client.endpoints.");
        var options = new EtcdClientOptions
        {
            User = client.User,
            Password = client.Password,
            Insecure = client.Insecure,
            Tls = client.Tls,
            Secret = HostSecrets.ClusterSecretOf(services),
            Time = time,
            Log = log,
        };
        foreach (EtcdEndpoint endpoint in address.Endpoints)
        {
            options.Endpoints.Add(endpoint);
        }

        choice.Configure?.Invoke(options);
        return new EtcdClient(options);
    }

    private async Task DisposeAfterAsync(ActorSystem system, bool ownsClient)
    {
        await system.WhenTerminated.ConfigureAwait(false);

        // An application can switch the coordinated shutdown off.
        await Shared.DisposeAsync().ConfigureAwait(false);
        Shared.Instruments.Dispose();
        if (ownsClient)
        {
            await Client.DisposeAsync().ConfigureAwait(false);
        }
    }

    private sealed class Provider : ExtensionIdProvider<EtcdExtension>
    {
        public override EtcdExtension CreateExtension(ExtendedActorSystem system) => new(system);
    }
}

/// <summary>What <c>WithEtcd</c> was told.</summary>
internal sealed class EtcdChoice : Setup
{
    public IEtcdClient? Client { get; init; }

    public EtcdAddress? Address { get; init; }

    public Action<EtcdClientOptions>? Configure { get; init; }
}
