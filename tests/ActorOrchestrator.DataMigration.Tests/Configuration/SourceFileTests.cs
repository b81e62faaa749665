using ActorOrchestrator.DataMigration.Configuration;

namespace ActorOrchestrator.DataMigration.Tests.Configuration;

/// <summary>
/// Goal: a source file means what it says, and mistakes in it are named with their place.
/// Method: files as people write them.
/// </summary>
public sealed class SourceFileTests
{
    [Fact]
    public void A_good_file_is_read_whole()
    {
        SourceConfig source = Read("""
            source-id: "replica-01"
            flavor: "event-log"
            enable: false
            enable-relay: true
            from: { directory: "./events/replica-01" }
            placement: { weight: 2, pin: "", require: { zone: a }, avoid: [w1, w2] }
            purge: { interval: 60, expires: 48, remain-space: 0 }
            charset: utf8mb4
            """);

        Assert.Equal(("replica-01", "event-log"), (source.SourceId, source.Flavor));
        Assert.Equal((false, true), (source.Enable, source.EnableRelay));
        Assert.Equal("./events/replica-01", source.From.Directory);
        Assert.Equal((2, "a", "w1 w2"), (
            source.Placement.Weight, source.Placement.Require["zone"], string.Join(' ', source.Placement.Avoid)));
        Assert.Equal(new SourcePurge(Interval: 60, Expires: 48, RemainSpace: 0), source.Purge);
        Assert.Equal("utf8mb4", source.Unknown!["charset"].GetString());
    }

    [Fact]
    public void What_is_left_out_has_its_default()
    {
        SourceConfig source = Read("{ source-id: 01, from: { directory: d } }");

        Assert.Equal(("01", "event-log"), (source.SourceId, source.Flavor));
        Assert.Equal((true, false), (source.Enable, source.EnableRelay));
        Assert.Equal(1, source.Placement.Weight);
        Assert.Equal((3_600, 0, 15), (source.Purge.Interval, source.Purge.Expires, source.Purge.RemainSpace));
        Assert.Null(source.Unknown);
    }

    [Theory]
    [InlineData("from: { directory: d }", "AO-CFG-4121", 0)]
    [InlineData("source-id: 123456789-123456789-123456789-123\nfrom: { directory: d }", "AO-CFG-4121", 1)]
    [InlineData("source-id: s\nflavor: mysq\nfrom: { directory: d }", "AO-CFG-4122", 2)]
    [InlineData("source-id: s", "AO-CFG-4123", 0)]
    [InlineData("source-id: s\nfrom: {}", "AO-CFG-4123", 2)]
    [InlineData("source-id: s\nflavor: mysql\nfrom: { port: 3306 }", "AO-CFG-4123", 3)]
    [InlineData("source-id: s\nfrom: { directory: d }\nplacement: { weight: 0 }", "AO-CFG-4124", 3)]
    [InlineData("source-id: s\nfrom: { directory: d }\nplacement: { pin: w, avoid: [w] }", "AO-CFG-4124", 3)]
    [InlineData("source-id: s\nfrom: { directory: d }\nplacement: { weight: two }", "AO-CFG-4110", 3)]
    [InlineData("source-id: s\nfrom: { directory: d }\npurge: { interval: 1h }", "AO-CFG-4110", 3)]
    [InlineData("source-id: s\nfrom: { directory: d }\npurge: { remain-spce: 1 }", "AO-CFG-4109", 3)]
    [InlineData("source-id: s\nfrom: { directory: d }\nenabled: true", "AO-CFG-4109", 3)]
    [InlineData("source-id: s\nflavor: event-log\nfrom: { directory: d, password: secret }", "AO-CFG-4109", 3)]
    public void A_mistake_has_its_code_and_its_line(string text, string code, int line)
    {
        Parsed<SourceConfig> parsed = SourceFile.Read(text, "source.yaml");

        Assert.Null(parsed.Value);
        ConfigError error = Assert.Single(parsed.Errors);
        Assert.Equal((code, line), (error.Code, error.Line));
        Assert.DoesNotContain("secret", error.Message + error.Fix, StringComparison.Ordinal);
    }

    [Fact]
    public void All_numbers_of_purge_are_checked_at_once()
    {
        Parsed<SourceConfig> parsed = SourceFile.Read(
            """
            source-id: s
            from: { directory: d }
            purge:
              interval: 0
              expires: 87601
              remain-space: -1
            """,
            "source.yaml");

        Assert.Equal(
            [
                "purge.interval (source.yaml:4) is 0. Write 1 to 86400 seconds.",
                "purge.expires (source.yaml:5) is 87601. Write 0 to 87600 hours.",
                "purge.remain-space (source.yaml:6) is -1. Write 0 or more gigabytes.",
            ],
            parsed.Errors.Select(error => $"{error.Message} {error.Fix}"));
        Assert.All(parsed.Errors, error => Assert.Equal("AO-CFG-4128", error.Code));
    }

    [Fact]
    public void Directories_begin_at_the_folder_of_the_file()
    {
        SourceConfig source = Read("{ source-id: s, from: { directory: ../events } }");

        Assert.Equal("/jobs/events", source.ResolvedAgainst("/jobs/a").From.Directory);
        Assert.Equal("/x", (source with { From = new Upstream("/x") }).ResolvedAgainst("/jobs/a").From.Directory);
        Assert.Equal("", (source with { From = new Upstream() }).ResolvedAgainst("/jobs/a").From.Directory);
    }

    private static SourceConfig Read(string text)
    {
        Parsed<SourceConfig> parsed = SourceFile.Read(text, "source.yaml");
        Assert.Empty(parsed.Errors);
        return parsed.Value!;
    }
}
