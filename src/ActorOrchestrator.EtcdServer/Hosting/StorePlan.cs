using System.Net;
using ActorOrchestrator.EtcdServer.Members;

namespace ActorOrchestrator.EtcdServer.Hosting;

/// <summary>Whether a host runs a server, and where its orchestrators connect. Pure.</summary>
/// <param name="WhyNoServer">For the log; null if the host runs a server.</param>
/// <param name="Members">The client endpoints of all members; null for the host's own server alone, or if a connection
/// string has them.</param>
internal sealed record StorePlan(string? WhyNoServer = null, EtcdAddress? Members = null)
{
    public const string Section = "EmbeddedEtcd";

    private static readonly EtcdServerOptions Defaults = new();

    /// <summary>Whether the configuration has made this host one of several members.</summary>
    public bool IsMember { get; private init; }

    /// <summary>Decides, and gives a member the name and the addresses that its options leave open.</summary>
    /// <param name="options">As configured.</param>
    /// <param name="hasConnectionString">Whether one is configured.</param>
    /// <param name="machine">The name of a member that is given none.</param>
    /// <exception cref="ServerException">AO-SRV-7001.</exception>
    public static StorePlan Of(EtcdServerOptions options, bool hasConnectionString, string machine)
    {
        ILookup<string, string> members = Founding.Named(options);
        if (members.Count <= 1)
        {
            return Alone(options, hasConnectionString);
        }

        if (!members.SelectMany(urls => urls).All(MemberRules.IsPeerUrl))
        {
            OptionsCheck.ThrowIfWrong(options);
        }

        RequireProtection(members.SelectMany(urls => urls).Select(EtcdEndpoint.Parse), options);
        EtcdAddress? address = hasConnectionString ? null : ClientAddressOf(members, options);
        string name = options.Name.Equals(Defaults.Name, StringComparison.Ordinal) ? machine : options.Name;
        if (members.FirstOrDefault(member => member.Key.Equals(name, StringComparison.OrdinalIgnoreCase))
            is not { } self)
        {
            string names = string.Join(", ", members.Select(member => member.Key));
            return new StorePlan($"its name {name} is not among the members {names}, so it is their client", address);
        }

        options.Name = self.Key;
        CompleteAddresses(options, self.First(), hasConnectionString);
        return new StorePlan(WhyNoServer: null, address) { IsMember = true };
    }

    public static ServerException NotConfigured() => new(
        "AO-SRV-7001",
        $"No etcd is configured. Set {EmbeddedAccess.ConnectionSettings[0]} to a shared etcd, or "
        + $"{Section}:InitialCluster to let three replicas host the store. For a single process with a private "
        + $"store, set {Section}:DataDir, as in --{Section}:DataDir=data or the variable {Section}__DataDir=data. The "
        + "default folder of AddConfiguredEtcd is created only in the environment Development.");

    private static StorePlan Alone(EtcdServerOptions options, bool hasConnectionString)
    {
        if (hasConnectionString)
        {
            return new StorePlan("a connection string names its etcd");
        }

        return options.DataDir is not null ? new StorePlan() : throw NotConfigured();
    }

    // A replica that is only a client is refused too, so that the first one of a deploy says what is missing.
    private static void RequireProtection(IEnumerable<EtcdEndpoint> peers, EtcdServerOptions options)
    {
        foreach (EtcdEndpoint peer in peers)
        {
            if (!peer.Tls && !options.Insecure)
            {
                throw AccessRules.Open($"The member at {peer}", $"{Section}:InitialCluster");
            }

            if (peer.Tls && options is { PeerTls: null, Secret.IsShared: false } && !LoopbackHosts.Contains(peer.Host))
            {
                throw AccessRules.NotShared(peer);
            }
        }
    }

    private static EtcdAddress ClientAddressOf(ILookup<string, string> members, EtcdServerOptions options)
    {
        EtcdEndpoint[] endpoints = [.. members.Select(member => ClientEndpointOf(member.First(), options))];

        // While a cluster moves to TLS, the members that have not been restarted yet still serve plaintext.
        IEnumerable<EtcdEndpoint> plain = options is { Insecure: true, Tls: null }
            ? endpoints.Select(endpoint => endpoint with { Tls = false })
            : [];
        return new EtcdAddress([.. endpoints.Concat(plain).Distinct()]);
    }

    private static void CompleteAddresses(EtcdServerOptions options, string peerUrl, bool hasConnectionString)
    {
        EtcdEndpoint client = ClientEndpointOf(peerUrl, options);
        var peer = EtcdEndpoint.Parse(peerUrl);
        if (options.ListenPeerUrls.Count == 0)
        {
            options.ListenPeerUrls.Add(Listenable(peer));
        }

        if (options.ListenClientUrls.SequenceEqual(Defaults.ListenClientUrls))
        {
            options.ListenClientUrls[0] = Listenable(client);
        }

        bool hasUsualPort = options.ListenClientUrls.Any(url => (url.Port, url.Tls) == (client.Port, client.Tls));
        if (!hasUsualPort && !hasConnectionString)
        {
            throw new ServerException(
                "AO-SRV-7001",
                $"The replicas expect this member at {client}, which {Section}:ListenClientUrls lacks. Add it, or list "
                + $"the client endpoints of all members in {EmbeddedAccess.ConnectionSettings[0]}.");
        }

        if (hasUsualPort && options.AdvertiseClientUrls.Count == 0)
        {
            options.AdvertiseClientUrls.Add(client.ToString());
        }
    }

    // As etcd's 2379 is to its 2380. A replica then finds all members before any of them runs.
    private static EtcdEndpoint ClientEndpointOf(string peerUrl, EtcdServerOptions options)
    {
        var peer = EtcdEndpoint.Parse(peerUrl);
        return new EtcdEndpoint(peer.Host, peer.Port - 1, Tls: peer.Tls || options.Tls is not null);
    }

    private static EtcdEndpoint Listenable(EtcdEndpoint endpoint) =>
        endpoint.Host is "localhost" || IPAddress.TryParse(endpoint.Host, out _)
            ? endpoint
            : endpoint with { Host = "0.0.0.0" };
}
