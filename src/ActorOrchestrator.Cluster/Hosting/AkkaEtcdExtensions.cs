using ActorOrchestrator.Cluster.Hosting;
using ActorOrchestrator.Hosting;
using Akka.Hosting;

namespace ActorOrchestrator.Cluster;

/// <summary>Puts an actor system of Akka.Hosting on etcd.</summary>
/// <remarks>
/// Options set in code override HOCON. All errors in them are reported together, as AO-CLU-0200, when the actor system
/// starts. Shards whose settings do not fit the lease stop the start with AO-CLU-0215.
/// </remarks>
public static class AkkaEtcdExtensions
{
    /// <summary>Chooses the etcd of leases, formation, discovery, and of orchestrators that choose none.</summary>
    /// <remarks>Adds the health check <c>etcd</c>, which is degraded while etcd does not answer.</remarks>
    /// <param name="builder">The builder of the actor system.</param>
    /// <param name="address">Such as <c>http://db1:2379,http://db2:2379</c>. Null takes the container's
    /// <see cref="IEtcdClient"/>, else its embedded etcd, else <c>akka.etcd.client.endpoints</c>.</param>
    /// <param name="configure">Changes the options of the client, unless that is the container's.</param>
    /// <exception cref="FormatException">It is not an address.</exception>
    /// <example><code>
    /// services.AddAkka("shop", akka => akka
    ///     .WithRemoting("10.0.0.5", 4053)
    ///     .WithEtcd("http://db1:2379")
    ///     .WithClustering(new ClusterOptions { SplitBrainResolver = EtcdLease.Majority() })
    ///     .WithEtcdFormation());
    /// </code></example>
    public static AkkaConfigurationBuilder WithEtcd(
        this AkkaConfigurationBuilder builder, string? address = null, Action<EtcdClientOptions>? configure = null) =>
        Choose(
            builder,
            new EtcdChoice { Address = address is null ? null : EtcdAddress.Parse(address), Configure = configure });

    /// <summary>
    /// Uses a client that the application has created, and must dispose after the actor system has terminated.
    /// </summary>
    public static AkkaConfigurationBuilder WithEtcd(this AkkaConfigurationBuilder builder, IEtcdClient client)
    {
        ArgumentNullException.ThrowIfNull(client);
        return Choose(builder, new EtcdChoice { Client = client });
    }

    /// <summary>Changes the options of <see cref="EtcdLease"/>. <c>WithEtcd</c> alone gives it the defaults.</summary>
    public static AkkaConfigurationBuilder WithEtcdLease(
        this AkkaConfigurationBuilder builder, Action<EtcdLeaseOptions> configure)
    {
        ArgumentNullException.ThrowIfNull(configure);
        var options = new EtcdLeaseOptions();
        configure(options);
        return Set(
            builder, SettingsReader.LeasePath, ("prefix", options.Prefix), ("heartbeat-timeout", options.Ttl),
            ("lease-operation-timeout", options.OperationTimeout), ("patience", options.Patience));
    }

    /// <summary>Joins or creates the cluster through etcd, see <see cref="EtcdFormation"/>.</summary>
    /// <remarks>The host starts without waiting for it. The health check <c>etcd-formation</c>, with the tag
    /// <c>ready</c>, says why the node has not joined yet. Where addresses change, as in a Kubernetes Deployment, set
    /// <see cref="EtcdFormationOptions.MemberTtl"/>: without it, no new node can follow a crash of all.</remarks>
    public static AkkaConfigurationBuilder WithEtcdFormation(
        this AkkaConfigurationBuilder builder, Action<EtcdFormationOptions>? configure = null)
    {
        var options = new EtcdFormationOptions();
        configure?.Invoke(options);
        EtcdFormation? started = null;
        return Set(
                builder, SettingsReader.FormationPath, ("name", options.Name), ("prefix", options.Prefix),
                ("new-cluster", options.NewCluster),
                ("member-ttl", options.MemberTtl == Timeout.InfiniteTimeSpan ? "off" : options.MemberTtl),
                ("join-timeout", options.JoinTimeout))
            .WithHealthCheck(
                "etcd-formation", (system, _, _) => HealthChecks.OfFormation(system, started), tags: ["ready"])
            .AddStartup((system, _) => { started = EtcdFormation.Start(system); });
    }

    /// <summary>Adds the discovery method <c>etcd</c>, see <see cref="EtcdDiscovery"/>.</summary>
    /// <remarks>The health check <c>etcd-discovery</c> is degraded while a node with a port is not listed.</remarks>
    public static AkkaConfigurationBuilder WithEtcdDiscovery(
        this AkkaConfigurationBuilder builder, Action<EtcdDiscoveryOptions>? configure = null)
    {
        var options = new EtcdDiscoveryOptions();
        configure?.Invoke(options);
        EtcdDiscovery? started = null;
        return Set(
                builder, "akka.discovery", ("method", options.IsDefault ? "etcd" : null),
                ("etcd.prefix", options.Prefix),
                ("etcd.service-name", options.ServiceName), ("etcd.host", options.Host), ("etcd.port", options.Port),
                ("etcd.port-name", options.PortName), ("etcd.ttl", options.Ttl))
            .WithHealthCheck("etcd-discovery", (_, _, _) => HealthChecks.OfDiscovery(started), tags: ["ready"])
            .AddStartup((system, _) =>
            {
                started = (EtcdDiscovery)Akka.Discovery.Discovery.Get(system).LoadServiceDiscovery("etcd");
            });
    }

    /// <summary>What every part needs, whichever an application uses.</summary>
    /// <remarks>Startup tasks run once all regions have started, and this one before the node begins to join.</remarks>
    internal static AkkaConfigurationBuilder WithDefaults(this AkkaConfigurationBuilder builder) => builder
        .AddHocon(SettingsReader.Defaults, HoconAddMode.Append)
        .AddStartup((system, _) => ShardingCheck.Run(system));

    private static AkkaConfigurationBuilder Choose(AkkaConfigurationBuilder builder, EtcdChoice choice)
    {
        ArgumentNullException.ThrowIfNull(builder);
        builder.Setups.RemoveWhere(setup => setup is EtcdChoice or SharedEtcd);
        return builder.AddSetup(choice).AddSetup(new SharedEtcd(system => EtcdExtension.Get(system).Client))
            .WithDefaults()
            .WithHealthCheck("etcd", (system, _, cancel) => HealthChecks.OfEtcdAsync(system, cancel), tags: ["ready"])
            .WithActors((system, _) => { EtcdExtension.Get(system); });
    }

    private static AkkaConfigurationBuilder Set(
        AkkaConfigurationBuilder builder, string path, params IEnumerable<(string Key, object? Value)> values)
    {
        ArgumentNullException.ThrowIfNull(builder);
        return builder.AddHocon(HoconSection.Write(path, values), HoconAddMode.Prepend).WithDefaults();
    }
}
