using ActorOrchestrator.Cli.Serving;
using Microsoft.Extensions.Logging;

namespace ActorOrchestrator.Cli.Tests.Serving;

/// <summary>
/// Goal: an event is one line in the format that was asked for, whatever its text has, at each output.
/// Method: a log on writers and a temporary folder, with a clock that stands.
/// </summary>
public sealed partial class LineLogTests : IDisposable
{
    private const string Now = "2026-01-02T12:00:00.000+00:00";

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("ao-log-");
    private readonly StringWriter _out = new() { NewLine = "\n" };
    private readonly StringWriter _error = new() { NewLine = "\n" };

    public void Dispose() => _folder.Delete(recursive: true);

    [Theory]
    [InlineData("--log-level=info", $$"""{{Now}}  a"\x0a{0} is ready to serve client requests on ü.""")]
    [InlineData(
        "--logger=zap",
        """{"level":"info","ts":"2026-01-02T12:00:00.000000Z","caller":"etcdserver/Serving","msg":"a\"\n{0} is """
        + """ready to serve client requests on ü.","event-id":7000,"name":"a\"\n{0}","endpoints":"ü"}""")]
    [InlineData(
        "--log-format=console",
        "2026-01-02T12:00:00.000000Z\tinfo\tetcdserver/Serving\ta\"\\x0a{0} is ready to serve client requests on ü."
        + "\t" + """{"event-id":7000,"name":"a\"\n{0}","endpoints":"ü"}""")]
    public void The_text_of_users_stays_text(string flag, string line)
    {
        using LineLog log = Open(flag);

        Serving(log, "a\"\n{0}", "ü");

        Assert.Equal(line + "\n", $"{_error}");
    }

    [Fact]
    public void Events_below_the_level_are_left_out_and_ids_are_written_as_etcd_does()
    {
        using LineLog log = Open("--log-level=warn", "--log-format=json");

        log.Write(LogLevel.Information, "left out");
        Lost(log, ulong.MaxValue, new IOException("full"));

        Assert.StartsWith("""{"level":"warn",""", $"{_error}", StringComparison.Ordinal);
        Assert.EndsWith(
            "\"member-id\":\"ffffffffffffffff\",\"error\":\"full\"}\n", $"{_error}", StringComparison.Ordinal);
    }

    [UnixFact]
    public void A_file_is_appended_to_also_after_it_was_truncated()
    {
        string file = Path.Combine(_folder.FullName, "etcd.log");
        File.WriteAllText(file, "earlier\n");
        using LineLog log = Open("--log-outputs=etcd.log,stdout");

        log.Write(LogLevel.Information, "one");
        Assert.Equal($"earlier\n{Now}  one\n", File.ReadAllText(file));
        new FileStream(file, FileMode.Truncate, FileAccess.Write, FileShare.ReadWrite).Dispose();
        log.Write(LogLevel.Information, "two");

        Assert.Equal($"{Now}  two\n", File.ReadAllText(file));
        Assert.Equal(($"{Now}  one\n{Now}  two\n", ""), ($"{_out}", $"{_error}"));
    }

    [Fact]
    public void The_lines_of_an_output_that_fails_go_to_standard_error_after_one_warning()
    {
        using LineLog log = Open("--log-outputs=missing/etcd.log");

        log.Write(LogLevel.Information, "one");
        log.Write(LogLevel.Information, "two");

        Assert.Matches(@"^\S+  WARNING  The log cannot be written to missing/.*\n\S+  one\n\S+  two\n$", $"{_error}");
    }

    [LoggerMessage(7000, LogLevel.Information, "{Name} is ready to serve client requests on {Endpoints}.")]
    private static partial void Serving(ILogger log, string name, string endpoints);

    [LoggerMessage(7009, LogLevel.Warning, "The transfer with member {MemberId:x} failed.")]
    private static partial void Lost(ILogger log, ulong memberId, Exception why);

    private LineLog Open(params ImmutableArray<string> flags) => new(
        FlagReader.Read(flags, [], File.OpenText).Log,
        new Shell { Out = _out, Error = _error, In = Stream.Null, Time = new Noon(), Folder = _folder.FullName });

    private sealed class Noon : TimeProvider
    {
        public override TimeZoneInfo LocalTimeZone => TimeZoneInfo.Utc;

        public override DateTimeOffset GetUtcNow() => new(2026, 1, 2, 12, 0, 0, TimeSpan.Zero);
    }
}
