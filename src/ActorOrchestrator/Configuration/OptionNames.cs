namespace ActorOrchestrator.Configuration;

/// <summary>Names as people spell them outside of HOCON: <c>SessionTtl</c>, <c>session-ttl</c>, <c>SESSION_TTL</c>.
/// Pure.</summary>
internal static class OptionNames
{
    public static bool IsSame(string left, string right) =>
        Plain(left).Equals(Plain(right), StringComparison.OrdinalIgnoreCase);

    /// <summary>The name that is meant; null if it is none of these.</summary>
    public static string? Find(string typed, IEnumerable<string> known) =>
        known.FirstOrDefault(one => IsSame(one, typed));

    /// <summary>Writes an unknown name as a key, so that the nearest key can be found.</summary>
    public static string AsKey(string typed) => string.Concat(typed.Select((letter, i) => letter switch
    {
        '_' => "-",
        _ when i > 0 && char.IsUpper(letter) && char.IsLower(typed[i - 1]) => $"-{char.ToLowerInvariant(letter)}",
        _ => char.ToLowerInvariant(letter).ToString(),
    }));

    private static string Plain(string text) => text.Replace("-", "", StringComparison.Ordinal)
        .Replace("_", "", StringComparison.Ordinal);
}
