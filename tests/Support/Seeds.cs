using System.Globalization;

namespace ActorOrchestrator.TestSupport;

/// <summary>The seeds of a randomized test. The same seed gives the same run.</summary>
/// <remarks>
/// <c>AO_SEEDS=1000</c> runs the seeds 1 to 1,000 in every such test, and <c>AO_SEEDS=17..20</c> those four.
/// A seed that has found a bug goes into the test's <c>regressions</c>, with a comment that names the bug.
/// </remarks>
public static class Seeds
{
    private const string Variable = "AO_SEEDS";

    /// <summary>Whether <c>AO_SEEDS</c> chooses. What a test expects of all its usual seeds together, such as that
    /// some run lost a leader, need not hold for those.</summary>
    public static bool AreChosen => !string.IsNullOrEmpty(Environment.GetEnvironmentVariable(Variable));

    /// <summary>The regressions, then <paramref name="count"/> seeds from <paramref name="first"/> on, unless
    /// <c>AO_SEEDS</c> chooses others.</summary>
    public static IEnumerable<int> Take(int count, int first = 1, int[]? regressions = null) => AreChosen
        ? Parse(Environment.GetEnvironmentVariable(Variable)!)
        : (regressions ?? []).Union(Enumerable.Range(first, count));

    /// <summary>Runs a test with each seed of <see cref="Take"/>. A failure names its seed.</summary>
    public static void ForEach(int count, Action<int> test, int first = 1, int[]? regressions = null)
    {
        foreach (int seed in Take(count, first, regressions))
        {
            try
            {
                test(seed);
            }
            catch (Exception failure)
            {
                throw Failed(seed, failure);
            }
        }
    }

    /// <inheritdoc cref="ForEach"/>
    public static async Task ForEachAsync(int count, Func<int, Task> test, int first = 1, int[]? regressions = null)
    {
        foreach (int seed in Take(count, first, regressions))
        {
            try
            {
                await test(seed);
            }
            catch (Exception failure)
            {
                throw Failed(seed, failure);
            }
        }
    }

    /// <exception cref="FormatException">The text selects no seed: a typing error must not pass as a run.</exception>
    internal static IEnumerable<int> Parse(string text) => text.Split("..").Select(Number).ToArray() switch
    {
        [int count and > 0] => Enumerable.Range(1, count),
        [int first, int last] when first <= last => Enumerable.Range(first, last - first + 1),
        _ => throw new FormatException($"{Variable} is '{text}'. Give a count, such as 1000, or a range: 17..20."),
    };

    private static int? Number(string text) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out int number) ? number : null;

    private static InvalidOperationException Failed(int seed, Exception failure) =>
        new($"Seed {seed} fails; {Variable}={seed}..{seed} repeats it.\n{failure.Message}", failure);
}
