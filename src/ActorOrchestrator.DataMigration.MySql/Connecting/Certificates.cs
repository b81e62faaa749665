using System.Net.Security;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using MySqlConnector;

namespace ActorOrchestrator.DataMigration.MySql.Connecting;

/// <summary>Gives the driver certificates from memory; its own options take only files.</summary>
internal static class Certificates
{
    private const string ServerAuthentication = "1.3.6.1.5.5.7.3.1";

    public static void Use(MySqlConnection connection, TlsSettings tls)
    {
        connection.RemoteCertificateValidationCallback = (_, certificate, sent, errors) =>
            certificate is X509Certificate2 leaf
            && !(tls.VerifyHost && errors.HasFlag(SslPolicyErrors.RemoteCertificateNameMismatch))
            && (tls.Ca is ""
                ? !errors.HasFlag(SslPolicyErrors.RemoteCertificateChainErrors)
                : IsSigned(leaf, sent, tls.Ca));
        if (tls.Key is { } key)
        {
            connection.ProvideClientCertificatesCallback = certificates =>
            {
                // Windows cannot use a key that came straight from PEM.
                using var pem = X509Certificate2.CreateFromPem(tls.Certificate, key.Reveal());
                certificates.Add(X509CertificateLoader.LoadPkcs12(pem.Export(X509ContentType.Pkcs12), null));
                return ValueTask.CompletedTask;
            };
        }
    }

    private static bool IsSigned(X509Certificate2 leaf, X509Chain? sent, string authorities)
    {
        using var chain = new X509Chain();
        X509ChainPolicy policy = chain.ChainPolicy;
        policy.TrustMode = X509ChainTrustMode.CustomRootTrust;
        policy.RevocationMode = X509RevocationMode.NoCheck;
        policy.DisableCertificateDownloads = true;
        policy.ApplicationPolicy.Add(new Oid(ServerAuthentication));
        policy.CustomTrustStore.ImportFromPem(authorities);
        policy.ExtraStore.AddRange(sent?.ChainPolicy.ExtraStore ?? []);
        return chain.Build(leaf);
    }
}
