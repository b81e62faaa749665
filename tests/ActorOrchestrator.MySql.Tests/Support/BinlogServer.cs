using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace ActorOrchestrator.MySql.Tests.Support;

/// <summary>The server that the client's contracts share, with TLS and the plug-ins that they need.</summary>
public sealed class BinlogServer : ServerFixture
{
    private readonly string _folder = Directory.CreateTempSubdirectory("ao-tls-").FullName;

    protected override IEnumerable<string> Flags =>
    [
        $"--ssl-ca={PathOf("ca.pem")}", $"--ssl-cert={PathOf("server.pem")}", $"--ssl-key={PathOf("server.key")}",
        .. TestServers.IsMariaDb
            ? ["--plugin-load-add=auth_ed25519", "--log-bin-compress-min-len=10"]
            : new[] { "--plugin-load-add=semisync_source.so", "--mysql-native-password=ON" },
    ];

    public string PathOf(string name) => Path.Combine(_folder, name);

    public override async Task InitializeAsync()
    {
        using X509Certificate2 authority = Issue("ca", null);
        Issue("server", authority).Dispose();
        Issue("client", authority).Dispose();
        Issue("stranger", null).Dispose();
        await base.InitializeAsync();
    }

    public override Task DisposeAsync()
    {
        Directory.Delete(_folder, recursive: true);
        return base.DisposeAsync();
    }

    private X509Certificate2 Issue(string name, X509Certificate2? authority)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest($"CN={name}", key, HashAlgorithmName.SHA256);
        var names = new SubjectAlternativeNameBuilder();
        names.AddIpAddress(System.Net.IPAddress.Loopback);
        request.CertificateExtensions.Add(
            authority is null ? X509BasicConstraintsExtension.CreateForCertificateAuthority() : names.Build());
        (DateTimeOffset from, DateTimeOffset to) =
            (DateTimeOffset.UnixEpoch.AddYears(50), DateTimeOffset.UnixEpoch.AddYears(150));
        X509Certificate2 certificate = authority is null
            ? request.CreateSelfSigned(from, to)
            : request.Create(authority, from, to, [(byte)name[0]]);
        File.WriteAllText(PathOf(name + ".pem"), certificate.ExportCertificatePem());
        File.WriteAllText(PathOf(name + ".key"), key.ExportPkcs8PrivateKeyPem());
        return certificate;
    }
}

[CollectionDefinition(nameof(BinlogServer))]
public sealed class BinlogServerUsers : ICollectionFixture<BinlogServer>;
