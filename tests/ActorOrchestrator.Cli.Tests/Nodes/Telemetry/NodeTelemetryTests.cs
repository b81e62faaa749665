using System.Diagnostics.Metrics;
using System.Text.RegularExpressions;
using Google.Protobuf;

namespace ActorOrchestrator.Cli.Tests.Nodes.Telemetry;

/// <summary>
/// Goal: metrics and traces of a member reach Prometheus and a collector.
/// Method: a real member, scraped over HTTP, and a collector in the test on a free port. OpenTelemetry hears every
/// meter and trace of the process, also those of another test's member; so nothing runs beside these tests.
/// </summary>
[Collection(nameof(NodeTelemetryTests))]
[CollectionDefinition(nameof(NodeTelemetryTests), DisableParallelization = true)]
public sealed partial class NodeTelemetryTests
{
    [Fact]
    public async Task Prometheus_reads_who_leads_and_how_long_things_take_in_seconds()
    {
        await using EmbeddedNode node = await EmbeddedNode.StartAsync();

        string[] lines = (await node.GetAsync("/metrics")).Split('\n');

        Assert.Contains(lines, line => line.StartsWith("target_info{", StringComparison.Ordinal)
            && line.Contains("service_name=\"ao-node\",service_instance_id=\"n1\"", StringComparison.Ordinal));
        Assert.Contains(
            """actororchestrator_owner{otel_scope_name="ActorOrchestrator",otel_scope_orchestrator="demo"} 1""",
            lines);
        Assert.Equal(
            [
                "0.001", "0.0025", "0.005", "0.01", "0.025", "0.05", "0.1", "0.25", "0.5", "1", "2.5", "5", "10",
                "+Inf",
            ],
            lines.Select(line => Bound.Match(line)).Where(line => line.Success)
                .Select(line => line.Groups["bound"].Value));
    }

    [Fact]
    public async Task A_collector_gets_metrics_and_the_traces_of_commands()
    {
        await using OtlpReceiver collector = await OtlpReceiver.StartAsync();
        await using (EmbeddedNode node = await EmbeddedNode.StartAsync(
            ("OTEL_EXPORTER_OTLP_ENDPOINT", collector.Address), ("OTEL_EXPORTER_OTLP_PROTOCOL", "http/protobuf"),
            ("OTEL_SERVICE_NAME", "shop")))
        {
            await node.GetAsync("/api/v1/status");
            await node.PostAsync("/api/v1/trees/job-placer/tick");
        }

        // What is left is sent when the member ends.
        ImmutableArray<ByteString> metrics = collector.At("/v1/metrics");
        Assert.Contains(
            "actororchestrator.list.duration",
            metrics.SelectMany(body => OtlpReceiver.Fields(body, 1, 2, 2, 1)).Select(name => name.ToStringUtf8()));
        ImmutableDictionary<string, string> resource =
            OtlpReceiver.Attributes(OtlpReceiver.Fields(metrics[0], 1, 1, 1));
        Assert.Equal(("shop", "n1"), (resource["service.name"], resource["service.instance.id"]));

        ByteString[] spans = [.. collector.At("/v1/traces").SelectMany(body => OtlpReceiver.Fields(body, 1, 2, 2))];
        Assert.Single(spans, span => CommandOf(span) is "TickNow");
        Assert.DoesNotContain(spans, span => CommandOf(span) is "GetStatus");
    }

    [Fact]
    public async Task What_a_variable_switches_off_is_not_sent()
    {
        await using OtlpReceiver collector = await OtlpReceiver.StartAsync();
        await using (await EmbeddedNode.StartAsync(
            ("OTEL_EXPORTER_OTLP_ENDPOINT", collector.Address), ("OTEL_EXPORTER_OTLP_PROTOCOL", "http/protobuf"),
            ("OTEL_METRICS_EXPORTER", "none")))
        {
            // It only has to run.
        }

        Assert.Empty(collector.At("/v1/metrics"));
        Assert.NotEmpty(collector.At("/v1/traces"));
    }

    [Fact]
    public async Task The_meter_ActorOrchestrator_has_every_instrument_of_the_reference()
    {
        await using EmbeddedNode node = await EmbeddedNode.StartAsync();
        var names = new HashSet<string>(StringComparer.Ordinal);
        using var listener = new MeterListener
        {
            InstrumentPublished = (instrument, _) => names.Add($"{instrument.Meter.Name} {instrument.Name}"),
        };

        listener.Start();

        string[] documented = [.. Row.Matches(Reference()).Select(row => row.Groups["name"].Value)];
        Assert.NotEmpty(documented);
        Assert.Empty(documented.Select(name => $"ActorOrchestrator {name}").Except(names, StringComparer.Ordinal));
    }

    /// <summary>The orchestrator's section of the page; this member runs no migration, feed or Akka.Cluster.</summary>
    private static string Reference() => Checkout.Read("docs/reference/metrics.md").Split("\n## ")
        .Single(section => section.StartsWith("The orchestrator\n", StringComparison.Ordinal));

    private static string NameOf(ByteString span) => OtlpReceiver.Fields(span, 5).Single().ToStringUtf8();

    private static string? CommandOf(ByteString span) => NameOf(span) is "command"
        ? OtlpReceiver.Attributes(OtlpReceiver.Fields(span, 9))["command"]
        : null;

    [GeneratedRegex(
        "^actororchestrator_list_duration_seconds_bucket.*tree=\"job-placer\",le=\"(?<bound>[^\"]+)\"",
        RegexOptions.ExplicitCapture)]
    private static partial Regex Bound { get; }

    [GeneratedRegex(
        @"^\| `(?<name>actororchestrator\.[a-z.]+)` \|", RegexOptions.Multiline | RegexOptions.ExplicitCapture)]
    private static partial Regex Row { get; }
}
