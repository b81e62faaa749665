namespace ActorOrchestrator.Raft.Tests.Simulation;

/// <summary>
/// Goal: S31: whatever goes wrong, no invariant breaks, and when it ends the group finds its way back (B1, B2, B4, B5).
/// Method: a seed is a plan of faults and an order of things. Every invariant is looked at after every step, and the
/// history of the clients at the end. That somebody looks is shown by runs that break a law from outside.
/// </summary>
public sealed class SafetyTests
{
    private const int SeedsUsual = 1_000;

    // The rarest of these needs a crash between two votes of one term.
    private const int SeedsToNotice = 200;

    [Fact]
    public void No_schedule_breaks_an_invariant() => Seeds.ForEach(SeedsUsual, seed =>
    {
        if (Failure.Of(Plans.RunPlan.Make(seed)) is { } failure)
        {
            Assert.Fail(failure.Shorten().Tell());
        }
    });

    [Theory]
    [InlineData(nameof(Cheat.SendUnsynced), Laws.Law.Promise)]
    [InlineData(nameof(Cheat.ForgetVotes), Laws.Law.OneVote)]
    [InlineData(nameof(Cheat.ApplyUncommitted), Laws.Law.OneHistory)]
    [InlineData(nameof(Cheat.CountTwice), Laws.Law.Durable)]
    [InlineData(nameof(Cheat.IgnoreTerms), "both lead in term")]
    [InlineData(nameof(Cheat.ReadAlone), Laws.Law.Read)]
    [InlineData(nameof(Cheat.AnswerEarly), Laws.Law.Linearizable)]
    public void A_broken_law_is_noticed(string cheat, string told) => Assert.Contains(
        Enumerable.Range(1, SeedsToNotice).Select(seed =>
        Failure.Of(Plans.RunPlan.Make(seed), Enum.Parse<Cheat>(cheat))),
        failure => failure?.Cause.Message.Contains(told, StringComparison.Ordinal) == true);

    [Fact]
    public void The_same_seed_gives_the_same_run()
    {
        for (int seed = 1; seed <= 5; seed++)
        {
            Assert.Equal(Record(seed), Record(seed));
        }
    }

    private static string Record(int seed)
    {
        var cluster = new Cluster(Plans.RunPlan.Make(seed), isRecorded: true);
        cluster.Run();
        return cluster.Journal!.ToString();
    }
}
