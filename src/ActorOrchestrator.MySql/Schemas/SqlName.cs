namespace ActorOrchestrator.MySql.Schemas;

/// <summary>Names and words of SQL, which are brought to one form when they are read.</summary>
internal static class SqlName
{
    /// <summary>Whether two are the same.</summary>
    public static bool Is(this string name, string other) => string.Equals(name, other, StringComparison.Ordinal);

    /// <summary>A name in the capitals that it was written with, unless those belong to an earlier name.</summary>
    public static string As(this string name, string? spelled) =>
        spelled is not null && spelled.ToLowerInvariant().Is(name) ? spelled : name;
}
