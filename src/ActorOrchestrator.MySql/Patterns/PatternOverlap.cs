namespace ActorOrchestrator.MySql.Patterns;

/// <summary>Finds a name that two patterns with wildcards have in common.</summary>
internal sealed class PatternOverlap
{
    private const string Usual = "xabcdefghijklmnopqrstuvwyz0123456789_$";

    private readonly NameGlob _left;
    private readonly NameGlob _right;

    // What was found for the ends of both from there on: without it, many stars take for ever.
    private readonly Dictionary<(int Left, int Right), string?> _found = [];

    private PatternOverlap(NameGlob left, NameGlob right) => (_left, _right) = (left, right);

    /// <returns>Null if no name matches both.</returns>
    public static string? Find(NameGlob left, NameGlob right) =>
        new PatternOverlap(left, right).From(0, 0) is { } name ? name is "" ? "x" : name : null;

    private static GlobPart? At(NameGlob pattern, int at) => at < pattern.Parts.Length ? pattern.Parts[at] : null;

    private string? From(int i, int j)
    {
        if (!_found.TryGetValue((i, j), out string? name))
        {
            name = Search(i, j);
            _found[(i, j)] = name;
        }

        return name;
    }

    private string? Search(int i, int j) => (At(_left, i), At(_right, j)) switch
    {
        (null, null) => "",
        ({ IsRun: true }, null) => From(i + 1, j),
        (null, { IsRun: true }) => From(i, j + 1),
        (null, _) or (_, null) => null,
        ({ IsRun: true }, { IsRun: true }) => From(i + 1, j) ?? From(i, j + 1),
        ({ IsRun: true }, { } one) => From(i + 1, j) ?? With(GlobPart.Any, one, From(i, j + 1)),
        ({ } one, { IsRun: true }) => From(i, j + 1) ?? With(one, GlobPart.Any, From(i + 1, j)),
        ({ } one, { } other) => With(one, other, From(i + 1, j + 1)),
    };

    private string? With(GlobPart one, GlobPart other, string? rest)
    {
        if (rest is null)
        {
            return null;
        }

        foreach (char letter in one.Ranges.Concat(other.Ranges).Select(range => range.From).Concat(Usual))
        {
            if (_left.Takes(one, letter) && _right.Takes(other, letter))
            {
                return $"{letter}{rest}";
            }
        }

        return null;
    }
}
