using Akka.Actor;
using Akka.Cluster.Sharding;
using Akka.Configuration;
using Akka.Persistence.Journal;

namespace ActorOrchestrator.Cluster.Hosting;

/// <summary>Refuses shards that are under the lease while their state is in the memory of one node.</summary>
/// <remarks>A coordinator that moves to another node would not know where the shards are. It would give them to second
/// nodes, where the lease rightly keeps them from starting, for ever.</remarks>
internal static class ShardingCheck
{
    /// <summary>Checks the regions that have started.</summary>
    /// <param name="system">Need not use sharding.</param>
    /// <param name="leaseName">Checks only the region that has a shard with this lease, if there is one.</param>
    /// <exception cref="ConfigurationException">AO-CLU-0215, a line for each region.</exception>
    public static void Run(ActorSystem system, string? leaseName = null)
    {
        if (!system.HasExtension<ClusterSharding>())
        {
            return;
        }

        var sharding = ClusterSharding.Get(system);
        string[] faults =
        [
            .. from type in sharding.ShardTypeNames.Order(StringComparer.Ordinal)
               where leaseName?.StartsWith($"{system.Name}-shard-{type}-", StringComparison.Ordinal) ?? true
               from settings in SettingsOf(sharding.ShardRegion(type))
               let fault = FaultOf(settings, system.Settings.Config)
               where fault is not null
               select $"AO-CLU-0215  The shards of \"{type}\" are under the etcd lease, but {fault}",
        ];
        if (faults is not [])
        {
            throw new ConfigurationException(string.Join('\n', faults));
        }
    }

    // ShardOptions never reach the system's HOCON. Only the arguments of the region show what holds in the end.
    private static IEnumerable<ClusterShardingSettings> SettingsOf(IActorRef region) =>
        region is ActorRefWithCell local ? local.Underlying.Props.Arguments.OfType<ClusterShardingSettings>() : [];

    private static string? FaultOf(ClusterShardingSettings settings, Config system)
    {
        Config config = system.WithFallback(Akka.Persistence.Persistence.DefaultConfig());
        string journal = settings.JournalPluginId is { Length: > 0 } own
            ? own
            : config.GetString("akka.persistence.journal.plugin");
        if (settings.LeaseSettings is not { LeaseImplementation: var lease }
            || !Names<EtcdLease>(config, $"{lease}.lease-class")
            || !Names<MemoryJournal>(config, $"{journal}.class"))
        {
            return null;
        }

        return settings switch
        {
            { StateStoreMode: StateStoreMode.Persistence } =>
                $"StateStoreMode is Persistence, and the journal {journal} is in the memory of one node: they would "
                + "stop answering when the oldest node leaves. Pass EtcdLease.Shards() to WithShardRegion, or set "
                + "akka.cluster.sharding.state-store-mode = ddata, or use a journal that all nodes share.",
            { RememberEntities: true, RememberEntitiesStore: RememberEntitiesStore.Eventsourced } =>
                $"RememberEntitiesStore is Eventsourced, and the journal {journal} is in the memory of one node: a "
                + "shard that moves would forget its entities. Set akka.cluster.sharding.remember-entities-store = "
                + "ddata, or use a journal that all nodes share.",
            _ => null,
        };
    }

    // Exactly this type: SharedMemoryJournal derives from MemoryJournal, and is shared by the nodes of a test.
    private static bool Names<T>(Config config, string key) =>
        config.GetString(key, "") is { Length: > 0 } name && Type.GetType(name) == typeof(T);
}
