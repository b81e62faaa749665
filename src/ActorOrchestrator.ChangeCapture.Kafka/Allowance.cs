namespace ActorOrchestrator.ChangeCapture.Kafka;

/// <summary>How much librdkafka may hold at a time: a fifth of what the brokers have confirmed in the last ten
/// seconds. Pure.</summary>
/// <remarks>At their recent rate, the brokers answer all of it within two seconds, long before it expires. That also
/// holds for a quota that has not applied yet, because Kafka measures a client over about ten seconds.</remarks>
/// <param name="expiry">Of a message. Below five seconds, the share is smaller.</param>
internal sealed class Allowance(TimeSpan expiry)
{
    /// <summary>Enough to keep many brokers busy. More would only close record batches before their turn.</summary>
    public const int MostRequests = 64;

    private const int LeastBytes = 64 << 10;
    private const int LeastRequests = 4;
    private const int MostCaution = 4;

    private static readonly TimeSpan Memory = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan NoticeableThrottle = TimeSpan.FromMilliseconds(100);

    private readonly double _share = Math.Min(0.2, 0.4 * (expiry / Memory));
    private double _bytes;
    private double _requests;
    private TimeSpan _countedAt;
    private TimeSpan _throttle;

    // How often the two least amounts are halved, since even they have expired.
    private int _caution;

    /// <summary>An answer that takes longer is close to the expiry.</summary>
    public TimeSpan Slow => expiry * 0.6;

    public long Bytes => Math.Max(LeastBytes >> _caution, (long)(_bytes * _share));

    /// <summary>The pause after a large request would also stop the brokers that have quota left.</summary>
    public long RequestBytes => _throttle < NoticeableThrottle ? Bytes : Math.Max(LeastBytes >> _caution, Bytes / 16);

    public int Requests => (int)Math.Clamp(_requests * _share, Math.Max(1, LeastRequests >> _caution), MostRequests);

    /// <summary>Whether another request would be read in time under a quota. After a burst, waiting does not reduce a
    /// client's excess until the burst is ten seconds old. So each request in flight causes a pause for all the excess:
    /// the known throttle time, and the bytes up to that request.</summary>
    /// <param name="requests">In flight.</param>
    /// <param name="cumulativeBytes">The sum, over these requests, of the bytes up to and including each.</param>
    public bool AdmitsBehind(int requests, long cumulativeBytes) =>
        (requests * _throttle) + (_share * Memory * cumulativeBytes / Bytes) <= expiry * 0.7;

    public void AdvanceTo(TimeSpan now)
    {
        double factor = Math.Exp(-((now - _countedAt) / Memory));
        Scale(factor);
        (_countedAt, _throttle) = (now, _throttle * factor);
    }

    public void Throttled(TimeSpan time) => _throttle = time > _throttle ? time : _throttle;

    /// <param name="bytes">Of one record batch.</param>
    /// <param name="time">Since librdkafka got it.</param>
    public void Confirmed(long bytes, TimeSpan time)
    {
        (_bytes, _requests) = (_bytes + bytes, _requests + 1);
        if (time > Slow)
        {
            // A broker that is much slower than the others ends up with the whole allowance.
            Scale(0.5);
        }
        else if (time < Slow / 4)
        {
            _caution = Math.Max(0, _caution - 1);
        }
    }

    public void TimedOut()
    {
        Scale(0);
        _caution = Math.Min(MostCaution, _caution + 2);
    }

    private void Scale(double factor) => (_bytes, _requests) = (_bytes * factor, _requests * factor);
}
