using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.Keys;

namespace ActorOrchestrator.Cli.Tests.Commands.Migration;

/// <summary>
/// Goal: whoever has written a file learns all that is wrong with it at once; and what it says holds wherever its
/// worker runs.
/// Method: files in a folder of the test, an etcd in memory, and a leader that notes what it is asked for.
/// </summary>
public sealed class ConfigFilesTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("ao-files-");
    private readonly List<MigrationCommand> _asked = [];
    private readonly AoOnModel _ao;

    public ConfigFilesTests()
    {
        _ao = new AoOnModel { Folder = _folder.FullName, Width = 200 };
        var leader = new PlayedLeader(_ao.Etcd, command =>
        {
            _asked.Add(command);
            return new AnswerRecord();
        });
        _ao.Others = leader.Lead;
        leader.Put(leader.Keys.Sources, ("west", new SourceConfig("west")));
    }

    [Fact]
    public void All_errors_of_all_files_come_at_once_and_nothing_is_asked_for()
    {
        Write("good.yaml", "source-id: east\nfrom: { directory: ./east }\n");
        Write("one.yaml", "source-id: north\nflavr: event-log\nfrom: { directory: ./north }\n");
        Write("two.yaml", "source-id: south\nfrom: { directory: ./south }\nplacement: { weight: 0 }\n");

        AoOnModel.Result result = _ao.Run("source", "add", "good.yaml", "one.yaml", "two.yaml");

        Assert.Equal(2, result.Exit);
        Assert.Contains("(one.yaml:2)", result.Error, StringComparison.Ordinal);
        Assert.Contains("(two.yaml:3)", result.Error, StringComparison.Ordinal);
        Assert.Empty(_asked);
    }

    [Fact]
    public void A_directory_is_meant_from_the_folder_of_its_file_on()
    {
        _folder.CreateSubdirectory("shops");
        Write("shops/east.yaml", "source-id: east\nfrom: { directory: ./data }\n");

        Assert.Equal("Source east is added.", $"{_ao.Run("source", "add", "shops/east.yaml")}");

        var asked = Assert.IsType<MigrationCommand.AddSource>(Assert.Single(_asked));
        Assert.Equal(Path.Combine(_folder.FullName, "shops", "data"), asked.Config.From.Directory);
    }

    [Fact]
    public void A_task_is_checked_against_the_sources_that_there_are()
    {
        Write("task.yaml", Task("west"));
        Write("wrong.yaml", Task("wset"));

        AoOnModel.Result right = _ao.Run("task", "check", "task.yaml", "-o", "plain");
        AoOnModel.Result wrong = _ao.Run("task", "start", "wrong.yaml");

        Assert.Equal((0, "orders\twest\tevent-log\t\tall\tnone\t1\n"), (right.Exit, right.Out));
        Assert.Equal(2, wrong.Exit);
        Assert.Contains("AO-CFG-4111", wrong.Error, StringComparison.Ordinal);
        Assert.Empty(_asked);
    }

    [Fact]
    public void A_file_that_is_no_text_is_refused()
    {
        File.WriteAllBytes(
            Path.Combine(_folder.FullName, "zoe.yaml"),
            System.Text.Encoding.Latin1.GetBytes("source-id: s\nfrom: { directory: ./Zoë }\n"));

        AoOnModel.Result result = _ao.Run("source", "add", "zoe.yaml");

        Assert.Contains("is not UTF-8, and has no byte order mark", result.Error, StringComparison.Ordinal);
        Assert.Empty(_asked);
    }

    [Theory]
    [InlineData("secret.key", true)]
    [InlineData("", false)]
    public void A_password_is_encrypted_before_it_is_sent_or_it_is_refused(string key, bool isEncrypted)
    {
        ClusterSecret.WritePrivate(Path.Combine(_folder.FullName, "secret.key"), new string('a', 64), overwrite: false);
        Write("db.yaml", "source-id: db\nfrom: { host: db, tls: off, user: u, password-env: PW }\n");
        (_ao["PW"], _ao["AO_SECRET_KEY_FILE"]) = ("hunter2", key);

        string output = $"{_ao.Run("source", "add", "db.yaml", "-o", "json")}";

        Assert.Equal(isEncrypted ? 1 : 0, _asked.Count);
        Assert.All(_asked, sent =>
            Assert.NotNull(((MigrationCommand.AddSource)sent).Config.From.Server!.Password!.KeyId));
        Assert.Equal(isEncrypted, !output.Contains("ao secret create", StringComparison.Ordinal));
        Assert.DoesNotContain("hunter2", output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("missing.key")]
    [InlineData("db.yaml")]
    [InlineData("")]
    public void Nothing_is_sent_if_the_key_file_is_unusable(string key)
    {
        Write("db.yaml", "source-id: db\nfrom: { host: db, user: u, password: p }\n");

        AoOnModel.Result result = _ao.Run("source", "add", "db.yaml", "--secret-key-file", key);

        Assert.Contains("AO-SRV-7209", result.Error, StringComparison.Ordinal);
        Assert.Empty(_asked);
    }

    public void Dispose() => _folder.Delete(recursive: true);

    private static string Task(string source) => $$"""
        name: orders
        target-database: { kind: files, directory: ./merged }
        mysql-instances: [ { source-id: {{source}}, route-rules: [all] } ]
        routes: { all: { schema-pattern: shop, target-schema: merged } }
        """;

    private void Write(string name, string text) => File.WriteAllText(Path.Combine(_folder.FullName, name), text);
}
