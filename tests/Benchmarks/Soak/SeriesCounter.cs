using System.Collections.Concurrent;
using System.Diagnostics.Metrics;

namespace Benchmarks.Soak;

/// <summary>Counts the distinct metric series of this process, as an exporter would accumulate them.</summary>
internal sealed class SeriesCounter : IDisposable
{
    private readonly MeterListener _listener = new();
    private readonly ConcurrentDictionary<string, bool> _series = new(StringComparer.Ordinal);

    public void Start()
    {
        _listener.InstrumentPublished = (instrument, listener) =>
        {
            if (instrument.Meter.Name.StartsWith("ActorOrchestrator", StringComparison.Ordinal))
            {
                listener.EnableMeasurementEvents(instrument);
            }
        };
        _listener.SetMeasurementEventCallback<int>(Note);
        _listener.SetMeasurementEventCallback<long>(Note);
        _listener.SetMeasurementEventCallback<double>(Note);
        _listener.Start();
    }

    public int Count()
    {
        _listener.RecordObservableInstruments();
        return _series.Count;
    }

    public void Dispose() => _listener.Dispose();

    private void Note<T>(Instrument instrument, T value, ReadOnlySpan<KeyValuePair<string, object?>> tags, object? _) =>
        _series.TryAdd($"{instrument.Name} {string.Join(',', tags.ToArray())}", true);
}
