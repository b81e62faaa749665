using System.Net;
using ActorOrchestrator.Cluster.Configuration;
using Akka.Configuration;

namespace ActorOrchestrator.Cluster.Hosting;

/// <summary>Reads the settings from HOCON, where options of code end up too.</summary>
internal static class SettingsReader
{
    public const string ClientPath = "akka.etcd.client";
    public const string LeasePath = "akka.coordination.lease.etcd";
    public const string ArbiterPath = "akka.coordination.lease.etcd-majority";
    public const string FormationPath = "akka.etcd.formation";
    public const string OwnerPath = "akka.etcd.owner-proxy";
    public const string DiscoveryPath = "akka.discovery.etcd";

    public static Config Defaults { get; } =
        ConfigurationFactory.FromResource("ActorOrchestrator.Cluster.cluster.conf", typeof(SettingsReader).Assembly);

    /// <exception cref="ConfigurationException">AO-CLU-0200, a line for each fault.</exception>
    public static ClusterSettings Read(Config config, string system)
    {
        List<string> faults = [];
        T Section<T>(string path, Func<HoconSection, T> read, params string[] ofAkka)
        {
            var section = new HoconSection(config.WithFallback(Defaults).GetConfig(path), path, faults);
            T settings = read(section);
            section.RefuseOthers(ofAkka);
            return settings;
        }

        var all = new ClusterSettings(
            Section(ClientPath, Client),
            Section(LeasePath, Lease, "lease-class", "heartbeat-interval"),
            Section(ArbiterPath, Arbiter, "lease-class"),
            Section(FormationPath, section => Formation(section, system)),
            Section(OwnerPath, Owner),
            Section(DiscoveryPath, section => Discovery(section, system), "class"));
        return Checked(all, faults);
    }

    /// <summary>Reads a lease that may have a section of its own.</summary>
    public static LeaseRules ReadLease(Config own, Config system)
    {
        List<string> faults = [];
        Config config = own.WithFallback(system.WithFallback(Defaults).GetConfig(LeasePath));
        return Checked(Lease(new HoconSection(config, "{lease-implementation}", faults)), faults);
    }

    /// <summary>Reads a discovery that may have a section of its own.</summary>
    public static DiscoverySettings ReadDiscovery(Config own, string system)
    {
        List<string> faults = [];
        var section = new HoconSection(own.WithFallback(Defaults.GetConfig(DiscoveryPath)), DiscoveryPath, faults);
        return Checked(Discovery(section, system), faults);
    }

    public static ConfigurationException Fault(string sentence) => new($"AO-CLU-0200  {sentence}");

    private static T Checked<T>(T settings, List<string> faults) =>
        faults is [] ? settings : throw new ConfigurationException(string.Join('\n', faults));

    private static ClientSettings Client(HoconSection section)
    {
        EtcdAddress? address = null;
        try
        {
            address = section.TextOrNull("endpoints") is { } text ? EtcdAddress.Parse(text) : null;
        }
        catch (FormatException wrong)
        {
            section.Report("endpoints", wrong.Message);
        }

        return new ClientSettings
        {
            Address = address,
            User = section.TextOrNull("user"),
            Password = section.TextOrNull("password"),
            Insecure = section.Flag("insecure"),
            Tls = new EtcdTlsOptions
            {
                CaFile = section.TextOrNull("ca-file"),
                CertificateFile = section.TextOrNull("certificate-file"),
                KeyFile = section.TextOrNull("key-file"),
            },
        };
    }

    private static LeaseRules Lease(HoconSection section) => new(
        section.Prefix("prefix"),
        section.Duration("heartbeat-timeout", "2s", "1h", inSeconds: true),
        section.Duration("lease-operation-timeout", "100ms", "1m"),
        section.Duration("patience", "0s", "1d"));

    private static ArbiterSettings Arbiter(HoconSection section) =>
        new(section.Prefix("prefix"), section.Duration("patience", "0s", "1d"));

    private static FormationSettings Formation(HoconSection section, string system) => new(
        section.TextOrNull("name") ?? system,
        section.Prefix("prefix"),
        section.Flag("new-cluster"),
        section.SecondsOrOff("member-ttl", "5s", "1d"),
        section.Duration("join-timeout", "5s", "1h"));

    private static OwnerSettings Owner(HoconSection section) =>
        new(section.Number("buffer-size", 1, 100_000), section.Duration("timeout", "100ms", "10m"));

    private static DiscoverySettings Discovery(HoconSection section, string system) => new(
        section.Prefix("prefix"),
        section.TextOrNull("service-name") ?? system,
        section.Text("host"),
        section.Number("port", 0, IPEndPoint.MaxPort),
        section.Text("port-name"),
        section.Duration("ttl", "2s", "1h", inSeconds: true));
}
