using ActorOrchestrator.Cli.Nodes;
using ActorOrchestrator.Cli.Serving;
using ActorOrchestrator.Testing;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;

namespace ActorOrchestrator.Cli.Tests.Nodes;

/// <summary>
/// Goal: a name that users choose adds no lines to a log, and does nothing to a terminal.
/// Method: one event with such a name, as a member and as <c>ao etcd</c> write it.
/// </summary>
public sealed class LineFormatterTests
{
    private const string Name = "a\r\n17:00 forged\e[2J";

    private const string Dated = @"^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}[+-]\d\d:\d\d ";

    private static readonly HandClock Clock = new();

    [Fact]
    public void A_member_writes_one_line_for_an_event()
    {
        using var output = new StringWriter { NewLine = "\n" };
        var entry = new LogEntry<string>(
            LogLevel.Warning, "work", new EventId(7), Name, new IOException("b\nc"), (name, _) => $"{name} is gone.");

        new LineFormatter(Clock).Write(entry, null, output);

        Assert.Matches(Dated, output.ToString());
        Assert.EndsWith(
            @" warn: work[7] a\x0d\x0a17:00 forged\x1b[2J is gone. System.IO.IOException: b\x0ac" + "\n",
            output.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public void A_server_writes_one_line_for_an_event()
    {
        using var output = new StringWriter { NewLine = "\n" };
        using var log = new LineLog(new(), new Shell { Out = output, Error = output, In = Stream.Null, Time = Clock });

        log.Log(LogLevel.Information, 7, Name, null, (name, _) => $"{name} starts.");

        Assert.Matches(Dated, output.ToString());
        Assert.EndsWith(
            @"  a\x0d\x0a17:00 forged\x1b[2J starts." + "\n", output.ToString(), StringComparison.Ordinal);
    }
}
