namespace ActorOrchestrator.TestSupport.Tests;

/// <summary>Goal: <c>AO_SEEDS</c> has one meaning, and a failure tells how to repeat it.</summary>
public sealed class SeedsTests
{
    [Theory]
    [InlineData("3", new[] { 1, 2, 3 })]
    [InlineData("17..19", new[] { 17, 18, 19 })]
    [InlineData("0..0", new[] { 0 })]
    public void A_number_is_a_count_and_a_range_includes_both_ends(string text, int[] seeds) =>
        Assert.Equal(seeds, Seeds.Parse(text));

    [Theory]
    [InlineData("0")]
    [InlineData("-1")]
    [InlineData("5..4")]
    [InlineData("1-5")]
    [InlineData("1,000")]
    [InlineData("1..")]
    [InlineData("1..2..3")]
    public void A_text_that_selects_no_seed_is_refused(string text) => Assert.Contains(
        $"AO_SEEDS is '{text}'", Assert.Throws<FormatException>(() => Seeds.Parse(text)).Message,
        StringComparison.Ordinal);

    [Fact]
    public void Regressions_run_first_and_once_unless_the_environment_chooses() => Assert.Equal(
        Seeds.AreChosen ? Seeds.Parse(Environment.GetEnvironmentVariable("AO_SEEDS")!) : [9, 3, 2, 4],
        Seeds.Take(3, first: 2, regressions: [9, 3]));

    [Fact]
    public async Task A_failure_says_how_to_repeat_its_seed()
    {
        int last = Seeds.Take(5).Last();

        Exception[] failures =
        [
            Assert.Throws<InvalidOperationException>(() => Seeds.ForEach(5, seed => Assert.NotEqual(last, seed))),
            await Assert.ThrowsAsync<InvalidOperationException>(
                () => Seeds.ForEachAsync(5, seed => Task.Run(() => Assert.NotEqual(last, seed)))),
        ];

        Assert.All(failures, failure =>
            Assert.Contains($"AO_SEEDS={last}..{last} ", failure.Message, StringComparison.Ordinal));
    }
}
