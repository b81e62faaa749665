using System.Text;
using System.Text.Json.Nodes;
using ActorOrchestrator.ChangeCapture.Files;
using ActorOrchestrator.MySql;

namespace ActorOrchestrator.ChangeCapture.Tests.Files;

/// <summary>
/// Goal: a feed's file is read like a task's, and no secret of it is stored or lost. Method: texts.
/// </summary>
[Trait(Tier.Name, Tier.Unit)]
public sealed class FeedSecretTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("ao-feed-");

    [Theory]
    [InlineData("password: ${env:PW}", "of PW")]
    [InlineData("password-env: PW", "of PW")]
    [InlineData("password: ${file:pw.txt}", "of a file")]
    [InlineData("password-file: pw.txt", "of a file")]
    [InlineData("password: # none", "")]
    public void Both_spellings_name_a_password_and_are_stored_as_a_reference(string field, string password)
    {
        File.WriteAllText(Path.Combine(_folder.FullName, "pw.txt"), "of a file\n");
        File.WriteAllText(Path.Combine(_folder.FullName, "f.yaml"), Feed(field), Encoding.Unicode);

        var feed = FeedDefinition.Load(Path.Combine(_folder.FullName, "f.yaml"));

        Assert.Equal(password, SourceOf(feed).Password);
        Assert.DoesNotContain("password-", feed.Json, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("password: !hunter2")]
    [InlineData("password: &hunter2")]
    [InlineData("password: *hunter2")]
    [InlineData("password: #hunter2")]
    [InlineData("password: ~")]
    [InlineData("password-env: hunter2!")]
    [InlineData("password-env: #hunter2")]
    [InlineData("password: ${env:A}\n  password-env: B")]
    public void What_could_lose_or_store_a_password_is_refused_without_repeating_it(string field)
    {
        string error = Assert.Single(Assert.Throws<FeedException>(() => FeedDefinition.Parse(Feed(field))).Details);

        Assert.StartsWith("line 6: ", error, StringComparison.Ordinal);
        Assert.DoesNotContain("hunter2", error, StringComparison.Ordinal);
    }

    [Fact]
    public void Aliases_repeat_values_up_to_the_size_of_a_file()
    {
        const string Rules = "columns: [&first { table: s.a, mask: &private [x, y] }, { <<: *first, table: s.b }]\n";
        string large = $"a: &a {new string('x', 100_000)}\nb: [*a, *a]";

        Assert.Equal<string>(["x", "y"], FeedDefinition.Parse(Feed("") + Rules).Resolve(_ => null).Columns[1].Mask);
        Assert.Contains(
            "characters, counting those that aliases repeat",
            Assert.Single(Assert.Throws<FeedException>(() => FeedDefinition.Parse(large)).Details),
            StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("X-Hook-Key: abc", false)]
    [InlineData("X-Shop: 4f9c2e7a1b", false)]
    [InlineData("X-Shop: '${env:A}'", true)]
    [InlineData("X-Shop: berlin", true)]
    [InlineData("X-Sent-By: Billing Backend-2", true)]
    [InlineData("X-Since: 2024-06-01", true)]
    [InlineData("User-Agent: Shop/1.2", true)]
    public void A_header_is_a_secret_by_its_name_or_by_a_value_that_looks_generated(string header, bool isAccepted) =>
        Assert.Equal(isAccepted, Record.Exception(() => FeedDefinition.Parse(Feed("", header))) is null);

    [Fact]
    public void A_stored_feed_keeps_its_headers()
    {
        string stored = FeedDefinition.Parse(Feed("", "X-Shop: berlin")).Json
            .Replace("berlin", "4f9c2e7a1b", StringComparison.Ordinal);

        FeedSpec spec = FeedReader.Read(JsonNode.Parse(stored)!.AsObject(), "The feed", new Reading());

        Assert.Equal("4f9c2e7a1b", spec.Sink.Hook!.Headers["X-Shop"]);
    }

    [Fact]
    public void Verify_ca_checks_the_authority_that_it_is_given_and_not_the_name()
    {
        Assert.Equal(
            TlsVerification.Authority,
            SourceOf(FeedDefinition.Parse(Feed("tls: verify-ca\n  ca: ca.pem"))).Tls!.Verification);
        Assert.Throws<FeedException>(() => FeedDefinition.Parse(Feed("tls: verify-ca")));
    }

    public void Dispose() => _folder.Delete(recursive: true);

    private static MySqlSpec SourceOf(FeedDefinition feed) => (MySqlSpec)feed.Resolve(name => $"of {name}").Source;

    private static string Feed(string field, string header = "") =>
        $"name: f\nsource:\n  type: mysql\n  hosts: db\n  user: u\n  {field}\ntables: ['s.*']\n"
        + $"sink: {{ type: http, url: 'http://127.0.0.1/', headers: {{ {header} }} }}\n";
}
