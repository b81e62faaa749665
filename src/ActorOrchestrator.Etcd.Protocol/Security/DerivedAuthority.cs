using System.Net;
using System.Security.Authentication;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace ActorOrchestrator.Etcd.Protocol;

/// <summary>A CA whose private key is derived from the cluster secret. Every process that has the secret creates the
/// same CA, and signs a certificate for itself. Thread-safe.</summary>
/// <remarks>The certificates do not expire: whoever could renew one has the secret, and could sign any other. Replacing
/// the secret revokes all of them.</remarks>
internal sealed class DerivedAuthority
{
    private const string Owner = "CN=ActorOrchestrator";
    private const int KeyBytes = 32;
    private const int SerialBytes = 16;
    private const string ServerAuth = "1.3.6.1.5.5.7.3.1";
    private const string ClientAuth = "1.3.6.1.5.5.7.3.2";

    // No wrong clock is outside this period, not even that of a machine which starts in 1970.
    private static readonly DateTimeOffset NotBefore = DateTimeOffset.UnixEpoch;
    private static readonly DateTimeOffset NotAfter = new(2999, 1, 1, 0, 0, 0, TimeSpan.Zero);

    private readonly ImmutableArray<byte[]> _secrets;
    private readonly string _purpose;
    private readonly ImmutableArray<X509Certificate2> _roots;
    private readonly Lazy<X509Certificate2> _client;

    /// <param name="secrets">The first one signs, and all are trusted.</param>
    /// <param name="purpose">Each purpose has its own CA.</param>
    public DerivedAuthority(ImmutableArray<byte[]> secrets, string purpose)
    {
        _secrets = secrets;
        _purpose = purpose;
        _roots = [.. secrets.Select(CreateRoot)];
        _client = new(() => Issue([new Oid(ClientAuth)], hosts: []));
    }

    /// <summary>This process's certificate as a client, with its key. It must not be disposed.</summary>
    public X509Certificate2 Client => _client.Value;

    /// <summary>The certificates of all trusted CAs.</summary>
    public string RootsPem => string.Concat(_roots.Select(root => root.ExportCertificatePem() + "\n"));

    /// <summary>Whether a certificate claims to come from a cluster secret, whichever it is.</summary>
    public static bool IsClaimedBy(X509Certificate? certificate) =>
        certificate?.Issuer.StartsWith($"{Owner} CA ", StringComparison.Ordinal) is true;

    /// <summary>Whether one of the trusted CAs has this name, which contains the id of its secret.</summary>
    public bool Trusts(string issuer) => _roots.Any(root => root.Subject.Equals(issuer, StringComparison.Ordinal));

    /// <summary>Signs a certificate that is valid for a server and for a client.</summary>
    /// <param name="hosts">The names and addresses that etcdctl, curl and browsers may use, besides loopback.</param>
    public X509Certificate2 IssueServer(IEnumerable<string> hosts) =>
        Issue([new Oid(ServerAuth), new Oid(ClientAuth)], [.. hosts, "localhost", "127.0.0.1", "::1"]);

    /// <summary>Trusts only these CAs.</summary>
    public X509ChainPolicy CreatePolicy()
    {
        var policy = new X509ChainPolicy
        {
            TrustMode = X509ChainTrustMode.CustomRootTrust,
            RevocationMode = X509RevocationMode.NoCheck,
            DisableCertificateDownloads = true,
        };
        policy.CustomTrustStore.AddRange(_roots.ToArray());
        return policy;
    }

    /// <summary>Checks the certificate of a server. Its names do not matter, because every holder of the secret could
    /// sign any name. So members work under any address, also behind NAT or a forwarded port.</summary>
    /// <returns>Always true.</returns>
    /// <exception cref="AuthenticationException">It is not from this secret.</exception>
    public bool RequireServer(X509Certificate? certificate)
    {
        using var chain = new X509Chain { ChainPolicy = CreatePolicy() };
        chain.ChainPolicy.ApplicationPolicy.Add(new Oid(ServerAuth));
        if (certificate is not X509Certificate2 leaf || !chain.Build(leaf))
        {
            throw new AuthenticationException(
                $"its certificate is from '{certificate?.Issuer}', but this process trusts "
                + $"{string.Join(" and ", _roots.Select(root => $"'{root.Subject}'"))}. Run both as the same user, or "
                + $"set {ClusterSecret.Setting} to the same cluster secret for both");
        }

        return true;
    }

    private ECDsa KeyOf(byte[] secret)
    {
        // A private key must be below the order of the curve, which is just under 2^256.
        byte[] scalar = SecretRing.Derive(secret, $"CA for {_purpose}", KeyBytes);
        scalar[0] &= 0x7F;
        return ECDsa.Create(new ECParameters { Curve = ECCurve.NamedCurves.nistP256, D = scalar });
    }

    // Each process gets other bytes, since ECDSA signatures are random. A chain needs only the same name and key.
    private X509Certificate2 CreateRoot(byte[] secret)
    {
        using ECDsa key = KeyOf(secret);
        var request = new CertificateRequest(
            $"{Owner} CA for {_purpose} of secret {SecretRing.IdOf(secret)}", key, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(X509BasicConstraintsExtension.CreateForCertificateAuthority(0));
        request.CertificateExtensions.Add(new X509KeyUsageExtension(X509KeyUsageFlags.KeyCertSign, critical: true));
        request.CertificateExtensions.Add(new X509SubjectKeyIdentifierExtension(request.PublicKey, critical: false));
        return Sign(request, request.SubjectName, key);
    }

    private X509Certificate2 Issue(OidCollection usages, ImmutableArray<string> hosts)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest(
            $"{Owner} with secret {SecretRing.IdOf(_secrets[0])}", key, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(X509BasicConstraintsExtension.CreateForEndEntity(critical: true));
        request.CertificateExtensions.Add(new X509KeyUsageExtension(X509KeyUsageFlags.DigitalSignature, true));
        request.CertificateExtensions.Add(new X509EnhancedKeyUsageExtension(usages, critical: false));
        request.CertificateExtensions.Add(X509AuthorityKeyIdentifierExtension.CreateFromCertificate(
            _roots[0], includeKeyIdentifier: true, includeIssuerAndSerial: false));
        if (!hosts.IsEmpty)
        {
            request.CertificateExtensions.Add(NamesOf(hosts));
        }

        using ECDsa signer = KeyOf(_secrets[0]);
        using X509Certificate2 signed = Sign(request, _roots[0].SubjectName, signer);
        return TlsKeys.MakeUsable(signed.CopyWithPrivateKey(key));
    }

    private static X509Certificate2 Sign(CertificateRequest request, X500DistinguishedName issuer, ECDsa key) =>
        request.Create(
            issuer, X509SignatureGenerator.CreateForECDsa(key), NotBefore, NotAfter,
            RandomNumberGenerator.GetBytes(SerialBytes));

    private static X509Extension NamesOf(ImmutableArray<string> hosts)
    {
        var names = new SubjectAlternativeNameBuilder();
        foreach (string host in hosts.Distinct(StringComparer.OrdinalIgnoreCase))
        {
            if (IPAddress.TryParse(host, out IPAddress? address))
            {
                names.AddIpAddress(address);
            }
            else if (Uri.CheckHostName(host) is UriHostNameType.Dns)
            {
                names.AddDnsName(host);
            }
        }

        return names.Build();
    }
}
