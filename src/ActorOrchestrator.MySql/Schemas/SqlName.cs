namespace ActorOrchestrator.MySql.Schemas;

/// <summary>Names and words of SQL, which are brought to one form when they are read.</summary>
internal static class SqlName
{
    /// <summary>Whether two are the same.</summary>
    public static bool Is(this string name, string other) => string.Equals(name, other, StringComparison.Ordinal);
}
