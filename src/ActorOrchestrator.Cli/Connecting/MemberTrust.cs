using System.Net.Security;
using System.Security.Cryptography.X509Certificates;

namespace ActorOrchestrator.Cli.Connecting;

/// <summary>Members that serve TLS are trusted by the system's authorities, and also by those of <c>--cacert</c>: etcd
/// may have a private authority while the members have a public one, or share it with them.</summary>
internal static class MemberTrust
{
    public static void AddTo(SocketsHttpHandler sockets, string? caFile)
    {
        if (caFile is not null)
        {
            sockets.SslOptions.RemoteCertificateValidationCallback = (_, certificate, sent, errors) =>
                errors is SslPolicyErrors.None
                || (errors is SslPolicyErrors.RemoteCertificateChainErrors
                    && certificate is X509Certificate2 leaf && IsSigned(leaf, sent, caFile));
        }
    }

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
