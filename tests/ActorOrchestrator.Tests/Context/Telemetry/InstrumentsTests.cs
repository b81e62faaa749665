using System.Collections.Concurrent;
using System.Diagnostics.Metrics;
using ActorOrchestrator.Context.Telemetry;

namespace ActorOrchestrator.Tests.Context.Telemetry;

/// <summary>
/// Goal: what happens is counted and measured under the names, units and attributes that the reference tells.
/// Method: a listener on one process in virtual time; the table of the document is read as text.
/// </summary>
public sealed class InstrumentsTests : IDisposable
{
    private readonly MeterListener _listener = new();
    private readonly ConcurrentDictionary<string, double> _sums = new(StringComparer.Ordinal);

    public void Dispose() => _listener.Dispose();

    [Fact]
    public void A_commit_is_measured_from_its_tick_to_its_return()
    {
        Listen(nameof(A_commit_is_measured_from_its_tick_to_its_return));
        var bank = new SimulatedBank(nameof(A_commit_is_measured_from_its_tick_to_its_return));

        bank.Tell(new OrchestratorProtocol.SendInput("hello"));
        bank.Advance(seconds: 1);
        bank.Tell(new OrchestratorProtocol.SendInput("throw"));
        bank.Advance(seconds: 0.5);
        _listener.RecordObservableInstruments();

        Assert.Equal(2, _sums["ticks outcome=committed"]);
        Assert.Equal(1, _sums["ticks outcome=faulted"]);
        Assert.True(_sums["ticks outcome=nothing"] > 10);
        Assert.Equal(2, _sums["patches outcome=committed"]);
        Assert.Equal(2, _sums["group.attempts"]);
        Assert.Equal(1, _sums["campaigns outcome=won"]);
        Assert.Equal(4, _sums["watch.events kind=put"]); // Each time the key, and the marker of the transaction.
        Assert.Equal(1, _sums["list.keys"]);
        Assert.Equal(1, _sums["owner"]);
        string[] nothing = ["groups.pending", "revision.lag", "quarantine kind=key", "quarantine kind=group"];
        Assert.All(nothing, name => Assert.Equal(0, _sums[name]));
        Assert.InRange(_sums["session.remaining"], 2, 8);
        Assert.InRange(_sums["barrier.wait.duration"], 0, 1);
        Assert.InRange(_sums["txn.duration outcome=committed"], 0, 1);
        Assert.True(_sums["txn.size"] > 50);
        Assert.True(_sums.ContainsKey("list.duration"));
    }

    [Fact]
    public void The_reference_has_every_instrument_with_kind_and_unit()
    {
        string[] rows = [.. File.ReadLines(Checkout.PathOf("docs/reference/metrics.md"))
            .SkipWhile(line => line is not "## The orchestrator")
            .Skip(1)
            .TakeWhile(line => line is "## Jobs" or "## Alerts" || !line.StartsWith("## ", StringComparison.Ordinal))
            .Where(line => line.StartsWith("| `", StringComparison.Ordinal))
            .Select(line => string.Join('|', line.Split('|')[1..3]).Trim())];
        List<string> made = [];
        _listener.InstrumentPublished = (instrument, _) =>
        {
            if (IsOf(instrument, nameof(The_reference_has_every_instrument_with_kind_and_unit)))
            {
                made.Add($"`{instrument.Name}` | {KindOf(instrument)}, {instrument.Unit}");
            }
        };
        _listener.Start();

        using var instruments = new Instruments(nameof(The_reference_has_every_instrument_with_kind_and_unit));

        Assert.Equal(made.Order(StringComparer.Ordinal), rows.Order(StringComparer.Ordinal));
    }

    private static bool IsOf(Instrument instrument, string orchestrator) =>
        instrument.Meter.Name is Instruments.Name
        && instrument.Meter.Tags?.FirstOrDefault(tag => tag.Key is "orchestrator").Value is string name
        && name.Equals(orchestrator, StringComparison.Ordinal);

    private static string KindOf(Instrument instrument) => instrument.GetType().Name.Split('`')[0] switch
    {
        "Histogram" => "histogram",
        "Counter" => "counter",
        "ObservableGauge" => "gauge",
        "ObservableUpDownCounter" or "UpDownCounter" => "up and down",
        var other => other,
    };

    private void Listen(string orchestrator)
    {
        _listener.InstrumentPublished = (instrument, listener) =>
        {
            if (IsOf(instrument, orchestrator))
            {
                listener.EnableMeasurementEvents(instrument);
            }
        };
        _listener.SetMeasurementEventCallback<long>((instrument, value, tags, _) => Add(instrument, value, tags));
        _listener.SetMeasurementEventCallback<int>((instrument, value, tags, _) => Add(instrument, value, tags));
        _listener.SetMeasurementEventCallback<double>((instrument, value, tags, _) => Add(instrument, value, tags));
        _listener.Start();
    }

    private void Add(Instrument instrument, double value, ReadOnlySpan<KeyValuePair<string, object?>> tags)
    {
        string name = instrument.Name["actororchestrator.".Length..];
        foreach ((string key, object? what) in tags)
        {
            name += key is "tree" ? "" : $" {key}={what}";
        }

        _sums.AddOrUpdate(name, value, (_, sum) => sum + value);
    }
}
