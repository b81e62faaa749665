using System.Runtime.Versioning;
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

    [UnixFact]
    [UnsupportedOSPlatform("windows")]
    public void A_file_that_every_user_can_read_or_write_is_refused_and_one_of_a_group_is_not()
    {
        string link = $"{_file.Path}.link"; // Kubernetes mounts a secret as a link, whose own mode is 777.
        File.CreateSymbolicLink(link, _file.Path);

        foreach (UnixFileMode others in (UnixFileMode[])[UnixFileMode.OtherRead, UnixFileMode.OtherWrite])
        {
            File.SetUnixFileMode(_file.Path, UnixFileMode.UserRead | others);
            string message = Assert.Throws<IOException>(() => ClusterSecret.Find(link).Read()).Message;
            Assert.Contains($"chmod 600 {link}", message, StringComparison.Ordinal);
        }

        File.SetUnixFileMode(_file.Path, UnixFileMode.UserRead | UnixFileMode.GroupRead);
        Assert.Equal(SecretRing.Parse(One).Id, ClusterSecret.Find(link).Read().Id);
    }

    [UnixFact]
    [UnsupportedOSPlatform("windows")]
    public void A_replacement_that_every_user_can_read_ends_a_secret_but_adds_none()
    {
        string[] tokens = [.. "123".Select(digit => SecretRing.Parse(new string(digit, 64)).Token)];
        _file.Write("21");
        var secret = ClusterSecret.Find(_file.Path);
        Assert.Equal([true, true, false], tokens.Select(secret.Read().IsToken));

        _file.Write("32");
        File.SetUnixFileMode(_file.Path, UnixFileMode.UserRead | UnixFileMode.OtherRead);

        Assert.Equal([false, true, false], tokens.Select(secret.Read().IsToken));
    }

    [Fact]
    public async Task Processes_that_create_the_file_of_their_user_at_once_get_the_same_secret()
    {
        const int Processes = 4;
        using var together = new Barrier(Processes);
        for (int round = 0; round < 100; round++)
        {
            string path = $"{_file.Path}.{round}";

            string[] ids = await Task.WhenAll(Enumerable.Range(0, Processes).Select(_ => Task.Factory.StartNew(
                () =>
                {
                    together.SignalAndWait();
                    return new ClusterSecret(path, isShared: false, log: null).Read().Id;
                },
                CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default)));

            Assert.Single(ids.Distinct(StringComparer.Ordinal));
        }
    }

    public void Dispose() => _file.Dispose();
}
