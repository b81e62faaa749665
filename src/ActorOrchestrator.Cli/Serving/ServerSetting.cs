using System.Globalization;
using ActorOrchestrator.Cli.Grammar;
using ActorOrchestrator.EtcdServer;

namespace ActorOrchestrator.Cli.Serving;

/// <summary>What flags and variables say of the server. <see cref="Complete"/> makes options of it.</summary>
internal sealed class ServerSetting
{
    // Longer than anybody keeps history, and short enough to be counted in seconds.
    private const long RetentionMax = 1L << 40;
    private const int HourSeconds = 3_600;

    /// <summary>What the server is started with.</summary>
    public EtcdServerOptions Options { get; } =
        new() { HasEtcdFlags = true, ActsAsEtcd = ServerProcess.IsNameOfProcess() };

    /// <summary>The cluster secret; null if no flag names it.</summary>
    public string? SecretFile { get; set; }

    /// <summary>Where clients are served; none if it was not said.</summary>
    public ImmutableArray<EtcdEndpoint> ClientUrls { get; set; } = [];

    /// <summary>Where they are served too: etcd speaks only HTTP there.</summary>
    public ImmutableArray<EtcdEndpoint> HttpUrls { get; set; } = [];

    /// <summary>Where only metrics and health are served.</summary>
    public ImmutableArray<EtcdEndpoint> MetricsUrls { get; set; } = [];

    /// <summary>What clients are told to connect to.</summary>
    public ImmutableArray<string> AdvertisedUrls { get; set; } = [];

    /// <summary>The other members, and how they are talked to.</summary>
    public ClusterSetting Cluster { get; } = new();

    /// <summary>Whether it must not begin with an empty store: there is no cluster that it could join.</summary>
    public bool MustExist => Cluster is { IsExisting: true, HasOthers: false };

    /// <summary>How much history stays. What it means depends on the mode.</summary>
    public string? Retention { get; set; }

    /// <summary>Certificates, and how connections are secured with them.</summary>
    public TlsSetting Tls { get; } = new();

    /// <summary>Web pages that may call the JSON gateway.</summary>
    public ImmutableArray<string> Cors { get; set; } = [];

    /// <summary>Names by which clients may call the server without TLS.</summary>
    public ImmutableArray<string> HostWhitelist { get; set; } = [];

    /// <summary>Whether it is only looked whether all is usable.</summary>
    public bool IsDryRun { get; set; }

    /// <summary>Whether only the version is asked for.</summary>
    public bool AsksVersion { get; set; }

    /// <summary>The file that says everything instead of flags and variables; null if there is none.</summary>
    public string? ConfigFile { get; set; }

    /// <summary>What is logged, how and where.</summary>
    public LogSetting Log { get; } = new();

    /// <summary>What was said and means nothing here, as it was spelled.</summary>
    public List<string> Ignored { get; } = [];

    /// <summary>What is not as somebody may think, a sentence each.</summary>
    public List<string> Warnings { get; } = [];

    /// <summary>Why the server cannot be started, a sentence each.</summary>
    public List<string> Errors { get; } = [];

    /// <summary>Puts together what several flags say.</summary>
    public void Complete()
    {
        if (Ignored.Count > 0)
        {
            Warnings.Add($"Ignored, not applicable to this server: {string.Join(", ", Ignored)}.");
        }

        Options.DataDir ??= $"{Options.Name}.etcd";
        CompleteAddresses();
        Fill(Options.AdvertiseClientUrls, AdvertisedUrls);
        Fill(Options.Cors, Cors);
        Fill(Options.HostWhitelist, HostWhitelist);
        if (Options.ElectionTimeout < 5 * Options.HeartbeatInterval)
        {
            double least = 5 * Options.HeartbeatInterval.TotalMilliseconds;
            Errors.Add(
                $"--election-timeout is less than 5 times --heartbeat-interval. Use --election-timeout {least}.");
        }

        if (Options.Durability is Durability.None)
        {
            Warnings.Add("--unsafe-no-fsync: a power cut loses acknowledged writes.");
        }

        Cluster.Complete(this);
        bool hasHttps = Options.ListenClientUrls.Concat(Options.ListenMetricsUrls).Any(url => url.Tls);
        if (!hasHttps && Tls.ClientCertAuth && !Options.ActsAsEtcd)
        {
            // etcd only warns, and then serves everyone whom its operator meant to keep out.
            Errors.Add("--client-cert-auth needs an https address, but --listen-client-urls has none.");
        }
        else if (!hasHttps && (Tls.HasFiles || (Tls.IsRestricted && Options.PeerTls is null)))
        {
            string given = Tls.HasFiles ? "Certificates" : "Versions and ciphers of TLS";
            Warnings.Add($"{given} need an https address, but --listen-client-urls has none.");
        }

        bool usesSecret = !Options.ActsAsEtcd && !Tls.HasFiles && !Tls.IsRestricted;
        Options.Tls = hasHttps && !usesSecret ? Tls.Complete(Errors) : null;
        CompleteCompaction();
    }

    /// <summary>Replaces what a list of the options has.</summary>
    public static void Fill<T>(IList<T> list, ImmutableArray<T> items)
    {
        list.Clear();
        foreach (T item in items)
        {
            list.Add(item);
        }
    }

    // As etcd: an address that is named twice is opened once. Each port 0 is another port.
    private static ImmutableArray<EtcdEndpoint> Unique(ImmutableArray<EtcdEndpoint> urls) =>
        [.. urls.Where((url, at) => url.Port == 0 || urls.IndexOf(url) == at)];

    // A command line that was written for etcd gets etcd's default: one with an http URL, for example.
    private EtcdEndpoint DefaultClientUrl()
    {
        IEnumerable<EtcdEndpoint> given = AdvertisedUrls.Concat(Cluster.AdvertisedUrls)
            .Concat(Cluster.Members.Select(member => member.Url)).Select(EtcdEndpoint.Parse)
            .Concat(Cluster.ListenUrls).Concat(HttpUrls);
        bool isForEtcd = Options.ActsAsEtcd || given.Any(url => !url.Tls);
        return new EtcdEndpoint("localhost", EtcdEndpoint.DefaultPort, Tls: !isForEtcd);
    }

    private void CompleteAddresses()
    {
        ImmutableArray<EtcdEndpoint> clients =
            Unique([.. ClientUrls.IsEmpty ? [DefaultClientUrl()] : ClientUrls, .. HttpUrls]);
        ImmutableArray<EtcdEndpoint> shared = [.. MetricsUrls.Where(url => url.Port != 0).Intersect(clients)];
        Fill(Options.ListenClientUrls, clients);
        Fill(Options.ListenMetricsUrls, Unique(MetricsUrls).RemoveRange(shared));
        Warnings.AddRange(shared.Select(url => $"{url} of --listen-metrics-urls is a client URL, and serves the API."));
        ImmutableArray<EtcdEndpoint> all = [.. clients, .. MetricsUrls];
        Errors.AddRange(all.Where(url => url is { Tls: true, Port: not 0 } && all.Contains(url with { Tls = false }))
            .Select(url => $"{url.Authority} cannot serve both http and https. Give each a port of its own."));
    }

    private void CompleteCompaction()
    {
        if (Retention is null)
        {
            return;
        }

        // As etcd: a time without a unit is hours.
        bool isNumber = long.TryParse(Retention, NumberStyles.None, CultureInfo.InvariantCulture, out long number);
        bool isPeriodic = Options.AutoCompactionMode is AutoCompactionMode.Periodic;
        try
        {
            long retention = !isPeriodic ? FlagValues.Number(Retention, 0, RetentionMax)
                : isNumber ? FlagValues.Number(Retention, 0, RetentionMax / HourSeconds) * HourSeconds
                : Durations.ParseSeconds(Retention);
            Options.AutoCompactionRetention = retention;
        }
        catch (FormatException wrong)
        {
            Errors.Add($"--auto-compaction-retention={Retention} is invalid. {wrong.Message}");
        }
    }
}
