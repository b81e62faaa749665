using ActorOrchestrator.Reactors.Reactor;

namespace ActorOrchestrator.Tests.Reactors.Reactor;

/// <summary>
/// Goal: a tree ticks if and only if nothing is in the way, and the first reason is told (section 6, L4).
/// Method: each reason as a change of the facts, in the order of the specification; then every set of them.
/// </summary>
public sealed class TickGateTests
{
    private static readonly TickFacts Free = new()
    {
        Now = TimeSpan.FromSeconds(10),
        IsLoaded = true,
        Reasons = TickReasons.Changes,
        DueAt = TimeSpan.FromSeconds(12),
        RateAt = TimeSpan.FromSeconds(10),
        Barrier = 7,
        Revision = 7,
        FaultUntil = TimeSpan.FromSeconds(10),
    };

    private static readonly (WaitReason Reason, Func<TickFacts, TickFacts> Apply)[] InOrder =
    [
        (WaitReason.Fenced, facts => facts with { IsFenced = true }),
        (WaitReason.Finished, facts => facts with { IsFinished = true }),
        (WaitReason.Loading, facts => facts with { IsLoaded = false }),
        (WaitReason.Resyncing, facts => facts with { IsResyncing = true }),
        (WaitReason.TickRunning, facts => facts with { IsTicking = true }),
        (WaitReason.PendingGroups, facts => facts with { Pending = 1 }),
        (WaitReason.Barrier, facts => facts with { Barrier = 8 }),
        (WaitReason.Paused, facts => facts with { IsPaused = true }),
        (WaitReason.FaultBackoff, facts => facts with { FaultUntil = TimeSpan.FromSeconds(11) }),
        (WaitReason.NotDue, facts => facts with { Reasons = TickReasons.None }),
        (WaitReason.RateLimited, facts => facts with { RateAt = TimeSpan.FromSeconds(13) }),
    ];

    [Fact]
    public void L4_Of_all_reasons_that_hold_the_first_one_counts()
    {
        for (int set = 0; set < 1 << InOrder.Length; set++)
        {
            TickFacts facts = Free;
            WaitReason first = WaitReason.None;
            for (int i = InOrder.Length - 1; i >= 0; i--)
            {
                if ((set & (1 << i)) != 0)
                {
                    facts = InOrder[i].Apply(facts);
                    first = InOrder[i].Reason;
                }
            }

            TickDecision decision = TickGate.Decide(facts);
            Assert.Equal((first, first is WaitReason.None), (decision.Reason, decision.MayTick));
            Assert.Equal(first is WaitReason.None, decision.Text.Length == 0);

            // T2: TickNow passes NotDue and the bucket, never the other gates.
            bool passes = first is WaitReason.None or WaitReason.NotDue or WaitReason.RateLimited;
            Assert.Equal(passes, TickGate.Decide(facts with { IsRequested = true }).MayTick);
        }
    }

    [Theory]
    [InlineData(WaitReason.FaultBackoff, 11)]
    [InlineData(WaitReason.NotDue, 12)]
    [InlineData(WaitReason.RateLimited, 13)]
    public void Who_waits_for_a_time_says_for_which(WaitReason reason, int second) =>
        Assert.Equal(TimeSpan.FromSeconds(second), Decide(reason).Until);

    [Fact]
    public void Who_waits_for_an_event_names_it()
    {
        Assert.Null(Decide(WaitReason.PendingGroups).Until);
        Assert.Contains("1 pending", Decide(WaitReason.PendingGroups).Text);
        Assert.Contains("revision 8", Decide(WaitReason.Barrier).Text);
    }

    private static TickDecision Decide(WaitReason reason) =>
        TickGate.Decide(InOrder.Single(one => one.Reason == reason).Apply(Free));
}
