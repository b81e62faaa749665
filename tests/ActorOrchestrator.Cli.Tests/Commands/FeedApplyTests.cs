namespace ActorOrchestrator.Cli.Tests.Commands;

/// <summary>Goal: <c>ao feed apply</c> with many files says truly what it has changed. Method: an etcd in memory.
/// </summary>
public sealed class FeedApplyTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("ao-feeds-");

    [Fact]
    public void More_feeds_than_a_cluster_may_have_are_refused_before_the_first_is_created()
    {
        var ao = new AoOnModel { Folder = _folder.FullName };

        AoOnModel.Result result = ao.Run(["feed", "apply", .. Files(201)]);

        Assert.Contains("at most 200 feeds", result.Error, StringComparison.Ordinal);
        Assert.Equal("", ao.Run("feed", "list", "-o", "plain").Out);
    }

    [Fact]
    public void A_failure_lists_the_feeds_that_were_applied_before_it()
    {
        var ao = new AoOnModel { Folder = _folder.FullName, Width = 200 };
        ao.Run("feed", "apply", Files(2, "/other/").Last());

        AoOnModel.Result result = ao.Run(["feed", "apply", .. Files(3), "--yes", "-o", "plain"]);

        Assert.Equal((ExitCodes.Failed, "f1\tcreated\n"), (result.Exit, result.Out));
        Assert.Contains("Repeat the command for f2 and the rest.", result.Error, StringComparison.Ordinal);
    }

    [Fact]
    public void A_feed_whose_password_only_the_captures_have_is_not_called_invalid()
    {
        var ao = new AoOnModel { Folder = _folder.FullName, Width = 200 };
        File.WriteAllText(Path.Combine(_folder.FullName, "f.yaml"), """
            name: f
            source: { type: mysql, hosts: '127.0.0.1:3306', user: cdc, password: '${env:UNSET}' }
            tables: [shop.*]
            sink: { type: file, folder: out }
            """);

        AoOnModel.Result result = ao.Run("feed", "apply", "f.yaml");

        Assert.Matches("^The rules of f were not compared .*UNSET", result.Error);
        Assert.DoesNotContain("invalid", result.Error, StringComparison.Ordinal);
    }

    [Fact]
    public void Waiting_for_a_feed_that_nobody_runs_ends_with_the_reason()
    {
        var ao = new AoOnModel { Folder = _folder.FullName, Width = 200 };

        AoOnModel.Result result = ao.Run(["feed", "create", .. Files(1), "--wait", "-o", "plain"]);

        Assert.Equal((ExitCodes.StillGoing, "f1\tcreated\n"), (result.Exit, result.Out));
        Assert.Contains("f1 (waiting): No capture is running.", result.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("type: kafka, brokers: 'k1:9092', sasl.password: '${env:UNSET}'", "`security.protocol: plaintext`")]
    [InlineData("type: http, url: '${env:URL}'", "`tls: off` in sink")]
    public void A_sink_that_would_get_plaintext_beyond_loopback_is_refused_with_the_line(string sink, string line)
    {
        var ao = new AoOnModel { Folder = _folder.FullName, Width = 400, ["URL"] = "http://hook.example/" };
        File.WriteAllText(
            Path.Combine(_folder.FullName, "f.yaml"),
            $"name: f\nsource: {{ type: etcd, prefix: /shop/ }}\nsink: {{ {sink} }}");

        AoOnModel.Result result = ao.Run("feed", "apply", "f.yaml");

        Assert.Contains(line, result.Error, StringComparison.Ordinal);
        Assert.Equal("", ao.Run("feed", "list", "-o", "plain").Out);
    }

    public void Dispose() => _folder.Delete(recursive: true);

    private IEnumerable<string> Files(int count, string prefix = "/shop/")
    {
        foreach (int number in Enumerable.Range(1, count))
        {
            string file = Path.Combine(_folder.FullName, $"f{number}.yaml");
            File.WriteAllText(file, $$"""
                name: f{{number}}
                source: { type: etcd, prefix: {{prefix}} }
                sink: { type: file, folder: out }
                """);
            yield return file;
        }
    }
}
