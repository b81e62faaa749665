using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using ActorOrchestrator.ChangeCapture.Tests.Support;

namespace ActorOrchestrator.ChangeCapture.Tests.Sources;

/// <summary>Goal: a feed logs in only to the server that it has pinned. Method: a real server that restarts with
/// another certificate.</summary>
[Trait(Tier.Name, Tier.Slow)]
public sealed class TlsContract : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("ao-tls-");

    [Fact]
    public async Task A_changed_certificate_stops_the_feed_until_the_printed_line_is_applied_and_nothing_is_lost()
    {
        string first = WriteCertificate();
        await using LocalServer server = await TestServers.StartAsync(
            FeedServer.Full, $"--ssl-cert={PathOf("own.pem")}", $"--ssl-key={PathOf("own.key")}");
        await server.ExecuteAsync("CREATE DATABASE s; CREATE TABLE s.t (id INT PRIMARY KEY); INSERT s.t VALUES (1)");
        await using Rig rig = await Rig.StartAsync(Feed($"tls: {first}"));
        await rig.StoryAsync(1);
        await rig.LiveAsync();

        string second = WriteCertificate();
        await server.RestartAsync();
        await server.ExecuteAsync("INSERT s.t VALUES (2)");

        FeedView refused = await rig.UntilAsync(feed => feed.Code is "AO-CAP-8307" || rig.Consumer.Changes.Length > 1);
        Assert.Single(rig.Consumer.Changes);
        Assert.Contains($"`tls: {second}` in source", refused.Reason, StringComparison.Ordinal);
        await rig.ApplyAsync(Feed($"tls: {first} {second}"));
        Assert.Equal(2, (await rig.StoryAsync(2)).Length);

        string Feed(string line) =>
            Rig.Source(server).Replace("type: mysql", $"type: mysql, {line}", StringComparison.Ordinal)
            + "tables: [s.t]";
    }

    public void Dispose() => _folder.Delete(recursive: true);

    private string PathOf(string name) => Path.Combine(_folder.FullName, name);

    /// <returns>Its fingerprint.</returns>
    private string WriteCertificate()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        using X509Certificate2 certificate = new CertificateRequest("CN=db", key, HashAlgorithmName.SHA256)
            .CreateSelfSigned(DateTimeOffset.UnixEpoch.AddYears(50), DateTimeOffset.UnixEpoch.AddYears(150));
        File.WriteAllText(PathOf("own.pem"), certificate.ExportCertificatePem());
        File.WriteAllText(PathOf("own.key"), key.ExportPkcs8PrivateKeyPem());
        return $"sha256:{Convert.ToHexStringLower(SHA256.HashData(certificate.RawData))}";
    }
}
