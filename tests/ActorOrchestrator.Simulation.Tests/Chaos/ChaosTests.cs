namespace ActorOrchestrator.Simulation.Tests.Chaos;

/// <summary>
/// Goal: no fault makes the core break a law, and when faults end, it finds its way back.
/// Method: each seed is a cluster, a plan of faults and an order of things, in virtual time. That the laws are looked
/// at is shown by wrapped loops that break them.
/// </summary>
[Trait(Tier.Name, Tier.Slow)]
public sealed class ChaosTests
{
    // Most laws are noticed with the first seeds; this is enough for the rarest.
    // Its row names a seed that notices it, to save the search.
    private const int SeedsToNotice = 120;

    private static readonly TimeSpan Faults = TimeSpan.FromMinutes(1.5);

    // 1 and 9: progress from before a watch was created moved it past events that it had not seen.
    // 14: a revision was written and compacted in one step, so the checks never saw it.
    [Fact]
    public void No_fault_breaks_a_law() => Seeds.ForEach(12, regressions: [1, 9, 14], test: seed =>
    {
        string? broken = Broken(seed, Law.None);
        Assert.True(broken is null, broken);
    });

    [Theory]
    [InlineData(nameof(Law.OneRevision), "L1")]
    [InlineData(nameof(Law.Monotone), "L1")]
    [InlineData(nameof(Law.ReadYourWrites), "L3")]
    [InlineData(nameof(Law.QuietState), "L4")]
    [InlineData(nameof(Law.OneEvaluation), "L5")]
    [InlineData(nameof(Law.ExactlyOnce), "L6")]
    [InlineData(nameof(Law.Atomic), "L7")]
    [InlineData(nameof(Law.Fenced), "L8", 55)]
    [InlineData(nameof(Law.OneLeader), "L9")]
    [InlineData(nameof(Law.NothingSilent), "L10")]
    [InlineData(nameof(Law.Contained), "L11")]
    [InlineData(nameof(Law.EndsFirst), "L12")]
    public void A_tree_that_breaks_a_law_is_noticed(string law, string told, int firstSeed = 1)
    {
        string?[] all = [.. Enumerable.Range(firstSeed, SeedsToNotice)
            .Select(seed => Broken(seed, Enum.Parse<Law>(law)))
            .TakeWhileNot(broken => broken?.Contains(told, StringComparison.Ordinal) == true)];

        Assert.Contains(told, all[^1] ?? "nothing was noticed", StringComparison.Ordinal);
    }

    private static string? Broken(int seed, Law law)
    {
        var run = new ChaosRun(seed, law);
        run.Run(Faults);
        return run.Laws.Broken;
    }
}

/// <summary>What the framework's sequences lack here.</summary>
internal static class Sequences
{
    /// <summary>All up to the first that fits, that one included.</summary>
    public static IEnumerable<T> TakeWhileNot<T>(this IEnumerable<T> items, Func<T, bool> fits)
    {
        foreach (T item in items)
        {
            yield return item;
            if (fits(item))
            {
                yield break;
            }
        }
    }
}
