using System.Net;
using ActorOrchestrator.EtcdServer;

namespace ActorOrchestrator.Cli.Serving;

/// <summary>What flags and variables say of the other members. <see cref="Complete"/> makes options of it.</summary>
/// <remarks>A server that is alone needs none of the peer flags, and starts whatever they say. If one of them cannot be
/// honoured, it must then stay alone: it would otherwise talk to members with less protection than was asked for.
/// </remarks>
internal sealed class ClusterSetting
{
    /// <summary>Where the other members are served; none if it was not said.</summary>
    public ImmutableArray<EtcdEndpoint> ListenUrls { get; set; } = [];

    /// <summary>Where they reach this one; none if it was not said.</summary>
    public ImmutableArray<string> AdvertisedUrls { get; set; } = [];

    /// <summary>The members of the initial cluster; none if it was not said.</summary>
    public ImmutableArray<(string Name, string Url)> Members { get; set; } = [];

    /// <summary>Whether it must not found a cluster: it has its data, or joins others.</summary>
    public bool IsExisting { get; set; }

    /// <summary>The certificate for other members.</summary>
    public string? CertFile { get; set; }

    /// <summary>Its key.</summary>
    public string? KeyFile { get; set; }

    /// <summary>The authorities of members.</summary>
    public string? TrustedCaFile { get; set; }

    /// <summary>Whether members must show a certificate.</summary>
    public bool ClientCertAuth { get; set; }

    /// <summary>The common names that their certificates may have; none allows all.</summary>
    public ImmutableArray<string> AllowedNames { get; set; } = [];

    /// <summary>Why it cannot be one of several members, a sentence each.</summary>
    public List<string> Obstacles { get; } = [];

    /// <summary>Whether the initial cluster has other members.</summary>
    public bool HasOthers => Names.Length > 1;

    private ImmutableArray<string> Names => [.. Members.Select(member => member.Name).Distinct(StringComparer.Ordinal)];

    /// <summary>Puts together what several flags say.</summary>
    /// <param name="setting">Takes the options, warnings and errors.</param>
    public void Complete(ServerSetting setting)
    {
        EtcdServerOptions options = setting.Options;
        ImmutableArray<string> own =
            [.. Members.Where(member => member.Name.Equals(options.Name, StringComparison.Ordinal)).Select(Url)];
        AdvertisedUrls = AdvertisedUrls.IsEmpty ? own : AdvertisedUrls;
        setting.Errors.AddRange(ErrorsOfMembers(options.Name, own));
        if (!AdvertisedUrls.IsEmpty)
        {
            ServerSetting.Fill(options.InitialAdvertisePeerUrls, AdvertisedUrls);
        }

        if (HasOthers)
        {
            ServerSetting.Fill(options.InitialCluster, [.. Members.Select(member => $"{member.Name}={member.Url}")]);
            options.InitialClusterState = IsExisting ? ClusterState.Existing : ClusterState.New;
        }

        ServerSetting.Fill(options.ListenPeerUrls, ListenUrls);
        ImmutableArray<EtcdEndpoint> listens =
            ListenUrls.IsEmpty ? [.. AdvertisedUrls.Select(EtcdEndpoint.Parse)] : ListenUrls;
        Obstacles.AddRange(listens.Select(ObstacleOf).OfType<string>());
        CompleteTls(setting, listens);
        if (HasOthers)
        {
            setting.Errors.AddRange(Obstacles);
        }
        else if (Obstacles.Count > 0)
        {
            StayAlone(setting);
        }
    }

    /// <summary>Keeps the server from having other members, because of the <see cref="Obstacles"/>.</summary>
    public void StayAlone(ServerSetting setting)
    {
        EtcdServerOptions options = setting.Options;
        options.WhyAlone = string.Join(' ', Obstacles);
        options.PeerTls = null;
        options.PeerCertAllowedCn.Clear();
        setting.Warnings.Add($"With these flags the server cannot have other members: {options.WhyAlone}");
    }

    private IEnumerable<string> ErrorsOfMembers(string name, ImmutableArray<string> own)
    {
        if (own.IsEmpty && Names is [var only])
        {
            yield return $"--initial-cluster has the member {only}, but this one is {name}. Use --name {only}.";
        }

        if (!HasOthers)
        {
            yield break;
        }

        if (own.IsEmpty)
        {
            yield return $"--initial-cluster has the members {string.Join(", ", Names)}, but this one is {name}. "
                + "Use --name with one of them.";
        }
        else if (!own.ToHashSet(StringComparer.OrdinalIgnoreCase).SetEquals(AdvertisedUrls.Select(Bare)))
        {
            yield return $"--initial-cluster has {name} at {string.Join(',', own)}, but --initial-advertise-peer-urls "
                + $"is {string.Join(',', AdvertisedUrls)}. Make them equal.";
        }

        foreach ((string url, int count) in Members.CountBy(Url, StringComparer.OrdinalIgnoreCase))
        {
            if (count > 1)
            {
                yield return $"--initial-cluster has {url} more than once. Give each member a URL of its own.";
            }

            if (!url.Contains("://", StringComparison.Ordinal))
            {
                yield return $"--initial-cluster has {url} without a scheme. Use https://{url}.";
            }
        }
    }

    private string? ObstacleOf(EtcdEndpoint listen) =>
        listen.Port == 0 ? $"--listen-peer-urls has {listen}, but other members need a fixed port."
        : listen.Host is "localhost" || IPAddress.TryParse(listen.Host, out _) ? null
        : $"{(ListenUrls.IsEmpty ? "The advertised peer URL is" : "--listen-peer-urls has")} {listen}, but listening "
            + $"needs an IP address. Use --listen-peer-urls {listen with { Host = "0.0.0.0" }}, or one interface.";

    private void CompleteTls(ServerSetting setting, ImmutableArray<EtcdEndpoint> listens)
    {
        bool checksCallers = ClientCertAuth || !AllowedNames.IsEmpty;
        if (checksCallers && TrustedCaFile is null)
        {
            Obstacles.Add(
                $"{(ClientCertAuth ? "--peer-client-cert-auth" : "--peer-cert-allowed-cn")} needs "
                + "--peer-trusted-ca-file.");
        }

        if (CertFile is null || KeyFile is null)
        {
            bool hasHttps = listens.Concat(AdvertisedUrls.Concat(Members.Select(Url)).Select(EtcdEndpoint.Parse))
                .Any(url => url.Tls);

            // Without any of these files, the cluster secret protects https URLs. etcd has no such secret.
            if ((hasHttps && setting.Options.ActsAsEtcd) || checksCallers
                || (CertFile ?? KeyFile ?? TrustedCaFile) is not null)
            {
                Obstacles.Add("TLS between members needs --peer-cert-file and --peer-key-file.");
            }

            return;
        }

        // As etcd: a cluster moves to TLS one member after the other, and has both kinds of URL for a while.
        if (listens.IsEmpty || listens.Any(url => !url.Tls))
        {
            setting.Warnings.Add("Peer certificates do not protect http addresses: give --listen-peer-urls https.");
        }

        setting.Options.PeerTls = setting.Tls.Restrict(
            new EtcdServerTlsOptions(CertFile, KeyFile, TrustedCaFile, ClientCertAuth), Obstacles);
        ServerSetting.Fill(setting.Options.PeerCertAllowedCn, AllowedNames);
    }

    private static string Url((string Name, string Url) member) => Bare(member.Url);

    private static string Bare(string url) => url.TrimEnd('/');
}
