using ActorOrchestrator.EtcdServer.Http;
using ActorOrchestrator.EtcdServer.Members;

namespace ActorOrchestrator.EtcdServer.Hosting;

/// <summary>Which ports of a server the cluster secret protects, and whether any would be open to strangers.</summary>
/// <param name="options">Valid otherwise.</param>
internal sealed class AccessRules(EtcdServerOptions options)
{
    private const string Code = "AO-SRV-7209";

    /// <summary>Whether the member calls the others with TLS, whatever URLs the cluster has stored for them. So a
    /// cluster that was stopped as a whole moves to TLS by a change of its settings.</summary>
    public bool CallsOnlyWithTls => options is { Insecure: false, ActsAsEtcd: false, Tls: null, PeerTls: null }
        && options.ListenClientUrls.Concat(ConfiguredPeerAddresses).All(address => address.Tls)
        && Founding.Named(options).SelectMany(urls => urls).All(url => AddressOf(url).Tls);

    /// <summary>Where the member listens for the others.</summary>
    public ImmutableArray<EtcdEndpoint> PeerAddresses => ConfiguredPeerAddresses is [_, ..] configured
        ? configured
        : [AddressOf(EtcdServerOptions.DefaultPeerUrl) with { Tls = CallsOnlyWithTls }];

    /// <summary>The addresses beyond loopback that serve data without TLS.</summary>
    public IEnumerable<EtcdEndpoint> OpenAddresses => options.ListenClientUrls.Concat(ConfiguredPeerAddresses)
        .Where(address => !address.Tls && !LoopbackHosts.Contains(address.Host));

    private ImmutableArray<EtcdEndpoint> ConfiguredPeerAddresses
    {
        get
        {
            if (options.ListenPeerUrls.Count > 0)
            {
                return [.. options.ListenPeerUrls];
            }

            ImmutableArray<string> advertised = Founding.PeerUrls(options);
            bool isDefault = advertised is [EtcdServerOptions.DefaultPeerUrl] && Founding.Named(options).Count <= 1;
            return isDefault ? [] : [.. advertised.Where(MemberRules.IsPeerUrl).Select(AddressOf)];
        }
    }

    /// <summary>The addresses whose certificates are derived from the secret.</summary>
    private IEnumerable<EtcdEndpoint> DerivedAddresses
    {
        get
        {
            IEnumerable<EtcdEndpoint> clients =
                options.Tls is null ? options.ListenClientUrls.Concat(options.ListenMetricsUrls) : [];
            IEnumerable<EtcdEndpoint> peers = options is { PeerTls: null, WhyAlone: null } ? PeerAddresses : [];
            return clients.Concat(peers).Where(address => address.Tls);
        }
    }

    /// <summary>The refusal of an address without TLS.</summary>
    /// <param name="subject">What would be open.</param>
    /// <param name="settings">The settings that have it.</param>
    public static ServerException Open(string subject, string settings) => new(
        Code,
        $"{subject} would let anyone who reaches it read and change all data. Use https in {settings}, and give all "
        + $"members and clients the cluster secret. {ClusterSecret.HowToShare} To allow plaintext instead, as during "
        + $"an upgrade, set {StorePlan.Section}:{nameof(EtcdServerOptions.Insecure)} to true.");

    /// <summary>The refusal of an address beyond loopback whose clients could not have the secret.</summary>
    public static ServerException NotShared(EtcdEndpoint address) =>
        new(Code, $"{address} needs the cluster secret, or certificates of its own. {ClusterSecret.HowToShare}");

    /// <summary>Refuses a server that strangers could use, or that no other machine could.</summary>
    /// <exception cref="ServerException">AO-SRV-7209.</exception>
    public void ThrowIfUnprotected()
    {
        if (options is { Insecure: false, HasEtcdFlags: false } && OpenAddresses.FirstOrDefault() is { } open)
        {
            throw Open($"{open}", "ListenClientUrls, ListenPeerUrls and InitialCluster");
        }

        EtcdEndpoint? remote = DerivedAddresses.FirstOrDefault(address => !LoopbackHosts.Contains(address.Host));
        if (remote is not null && !options.Secret.IsShared)
        {
            throw NotShared(remote);
        }
    }

    /// <summary>Reads the secret, which creates the user's own if none is named.</summary>
    /// <exception cref="ServerException">AO-SRV-7209.</exception>
    public void RequireSecret()
    {
        if (!DerivedAddresses.Any() && !options.Secret.IsShared)
        {
            return;
        }

        try
        {
            string id = options.Secret.Read().Id;
            if (options.Secret.IsTemporary)
            {
                AccessLog.TemporarySecret(options.Log, Code, ClusterSecret.Setting);
            }
            else if (DerivedAddresses.Any())
            {
                AccessLog.Secret(options.Log, id, options.Secret.Path);
            }
        }
        catch (IOException unusable)
        {
            throw new ServerException(Code, unusable.Message, unusable);
        }
    }

    /// <summary>The certificate of the client port; null if it has its own, or needs none.</summary>
    public SecretCertificates? DeriveForClients(TimeProvider time)
    {
        if (options.Tls is not null)
        {
            return null;
        }

        IEnumerable<string> advertised = options.AdvertiseClientUrls.Concat(Founding.PeerUrls(options))
            .Where(MemberRules.IsPeerUrl).Select(url => AddressOf(url).Host);
        IEnumerable<string> bound = options.ListenClientUrls.Concat(options.ListenMetricsUrls).Select(url => url.Host);
        return new SecretCertificates(options.Secret, ring => ring.Clients, advertised.Concat(bound), time);
    }

    /// <summary>The certificate between members; null if the member has its own, or no secret to derive one from. A
    /// member whose port is still plain needs it too, to call those that have moved to TLS.</summary>
    public SecretCertificates? DeriveForMembers(TimeProvider time)
    {
        bool hasSecret = options.Secret.IsShared || DerivedAddresses.Any();
        return options is { PeerTls: null, ActsAsEtcd: false } && hasSecret
            ? new SecretCertificates(options.Secret, ring => ring.Members, hosts: [], time)
            : null;
    }

    private static EtcdEndpoint AddressOf(string url)
    {
        var address = new Uri(url);
        return new EtcdEndpoint(address.IdnHost, address.Port, Tls: address.Scheme is "https");
    }
}
