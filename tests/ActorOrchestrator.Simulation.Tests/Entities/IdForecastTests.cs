using ActorOrchestrator.Entities;
using ActorOrchestrator.Entities.Ids;
using ActorOrchestrator.Monitoring;
using Google.Protobuf;

namespace ActorOrchestrator.Simulation.Tests.Entities;

/// <summary>
/// Goal: the forecast of ids is near what follows, and alerts only about hosts that share their ids.
/// Method: the pure types, with calls every ten minutes.
/// </summary>
public sealed class IdForecastTests
{
    private const int StepsPerHour = 6;

    private static readonly IdRetention Retention = new(IdRetention.DefaultReplyWindow, OutlastsReply: true);

    private readonly IdLog _ids = new(new IdKeys("/", "kind", partition: 0));
    private readonly IdForecast _forecast;
    private DateTimeOffset _now = DateTimeOffset.UnixEpoch.AddYears(50);
    private int _calls;

    public IdForecastTests() => _forecast = new IdForecast(_ids, added: default);

    [Theory]
    [InlineData(1)]
    [InlineData(21)]
    [InlineData(30)]
    public void A_steady_load_is_forecast_within_a_tenth_also_while_ids_expire(int hours)
    {
        IdOutlook early = Run(hours * StepsPerHour, calls: 20);
        IdOutlook late = Run(6 * StepsPerHour, calls: 20);

        Assert.InRange(early.Later.Memory, late.Now.Memory * 0.9, late.Now.Memory * 1.1);
    }

    [Fact]
    public void A_burst_is_not_taken_for_a_rate_even_if_it_spans_two_intervals()
    {
        Run(steps: 3, calls: 0);

        Assert.Equal(default, Run(steps: 2, calls: 100).Added);
    }

    [Fact]
    public void The_room_of_another_service_does_not_hide_an_alert()
    {
        PartitionIds[] partitions =
            [Of("a", "a1", 40), Of("a", "a2", 40), Of("b", "a2", 30), Of("c", "c1", 1), Of("c", "c2", 1)];

        Assert.Equal("a", Assert.Single(IdAlerts.OfMemory(partitions, isAlive: _ => true)).Subject);

        static PartitionIds Of(string kind, string host, long bytes) => new(
            kind, new IdReport(new IdOutlook(new(0, bytes), default, new(0, bytes)), host, HostLimit: 100));
    }

    private IdOutlook Run(int steps, int calls)
    {
        IdOutlook? outlook = null;
        for (int step = 0; step < steps; step++)
        {
            HandledId[] handled = [.. Enumerable.Range(0, calls).Select(_ => NextId())];
            _ids.Append(Retention.GenerationAt(_now, _now), handled).OnCommitted();
            _now += TimeSpan.FromMinutes(10);
            while (_ids.HasExpired(_now))
            {
                _ids.Expire(_now).OnCommitted();
            }

            outlook = _forecast.MeasureIfDue(_now);
        }

        return outlook!;
    }

    private HandledId NextId() => new(IdHash.OfId("a", $"{_calls++}"), Tag: 0, ByteString.Empty, OutlastsReply: true);
}
