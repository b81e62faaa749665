using System.Net.Security;
using System.Security.Cryptography.X509Certificates;

namespace ActorOrchestrator.Dashboard.Reading;

/// <summary>Members that serve TLS are trusted by the cluster secret, by the system's CAs, and by those of
/// <c>--cacert</c>: etcd may have a private CA while the members have a public one, or share it with them.</summary>
internal static class MemberTrust
{
    /// <summary>Members are reached directly, and only at the address that they publish.</summary>
    public static SocketsHttpHandler CreateHandler(ClusterSecret secret, string? caFile) => new()
    {
        UseProxy = false,
        AllowAutoRedirect = false,
        UseCookies = false,
        SslOptions =
        {
            RemoteCertificateValidationCallback = (_, certificate, sent, errors) =>
                (caFile is not null && errors is SslPolicyErrors.RemoteCertificateChainErrors
                    && certificate is X509Certificate2 leaf && IsSigned(leaf, sent, caFile))
                || ServerTrust.Require(secret, certificate, sent, errors),
        },
    };

    private static bool IsSigned(X509Certificate2 leaf, X509Chain? sent, string caFile)
    {
        using var chain = new X509Chain();
        chain.ChainPolicy.TrustMode = X509ChainTrustMode.CustomRootTrust;
        chain.ChainPolicy.RevocationMode = X509RevocationMode.NoCheck;
        chain.ChainPolicy.CustomTrustStore.ImportFromPemFile(caFile);
        chain.ChainPolicy.ExtraStore.AddRange(sent?.ChainPolicy.ExtraStore ?? []);
        chain.ChainPolicy.ApplicationPolicy.Add(new("1.3.6.1.5.5.7.3.1")); // Server authentication.
        return chain.Build(leaf);
    }
}
