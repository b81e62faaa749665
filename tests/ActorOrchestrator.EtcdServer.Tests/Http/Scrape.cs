using System.Collections.Immutable;
using System.Globalization;

namespace ActorOrchestrator.EtcdServer.Tests.Http;

/// <summary>What <c>/metrics</c> showed at one time.</summary>
internal sealed class Scrape(string page)
{
    /// <summary>The names of its metrics.</summary>
    public ImmutableArray<string> Names { get; } =
    [
        .. page.Split('\n').Where(line => line.StartsWith("# TYPE ", StringComparison.Ordinal))
            .Select(line => line.Split(' ')[2]),
    ];

    private ImmutableArray<(string Name, string[] Labels, double Value)> Series { get; } =
    [
        .. from line in page.Split('\n', StringSplitOptions.RemoveEmptyEntries)
           where line[0] is not '#'
           let parts = line.Split(['{', ',', '}', ' '], StringSplitOptions.RemoveEmptyEntries)
           select (parts[0], parts[1..^1], double.Parse(
               parts[^1].Replace("+Inf", "Infinity", StringComparison.Ordinal), CultureInfo.InvariantCulture)),
    ];

    /// <summary>The values of a metric's series that have all of some labels: <c>le=</c>, or <c>To="1"</c>.</summary>
    public double[] Of(string name, params string[] labels) =>
    [
        .. from series in Series
           where series.Name.Equals(name, StringComparison.Ordinal) && labels.All(
               wanted => series.Labels.Any(label => label.StartsWith(wanted, StringComparison.Ordinal)))
           select series.Value,
    ];

    /// <summary>Whether a series of a metric is above 0; of a histogram, its count.</summary>
    public bool HasMoved(string name) => Of(name).Concat(Of($"{name}_count")).Any(value => value > 0);
}
