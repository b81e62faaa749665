using System.Globalization;
using System.Text;
using ActorOrchestrator.EtcdServer.Grpc;
using ActorOrchestrator.EtcdServer.Metrics;

namespace ActorOrchestrator.EtcdServer.Http;

/// <summary>Writes the figures as Prometheus reads them.</summary>
internal static class MetricsText
{
    /// <summary>Writes all figures.</summary>
    /// <param name="metrics">The figures.</param>
    /// <param name="version">The server's.</param>
    public static string Write(ServerMetrics metrics, string version)
    {
        var text = new StringBuilder();
        foreach (MetricName metric in MetricName.All)
        {
            if (metric.Read is { } read)
            {
                Begin(text, metric.Name, metric.Type, metric.Help);
                Line(text, metric.Name, "", read(metrics).Value);
            }
            else
            {
                Begin(text, metric.Name, "histogram", metric.Help);
                WriteDurations(text, metric.Name, metric.Durations!(metrics));
            }
        }

        WriteVersion(text, "etcd_server_version", "server_version", version);
        WriteVersion(text, "etcd_cluster_version", "cluster_version", Version.Parse(version).ToString(2));
        WriteCalls(text, metrics.Grpc);
        ProcessFigures.Write(text);
        return text.ToString();
    }

    /// <summary>Writes what stands above the lines of a metric.</summary>
    public static void Begin(StringBuilder text, string name, string type, string help) => text.Append(
        CultureInfo.InvariantCulture, $"# HELP {name} {help}\n# TYPE {name} {type}\n");

    /// <summary>Writes a line.</summary>
    /// <param name="text">Is added to.</param>
    /// <param name="name">The metric.</param>
    /// <param name="labels">With their braces, or empty.</param>
    /// <param name="value">The figure.</param>
    public static void Line(StringBuilder text, string name, string labels, double value) => text.Append(
        CultureInfo.InvariantCulture, $"{name}{labels} {value}\n");

    private static void WriteVersion(StringBuilder text, string name, string label, string version)
    {
        Begin(text, name, "gauge", $"Always 1; the label {label} has the version.");
        Line(text, name, $$"""{{{label}}="{{version}}"}""", 1);
    }

    private static void WriteDurations(StringBuilder text, string name, Durations durations)
    {
        long count = 0;
        for (var bucket = 0; bucket <= durations.Buckets; bucket++)
        {
            count += durations.CountOf(bucket);
            string end = bucket == durations.Buckets
                ? "+Inf"
                : durations.EndOf(bucket).TotalSeconds.ToString(CultureInfo.InvariantCulture);
            Line(text, $"{name}_bucket", $$"""{le="{{end}}"}""", count);
        }

        Line(text, $"{name}_sum", "", durations.Sum.TotalSeconds);
        Line(text, $"{name}_count", "", count);
    }

    private static void WriteCalls(StringBuilder text, GrpcFigures calls)
    {
        const string Started = "grpc_server_started_total", Handled = "grpc_server_handled_total";
        Begin(text, Started, "counter", "Calls that began, by method.");
        foreach (ServedMethod served in ServedMethods.All)
        {
            Line(text, Started, $$"""{{{LabelsOf(served)}}}""", calls.StartedOf(served));
        }

        Begin(text, Handled, "counter", "Calls that ended, by method and status.");
        foreach (ServedMethod served in ServedMethods.All)
        {
            foreach (GrpcStatusCode status in Enum.GetValues<GrpcStatusCode>())
            {
                // A line for each status that never was would make most of the page.
                if (calls.HandledOf(served, status) is var count && (count > 0 || status is GrpcStatusCode.OK))
                {
                    Line(text, Handled, $$"""{grpc_code="{{NameOf(status)}}",{{LabelsOf(served)}}}""", count);
                }
            }
        }
    }

    private static string LabelsOf(ServedMethod served)
    {
        string type = (served.Method.RequestStreams, served.Method.ResponseStreams) switch
        {
            (true, true) => "bidi_stream",
            (true, false) => "client_stream",
            (false, true) => "server_stream",
            _ => "unary",
        };
        EtcdMethod method = served.Method;
        return $"grpc_method=\"{method.Name}\",grpc_service=\"{method.Service}\",grpc_type=\"{type}\"";
    }

    // Go's spelling, by which boards and alerts ask.
    private static string NameOf(GrpcStatusCode status) =>
        status is GrpcStatusCode.Cancelled ? "Canceled" : status.ToString();
}
