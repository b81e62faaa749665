namespace ActorOrchestrator.MySql.Patterns;

/// <summary>A pattern with <c>*</c> for any run of characters, <c>?</c> for one, and <c>[a-z]</c> or <c>[!0-9]</c> for
/// one of some.</summary>
internal sealed class NameGlob
{
    private readonly bool _hasAnyCase;

    /// <exception cref="FormatException">A bracket is not closed, or empty, or a range is turned around.</exception>
    public NameGlob(string text, bool hasAnyCase)
    {
        _hasAnyCase = hasAnyCase;
        var parts = ImmutableArray.CreateBuilder<GlobPart>();
        for (int at = 0; at < text.Length; at++)
        {
            parts.Add(text[at] switch
            {
                '*' => GlobPart.Run,
                '?' => GlobPart.Any,
                '[' => Bracket(text, ref at),
                var letter => new GlobPart([(letter, letter)]),
            });
        }

        Parts = parts.DrainToImmutable();
    }

    public ImmutableArray<GlobPart> Parts { get; }

    public bool Matches(string name)
    {
        // Where the last run began, in the pattern and in the name: if what follows does not fit, it takes one more.
        (int part, int at, int run, int taken) = (0, 0, -1, 0);
        while (at < name.Length)
        {
            if (part < Parts.Length && Parts[part].IsRun)
            {
                (run, taken) = (part++, at);
            }
            else if (part < Parts.Length && Takes(Parts[part], name[at]))
            {
                (part, at) = (part + 1, at + 1);
            }
            else if (run >= 0)
            {
                (part, at) = (run + 1, ++taken);
            }
            else
            {
                return false;
            }
        }

        return Parts[part..].All(rest => rest.IsRun);
    }

    /// <summary>Whether one place of the pattern takes a character.</summary>
    public bool Takes(GlobPart part, char letter) => part.IsNot != (_hasAnyCase
        ? part.Has(char.ToLowerInvariant(letter)) || part.Has(char.ToUpperInvariant(letter))
        : part.Has(letter));

    private static GlobPart Bracket(string text, ref int at)
    {
        int begin = at + 1;
        bool isNot = begin < text.Length && text[begin] is '!';
        begin += isNot ? 1 : 0;

        // The first character may be the bracket itself.
        int end = begin + 1 < text.Length ? text.IndexOf(']', begin + 1) : -1;
        if (end < 0)
        {
            throw new FormatException($"The bracket at character {at + 1} is not closed.");
        }

        var ranges = ImmutableArray.CreateBuilder<(char From, char To)>();
        for (int i = begin; i < end; i++)
        {
            bool isRange = i + 2 < end && text[i + 1] is '-';
            (char from, char to) = (text[i], isRange ? text[i + 2] : text[i]);
            if (from > to)
            {
                throw new FormatException($"{from}-{to} ends before it begins.");
            }

            ranges.Add((from, to));
            i += isRange ? 2 : 0;
        }

        at = end;
        return new GlobPart(ranges.DrainToImmutable(), isNot);
    }
}

/// <summary>One place of a pattern.</summary>
/// <param name="Ranges">The characters that it names.</param>
/// <param name="IsNot">Whether it takes all but them.</param>
/// <param name="IsRun">Whether it takes any number of characters, whichever they are.</param>
internal readonly record struct GlobPart(
    ImmutableArray<(char From, char To)> Ranges, bool IsNot = false, bool IsRun = false)
{
    public static GlobPart Run { get; } = new([], IsNot: true, IsRun: true);

    public static GlobPart Any { get; } = new([], IsNot: true);

    public bool Has(char letter)
    {
        foreach ((char from, char to) in Ranges)
        {
            if (from <= letter && letter <= to)
            {
                return true;
            }
        }

        return false;
    }
}
