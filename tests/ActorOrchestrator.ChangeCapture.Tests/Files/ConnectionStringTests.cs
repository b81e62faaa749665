using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text.Json.Nodes;
using ActorOrchestrator.ChangeCapture.Files;
using ActorOrchestrator.ChangeCapture.Mapping;
using ActorOrchestrator.MySql;
using ActorOrchestrator.MySql.Connecting;
using MySqlConnector;

namespace ActorOrchestrator.ChangeCapture.Tests.Files;

/// <summary>Goal: a connection string means what it means to MySqlConnector, and stays in the process. Method: parsing
/// only.</summary>
public sealed class ConnectionStringTests
{
    private const string Pin = "sha256:00112233445566778899aabbccddeeff00112233445566778899aabbccddeeff";

    [Theory]
    [InlineData("Server=db;Database=shop;User=app;Password=x")]
    [InlineData(" data source = my_db,db2,::1 ; PORT=3307; Initial Catalog=a b; User ID=app; pwd='a;''b=${env:X}';")]
    [InlineData("Host=a;Addr=b;Uid=u;Pwd=1;Password=2;Pwd=3;Max Pool Size=5;CharSet=utf8;Connect Timeout=1")]
    [InlineData("Network Address=10.0.0.1;User name=u;Password=1;Pwd=;Protocol=Socket")]
    public void It_is_read_as_by_MySqlConnector(string text)
    {
        var expected = new MySqlConnectionStringBuilder(text);

        var actual = SourceConnection.Parse(text);

        Assert.Equal(expected.Server.Split(',').Select(host => (host, (int)expected.Port)), actual.Spec.Hosts);
        Assert.Equal(
            (expected.UserID, expected.Password, expected.Database),
            (actual.Spec.User, actual.Spec.Password, actual.Database ?? ""));
    }

    [Fact]
    public void Every_option_of_MySqlConnector_is_known() => Assert.All(
        typeof(MySqlConnectionStringBuilder).GetProperties()
            .Where(one => one.DeclaringType == one.ReflectedType && one is { CanWrite: true, Name: not "Item" }),
        option => SourceConnection.Parse($"{option.Name}=;User=u"));

    [Theory]
    [InlineData("", TlsVerification.Identity, false)]
    [InlineData("Preferred", TlsVerification.None, true)]
    [InlineData("disabled", null, null)]
    [InlineData("Required", TlsVerification.None, false)]
    [InlineData("VerifyCA", TlsVerification.Authority, false)]
    [InlineData("VerifyFull", TlsVerification.Identity, false)]
    public void Beyond_loopback_only_a_written_SslMode_weakens_TLS(
        string mode, TlsVerification? verification, bool? isOptional)
    {
        MySqlSpec source = SourceConnection.Parse($"Server=db;User=u;SSL Mode={mode}").Spec;

        BinlogTlsOptions? tls = TlsPolicy.For("db", source.Tls);

        Assert.Equal((verification, isOptional), (tls?.Verification, tls?.IsOptional));
        Assert.False(source.AllowsPublicKeyRetrieval);
    }

    [Theory]
    [InlineData("Server=db;SslMode=Required")]
    [InlineData("Server=localhost")]
    public void A_certificate_can_be_pinned(string options)
    {
        MySqlSpec source = SourceConnection.Parse($"{options};User=u;Password='a;''b=';tlsfingerprints={Pin}").Spec;

        Assert.Equal((Pin, false, "a;'b="), (source.Tls!.Fingerprints, source.Tls.IsOptional, source.Password));
    }

    [Fact]
    public void A_client_certificate_is_read_from_a_PFX_file()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        using X509Certificate2 certificate = new CertificateRequest("CN=app", key, HashAlgorithmName.SHA256)
            .CreateSelfSigned(DateTimeOffset.UnixEpoch, DateTimeOffset.UnixEpoch.AddYears(150));
        string path = Path.GetTempFileName();
        File.WriteAllBytes(path, certificate.Export(X509ContentType.Pkcs12, "x"));

        var source = SourceConnection.Parse($"User=u;CertificateFile={path};CertificatePassword=x");

        File.Delete(path);
        Assert.Equal(certificate.Thumbprint, TlsCertificates.Load(source.Spec.Tls!).Own?.Thumbprint);
    }

    [Theory]
    [InlineData("Server=/run/mysqld.sock", "TCP")]
    [InlineData("Protocol=Pipe", "TCP")]
    [InlineData("Server=db,3306", "Port=3306")]
    [InlineData("Server=db Password=sesame", "missing semicolon")]
    [InlineData("Server=ao:sesame@db", "must be a host")]
    [InlineData("User=ao Password=sesame", "missing semicolon")]
    [InlineData("Uid=aoPwd=sesame", "missing semicolon")]
    [InlineData("Database=shop Pasword=sesame", "missing semicolon")]
    [InlineData("Port=70000", "Port must")]
    [InlineData("User=", "User is missing")]
    [InlineData("SslMod=VerifyFull", "names and values")]
    [InlineData("SslMode=sesame", "names and values")]
    [InlineData("TlsFingerprints=sesame", "64 hexadecimal digits")]
    [InlineData($"TlsFingerprints={Pin};SslMode=None", "Required or left out")]
    [InlineData($"TlsFingerprints={Pin};SslCa=ca.pem", "do not fit together")]
    [InlineData("SslCert=a.pem", "together")]
    [InlineData("TlsVersion=Tls13", "not supported")]
    [InlineData("CertificateStoreLocation=CurrentUser", "not supported")]
    [InlineData("CertificateFile=a.pfx Pasword=sesame", "CertificateFile cannot be read")]
    [InlineData("Password=open;sesame=1", "in quotes")]
    [InlineData("Password=open;sesame", "in quotes")]
    public void An_error_says_what_to_do_and_quotes_nothing(string options, string message)
    {
        var failure = Assert.Throws<ArgumentException>(() => SourceConnection.Parse($"User=u;{options}"));

        Assert.Contains(message, failure.Message, StringComparison.Ordinal);
        Assert.DoesNotContain("sesame", $"{failure}", StringComparison.Ordinal);
    }

    [Fact]
    public void A_user_that_may_contain_the_password_is_a_secret()
    {
        var odd = new Redactor(SourceConnection.Parse("User=ao:sesame").Secrets);

        Assert.DoesNotContain("sesame", odd.Redact("Access denied for 'ao:sesame'"), StringComparison.Ordinal);
        Assert.Empty(SourceConnection.Parse("User=ao").Secrets);
    }

    [Theory]
    [InlineData("orders", "`my.shop`.orders")]
    [InlineData("!tmp_*", "!`my.shop`.tmp_*")]
    [InlineData("`a.b`", "`my.shop`.`a.b`")]
    [InlineData("`a`.b", "`a`.b")]
    public void The_database_is_the_default_schema(string rule, string expected) =>
        Assert.Equal(expected, SourceConnection.Parse("User=u;Database=my.shop").Qualify(rule));

    [Fact]
    public void No_stored_feed_can_use_the_password_under_another_name_or_with_another_host()
    {
        ReferencePolicy policy =
            ReferencePolicy.Unconfined.WithConnection("f", SourceConnection.Parse("User=u;Password=sesame"));
        string stored = FeedDefinition.Declare(
            JsonNode.Parse("""{"name":"f","tables":"a.b","sink":{"type":"own"}}""")!.AsObject()).Json;
        FeedSpec Resolve(string old, string edited) =>
            FeedDefinition.Parse(stored.Replace(old, edited, StringComparison.Ordinal)).Resolve(_ => null, policy);

        Assert.Equal("sesame", ((MySqlSpec)Resolve("a.b", "a.c").Source).Password);
        Assert.Throws<FeedException>(() => Resolve("\"f\"", "\"g\""));
        Assert.Throws<FeedException>(() => Resolve("\"connection\"", "\"hosts\":\"other\",\"connection\""));
        Assert.Throws<FeedException>(() => Resolve("application", "Password=sesame"));
    }

    [Fact]
    public void A_feed_file_can_state_the_byte_order_of_Guids() => Assert.Equal(
        GuidFormat.TimeSwapBinary16,
        FeedDefinition.Parse(
            "name: f\nsource: { type: mysql, hosts: h, user: u, guid-format: timeswapbinary16 }\ntables: [a.b]\n"
            + "sink: { type: own }").Unresolved().Source.Conventions.GuidFormat);
}
