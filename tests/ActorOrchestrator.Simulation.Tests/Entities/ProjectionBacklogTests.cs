using ActorOrchestrator.Entities.Projections;

namespace ActorOrchestrator.Simulation.Tests.Entities;

/// <summary>
/// Goal: many failed states neither grow without a bound nor delay the retry of a healthy one.
/// Method: the pure backlog, whose batches fail as the test says.
/// </summary>
public sealed class ProjectionBacklogTests
{
    private static readonly InvalidDataException Fault = new("refused");
    private static readonly ProjectionOutcome Failed = new(ImmutableDictionary<string, Exception>.Empty, Fault);

    private readonly ProjectionBacklog _backlog = new(failed: []);

    [Fact]
    public void New_states_wait_when_ten_thousand_have_failed()
    {
        AddUnreadable(20_000);

        Assert.InRange(_backlog.Failed.Count, 10_000, 10_000 + ProjectionBacklog.MaxBatch);
        Assert.True(_backlog.HasNew);
    }

    [Fact]
    public void A_state_that_has_failed_once_is_retried_before_those_that_keep_failing()
    {
        AddUnreadable(20);
        TimeSpan now = TimeSpan.Zero;
        for (int retry = 0; retry < 100; retry++)
        {
            now += TimeSpan.FromSeconds(15);
            _backlog.Settle(_backlog.TakeRetry(now)!, Failed, now);
        }

        _backlog.Add(["deadlocked"]);
        _backlog.Settle(_backlog.TakeBatch(now)!, Failed, now);

        Assert.Equal(["deadlocked"], _backlog.TakeRetry(now + TimeSpan.FromSeconds(15))!.Ids);
    }

    private void AddUnreadable(int count)
    {
        _backlog.Add(Enumerable.Range(0, count).Select(number => $"e{number}"));
        while (_backlog.TakeBatch(TimeSpan.Zero) is { } batch)
        {
            var unreadable = batch.Ids.ToDictionary(id => id, Exception (_) => Fault, StringComparer.Ordinal);
            _backlog.Settle(batch, new ProjectionOutcome(unreadable, Fault: null), TimeSpan.Zero);
        }
    }
}
