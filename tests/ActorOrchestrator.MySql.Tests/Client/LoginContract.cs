using System.Net.Sockets;
using ActorOrchestrator.MySql.Connecting;
using ActorOrchestrator.MySql.Tests.Support;
using ActorOrchestrator.MySql.Wire;

namespace ActorOrchestrator.MySql.Tests.Client;

/// <summary>Goal: every login works, and only with the right secrets. Method: one user for each method.</summary>
public sealed class LoginContract(BinlogServer fixture) : BinlogRig(fixture)
{
    private const string Password = "pä55 word that is longer than the salt";

    public static TheoryData<string> Methods => ByFlavor<TheoryData<string>>(
        ["mysql_native_password", "ed25519"], ["mysql_native_password", "caching_sha2_password", "sha256_password"]);

    private BinlogTlsOptions Tls => new() { CaFile = Fixture.PathOf("ca.pem") };

    [Theory]
    [MemberData(nameof(Methods))]
    public async Task A_method_works_with_and_without_tls(string method)
    {
        BinlogOptions user =
            await UserAsync($"IDENTIFIED WITH {method} {ByFlavor($"AS PASSWORD('{Password}')", $"BY '{Password}'")}");

        foreach (BinlogOptions options in new[] { user, user with { Tls = Tls } })
        {
            await RunAsync("FLUSH PRIVILEGES");
            await AcceptsAsync(options);
            await AcceptsAsync(options);
            await FailsAsync(
                BinlogErrorKind.AccessDenied, "password", ReadAsync(null, options with { Password = Server.Password }));
        }
    }

    [Fact]
    public async Task An_empty_password_works() => await AcceptsAsync(await UserAsync("") with { Password = "" });

    [Fact]
    public async Task The_certificate_of_the_server_is_verified_as_far_as_asked()
    {
        BinlogTlsOptions misnamed = Tls with { ServerName = "other.invalid" };
        BinlogTlsOptions untrusted = new() { CaFile = Fixture.PathOf("stranger.pem") };
        Task RefusesAsync(BinlogTlsOptions tls, string why) =>
            FailsAsync(BinlogErrorKind.TlsFailed, why, ReadAsync(null, Options() with { Tls = tls }));

        await RefusesAsync(misnamed, "does not name 'other.invalid'");
        await RefusesAsync(new(), "trusted root CA");
        await RefusesAsync(untrusted with { Verification = TlsVerification.Authority }, "trusted root CA");
        await RefusesAsync(new() { CaFile = Fixture.PathOf("missing.pem") }, "missing.pem");
        await AcceptsAsync(Options() with { Tls = misnamed with { Verification = TlsVerification.Authority } });
        await AcceptsAsync(Options() with { Tls = untrusted with { Verification = TlsVerification.None } });
    }

    [Fact]
    public async Task Beyond_loopback_an_unknown_server_is_refused_until_it_is_pinned_or_tls_is_disabled()
    {
        BinlogException refusal = await Assert.ThrowsAsync<BinlogException>(() => LogInAsync(null));

        string pinned = refusal.Detail.Split('`')[1].Replace("Tls.Fingerprints = ", "", StringComparison.Ordinal);
        await LogInAsync(new BinlogTlsOptions { Fingerprints = pinned });
        await LogInAsync(new BinlogTlsOptions { Disabled = true });

        // The socket leads to loopback, but the login is told another host.
        async Task LogInAsync(BinlogTlsOptions? tls)
        {
            using var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
            await socket.ConnectAsync(Server.Host, Server.Port);
            using var channel = new PacketChannel(new NetworkStream(socket), TimeProvider.System);
            await new Login(channel, Options() with { Host = "db.example", Tls = tls }).RunAsync(default);
        }
    }

    [Fact]
    public async Task Global_limits_on_queries_do_not_matter()
    {
        await RunAsync("SET GLOBAL sql_select_limit = 1, GLOBAL max_join_size = 1");
        try
        {
            await AcceptsAsync(Options());
        }
        finally
        {
            await RunAsync("SET GLOBAL sql_select_limit = DEFAULT, GLOBAL max_join_size = DEFAULT");
        }
    }

    [Fact]
    public async Task A_client_certificate_is_presented()
    {
        BinlogOptions user = await UserAsync($"IDENTIFIED BY '{Password}' REQUIRE SUBJECT '/CN=client'");
        string key = await File.ReadAllTextAsync(Fixture.PathOf("client.key"));

        await FailsAsync(BinlogErrorKind.AccessDenied, "TLS", ReadAsync(null, user with { Tls = Tls }));
        await AcceptsAsync(
            user with { Tls = Tls with { CertificateFile = Fixture.PathOf("client.pem"), KeyPem = key } });
    }

    [Theory]
    [InlineData("REPLICATION SLAVE")]
    [InlineData("REPLICATION CLIENT")]
    public async Task A_missing_privilege_names_the_grant(string privilege)
    {
        BinlogOptions user = await UserAsync($"IDENTIFIED BY '{Password}'");

        await RunAsync($"REVOKE {privilege} ON *.* FROM u");

        await FailsAsync(BinlogErrorKind.MissingPrivilege, "GRANT REPLICATION SLAVE", ReadAsync(null, user));
    }

    private async Task AcceptsAsync(BinlogOptions options) =>
        Assert.Equal("[ DROP ]", (await LogOfAsync("DROP TABLE IF EXISTS t", options)).Story());

    private async Task<BinlogOptions> UserAsync(string rules)
    {
        await RunAsync($"CREATE USER u {rules}; GRANT REPLICATION SLAVE, REPLICATION CLIENT ON *.* TO u");
        return Options() with { User = "u", Password = Password };
    }
}
