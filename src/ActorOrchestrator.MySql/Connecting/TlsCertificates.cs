using System.Net.Security;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;

namespace ActorOrchestrator.MySql.Connecting;

/// <summary>The certificates of one connection, and its judgement of the server. The replication client and the SQL
/// driver both use it, so they accept the same servers.</summary>
internal sealed class TlsCertificates
{
    private const string ServerAuthentication = "1.3.6.1.5.5.7.3.1";

    private readonly BinlogTlsOptions _tls;
    private readonly X509Certificate2Collection? _authorities;
    private readonly X509Certificate2Collection _ownChain = [];
    private SslPolicyErrors _refused;
    private string? _fingerprint;

    private TlsCertificates(BinlogTlsOptions tls)
    {
        _tls = tls;
        if (Read(tls.CaFile, tls.CaPem) is { } authorities)
        {
            _authorities = [];
            _authorities.ImportFromPem(authorities);
        }

        if (Read(tls.CertificateFile, tls.CertificatePem) is { } certificates)
        {
            _ownChain.ImportFromPem(certificates);

            // Windows cannot use a key that was read from PEM for TLS.
            using var read = X509Certificate2.CreateFromPem(certificates, Read(tls.KeyFile, tls.KeyPem));
            Own = X509CertificateLoader.LoadPkcs12(read.Export(X509ContentType.Pkcs12), null);
        }
    }

    /// <summary>The client's certificate with its key; null for none.</summary>
    public X509Certificate2? Own { get; }

    /// <exception cref="BinlogException">A file is missing, or is not PEM.</exception>
    public static TlsCertificates Load(BinlogTlsOptions tls)
    {
        try
        {
            return new TlsCertificates(tls);
        }
        catch (Exception error) when (
            error is IOException or UnauthorizedAccessException or CryptographicException or ArgumentException)
        {
            throw new BinlogException(
                BinlogErrorKind.TlsFailed, $"A certificate or key cannot be loaded: {error.Message}", error);
        }
    }

    /// <summary>Whether a text begins with a certificate, to which the key belongs if one is given.</summary>
    public static bool IsValid(string certificates, string? key = null)
    {
        try
        {
            using X509Certificate2 first = key is null
                ? X509Certificate2.CreateFromPem(certificates)
                : X509Certificate2.CreateFromPem(certificates, key);
            return true;
        }
        catch (Exception wrong) when (wrong is CryptographicException or ArgumentException)
        {
            return false;
        }
    }

    /// <summary>Only the certificates of a PEM text: the same file may hold a private key.</summary>
    public static string WithoutKeys(ReadOnlySpan<char> pem)
    {
        var certificates = new StringBuilder();
        for (; PemEncoding.TryFind(pem, out PemFields found); pem = pem[found.Location.End..])
        {
            if (pem[found.Label] is "CERTIFICATE")
            {
                certificates.Append(pem[found.Location]).Append('\n');
            }
        }

        return certificates.ToString();
    }

    public SslClientAuthenticationOptions ClientOptions(string host) => new()
    {
        TargetHost = host,
        CertificateChainPolicy = NewPolicy(),
        AllowTlsResume = false,
        ClientCertificateContext =
            Own is null ? null : SslStreamCertificateContext.Create(Own, _ownChain, offline: true),
        RemoteCertificateValidationCallback = Accepts,
    };

    /// <summary>A <see cref="RemoteCertificateValidationCallback"/>.</summary>
    public bool Accepts(object sender, X509Certificate? certificate, X509Chain? sent, SslPolicyErrors errors)
    {
        _fingerprint =
            certificate is null ? null : TlsPolicy.FingerprintOf(certificate.GetCertHash(HashAlgorithmName.SHA256));
        if (_tls.IsPinned)
        {
            bool isKnown =
                TlsPolicy.SplitFingerprints(_tls.Fingerprints!).Contains(_fingerprint, StringComparer.Ordinal);
            _refused = isKnown ? SslPolicyErrors.None : SslPolicyErrors.RemoteCertificateChainErrors;
            return isKnown;
        }

        // The SQL driver takes no policy, so the chain that it has judged may be that of the system's authorities.
        if (_authorities is not null && certificate is X509Certificate2 leaf)
        {
            using var chain = new X509Chain { ChainPolicy = NewPolicy() };
            chain.ChainPolicy.ExtraStore.AddRange(sent?.ChainPolicy.ExtraStore ?? []);
            errors = chain.Build(leaf)
                ? errors & ~SslPolicyErrors.RemoteCertificateChainErrors
                : errors | SslPolicyErrors.RemoteCertificateChainErrors;
        }

        _refused = _tls.Verification switch
        {
            TlsVerification.None => SslPolicyErrors.None,
            TlsVerification.Authority => errors & ~SslPolicyErrors.RemoteCertificateNameMismatch,
            _ => errors,
        };
        return _refused is SslPolicyErrors.None;
    }

    /// <summary>Why <see cref="Accepts"/> has refused the server's certificate; null if it has not.</summary>
    public BinlogException? RefusalOf(string host, TlsAdvice advice, Exception cause)
    {
        if (_refused is SslPolicyErrors.None || _fingerprint is null)
        {
            return null;
        }

        string why = _refused switch
        {
            _ when _tls.IsPinned => "The server's certificate is not the pinned one.",
            SslPolicyErrors.RemoteCertificateNameMismatch => $"The server's certificate does not name '{host}'.",
            _ => "The server's certificate is expired or not signed by a trusted root CA.",
        };
        return advice.Unverified(why, _fingerprint, _tls, cause);
    }

    private static string? Read(string? file, string? text)
    {
        if (!string.IsNullOrEmpty(file))
        {
            return File.ReadAllText(file);
        }

        return string.IsNullOrEmpty(text) ? null : text;
    }

    private X509ChainPolicy NewPolicy()
    {
        var policy = new X509ChainPolicy
        {
            RevocationMode = X509RevocationMode.NoCheck,
            DisableCertificateDownloads = true,
            ApplicationPolicy = { new Oid(ServerAuthentication) },
        };
        if (_authorities is not null)
        {
            policy.TrustMode = X509ChainTrustMode.CustomRootTrust;
            policy.CustomTrustStore.AddRange(_authorities);
        }

        return policy;
    }
}
