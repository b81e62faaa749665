using ActorOrchestrator.ChangeCapture.Planning;

namespace ActorOrchestrator.ChangeCapture.Tests.Planning;

/// <summary>Goal: rounds shrink for a slow link, but not for slow requests. Method: a model of a broker's answer times,
/// in which a fast round of one message follows each full one.</summary>
public sealed class FixedCostTests
{
    private const int Most = 4_096;

    private readonly Pace _pace = new(4, 64, Most, TimeSpan.FromSeconds(5), new FixedCost());

    [Theory]
    [InlineData(0.96)]
    [InlineData(1.2)]
    [InlineData(2.4)]
    public void Rounds_grow_if_their_time_does_not_depend_on_their_size(double seconds)
    {
        Play(amount => seconds * Math.Min(1, amount / 12.0));

        Assert.Equal(Most, _pace.Amount);
    }

    [Fact]
    public void Rounds_shrink_to_a_second_when_the_link_becomes_the_limit()
    {
        Play(amount => 1.2 * Math.Min(1, amount / 12.0));
        Play(amount => amount / 200.0);

        Assert.InRange(_pace.Amount, 150, 200);
    }

    [Theory]
    [InlineData(1.6)]
    [InlineData(2.0)]
    [InlineData(2.4)]
    public void Sparse_rounds_grow_until_their_requests_fill(double secondsForAllPartitions)
    {
        const double Partitions = 300;

        Play(amount => secondsForAllPartitions * (1 - Math.Exp(-amount / Partitions)), sparseBelow: 2_400);

        Assert.Equal(Most, _pace.Amount);
    }

    [Fact]
    public void On_a_slow_link_rounds_take_half_the_deadline_only_while_they_are_sparse()
    {
        Play(amount => amount / 200.0, sparseBelow: Most);
        Assert.InRange(_pace.Amount, 450, 500);

        Play(amount => amount / 200.0);
        Assert.InRange(_pace.Amount, 150, 200);
    }

    private void Play(Func<long, double> seconds, int sparseBelow = 0)
    {
        for (int round = 0; round < 30; round++)
        {
            _pace.Answered(1, TimeSpan.FromSeconds(seconds(1)));
            AnswerKind kind = _pace.Amount < sparseBelow ? AnswerKind.Sparse : AnswerKind.Plain;
            _pace.Answered(_pace.Amount, TimeSpan.FromSeconds(seconds(_pace.Amount)), kind);
        }
    }
}
