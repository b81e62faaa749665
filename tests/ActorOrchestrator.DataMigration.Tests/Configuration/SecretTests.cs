using System.Text.Json;
using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Configuration.Reading;
using ActorOrchestrator.DataMigration.Configuration.Secrets;
using ActorOrchestrator.DataMigration.Keys;
using static ActorOrchestrator.DataMigration.MigrationCommand;

namespace ActorOrchestrator.DataMigration.Tests.Configuration;

/// <summary>
/// Goal: a password reaches the connector, and nothing else.
/// Method: one password that is looked for in each text that is made of it.
/// </summary>
public sealed class SecretTests : IDisposable
{
    // Made by `openssl enc -aes-256-cfb` with Key, in the layout of dmctl.
    private const string OfDmctl = "MDEyMzQ1Njc4OWFiY2RlZkC56Sc5kEZJPH3BC75oU83xAwRCOfQboJA=";

    private static readonly SecretKey Key =
        SecretKey.Parse("000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f\r\n");

    private static readonly SecretKey Other = SecretKey.Parse(new string('7', 64));

    private static readonly DatabaseServer Server =
        new("db") { Password = new("hunter2"), Security = new("ca", "certificate", new("hunter2 key")) };

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("ao-secrets-");

    [Theory]
    [InlineData("password: 012345", "012345")]
    [InlineData("password: ' a#b: ü '", " a#b: ü ")]
    [InlineData("password: ''", null)]
    [InlineData("password-env: PW", "from the shell")]
    [InlineData("password-file: pw.txt", "from a file ")]
    [InlineData("password: '${env:PW}'", "from the shell")]
    [InlineData("password: '${file:pw.txt}'", "from a file ")]
    [InlineData("password: 'a${b}'", "a${b}")]
    [InlineData("password: '!Winter'", "!Winter")]
    [InlineData("password: !!str 0123", "0123")]
    [InlineData("password: null", null)]
    [InlineData("password: ~, password-env: PW", "from the shell")]
    [InlineData($"password: {OfDmctl}", "a password of two blocks")]
    public void A_password_comes_from_where_the_file_says(string field, string? password) =>
        Assert.Equal(password, Read(field, Key).Value!.From.Server!.Password?.Reveal());

    [Theory]
    [InlineData("password-env: hunter2", "AO-CFG-4132")]
    [InlineData("password: '${env:hunter2}'", "AO-CFG-4132")]
    [InlineData("password: '${hunter2}'", "AO-CFG-4132")]
    [InlineData("password-file: missing", "AO-CFG-4132")]
    [InlineData("password: hunter2, password-env: PW", "AO-CFG-4132")]
    [InlineData("security: { ssl-ca: pw.txt }", "AO-CFG-4132")]
    [InlineData("security: { ssl-key: '-----BEGIN hunter2' }", "AO-CFG-4132")]
    [InlineData("password: *hunter2", "AO-CFG-4110")]
    [InlineData("password: a,hunter2", "AO-CFG-4109")]
    [InlineData("password:hunter2", "AO-CFG-4109")]
    [InlineData("pasword: hunter2", "AO-CFG-4109")]
    public void An_error_does_not_repeat_the_password(string field, string code)
    {
        ConfigError error = Assert.Single(Read(field, Key).Errors);

        Assert.Equal((code, 2), (error.Code, error.Line));
        Assert.DoesNotContain("hunter2", $"{error}", StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("!hunter2")]
    [InlineData("!!hunter2")]
    [InlineData("!hunter2 more")]
    [InlineData("!")]
    [InlineData("&hunter2")]
    [InlineData("*hunter2")]
    [InlineData("#hunter2")]
    [InlineData("~")]
    [InlineData(">")]
    public void What_YAML_swallows_is_not_taken_for_no_password(string typed)
    {
        foreach (string end in (string[])["\n", "\r\n"])
        {
            string text = $"source-id: s # 🙂\nfrom:\n  host: db\n  password: {typed}\n  user: u\n";

            ConfigError error = Assert.Single(SourceFile.Read(text.ReplaceLineEndings(end), "s.yaml").Errors);

            Assert.Equal(4, error.Line);
            Assert.Contains("single quotes", error.Fix, StringComparison.Ordinal);
            Assert.DoesNotContain("hunter2", $"{error}", StringComparison.Ordinal);
        }
    }

    [Theory]
    [InlineData("")]
    [InlineData("# none on this server")]
    [InlineData("\n  #password: old")]
    public void A_password_that_is_left_empty_is_none(string typed) => Assert.Null(
        SourceFile.Read($"source-id: s\nfrom:\n  host: db\n  password: {typed}\n  user: u\n", "s.yaml")
            .Value!.From.Server!.Password);

    [Fact]
    public void A_password_can_be_an_alias() => Assert.Equal(
        "u",
        SourceFile.Read("source-id: s\nfrom:\n  host: db\n  user: &same u\n  password: *same\n", "s.yaml")
            .Value!.From.Server!.Password!.Reveal());

    [Fact]
    public void A_password_of_dmctl_with_another_key_is_kept_and_explained()
    {
        SourceConfig source = Read($"password: {OfDmctl}", Other).Value!;

        Assert.Equal(OfDmctl, source.From.Server!.Password!.Reveal());
        Assert.Equal(["AO-CFG-4135"], StoredSecrets.Warnings(new AddSource(source)).Select(line => line[..11]));
    }

    [Fact]
    public void A_password_that_only_looks_encrypted_is_kept_at_the_default_settings()
    {
        // Each of them would decrypt to one byte, which is readable in more than a third of the cases.
        IEnumerable<string> passwords =
            Enumerable.Range(0, 256).Select(last => Convert.ToBase64String([.. "sixteen bytes ok@"u8, (byte)last]));
        var own = SecretKey.OfCluster(() => null);

        Assert.All(passwords, password =>
            Assert.Equal(password, Read($"password: '{password}'", own).Value!.From.Server!.Password!.Reveal()));
    }

    [Fact]
    public void No_command_shows_or_stores_a_secret()
    {
        var source = new SourceConfig("s", "mysql") { From = new() { Server = Server } };
        var task = new TaskConfig("t") { TargetDatabase = new("mysql") { Server = Server } };
        MigrationCommand[] all =
            [new AddSource(source), new UpdateSource(source), new StartTask(task), new UpdateTask(task)];

        Assert.All(all, command =>
        {
            string stored = JsonSerializer.Serialize(
                new CommandRecord(StoredSecrets.Encrypted(command, Key)), DmJson.Default.CommandRecord);
            Assert.DoesNotContain(
                "hunter2", $"{stored} {command} {JsonSerializer.Serialize(command)}", StringComparison.Ordinal);
            Assert.Empty(StoredSecrets.Warnings(command));
        });
    }

    [Fact]
    public void Only_the_right_key_decrypts_what_was_stored()
    {
        Secret secret = Key.Encrypt(Server.Password!);
        DatabaseServer stored = JsonSerializer.Deserialize(
            JsonSerializer.Serialize(Server with { Password = secret }, DmJson.Default.DatabaseServer),
            DmJson.Default.DatabaseServer)!;
        DatabaseServer damaged = stored with { Password = new($"AAAA{secret.Text}") { KeyId = Key.Id } };

        Assert.NotEqual(secret, Key.Encrypt(Server.Password!));
        Assert.Equal("hunter2", StoredSecrets.Decrypted(stored, Key)!.Password!.Reveal());
        Assert.Contains($"{Key}, but this process has no key", Failure(stored, null), StringComparison.Ordinal);
        Assert.Contains($"{Key}, but this process has {Other}", Failure(stored, Other), StringComparison.Ordinal);
        Assert.Contains("damaged", Failure(damaged, Key), StringComparison.Ordinal);
    }

    public void Dispose() => _folder.Delete(recursive: true);

    private static string Failure(DatabaseServer server, SecretKey? key) =>
        Assert.Throws<RunnerException>(() => StoredSecrets.Decrypted(server, key)).Message;

    private Parsed<SourceConfig> Read(string field, SecretKey key)
    {
        File.WriteAllText(Path.Combine(_folder.FullName, "pw.txt"), "\uFEFFfrom a file \r\n");
        return SourceFile.Read(
            $"source-id: s\nfrom: {{ host: db, {field} }}", "s.yaml",
            new FileContext(_folder.FullName) { Key = key, Variable = name => name is "PW" ? "from the shell" : null });
    }
}
