using ActorOrchestrator.EtcdServer;
using static ActorOrchestrator.Cli.Serving.FlagValues;

namespace ActorOrchestrator.Cli.Serving;

/// <summary>The flags of etcd 3.4 to 3.6, so that whatever starts an etcd can start this one.</summary>
internal static class EtcdFlags
{
    /// <summary>The flag that names a file with all others.</summary>
    public const string ConfigFile = "config-file";

    /// <summary>The flag that asks for the version, and starts nothing.</summary>
    public const string Version = "version";

    /// <summary>The flag that checks the others, and starts nothing.</summary>
    public const string DryRun = "dry-run";

    private const string Experimental = "experimental-";

    /// <summary>All that mean something here. Help shows them in this order.</summary>
    private static readonly ImmutableArray<EtcdFlag> Known =
    [
        new("name", "NAME",
            "The member's human-readable name; 'default' if omitted.", (s, v) => s.Options.Name = Text(v)),
        new("data-dir", "DIR", "The data folder; NAME.etcd by default.", (s, v) => s.Options.DataDir = Text(v)),
        new(
            "listen-client-urls", "URL,…", "The URLs to listen on for clients; https://localhost:2379 by default.",
            (s, v) => s.ClientUrls = Endpoints(v)),
        new(
            "listen-client-http-urls", "URL,…", "Further URLs for clients; they serve gRPC too.",
            (s, v) => s.HttpUrls = Endpoints(v)),
        new(
            "listen-metrics-urls", "URL,…", "Further URLs that serve only /metrics and the health pages.",
            (s, v) => s.MetricsUrls = v is "" ? [] : Endpoints(v)),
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
            "secret-key-file", "FILE", "The cluster secret, for https URLs without certificate files.",
            (s, v) => s.SecretFile = Text(v)),
        new(
            "insecure", null, "Lets a member with https URLs call those that still use http.",
            (s, v) => s.Options.Insecure = Switch(v)),
        new(
            "heartbeat-interval", "MS", "The interval between the leader's heartbeats; 100 by default.",
            (s, v) => s.Options.HeartbeatInterval = TimeSpan.FromMilliseconds(Number(v, 10, 10_000))),
        new(
            "election-timeout", "MS", "How long a leader may be silent; 1000 by default.",
            (s, v) => s.Options.ElectionTimeout = TimeSpan.FromMilliseconds(Number(v, 50, 50_000))),
        new(
            "snapshot-count", "N", "Minimum entries between snapshots; 10000 by default.",
            (s, v) => s.Options.SnapshotCount = v is "0" ? s.Options.SnapshotCount : (int)Number(v, 1, 10_000_000)),
        new(
            "quota-backend-bytes", "N", "Maximum size; -1 for no limit. By default 1/4 of the memory, up to 2 GiB.",
            (s, v) => s.Options.QuotaBackendBytes = Number(v, -1, 1L << 40)),
        new(
            "auto-compaction-mode", "MODE", "periodic or revision: how old revisions are compacted.",
            (s, v) => s.Options.AutoCompactionMode = (AutoCompactionMode)OneOf(v, "periodic", "revision")),
        new(
            "auto-compaction-retention", "N", "History to keep: 12h, 10000, or 0 for all. By default, as much as fits.",
            (s, v) => s.Retention = v),
        new(
            "max-txn-ops", "N", "Maximum operations per transaction list; 128 by default.",
            (s, v) => s.Options.MaxTxnOps = (int)Number(v, 1, 1_000_000)),
        new(
            "max-request-bytes", "N", "Maximum request size; 1.5 MiB by default.",
            (s, v) => s.Options.MaxRequestBytes = (int)Number(v, 1 << 10, 1 << 30)),
        new(
            "watch-progress-notify-interval", "TIME", "How often idle watches get progress notices; 10m by default.",
            (s, v) => s.Options.WatchProgressNotifyInterval = IsZero(v)
                ? s.Options.WatchProgressNotifyInterval
                : Duration(v, TimeSpan.FromMilliseconds(100), TimeSpan.FromDays(1))),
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
        new(
            "feature-gates", "NAME=BOOL,…", "InitialCorruptCheck and CompactHashCheck; other gates are ignored.",
            SetGates) { IsLenient = true },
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
            (s, v) => s.Options.AuthTokenTtl =
                v is "0" ? s.Options.AuthTokenTtl : TimeSpan.FromSeconds(Number(v, 1, 31_536_000))),
        new(
            "bcrypt-cost", "N", "The cost of hashing new passwords, 4 to 31; 10 by default.",
            (s, v) => s.Options.BcryptCost = (int)Number(v, 4, 31)) { IsLenient = true },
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
        new(
            "log-level", "LEVEL", "debug, info, warn, error, panic or fatal; info by default.",
            (s, v) => s.Log.Level = LogSetting.LevelOf(v)) { IsLenient = true },
        new(
            "log-format", "FORMAT", "json or console, as etcd writes them; plain lines by default.",
            (s, v) => s.Log.NamedFormat = OneOf(v, "json", "console") == 0 ? LogFormat.Json : LogFormat.Console)
        { IsLenient = true },
        new(
            "logger", "NAME", "zap writes JSON, unless --log-format is given.",
            (s, v) => s.Log.IsZap = OneOf(v, "zap", "capnslog") == 0) { IsLenient = true },
        new(
            "log-outputs", "OUTPUT,…", "stderr, stdout, or files to append to; stderr by default.",
            (s, v) => s.Log.Outputs = Names(v)),
        new(
            "warning-unary-request-duration", "TIME", "Requests that take longer are logged; 300ms by default.",
            (s, v) => s.Options.WarningUnaryRequestDuration = IsZero(v)
                ? s.Options.WarningUnaryRequestDuration
                : Duration(v, TimeSpan.FromTicks(1), TimeSpan.FromDays(1))) { IsLenient = true },
        new(
            ConfigFile, "FILE", "etcd's YAML file; all other flags and variables are then ignored.",
            (s, v) => s.ConfigFile = v is "" ? null : v),
        new(Version, null, "Shows the version of etcd whose API is served.", (s, v) => s.AsksVersion = Switch(v)),
        new(DryRun, null, "Checks the flags, and starts nothing.", (s, v) => s.IsDryRun = Switch(v)),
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

    /// <summary>What the help says below the flags that have an effect.</summary>
    public static ImmutableArray<string> Notes() =>
    [
        "Each flag can also be a variable, such as ETCD_NAME. Started under the name etcd, ao is this verb.",
        $"Ignored, with a warning: {NamesOf(flag => flag.Set is null)}.",
        $"Refused, except with etcd's default: "
            + $"{NamesOf(flag => flag is { IsRefused: true, IsForPeers: false })}.",
        $"Refused among several members: {NamesOf(flag => flag is { IsRefused: true, IsForPeers: true })}.",
        "Absent: Unix sockets, http and https on one port, etcd gateway, etcd grpc-proxy, /debug/vars.",
    ];

    private static string NamesOf(Func<EtcdFlag, bool> isMeant) =>
        string.Join(", ", All.Where(isMeant).Select(flag => $"--{flag.Name}").Order(StringComparer.Ordinal));

    private static void SetGates(ServerSetting setting, string value)
    {
        foreach ((string gate, bool isOn) in Gates(value))
        {
            switch (gate)
            {
                case "InitialCorruptCheck":
                    setting.Options.InitialCorruptCheck = isOn;
                    break;
                case "CompactHashCheck":
                    setting.Options.CompactHashCheckEnabled = isOn;
                    break;
                default:
                    setting.Ignored.Add($"the feature gate {gate}");
                    break;
            }
        }
    }
}
