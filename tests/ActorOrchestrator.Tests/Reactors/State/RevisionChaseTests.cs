using ActorOrchestrator.Reactors.State;

namespace ActorOrchestrator.Tests.Reactors.State;

/// <summary>
/// Goal: a missing revision is pursued with the cheapest remedy first.
/// Method: the chase alone, with times as values.
/// </summary>
public sealed class RevisionChaseTests
{
    private readonly RevisionChase _chase = new();

    [Fact]
    public void Noting_the_same_gap_again_does_not_restart_the_chase()
    {
        Assert.True(_chase.Note(isMissing: true, TimeSpan.Zero));

        Assert.False(_chase.Note(isMissing: true, Limits.ProbeAfter));
        Assert.Equal(ChaseStep.Reconnect, _chase.Next(Limits.ReconnectAfter)?.Step);
    }

    [Fact]
    public void Each_pause_lasts_until_the_next_remedy()
    {
        _chase.Note(isMissing: true, TimeSpan.Zero);

        Assert.Equal((ChaseStep.Probe, TimeSpan.FromSeconds(8)), _chase.Next(TimeSpan.FromSeconds(2)));
        Assert.Equal((ChaseStep.Reconnect, TimeSpan.FromSeconds(19)), _chase.Next(TimeSpan.FromSeconds(11)));
        Assert.Equal((ChaseStep.Resync, Limits.ResyncAfter), _chase.Next(Limits.ResyncAfter));
    }

    [Fact]
    public void The_chase_ends_when_the_revision_arrives()
    {
        _chase.Note(isMissing: true, TimeSpan.Zero);

        _chase.Note(isMissing: false, Limits.ProbeAfter);

        Assert.Null(_chase.Next(Limits.ResyncAfter));
    }
}
