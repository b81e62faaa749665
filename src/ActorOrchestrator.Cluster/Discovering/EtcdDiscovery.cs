using System.Net;
using ActorOrchestrator.Cluster.Configuration;
using ActorOrchestrator.Cluster.Diagnostics;
using ActorOrchestrator.Cluster.Discovering;
using ActorOrchestrator.Cluster.Hosting;
using Akka;
using Akka.Actor;
using Akka.Configuration;
using Akka.Discovery;

namespace ActorOrchestrator.Cluster;

/// <summary>Akka.Discovery on etcd, for ClusterBootstrap, ClusterClient and your own lookups. A node with a port lists
/// itself until it shuts down, or is silent for the TTL.</summary>
/// <remarks>Thread-safe. After an outage of etcd, a lookup can miss living nodes for a moment.</remarks>
public sealed class EtcdDiscovery : ServiceDiscovery
{
    private readonly SharedClient _shared;
    private readonly RegistryClient _registry;
    private readonly bool _publishes;

    /// <summary>Called by Akka for the method <c>etcd</c>.</summary>
    /// <exception cref="ConfigurationException">AO-CLU-0200: options are invalid.</exception>
    public EtcdDiscovery(ExtendedActorSystem system, Config config)
    {
        ArgumentNullException.ThrowIfNull(system);
        ArgumentNullException.ThrowIfNull(config);
        DiscoverySettings settings = SettingsReader.ReadDiscovery(config, system.Name);
        _publishes = settings.Port > 0;
        if (_publishes && settings.Host is "")
        {
            settings = settings with
            {
                Host = system.Provider.DefaultAddress.Host?.Trim('[', ']') ?? throw SettingsReader.Fault(
                    "akka.discovery.etcd.host is empty, and there is no Akka.Remote to ask. Set this node's name."),
            };
        }

        _shared = EtcdExtension.Get(system).Shared;
        _registry = new RegistryClient(_shared, settings);
        if (_publishes)
        {
            Publish(system);
        }
    }

    /// <summary>Whether it should be listed, but is not.</summary>
    internal bool IsMissing => _publishes && !_registry.IsListed;

    /// <summary>The nodes of a service, up to 10,000, in the order of their addresses. The protocol is ignored.
    /// </summary>
    /// <exception cref="EtcdException">
    /// etcd has not answered in time. A timeout is never reported as an empty result.
    /// </exception>
    public override async Task<Resolved> Lookup(Lookup lookup, TimeSpan resolveTimeout)
    {
        ArgumentNullException.ThrowIfNull(lookup);
        string outcome = "failed";
        try
        {
            ImmutableArray<Contact> found =
                await _registry.FindAsync(lookup.ServiceName, lookup.PortName, resolveTimeout).ConfigureAwait(false);
            outcome = found.IsEmpty ? "empty" : "found";
            return new Resolved(lookup.ServiceName, found.Select(contact => new ResolvedTarget(
                contact.Host, contact.Port,
                IPAddress.TryParse(contact.Host, out IPAddress? address) ? address : null)));
        }
        finally
        {
            _shared.Instruments.Lookups.Add(1, Instruments.Outcome(outcome));
        }
    }

    private void Publish(ActorSystem system)
    {
        var stop = CancellationTokenSource.CreateLinkedTokenSource(_shared.Closing);
        Task publishing = _registry.PublishAsync(stop.Token);
        var shutdown = CoordinatedShutdown.Get(system);
        shutdown.AddTask(CoordinatedShutdown.PhaseServiceUnbind, "leave-etcd-discovery", async () =>
        {
            await stop.CancelAsync().ConfigureAwait(false);
            await publishing.ConfigureAwait(false);
            stop.Dispose();
            return Done.Instance;
        });
    }
}
