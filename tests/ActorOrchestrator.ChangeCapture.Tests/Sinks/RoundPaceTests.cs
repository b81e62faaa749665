using ActorOrchestrator.ChangeCapture.Kafka;

namespace ActorOrchestrator.ChangeCapture.Tests.Sinks;

/// <summary>Goal: on a slow link, rounds stay far from the expiry. Method: answer times of a link with 200 kB/s.
/// </summary>
public sealed class RoundPaceTests
{
    private const double BytesPerSecond = 200_000;

    private readonly RoundPace _pace = new(TimeSpan.FromSeconds(5));

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Rounds_overlap_again_only_after_several_fast_ones(bool hasTimedOut)
    {
        if (hasTimedOut)
        {
            _pace.TimedOut(200_000);
        }
        else
        {
            Send(new Round(), 200_000);
        }

        for (int round = 0; round < 8; round++)
        {
            Assert.False(_pace.IsFast);
            Send(new Round(), 1_000);
        }

        Assert.True(_pace.IsFast);
    }

    [Fact]
    public void Two_rounds_that_end_together_are_no_sign_of_a_fixed_cost()
    {
        Send(new Round(), 50_000);

        _pace.Answered(new Round(), 100_000, TimeSpan.FromSeconds(1.5), hadFollower: true);
        _pace.Answered(new Round { Overlaps = true }, 200_000, TimeSpan.FromSeconds(1.5), hadFollower: false);
        Send(new Round(), 200_000);

        Assert.Equal(200_000, _pace.Bytes);
    }

    [Fact]
    public void Long_rounds_that_gain_nothing_are_tried_again_only_rarely()
    {
        var sparse = new Round();
        for (int partition = 0; partition < 50; partition++)
        {
            sparse.Add(new Parcel(new("t", null, [], []), KafkaRig.Row(1, "")) { Queue = new("t", partition) });
        }

        int longRounds = 0;
        for (int round = 0; round < 250; round++)
        {
            longRounds += _pace.Bytes > 2 * BytesPerSecond ? 1 : 0;
            Send(sparse, _pace.Bytes);
        }

        Assert.InRange(longRounds, 3, 9);
    }

    private void Send(Round round, long bytes) =>
        _pace.Answered(round, bytes, TimeSpan.FromSeconds(bytes / BytesPerSecond), hadFollower: false);
}
