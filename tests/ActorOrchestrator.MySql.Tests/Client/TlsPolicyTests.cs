using ActorOrchestrator.MySql.Connecting;

namespace ActorOrchestrator.MySql.Tests.Client;

/// <summary>Goal: only what is written down weakens TLS beyond loopback. Method: the pure policy.</summary>
public sealed class TlsPolicyTests
{
    private const string Digits = "00112233445566778899aabbccddeeff00112233445566778899aabbccddeeff";

    [Theory]
    [InlineData("db.example", true)]
    [InlineData("localhost.example", true)]
    [InlineData("192.0.2.7", true)]
    [InlineData("LOCALHOST", false)]
    [InlineData("127.0.0.2", false)]
    [InlineData("::1", false)]
    public void Without_a_setting_every_server_beyond_loopback_is_verified(string host, bool isVerified) =>
        Assert.Equal(isVerified ? TlsVerification.Identity : null, TlsPolicy.For(host, Read(""))?.Verification);

    [Theory]
    [InlineData("off", "", null)]
    [InlineData("Required", "", TlsVerification.None)]
    [InlineData("verify", "", TlsVerification.Identity)]
    [InlineData("verify-ca", "ca.pem", TlsVerification.Authority)]
    [InlineData("", "ca.pem", TlsVerification.Identity)]
    public void A_setting_holds_for_every_host(string mode, string ca, TlsVerification? expected) => Assert.All(
        ["db.example", "localhost"],
        host => Assert.Equal(expected, TlsPolicy.For(host, Read(mode, ca))?.Verification));

    [Fact]
    public void Fingerprints_may_be_written_as_OpenSSL_prints_them()
    {
        string printed = string.Join(':', Digits.ToUpperInvariant().Chunk(2).Select(pair => new string(pair)));

        BinlogTlsOptions tls = Read($"SHA256:{printed} sha256:{Digits}")!;

        Assert.Equal([$"sha256:{Digits}", $"sha256:{Digits}"], TlsPolicy.SplitFingerprints(tls.Fingerprints!));
    }

    [Theory]
    [InlineData("true", "", "", "must be verify")]
    [InlineData(",", "", "", "must be verify")]
    [InlineData("sha256:0011", "", "", "64 hexadecimal digits")]
    [InlineData($"sha256:{Digits} off", "", "", "64 hexadecimal digits")]
    [InlineData("verify-ca", "", "", "any public certificate")]
    [InlineData("required", "ca.pem", "", "only with verify")]
    [InlineData($"sha256:{Digits}", "ca.pem", "", "only with verify")]
    [InlineData("off", "", "client.pem", "needs TLS")]
    public void A_setting_that_is_unknown_or_contradicts_another_is_refused(
        string mode, string ca, string certificate, string why) => Assert.Contains(
        why, Assert.Throws<BinlogException>(() => Read(mode, ca, certificate)).Detail, StringComparison.Ordinal);

    private static BinlogTlsOptions? Read(string mode, string ca = "", string certificate = "") =>
        TlsPolicy.Read(mode, new BinlogTlsOptions { CaFile = ca, CertificateFile = certificate });
}
