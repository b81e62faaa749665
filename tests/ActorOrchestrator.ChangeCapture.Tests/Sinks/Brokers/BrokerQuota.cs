namespace ActorOrchestrator.ChangeCapture.Tests.Sinks.Brokers;

/// <summary>Kafka's producer_byte_rate: eleven samples of a second, counted as at least ten seconds. Thread-safe.
/// </summary>
internal sealed class BrokerQuota(long bytesPerSecond, TimeProvider time)
{
    private readonly List<(double Start, long Bytes)> _samples = [];

    /// <returns>The throttle time after a request of this size.</returns>
    public TimeSpan Record(int bytes)
    {
        lock (_samples)
        {
            double now = time.GetElapsedTime(0).TotalSeconds;
            _samples.RemoveAll(sample => now - sample.Start >= 11);
            if (_samples is [] || now - _samples[^1].Start >= 1)
            {
                _samples.Add((now, 0));
            }

            _samples[^1] = (_samples[^1].Start, _samples[^1].Bytes + bytes);
            double needed = _samples.Sum(sample => sample.Bytes) / (double)bytesPerSecond;
            return TimeSpan.FromSeconds(Math.Max(0, needed - Math.Max(10, now - _samples[0].Start)));
        }
    }
}
