namespace ActorOrchestrator.MySql.Schemas.Expressions;

/// <summary>Compares texts as the collation of a column does, as far as that is certain without the server. Pure.
/// </summary>
/// <remarks>Collations differ in which letters they equate and in how they sort, and each server has its own tables.
/// The common ones agree on printable ASCII. Where the answer depends on anything else, it is a
/// <see cref="FormatException"/>, since a guess would send rows that a condition should withhold.</remarks>
/// <param name="Name">For messages.</param>
/// <param name="IsBinary">Whether it compares the characters' codes.</param>
/// <param name="IsPlain">Whether ASCII characters equal only themselves and perhaps their other case.</param>
/// <param name="IgnoresCase">Null if that is unknown.</param>
/// <param name="IgnoresTrailingSpaces">Null if that is unknown.</param>
internal sealed record TextCollation(
    string Name, bool IsBinary, bool IsPlain, bool? IgnoresCase, bool? IgnoresTrailingSpaces)
{
    /// <summary>Of <c>BINARY text</c>, and of texts that come from no column.</summary>
    public static TextCollation Exact { get; } =
        new("binary", IsBinary: true, IsPlain: true, IgnoresCase: false, IgnoresTrailingSpaces: false);

    public static TextCollation Unknown { get; } =
        new("of its column", IsBinary: false, IsPlain: true, IgnoresCase: null, IgnoresTrailingSpaces: null);

    public static TextCollation Of(ColumnType type)
    {
        if (type.Name is "JSON" || type.Charset.Name is "binary")
        {
            return Exact;
        }

        string name = type.Charset.Exact ?? type.Charset.Collation;
        if (name is "")
        {
            // The default of each charset ignores case. Only that of utf8mb4 pads on some servers and not on others.
            bool? pads = type.Charset.Name is "utf8mb4" ? null : true;
            TextCollation ofCharset = Unknown with { IgnoresCase = true, IgnoresTrailingSpaces = pads };
            return type.Charset.Name is "" ? Unknown : ofCharset;
        }

        string[] words = name.Split('_');
        bool isPadded = !words.Any(word => word is "nopad" or "0900");
        return new(name, words[^1] is "bin", Charset.IsPlain(name), words[^1] is "ci", isPadded);
    }

    /// <summary>As in SQL, <c>BINARY</c> on either side decides, and otherwise the column.</summary>
    public static TextCollation Between(TextCollation? left, TextCollation? right)
    {
        if (left is null || right is null || left == right)
        {
            return left ?? right ?? Exact;
        }

        return left == Exact || right == Exact ? Exact : throw left.Undecided();
    }

    /// <param name="needsOrder">If not, any result other than 0 only means that they differ.</param>
    /// <exception cref="FormatException">Only the server knows.</exception>
    public int Compare(string left, string right, bool needsOrder)
    {
        if (IsBinary)
        {
            int length = IgnoresTrailingSpaces is true ? Math.Max(left.Length, right.Length) : 0;
            return string.CompareOrdinal(left.PadRight(length), right.PadRight(length));
        }

        int padded = CompareTrimmed(left.TrimEnd(' '), right.TrimEnd(' '), needsOrder);
        int spaces = (left.Length - left.TrimEnd(' ').Length).CompareTo(right.Length - right.TrimEnd(' ').Length);
        if (padded != 0 || spaces == 0)
        {
            return padded;
        }

        return (IgnoresTrailingSpaces ?? throw Undecided()) ? 0 : spaces;
    }

    /// <summary>Whether LIKE takes one character for another.</summary>
    /// <returns>Null if only the server knows.</returns>
    public bool? AreAlike(char one, char other)
    {
        if (one == other || IsBinary)
        {
            return one == other;
        }

        if (!IsPlain || !IsPrintable(one) || !IsPrintable(other))
        {
            return null;
        }

        return char.ToUpperInvariant(one) == char.ToUpperInvariant(other) ? IgnoresCase : false;
    }

    public FormatException Undecided() => new(
        $"the result depends on the collation {Name}, which only the server can apply to these texts; write BINARY "
        + "before the column to compare its characters exactly");

    private static bool IsPrintable(char letter) => letter is >= ' ' and <= '~';

    private int CompareTrimmed(string left, string right, bool needsOrder)
    {
        if (left.Equals(right, StringComparison.Ordinal))
        {
            return 0;
        }

        if (!IsPlain)
        {
            throw Undecided();
        }

        // Collations compare all letters first, and their case only if those are equal.
        bool differsInCase = false;
        for (int at = 0; at < Math.Max(left.Length, right.Length); at++)
        {
            // A space sorts before all printable characters, so it can stand for the end.
            char one = at < left.Length ? left[at] : ' ';
            char other = at < right.Length ? right[at] : ' ';
            if (one == other)
            {
                continue;
            }

            if (!IsPrintable(one) || !IsPrintable(other))
            {
                throw Undecided();
            }

            int order = char.ToUpperInvariant(one).CompareTo(char.ToUpperInvariant(other));
            if (order != 0)
            {
                return !needsOrder || (HasKnownPlace(one) && HasKnownPlace(other)) ? order : throw Undecided();
            }

            differsInCase = true;
        }

        return IgnoresCase switch
        {
            _ when !differsInCase => 0,
            true => 0,
            false when !needsOrder => 1,
            _ => throw Undecided(),
        };

        static bool HasKnownPlace(char letter) => letter is ' ' || char.IsAsciiLetterOrDigit(letter);
    }
}
