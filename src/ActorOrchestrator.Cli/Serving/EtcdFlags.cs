using ActorOrchestrator.EtcdServer;
using static ActorOrchestrator.Cli.Serving.FlagValues;

namespace ActorOrchestrator.Cli.Serving;

/// <summary>The flags of etcd 3.4 to 3.6, so that whatever starts an etcd can start this one.</summary>
internal static class EtcdFlags
{
    private const string Experimental = "experimental-";

    /// <summary>All that mean something here. Help shows them in this order.</summary>
    private static readonly ImmutableArray<EtcdFlag> Known =
    [
        new("name", "NAME",
            "The member's human-readable name; 'default' if omitted.", (s, v) => s.Options.Name = Text(v)),
        new("data-dir", "DIR", "The data folder; NAME.etcd by default.", (s, v) => s.Options.DataDir = Text(v)),
        new(
            "listen-client-urls", "URL,…", "The URLs to listen on for clients; http://localhost:2379 by default.",
            (s, v) => s.ClientUrls = Endpoints(v)),
        new("listen-client-http-urls", "URL,…", null, (s, v) => s.HttpUrls = Endpoints(v)),
        new(
            "advertise-client-urls", "URL,…", "The URLs advertised to clients; the listen URLs by default.",
            (s, v) => s.AdvertisedUrls = Urls(v)),
        new(
            "listen-peer-urls", "URL,…", "The URLs to listen on for peers; the advertised peer URLs by default.",
            (s, v) => s.Cluster.ListenUrls = Endpoints(v)),
        new(
            "initial-advertise-peer-urls", "URL,…", "The URLs advertised to peers; its entry in --initial-cluster.",
            (s, v) => s.Cluster.AdvertisedUrls = Urls(v)),
        new(
            "initial-cluster", "NAME=URL,…", "All members of the cluster; only this one by default.",
            (s, v) => s.Cluster.Members = Members(v)),
        new(
            "initial-cluster-token", "TEXT", "Determines the ids of a new cluster; the same on all members.",
            (s, v) => s.Options.InitialClusterToken = Text(v)),
        new(
            "initial-cluster-state", "STATE", "new creates a cluster; existing joins one after member add.",
            (s, v) => s.Cluster.IsExisting = OneOf(v, "new", "existing") == 1),
        new(
            "heartbeat-interval", "MS", "The interval between the leader's heartbeats; 100 by default.",
            (s, v) => s.Options.HeartbeatInterval = TimeSpan.FromMilliseconds(Number(v, 10, 10_000))),
        new(
            "election-timeout", "MS", "How long a leader may be silent; 1000 by default.",
            (s, v) => s.Options.ElectionTimeout = TimeSpan.FromMilliseconds(Number(v, 50, 50_000))),
        new(
            "snapshot-count", "N", "Minimum entries between snapshots; 10000 by default.",
            (s, v) => s.Options.SnapshotCount = (int)Number(v, 100, 10_000_000)),
        new(
            "quota-backend-bytes", "N", "Maximum size of the store; 2 GiB by default, -1 for no limit.",
            (s, v) => s.Options.QuotaBackendBytes = Number(v, -1, 1L << 40)),
        new(
            "auto-compaction-mode", "MODE", "periodic or revision: how old revisions are compacted.",
            (s, v) => s.Options.AutoCompactionMode = (AutoCompactionMode)OneOf(v, "periodic", "revision")),
        new(
            "auto-compaction-retention", "N", "How much history to keep, such as 12h or 10000; all by default.",
            (s, v) => s.Retention = v),
        new(
            "max-txn-ops", "N", "Maximum operations per transaction list; 128 by default.",
            (s, v) => s.Options.MaxTxnOps = (int)Number(v, 1, 1_000_000)),
        new(
            "max-request-bytes", "N", "Maximum request size; 1.5 MiB by default.",
            (s, v) => s.Options.MaxRequestBytes = (int)Number(v, 1 << 10, 1 << 30)),
        new(
            "watch-progress-notify-interval", "TIME", "How often idle watches get progress notices; 10m by default.",
            (s, v) => s.Options.WatchProgressNotifyInterval =
                Duration(v, TimeSpan.FromMilliseconds(100), TimeSpan.FromDays(1))),
        new(
            "initial-corrupt-check", null, "Compares data with the other members before serving; on by default.",
            (s, v) => s.Options.InitialCorruptCheck = Switch(v)),
        new(
            "corrupt-check-time", "TIME", "How often members compare their data; 0s, the default, is never.",
            (s, v) => s.Options.CorruptCheckTime = Duration(v, TimeSpan.Zero, TimeSpan.FromDays(365))),
        new(
            "compact-hash-check-enabled", null, "Compares the members' data after compactions; on by default.",
            (s, v) => s.Options.CompactHashCheckEnabled = Switch(v)),
        new(
            "compact-hash-check-time", "TIME", "The least time between two such comparisons; 1m by default.",
            (s, v) => s.Options.CompactHashCheckTime =
                Duration(v, TimeSpan.FromMilliseconds(100), TimeSpan.FromDays(365))),
        new("cert-file", "FILE", "PEM file with the certificate, for https.", (s, v) => s.Tls.CertFile = Text(v)),
        new("key-file", "FILE", "PEM file with its key.", (s, v) => s.Tls.KeyFile = Text(v)),
        new(
            "trusted-ca-file", "FILE", "PEM file with the client CAs; clients then need a certificate.",
            (s, v) => s.Tls.TrustedCaFile = Text(v)),
        new(
            "client-cert-auth", null, "Authenticates clients without a token by their certificate's name.",
            (s, v) => s.Tls.ClientCertAuth = Switch(v)),
        new(
            "tls-min-version", "VERSION", "Minimum TLS version; TLS1.2 by default.",
            (s, v) => s.Tls.MinVersion = TlsSetting.Versions[OneOf(v, TlsSetting.Versions)]),
        new(
            "tls-max-version", "VERSION", "Maximum TLS version; TLS1.3 by default.",
            (s, v) => s.Tls.MaxVersion = TlsSetting.Versions[OneOf(v, TlsSetting.Versions)]),
        new(
            "cipher-suites", "NAME,…", "Ciphers that TLS may use, such as TLS_AES_128_GCM_SHA256.",
            (s, v) => s.Tls.CipherSuites = CipherSuites(v)),
        new(
            "auth-token-ttl", "SECONDS", "How long a token lives after its last use; 300 by default.",
            (s, v) => s.Options.AuthTokenTtl = TimeSpan.FromSeconds(Number(v, 1, 31_536_000))),
        new("bcrypt-cost", "N", "The cost of hashing new passwords, 4 to 31; 10 by default.", SetBcryptCost),
        new(
            "force-new-cluster", null, "Makes this member the only one of a new cluster, with all its data.",
            (s, v) => s.Options.ForceNewCluster = Switch(v)),
        new(
            "cors", "ORIGIN,…", "Origins that may call the JSON gateway, or *; none by default.",
            (s, v) => s.Cors = [.. v.Split(',', StringSplitOptions.TrimEntries)]),
        new(
            "host-whitelist", "NAME,…", "Host names that http clients may use, or *; see the reference.",
            (s, v) => s.HostWhitelist = Names(v)),
        new(
            "unsafe-no-fsync", null, "Does not wait for the disk: a power cut loses acknowledged writes.",
            (s, v) => s.Options.Durability = Switch(v) ? Durability.None : Durability.Fsync),
        new("dry-run", null, null, (s, v) => s.IsDryRun = Switch(v)),
    ];

    /// <summary>All flags.</summary>
    public static ImmutableArray<EtcdFlag> All { get; } =
        [.. Known, .. PeerFlags.All, .. ForeignFlags.Refused, .. ForeignFlags.Harmless];

    /// <summary>Finds one by its name with or without dashes, and with or without the word experimental.</summary>
    public static EtcdFlag? Find(string name)
    {
        string bare = name.TrimStart('-');
        bare = bare.StartsWith(Experimental, StringComparison.Ordinal) ? bare[Experimental.Length..] : bare;
        return All.FirstOrDefault(flag => flag.Name.Equals(bare, StringComparison.Ordinal));
    }

    // As etcd, which starts with the default then.
    private static void SetBcryptCost(ServerSetting setting, string value)
    {
        try
        {
            setting.Options.BcryptCost = (int)Number(value, 4, 31);
        }
        catch (FormatException wrong)
        {
            setting.Warnings.Add($"--bcrypt-cost={value} is ignored. {wrong.Message}");
        }
    }
}
