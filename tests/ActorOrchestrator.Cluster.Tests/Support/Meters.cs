using System.Collections.Concurrent;
using System.Diagnostics.Metrics;

namespace ActorOrchestrator.Cluster.Tests.Support;

/// <summary>Adds up what the instruments of one node measure, from now on.</summary>
internal sealed class Meters : IDisposable
{
    private readonly MeterListener _listener = new();
    private readonly ConcurrentDictionary<string, long> _sums = [];

    public Meters(Node node)
    {
        Meter meter = EtcdExtension.Get(node.System).Shared.Instruments.Splits.Meter;
        _listener.InstrumentPublished = (instrument, listener) =>
        {
            if (instrument.Meter == meter)
            {
                listener.EnableMeasurementEvents(instrument);
            }
        };
        _listener.SetMeasurementEventCallback<long>((instrument, value, tags, _) => Add(instrument, tags, value));
        _listener.SetMeasurementEventCallback<double>((instrument, _, tags, _) => Add(instrument, tags, 1));
        _listener.Start();
    }

    /// <param name="name">What follows <c>actororchestrator.cluster.</c>, and after a blank the outcome.</param>
    public long this[string name] => _sums.GetValueOrDefault($"actororchestrator.cluster.{name}");

    public void Dispose() => _listener.Dispose();

    private void Add(Instrument instrument, ReadOnlySpan<KeyValuePair<string, object?>> tags, long value) =>
        _sums.AddOrUpdate(
            tags is [var outcome] ? $"{instrument.Name} {outcome.Value}" : instrument.Name,
            value, (_, sum) => sum + value);
}
