using System.Globalization;
using System.Security.Authentication;
using ActorOrchestrator.EtcdServer.Http;
using ActorOrchestrator.EtcdServer.Members;

namespace ActorOrchestrator.EtcdServer.Hosting;

/// <summary>Whether options can be right. Pure.</summary>
internal static class OptionsCheck
{
    /// <summary>Refuses options with all that is wrong with them.</summary>
    /// <exception cref="ServerException">AO-SRV-7001.</exception>
    public static void ThrowIfWrong(EtcdServerOptions options)
    {
        ImmutableArray<string> errors = [.. ErrorsOf(options)];
        if (!errors.IsEmpty)
        {
            throw new ServerException("AO-SRV-7001", string.Join(' ', errors));
        }
    }

    /// <summary>A sentence for each error.</summary>
    public static IEnumerable<string> ErrorsOf(EtcdServerOptions options) =>
        new[]
        {
            Wrong(nameof(options.Name), options.Name, options.Name.Length > 0, "a string", "default"),
            Between(nameof(options.HeartbeatInterval), options.HeartbeatInterval, Time(0.01), Time(10)),
            Between(
                nameof(options.ElectionTimeout), options.ElectionTimeout, 5 * options.HeartbeatInterval, Time(50)),
            Between(nameof(options.WatchProgressNotifyInterval), options.WatchProgressNotifyInterval, Time(0.1),
            Time(86_400)),
            Between(nameof(options.AuthTokenTtl), options.AuthTokenTtl, Time(1), Time(365 * 86_400)),
            Between(nameof(options.CorruptCheckTime), options.CorruptCheckTime, Time(0), Time(365 * 86_400)),
            Between(nameof(options.CompactHashCheckTime), options.CompactHashCheckTime, Time(0.1), Time(365 * 86_400)),
            Between(nameof(options.SnapshotCount), options.SnapshotCount, 1, 10_000_000),
            Between(nameof(options.BcryptCost), options.BcryptCost, 4, 31),
            Between(
                nameof(options.WarningUnaryRequestDuration), options.WarningUnaryRequestDuration,
                TimeSpan.FromTicks(1), Time(86_400)),
            Between(nameof(options.MaxTxnOps), options.MaxTxnOps, 1, 1_000_000),
            Between(nameof(options.MaxRequestBytes), options.MaxRequestBytes, 1 << 10, 1 << 30),
            Between(nameof(options.AutoCompactionRetention), options.AutoCompactionRetention, -1, 1L << 40),
            Wrong(
                nameof(options.Tls), "ClientCertAuth without TrustedCaFile",
                options.Tls is not { ClientCertAuth: true, TrustedCaFile: null },
                "both, since a CA has to vouch for the names",
                "new EtcdServerTlsOptions(\"server.crt\", \"server.key\", \"ca.crt\", ClientCertAuth: true)"),
            options.Tls is { } tls ? ErrorOf(tls) : null,
            Wrong(
                nameof(options.InitialAdvertisePeerUrls), "nothing", options.InitialAdvertisePeerUrls.Count > 0,
                "at least one URL", "http://localhost:2380"),
        }.Concat(ErrorsOfCluster(options)).OfType<string>();

    private static IEnumerable<string?> ErrorsOfCluster(EtcdServerOptions options)
    {
        string?[] entries =
        [
            .. options.InitialCluster.Select(entry => Wrong(
                nameof(options.InitialCluster), $"'{entry}'",
                entry.Split('=', 2, StringSplitOptions.TrimEntries) is [{ Length: > 0 }, var url]
                    && MemberRules.IsPeerUrl(url),
                "a name and a URL in each entry", "n1=http://10.0.0.1:2380")),
        ];
        ILookup<string, string> named = Founding.Named(options);
        string? twice = named.SelectMany(urls => urls).CountBy(url => url, StringComparer.OrdinalIgnoreCase)
            .FirstOrDefault(url => url.Value > 1).Key;
        bool hasOthers = named.Count > 1 || options.InitialClusterState is ClusterState.Existing;
        return
        [
            .. entries,
            Wrong(
                nameof(options.InitialCluster), $"'{twice}' twice", twice is null,
                "each URL once", "n1=http://10.0.0.1:2380,n2=http://10.0.0.2:2380"),
            Wrong(
                nameof(options.DataDir), "nothing", options.DataDir is not null || !hasOthers,
                "a folder, since a member of several must remember its votes", "n1.etcd"),
            Between(nameof(options.MaxLearners), options.MaxLearners, 0, 16),
            Wrong(
                nameof(options.PeerTls), "without TrustedCaFile",
                options.PeerTls?.TrustedCaFile is not null
                    || (options.PeerCertAllowedCn.Count == 0 && options.PeerTls is not { ClientCertAuth: true }),
                "a CA, since the certificates of members are to be checked",
                "new EtcdServerTlsOptions(\"peer.crt\", \"peer.key\", \"ca.crt\")"),
            options.PeerTls is { } tls ? ErrorOf(tls) : null,
        ];
    }

    // Apart, so that whoever has no TLS need not load its library.
    private static string? ErrorOf(EtcdServerTlsOptions tls) =>
        Wrong(
            $"{nameof(tls.Versions)} of TLS", tls.Versions,
            TlsRules.VersionsOf(tls.Versions, tls.CipherSuites) is not SslProtocols.None,
            "Tls12 and Tls13, with a cipher suite for one of them", "SslProtocols.Tls13")
        ?? Wrong(
            nameof(tls.CipherSuites), string.Join(", ", tls.CipherSuites),
            tls.CipherSuites.Count == 0 || !OperatingSystem.IsWindows(),
            "none, since Windows chooses them itself", "[]");

    private static TimeSpan Time(double seconds) => TimeSpan.FromSeconds(seconds);

    private static string? Between<T>(string name, T value, T first, T last)
        where T : IComparable<T> => Wrong(
            name, value, value.CompareTo(first) >= 0 && value.CompareTo(last) <= 0, $"{first} to {last}", $"{first}");

    private static string? Wrong<T>(string name, T value, bool isRight, string allowed, string type) => isRight
        ? null
        : string.Create(CultureInfo.InvariantCulture,
        $"{name} is {value}. Allowed: {allowed}. For example: {type}.");
}
