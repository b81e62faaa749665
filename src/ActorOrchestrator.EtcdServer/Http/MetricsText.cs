using System.Globalization;
using System.Text;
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
            Begin(text, metric.Name, metric.Type, metric.Help);
            foreach (Series series in metric.Read(metrics))
            {
                if (series.Durations is { } durations)
                {
                    WriteDurations(text, metric.Name, series.Labels, durations);
                }
                else
                {
                    Line(text, metric.Name, series.Labels, series.Value);
                }
            }
        }

        WriteVersion(text, "etcd_server_version", "server_version", version);
        WriteVersion(text, "etcd_cluster_version", "cluster_version", Version.Parse(version).ToString(2));
        ProcessFigures.Write(text);
        return text.ToString();
    }

    /// <summary>Writes what stands above the lines of a metric.</summary>
    public static void Begin(StringBuilder text, string name, string type, string help) => text.Append(
        CultureInfo.InvariantCulture, $"# HELP {name} {help}\n# TYPE {name} {type}\n");

    /// <summary>Writes a line.</summary>
    /// <param name="text">Is added to.</param>
    /// <param name="name">The metric.</param>
    /// <param name="labels">Without braces, or empty.</param>
    /// <param name="value">The figure.</param>
    public static void Line(StringBuilder text, string name, string labels, double value) =>
        text.Append(name).Append(labels is "" ? "" : $"{{{labels}}}").Append(' ').Append(Number(value)).Append('\n');

    private static string Number(double value) =>
        double.IsPositiveInfinity(value) ? "+Inf" : value.ToString(CultureInfo.InvariantCulture);

    private static void WriteVersion(StringBuilder text, string name, string label, string version)
    {
        Begin(text, name, "gauge", $"Always 1; the label {label} has the version.");
        Line(text, name, $"{label}=\"{version}\"", 1);
    }

    private static void WriteDurations(StringBuilder text, string name, string labels, Durations durations)
    {
        long count = 0;
        for (var bucket = 0; bucket <= durations.Buckets; bucket++)
        {
            count += durations.CountOf(bucket);
            double end = bucket == durations.Buckets ? double.PositiveInfinity : durations.EndOf(bucket).TotalSeconds;
            Line(text, $"{name}_bucket", $"{labels}{(labels is "" ? "" : ",")}le=\"{Number(end)}\"", count);
        }

        Line(text, $"{name}_sum", labels, durations.Sum.TotalSeconds);
        Line(text, $"{name}_count", labels, count);
    }
}
