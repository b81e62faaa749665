using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;
using ActorOrchestrator.EtcdServer.Http;
using ActorOrchestrator.Testing;

namespace ActorOrchestrator.EtcdServer.Tests.Http;

/// <summary>
/// Goal: the log tells why a client was turned away, and a client that tries again and again does not fill it.
/// Method: clients without a good certificate, and with the wrong scheme; then a clock that a test moves.
/// </summary>
public sealed class RefusedClientsTests : IDisposable
{
    private static readonly IPEndPoint Client = new(IPAddress.Loopback, 50_000);

    private readonly PemFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task The_log_says_why_a_client_was_turned_away()
    {
        _folder.Write("server", "127.0.0.1");
        _folder.Write("old", "ann", days: 1);
        _folder.Write("other", "bob");
        File.Copy(_folder.PathOf("server.pem"), _folder.PathOf("ca.pem"));
        File.AppendAllText(_folder.PathOf("ca.pem"), $"\n{File.ReadAllText(_folder.PathOf("old.pem"))}");
        await using WireServer secure = await WireServer.StartAsync(new FakeServices(), options => options with
        {
            Tls = _folder.Server with { ClientCaFile = _folder.PathOf("ca.pem") },
            Addresses = [new EtcdEndpoint("127.0.0.1", 0, Tls: true)],
        });
        await using WireServer plain = await WireServer.StartAsync(new FakeServices());

        await TryAsync(secure, isTls: true);
        await TryAsync(secure, isTls: true, "old");
        await TryAsync(secure, isTls: true, "other");
        await TryAsync(secure, isTls: false);
        await TryAsync(plain, isTls: true);

        Assert.Collection(
            [.. secure.Log.Of(7205), .. plain.Log.Of(7205)],
            line => Assert.Matches(@"^AO-SRV-7205 The client at 127\.0\.0\.1:\d+ .* presented no certificate\.$", line),
            line => Assert.Contains("(CN=ann) has expired", line, StringComparison.Ordinal),
            line => Assert.Contains("(CN=bob) was not signed by", line, StringComparison.Ordinal),
            line => Assert.Contains("it speaks http, but the address is https", line, StringComparison.Ordinal),
            line => Assert.Contains("it speaks https, but the address is http", line, StringComparison.Ordinal));
    }

    [Fact]
    public void A_client_that_tries_again_and_again_is_told_once_a_minute()
    {
        var (clock, log) = (new HandClock(), new RecordingLog());
        var refused = new RefusedClients(clock, log);

        foreach (int port in Enumerable.Range(1, 1000))
        {
            refused.Add(new IPEndPoint(Client.Address, port), "it presented no certificate");
        }

        Assert.Single(log.Of(7205));
        clock.Advance(TimeSpan.FromMinutes(1));
        refused.Add(Client, "it presented no certificate");
        Assert.Equal(2, log.Of(7205).Count);
        Assert.Contains(" 999 more ", Assert.Single(log.Of(7207)), StringComparison.Ordinal);
    }

    [Fact]
    public void Many_clients_have_twenty_lines_a_minute()
    {
        var log = new RecordingLog();
        var refused = new RefusedClients(new HandClock(), log);

        foreach (int address in Enumerable.Range(1, 1000))
        {
            refused.Add(new IPEndPoint(address, 1), "it presented no certificate");
        }

        Assert.Equal(20, log.Of(7205).Count);
    }

    [Fact]
    public void A_client_cannot_write_lines_of_its_own_into_the_log()
    {
        var log = new RecordingLog();

        string reason = $"its certificate (CN=a\n12:00 \e[2J{new string('x', 999)})";
        new RefusedClients(new HandClock(), new EtcdServerOptions { Log = log }.Log).Add(Client, reason);

        string line = Assert.Single(log.Of(7205));
        Assert.Contains(@"(CN=a\x0a12:00 \x1b[2Jxxx", line, StringComparison.Ordinal);
        Assert.True(line.Length < 300, line);
    }

    /// <summary>Connects, and waits until the server has closed: then it has logged why.</summary>
    private async Task TryAsync(WireServer server, bool isTls, string? name = null)
    {
        using X509Certificate2? certificate = name is null ? null : _folder.Read(name);
        using var socket = new TcpClient();
        await socket.ConnectAsync(IPAddress.Loopback, server.Listener.Endpoints[0].Port);
        NetworkStream stream = socket.GetStream();
        try
        {
            if (isTls)
            {
                await using var tls = new SslStream(stream, leaveInnerStreamOpen: true);
                await tls.AuthenticateAsClientAsync(new SslClientAuthenticationOptions
                {
                    TargetHost = "127.0.0.1",
                    RemoteCertificateValidationCallback = (_, shown, _, _) => shown is not null,
                    LocalCertificateSelectionCallback = (_, _, _, _, _) => certificate!,
                });
                await tls.CopyToAsync(Stream.Null);
            }
            else
            {
                await stream.WriteAsync("GET /version HTTP/1.1\r\nHost: localhost\r\n\r\n"u8.ToArray());
            }

            await stream.CopyToAsync(Stream.Null);
        }
        catch (Exception e) when (e is AuthenticationException or IOException)
        {
            await ReadToEndAsync(stream);
        }
    }

    private static async Task ReadToEndAsync(NetworkStream stream)
    {
        try
        {
            await stream.CopyToAsync(Stream.Null);
        }
        catch (IOException)
        {
            // Cut, not closed.
        }
    }
}
