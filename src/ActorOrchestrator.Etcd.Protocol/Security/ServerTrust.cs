using System.Net.Security;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;

namespace ActorOrchestrator.Etcd.Protocol;

/// <summary>Lets a client trust the servers of its cluster, besides those that it trusts already. The secret is read
/// only if a server's certificate claims to be derived from one.</summary>
internal static class ServerTrust
{
    /// <summary>Decides on a server's certificate.</summary>
    /// <returns>Always true.</returns>
    /// <exception cref="AuthenticationException">It is not trusted. .NET would not say why if a callback returned
    /// false.</exception>
    public static bool Require(
        ClusterSecret secret, X509Certificate? certificate, X509Chain? chain, SslPolicyErrors errors)
    {
        if (errors is SslPolicyErrors.None)
        {
            return true;
        }

        if (DerivedAuthority.IsClaimedBy(certificate))
        {
            return AuthorityOf(secret).RequireServer(certificate);
        }

        string faults = string.Join(", ", (chain?.ChainStatus ?? []).Select(status => status.Status));
        throw new AuthenticationException(faults is ""
            ? $"The remote certificate is invalid: {errors}"
            : $"The remote certificate is invalid because of errors in the certificate chain: {faults}");
    }

    /// <returns>Null for any other server, which might reject a certificate that it does not know.</returns>
    /// <exception cref="AuthenticationException">The secret cannot be read.</exception>
    public static X509Certificate2? ClientCertificateFor(ClusterSecret secret, X509Certificate? server) =>
        DerivedAuthority.IsClaimedBy(server) ? AuthorityOf(secret).Client : null;

    private static DerivedAuthority AuthorityOf(ClusterSecret secret)
    {
        try
        {
            return secret.Read().Clients;
        }
        catch (IOException unusable)
        {
            throw new AuthenticationException(unusable.Message, unusable);
        }
    }
}
