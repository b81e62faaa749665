using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.EtcdServer.Http;

namespace ActorOrchestrator.EtcdServer.Tests.Http;

/// <summary>
/// Goal: an address with TLS serves gRPC and HTTP/1.1, asks for clients' certificates if it is told to, and takes new
/// files without a restart.
/// Method: certificates made here, in a folder of the test.
/// </summary>
public sealed class TlsTests : IDisposable
{
    private readonly PemFolder _folder = new();

    private ServerTlsFiles Files => _folder.Server;

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task One_address_serves_both_versions_and_a_new_certificate_counts_at_once()
    {
        _folder.Write("server", "first");
        await using WireServer server = await StartAsync(Files);
        Assert.Equal(("CN=first", HttpVersion.Version11), await AskAsync(server, HttpVersion.Version11));
        Assert.Equal(("CN=first", HttpVersion.Version20), await AskAsync(server, HttpVersion.Version20));

        _folder.Write("server", "second", after: TimeSpan.FromSeconds(1));
        Assert.Equal(("CN=second", HttpVersion.Version20), await AskAsync(server, HttpVersion.Version20));

        await File.WriteAllTextAsync(Files.CertificateFile, "nothing");
        Assert.Equal(("CN=second", HttpVersion.Version20), await AskAsync(server, HttpVersion.Version20));
        Assert.Contains("AO-SRV-7203", Assert.Single(server.Log.Of(7203)), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Only_clients_with_a_certificate_are_served_if_it_is_asked_for()
    {
        _folder.Write("server", "127.0.0.1");
        _folder.Write("client", "me");
        await using WireServer server = await StartAsync(Files with { ClientCaFile = _folder.PathOf("client.pem") });
        var options = new EtcdClientOptions { CallDeadline = RealTime.Patience };
        options.Endpoints.Add(server.Listener.Endpoints[0]);
        options.Tls.CaFile = Files.CertificateFile;
        await using (var stranger = new EtcdClient(options))
        {
            await Assert.ThrowsAsync<EtcdException>(() => stranger.Kv.PutAsync(
                new PutRequest(), new CallOptions { Repeat = RepeatRule.Never, Deadline = TimeSpan.FromSeconds(1) })
                .AsTask());
        }

        options.Tls.CertificateFile = _folder.PathOf("client.pem");
        options.Tls.KeyFile = _folder.PathOf("client.key");
        await using var client = new EtcdClient(options);
        await client.Kv.PutAsync(new PutRequest());
    }

    [UnixFact]
    public async Task A_withdrawn_authority_is_not_trusted_though_only_a_link_has_changed()
    {
        // As Kubernetes mounts a secret: ca.pem is a link into a folder that is a link, too.
        _folder.Write("server", "127.0.0.1");
        _folder.Write("1/ca", "old");
        _folder.Write("2/ca", "new");
        Directory.CreateSymbolicLink(_folder.PathOf("data"), _folder.PathOf("1"));
        File.CreateSymbolicLink(_folder.PathOf("ca.pem"), Path.Combine("data", "ca.pem"));
        await using WireServer server = await StartAsync(Files with { ClientCaFile = _folder.PathOf("ca.pem") });
        await AskAsync(server, HttpVersion.Version11, client: "1/ca");

        File.Delete(_folder.PathOf("data"));
        Directory.CreateSymbolicLink(_folder.PathOf("data"), _folder.PathOf("2"));

        await Assert.ThrowsAsync<HttpRequestException>(
            () => AskAsync(server, HttpVersion.Version11, client: "1/ca"));
        await AskAsync(server, HttpVersion.Version11, client: "2/ca");
    }

    [Fact]
    public async Task Only_the_named_versions_and_ciphers_are_spoken()
    {
        _folder.Write("server", "127.0.0.1");
        await using WireServer usual = await StartAsync(Files);
        await using WireServer strict = await StartAsync(
            Files with { Versions = SslProtocols.Tls13, CipherSuites = [TlsCipherSuite.TLS_AES_128_GCM_SHA256] });

        await GreetAsync(usual, SslProtocols.Tls12);
        await Assert.ThrowsAnyAsync<Exception>(() => GreetAsync(strict, SslProtocols.Tls12));
        Assert.NotEqual(TlsCipherSuite.TLS_AES_128_GCM_SHA256, await GreetAsync(usual, SslProtocols.Tls13));
        Assert.Equal(TlsCipherSuite.TLS_AES_128_GCM_SHA256, await GreetAsync(strict, SslProtocols.Tls13));
    }

    [Fact]
    public async Task Authorities_without_a_certificate_are_refused_at_the_start()
    {
        _folder.Write("server", "127.0.0.1");

        ServerException refused = await Assert.ThrowsAsync<ServerException>(
            () => StartAsync(Files with { ClientCaFile = Files.KeyFile }));

        Assert.Equal("AO-SRV-7203", refused.Code);
        Assert.Contains($"no certificate in {Files.KeyFile}", refused.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_address_without_TLS_beside_client_certificates_is_warned_of()
    {
        _folder.Write("server", "127.0.0.1");
        EtcdEndpoint secure = new("127.0.0.1", 0, Tls: true), open = new("127.0.0.1", 0, Tls: false);

        await using WireServer server = await WireServer.StartAsync(new FakeServices(), options => options with
        {
            Tls = Files with { ClientCaFile = Files.CertificateFile },
            Addresses = [secure, open],
        });

        string line = Assert.Single(server.Log.Of(7206));
        Assert.Contains($"{server.Listener.Endpoints[1]}", line, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_expired_certificate_of_the_server_is_warned_of()
    {
        _folder.Write("server", "127.0.0.1", days: 1);

        await using WireServer server = await StartAsync(Files);

        Assert.Contains("server.pem is valid from", Assert.Single(server.Log.Of(7208)), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Files_that_cannot_be_used_are_refused_by_name()
    {
        ServerException refused = await Assert.ThrowsAsync<ServerException>(() => StartAsync(Files));

        Assert.Equal("AO-SRV-7203", refused.Code);
        Assert.Contains("server.pem", refused.Message, StringComparison.Ordinal);
    }

    private static Task<WireServer> StartAsync(ServerTlsFiles files) => WireServer.StartAsync(
        new FakeServices(),
        options => options with { Tls = files, Addresses = [new EtcdEndpoint("127.0.0.1", 0, Tls: true)] });

    private async Task<(string Subject, Version Version)> AskAsync(
        WireServer server, Version version, string? client = null)
    {
        var subject = "";
        using var handler = new SocketsHttpHandler();
        handler.SslOptions.RemoteCertificateValidationCallback = (_, certificate, _, errors) =>
        {
            // Its authority is nobody's but the test's.
            subject = certificate!.Subject;
            return !errors.HasFlag(SslPolicyErrors.RemoteCertificateNotAvailable);
        };
        using X509Certificate2? mine = client is null ? null : _folder.Read(client);
        handler.SslOptions.LocalCertificateSelectionCallback = (_, _, _, _, _) => mine!;
        using var http = new HttpClient(handler);
        using var request = new HttpRequestMessage(HttpMethod.Get, $"{server.Url}/version")
        {
            Version = version,
            VersionPolicy = HttpVersionPolicy.RequestVersionExact,
        };
        using HttpResponseMessage response = await http.SendAsync(request);
        return (subject, response.Version);
    }

    /// <summary>Agrees on TLS, and on nothing more.</summary>
    private static async Task<TlsCipherSuite> GreetAsync(WireServer server, SslProtocols version)
    {
        using var socket = new TcpClient();
        await socket.ConnectAsync(IPAddress.Loopback, server.Listener.Endpoints[0].Port);
        await using var tls = new SslStream(socket.GetStream());
        await tls.AuthenticateAsClientAsync(new SslClientAuthenticationOptions
        {
            TargetHost = "127.0.0.1",
            EnabledSslProtocols = version,
            RemoteCertificateValidationCallback = (_, certificate, _, _) => certificate is not null,
        });
        return tls.NegotiatedCipherSuite;
    }
}
