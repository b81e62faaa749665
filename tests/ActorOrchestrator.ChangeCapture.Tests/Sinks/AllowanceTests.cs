using ActorOrchestrator.ChangeCapture.Kafka;

namespace ActorOrchestrator.ChangeCapture.Tests.Sinks;

/// <summary>Goal: what is in flight is answered well before it expires, and requests still grow. Method: brokers that
/// take a time for each request and one for each byte.</summary>
[Trait(Tier.Name, Tier.Unit)]
public sealed class AllowanceTests
{
    private const long FullBatch = 1_000_000;

    private static readonly TimeSpan Expiry = TimeSpan.FromSeconds(5);

    private readonly Allowance _allowance = new(Expiry);
    private TimeSpan _now;

    [Theory]
    [InlineData(0.01, 1e9, FullBatch)]
    [InlineData(1.5, 1e9, FullBatch)]
    [InlineData(0.01, 250_000, 400_000)]
    [InlineData(0.01, 20_000, 64 << 10)]
    public void Requests_grow_as_far_as_the_link_allows(double perRequest, double bytesPerSecond, long least)
    {
        for (int request = 0; request < 300; request++)
        {
            long bytes = Math.Min(FullBatch, _allowance.Bytes);
            var time = TimeSpan.FromSeconds(perRequest + (bytes / bytesPerSecond));
            Assert.True(time < Expiry * 0.8);
            Answer(bytes, time);
        }

        Assert.InRange(_allowance.Bytes, least, long.MaxValue);
    }

    [Fact]
    public void A_burst_within_a_quota_leaves_in_flight_only_what_that_quota_carries_in_time()
    {
        const long Quota = 250_000;
        for (long sent = 0; sent < 10 * Quota; sent += 10_000)
        {
            Answer(10_000, TimeSpan.Zero);
        }

        Assert.Equal((2 * Quota, 2 * Quota), (_allowance.Bytes, _allowance.RequestBytes));

        _allowance.Throttled(TimeSpan.FromSeconds(2));
        Assert.Equal(64 << 10, _allowance.RequestBytes);
        Assert.Equal((true, false), (_allowance.AdmitsBehind(1, 1_000), _allowance.AdmitsBehind(2, 1_000)));
    }

    [Theory]
    [InlineData(0.01, Allowance.MostRequests)]
    [InlineData(0.2, 10)]
    [InlineData(2, 4)]
    public void A_slow_broker_gets_fewer_requests_at_a_time(double perRequest, int requests)
    {
        for (int request = 0; request < 2_000; request++)
        {
            Answer(100, TimeSpan.FromSeconds(perRequest));
        }

        Assert.Equal(requests, _allowance.Requests);
    }

    [Fact]
    public void Slow_answers_shrink_only_large_requests_and_an_expiry_shrinks_all()
    {
        Answer(100 * FullBatch, TimeSpan.Zero);
        for (int request = 0; request < 20; request++)
        {
            _allowance.Confirmed(100, Expiry * 0.7);
        }

        Assert.Equal(64 << 10, _allowance.Bytes);

        _allowance.TimedOut();
        _allowance.TimedOut();
        Assert.Equal((4 << 10, 1), (_allowance.Bytes, _allowance.Requests));

        Array.ForEach(new int[4], _ => Answer(100, TimeSpan.Zero));
        Assert.Equal((64 << 10, 4), (_allowance.Bytes, _allowance.Requests));
    }

    private void Answer(long bytes, TimeSpan time)
    {
        _allowance.AdvanceTo(_now += time);
        _allowance.Confirmed(bytes, time);
    }
}
