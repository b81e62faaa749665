using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace ActorOrchestrator.DataMigration.MySql.Tests.Checking;

[CollectionDefinition(nameof(CheckedServers))]
public sealed class CheckedServersGroup : ICollectionFixture<CheckedServers>;

/// <summary>A source with TLS, whose certificate names 127.0.0.1 alone, and a target without a binlog.</summary>
public sealed class CheckedServers : IAsyncLifetime
{
    /// <summary>Has ca.pem, own.pem, own.key, and other.pem of another authority.</summary>
    internal string Folder { get; } = Directory.CreateTempSubdirectory("ao-check-").FullName;

    internal LocalServer Source { get; private set; } = null!;

    internal LocalServer Target { get; private set; } = null!;

    public async Task InitializeAsync()
    {
        using X509Certificate2 ca = Authority("ca");
        Authority("other").Dispose();
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest("CN=own", key, HashAlgorithmName.SHA256);
        var names = new SubjectAlternativeNameBuilder();
        names.AddIpAddress(IPAddress.Loopback);
        request.CertificateExtensions.Add(names.Build());
        using X509Certificate2 own = request.Create(ca, new(ca.NotBefore), new(ca.NotAfter), [1]);
        Task<LocalServer> target = TestServers.StartAsync("--skip-log-bin");
        Source = await TestServers.StartAsync(
            "--binlog-ignore-db=unlogged", $"--ssl-ca={Path.Combine(Folder, "ca.pem")}",
            $"--ssl-cert={Write("own.pem", own.ExportCertificatePem())}",
            $"--ssl-key={Write("own.key", key.ExportPkcs8PrivateKeyPem())}");
        Target = await target;
    }

    public async Task DisposeAsync()
    {
        await Source.DisposeAsync();
        await Target.DisposeAsync();
        Directory.Delete(Folder, recursive: true);
    }

    internal static string Login(LocalServer server, string user = "root") =>
        $"host: {server.Host}, port: {server.Port}, user: {user}, password: '{server.Password}'";

    /// <returns>The file's path.</returns>
    internal string Write(string name, string text)
    {
        File.WriteAllText(Path.Combine(Folder, name), text);
        return Path.Combine(Folder, name);
    }

    internal SourceConfig ReadSource(string from, string more = "") =>
        MigrationFiles.ReadSource(Write("source.yaml", $"source-id: s\nfrom: {{ {from} }}\n{more}"));

    private X509Certificate2 Authority(string name)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest($"CN={name}", key, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(X509BasicConstraintsExtension.CreateForCertificateAuthority());
        X509Certificate2 made =
            request.CreateSelfSigned(DateTimeOffset.UnixEpoch.AddYears(50), DateTimeOffset.UnixEpoch.AddYears(150));
        Write($"{name}.pem", made.ExportCertificatePem());
        return made;
    }
}
