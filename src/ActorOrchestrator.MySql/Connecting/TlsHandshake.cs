using System.Net.Security;
using System.Security.Authentication;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using ActorOrchestrator.MySql.Wire;

namespace ActorOrchestrator.MySql.Connecting;

/// <summary>Switches a connection to TLS and verifies the server.</summary>
internal static class TlsHandshake
{
    public static async Task RunAsync(
        PacketChannel channel, string host, BinlogTlsOptions tls, CancellationToken cancellation)
    {
        SslPolicyErrors found = SslPolicyErrors.None;
        SslClientAuthenticationOptions settings = Load(tls);
        settings.TargetHost = string.IsNullOrEmpty(tls.ServerName) ? host : tls.ServerName;
        settings.RemoteCertificateValidationCallback = (_, _, _, errors) =>
        {
            found = tls.Verification switch
            {
                TlsVerification.None => SslPolicyErrors.None,
                TlsVerification.Authority => errors & ~SslPolicyErrors.RemoteCertificateNameMismatch,
                _ => errors,
            };
            return found == SslPolicyErrors.None;
        };
        try
        {
            await channel.Wrap(inner => new SslStream(inner)).AuthenticateAsClientAsync(settings, cancellation)
                .ConfigureAwait(false);
        }
        catch (AuthenticationException error)
        {
            string why = found switch
            {
                SslPolicyErrors.None => $"The TLS handshake failed: {error.GetBaseException().Message}",
                SslPolicyErrors.RemoteCertificateNameMismatch =>
                    $"The server's certificate does not name '{settings.TargetHost}'. Connect by a name that it has.",
                _ => "The server's certificate is expired or not signed by a trusted authority. Check the CA file.",
            };
            throw new BinlogException(BinlogErrorKind.TlsFailed, why, error);
        }
    }

    private static SslClientAuthenticationOptions Load(BinlogTlsOptions tls)
    {
        try
        {
            var policy = new X509ChainPolicy
            {
                RevocationMode = X509RevocationMode.NoCheck,
                DisableCertificateDownloads = true,
            };
            if (Read(tls.CaFile, tls.CaPem) is { } authorities)
            {
                policy.TrustMode = X509ChainTrustMode.CustomRootTrust;
                policy.CustomTrustStore.ImportFromPem(authorities);
            }

            return new()
            {
                CertificateChainPolicy = policy,
                AllowTlsResume = false,
                ClientCertificateContext = Read(tls.CertificateFile, tls.CertificatePem) is { } certificates
                    ? Identity(certificates, Read(tls.KeyFile, tls.KeyPem))
                    : null,
            };
        }
        catch (Exception error) when (
            error is IOException or UnauthorizedAccessException or CryptographicException or ArgumentException)
        {
            throw new BinlogException(
                BinlogErrorKind.TlsFailed, $"A certificate or key cannot be loaded: {error.Message}", error);
        }
    }

    private static SslStreamCertificateContext Identity(string certificates, string? key)
    {
        X509Certificate2Collection chain = [];
        chain.ImportFromPem(certificates);

        // Windows cannot use a key that was read from PEM for TLS.
        using var read = X509Certificate2.CreateFromPem(certificates, key);
        X509Certificate2 own = X509CertificateLoader.LoadPkcs12(read.Export(X509ContentType.Pkcs12), null);
        return SslStreamCertificateContext.Create(own, chain, offline: true);
    }

    private static string? Read(string? file, string? text) =>
        !string.IsNullOrEmpty(file) ? File.ReadAllText(file) : string.IsNullOrEmpty(text) ? null : text;
}
