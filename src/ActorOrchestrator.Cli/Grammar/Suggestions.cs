using ActorOrchestrator.Configuration;

namespace ActorOrchestrator.Cli.Grammar;

/// <summary>Which word somebody may have meant. Pure.</summary>
internal static class Suggestions
{
    // Two slips of the finger; more would suggest any short word for any other.
    private const int DistanceMax = 2;

    // More are no help.
    private const int NamesMax = 3;

    /// <summary>The names nearest to a word, if any is near.</summary>
    public static ImmutableArray<string> Nearest(string word, IEnumerable<string> names)
    {
        (string Name, int Distance)[] near =
        [
            .. names.Select(name => (name, Spelling.Mistakes(word, name, swap: 1)))
                .Where(pair => pair.Item2 <= Math.Min(DistanceMax, Math.Max(1, word.Length / 2))),
        ];
        int least = near.Select(pair => pair.Distance).DefaultIfEmpty().Min();
        return [.. near.Where(pair => pair.Distance == least).Select(pair => pair.Name)];
    }

    /// <summary>" Did you mean a or b?", or nothing.</summary>
    public static string Question(string word, IEnumerable<string> names) =>
        Nearest(word, names) is { Length: > 0 and <= NamesMax } near ? $" Did you mean {Or(near)}?" : "";

    /// <summary>"a, b or c".</summary>
    public static string Or(ImmutableArray<string> names) =>
        names is [.. var first, var last] && first.Length > 0 ? $"{string.Join(", ", first)} or {last}" : names[0];
}
