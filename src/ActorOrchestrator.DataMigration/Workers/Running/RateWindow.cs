namespace ActorOrchestrator.DataMigration.Workers.Running;

/// <summary>How fast a count grows, over the last seconds.</summary>
internal sealed class RateWindow
{
    private readonly List<(TimeSpan At, long Count)> _samples = [];

    /// <summary>Rounded to a tenth; 0 until two samples are a report's interval apart.</summary>
    public double PerSecond { get; private set; }

    /// <returns>Whether the rate was computed again.</returns>
    public bool Add(TimeSpan now, long count)
    {
        if (_samples is [.., var last] && now - last.At < Limits.ReportInterval)
        {
            return false;
        }

        _samples.Add((now, count));
        while (_samples.Count > 2 && now - _samples[0].At > Limits.RateWindow)
        {
            _samples.RemoveAt(0);
        }

        (TimeSpan at, long before) = _samples[0];
        PerSecond = count > before ? Math.Round((count - before) / (now - at).TotalSeconds, 1) : 0;
        return true;
    }

    public void Clear()
    {
        _samples.Clear();
        PerSecond = 0;
    }
}
