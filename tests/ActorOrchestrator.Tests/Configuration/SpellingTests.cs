using ActorOrchestrator.Configuration;

namespace ActorOrchestrator.Tests.Configuration;

/// <summary>
/// Goal: a misspelled word leads to the one that was meant, and any other word to none.
/// Method: two words in, the number of mistakes out; one word among several.
/// </summary>
public sealed class SpellingTests
{
    [Theory]
    [InlineData("", "abc", 3, 3)]
    [InlineData("kitten", "sitting", 3, 3)]
    [InlineData("wacth", "watch", 2, 1)]
    [InlineData("ba", "ab", 2, 1)]
    public void Swapped_letters_are_two_mistakes_or_one(string from, string to, int asChanges, int asOne)
    {
        Assert.Equal(asChanges, Spelling.Mistakes(from, to));
        Assert.Equal(asOne, Spelling.Mistakes(from, to, swap: 1));
    }

    [Theory]
    [InlineData("campain-rate", "campaign-rate")]
    [InlineData("sesion-tl", "session-ttl")]
    [InlineData("session", null)]
    [InlineData("xy", null)]
    [InlineData("", null)]
    public void The_nearest_word_has_at_most_two_mistakes(string typed, string? nearest) =>
        Assert.Equal(nearest, Spelling.Nearest(typed, "campaign-rate", "session-ttl", "ab"));
}
