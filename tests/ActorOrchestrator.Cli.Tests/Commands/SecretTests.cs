using System.Net;
using ActorOrchestrator.Cli.Connecting;
using ActorOrchestrator.Cli.Nodes;
using ActorOrchestrator.Cli.Serving;

namespace ActorOrchestrator.Cli.Tests.Commands;

/// <summary>
/// Goal: <c>ao</c> makes, finds and demands the cluster secret.
/// Method: commands on an etcd in memory, with files in a temporary folder; nothing listens.
/// </summary>
public sealed class SecretTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("ao-secret-verbs-");
    private readonly AoOnModel _ao = new();

    public SecretTests() => _ao.Folder = _folder.FullName;

    [Fact]
    public void A_new_secret_is_private_and_replaces_none()
    {
        string file = Path.Combine(_folder.FullName, "secret.key");
        _ao["AO_SECRET_KEY_FILE"] = file;

        Assert.Equal(0, _ao.Run("secret", "create", "secret.key").Exit);
        string text = File.ReadAllText(file);
        AoOnModel.Result again = _ao.Run("secret", "create", "secret.key");

        Assert.Equal((ExitCodes.Usage, text), (again.Exit, File.ReadAllText(file)));
        Assert.Equal([file], Directory.GetFiles(_folder.FullName));
        Assert.True(
            OperatingSystem.IsWindows()
            || File.GetUnixFileMode(file) is (UnixFileMode.UserRead | UnixFileMode.UserWrite));
    }

    [Fact]
    public void The_link_has_the_token_in_its_fragment()
    {
        using var secret = new SecretFile();

        AoOnModel.Result result = _ao.Run(
            "member", "token", "--link", "https://shop.example/ao#/keys", "--secret-key-file", secret.Path, "-o",
            "plain");

        Assert.Equal($"https://shop.example/ao/#token={secret.Token}\n", result.Out);
    }

    [Theory]
    [InlineData("", ExitCodes.Unhealthy, "plaintext\t1")]
    [InlineData(""","key-id":"0badf00d" """, ExitCodes.Unhealthy, "0badf00d\tunknown\t1")]
    [InlineData(""","key-id":"997d11a8" """, ExitCodes.Done, "997d11a8\tcurrent\t1")]
    public void Show_says_whether_all_passwords_have_the_current_secret(string keyId, int exit, string row)
    {
        using var secret = new SecretFile("12");
        string password = $$"""{"$secret":"x"{{keyId}}}""";
        _ao.Run(
            "kv", "put", "/dm/default/work/source/config/s",
            $$"""{"v":1,"source-id":"s","flavor":"mysql","from":{"server":{"host":"h","password":{{password}} } } }""");

        AoOnModel.Result result = _ao.Run("secret", "show", "--secret-key-file", secret.Path, "-o", "plain");

        Assert.Contains(row, result.Out, StringComparison.Ordinal);
        Assert.Equal(exit, result.Exit);
    }

    [Theory]
    [InlineData("127.0.0.1:1", false, false, false)]
    [InlineData("192.0.2.1:1", true, false, true)]
    [InlineData("192.0.2.1:1", false, true, false)]
    [InlineData("192.0.2.1:1", false, false, null)]
    public void A_member_beyond_loopback_has_TLS_or_does_not_start(
        string listen, bool isShared, bool insecure, bool? hasTls)
    {
        var security = new WebSecurity { Secret = ClusterSecret.Find(isShared ? "a.key" : null), Insecure = insecure };
        bool? found = null;

        Exception? refusal = Record.Exception(() => found = security.DerivesCertificate(IPEndPoint.Parse(listen)));

        Assert.Equal(hasTls, found);
        Assert.Equal(
            hasTls is null,
            (refusal as CliException)?.Fault.Workaround.Contains("ao secret create", StringComparison.Ordinal) is true);
    }

    [Theory]
    [InlineData("", "https://localhost:2379")]
    [InlineData("--listen-metrics-urls=http://127.0.0.1:2381", "https://localhost:2379")]
    [InlineData("--advertise-client-urls=http://localhost:2379", "http://localhost:2379")]
    [InlineData("--listen-client-urls=http://192.0.2.1:2379", "http://192.0.2.1:2379")]
    public void The_server_is_open_only_if_a_flag_says_http(string flag, string listens)
    {
        ServerSetting setting = FlagReader.Read(flag is "" ? [] : [flag], [], File.OpenText);

        Assert.Equal(listens, $"{Assert.Single(setting.Options.ListenClientUrls)}");
        Assert.Equal(0, _ao.Run(["etcd", "--dry-run", .. flag is "" ? (string[])[] : [flag]]).Exit);
    }

    [Fact]
    public void The_default_endpoint_has_TLS_while_the_own_server_runs()
    {
        string profile = Path.Combine(_folder.FullName, "ao", "config");

        Assert.Null(DefaultStore.TryAnnounce(profile, [EtcdEndpoint.Parse("https://localhost:2479")]));
        Assert.False(DefaultStore.Find(profile).Tls);
        using (DefaultStore.TryAnnounce(profile, [EtcdEndpoint.Parse("https://localhost:2379")]))
        {
            Assert.True(DefaultStore.Find(profile).Tls);
        }

        Assert.False(DefaultStore.Find(profile).Tls);
    }

    public void Dispose() => _folder.Delete(recursive: true);
}
