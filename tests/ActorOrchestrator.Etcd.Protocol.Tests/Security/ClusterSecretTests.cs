using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;
using System.Text;

namespace ActorOrchestrator.Etcd.Protocol.Tests.Security;

/// <summary>
/// Goal: every process and every release derives the same values from a secret, and from no other.
/// Method: files in a temporary folder. The expected values were computed with OpenSSL.
/// </summary>
public sealed class ClusterSecretTests : IDisposable
{
    private static readonly string One = new('1', 64);

    private readonly SecretFile _file = new();

    [Fact]
    public void What_a_secret_derives_does_not_change_between_releases()
    {
        var ring = SecretRing.Parse(One);
        using var root = X509Certificate2.CreateFromPem(ring.Members.RootsPem);

        Assert.Equal(("997d11a8", "c50264926fbdd534d44d821c1b03f8eb"), (ring.Id, ring.Token));
        Assert.Equal("CN=ActorOrchestrator CA for members of secret 997d11a8", root.Subject);
        Assert.StartsWith("040e1e53c79608fe53985a3416ce21c3", Convert.ToHexStringLower(root.GetPublicKey()),
            StringComparison.Ordinal);
    }

    [Fact]
    public void A_server_is_trusted_by_each_holder_of_its_secret_and_never_expires()
    {
        using X509Certificate2 server = SecretRing.Parse(One).Clients.IssueServer(["db1.example", "10.0.0.1", ""]);

        Assert.True(SecretRing.Parse($"{new string('2', 64)}\n{One}").Clients.RequireServer(server));
        Assert.All((string[])["db1.example", "10.0.0.1", "localhost"], host =>
            Assert.True(server.MatchesHostname(host)));
        Assert.InRange(server.NotAfter.Year, 2998, 2999);
    }

    [Fact]
    public void Neither_another_secret_nor_another_purpose_nor_a_client_can_play_the_server()
    {
        var ring = SecretRing.Parse(One);
        using X509Certificate2 ofOtherSecret = SecretRing.Parse(new string('2', 64)).Clients.IssueServer([]);
        using X509Certificate2 ofMembers = ring.Members.IssueServer([]);

        Assert.All(
            (X509Certificate2?[])[ofOtherSecret, ofMembers, ring.Clients.Client, null],
            shown => Assert.Throws<AuthenticationException>(() => ring.Clients.RequireServer(shown)));
    }

    [Theory]
    [InlineData("utf-8", "{0}\r\n")]
    [InlineData("utf-16", "{0}\r\n")]
    [InlineData("utf-8", "{0}\r\n\uFEFF{0}\r\n")]
    [InlineData("us-ascii", "{0}")]
    [InlineData("us-ascii", "\n  {0} \t\n\n")]
    public void A_file_as_people_save_it_has_the_same_secret(string encoding, string layout)
    {
        string token = _file.Token;

        File.WriteAllText(_file.Path, layout.Replace("{0}", One), Encoding.GetEncoding(encoding));

        Assert.Equal(token, _file.Token);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(63)]
    [InlineData(128)]
    [InlineData(100_000)]
    public void A_file_without_a_secret_is_named_and_not_quoted(int digits)
    {
        File.WriteAllText(_file.Path, new string('a', digits));

        string message = Assert.Throws<IOException>(() => ClusterSecret.Find(_file.Path).Read()).Message;

        Assert.Contains($"{_file.Path} cannot be used. A secret key is 64", message, StringComparison.Ordinal);
        Assert.DoesNotContain("aaaaaaaa", message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_secret_that_is_given_in_place_of_its_path_is_not_quoted() => Assert.DoesNotContain(
        One, Assert.Throws<IOException>(() => ClusterSecret.Find(One).Read()).Message, StringComparison.Ordinal);

    [Fact]
    public void A_replaced_file_counts_at_once_and_a_broken_one_changes_nothing()
    {
        var secret = ClusterSecret.Find(_file.Path);
        string old = secret.Read().Token;

        _file.Write("21");
        Assert.True(secret.Read().IsToken(old));
        Assert.NotEqual(old, secret.Read().Token, StringComparer.Ordinal);
        _file.Write("");
        Assert.True(secret.Read().IsToken(old));
        _file.Write("2");
        Assert.False(secret.Read().IsToken(old));
    }

    public void Dispose() => _file.Dispose();
}
