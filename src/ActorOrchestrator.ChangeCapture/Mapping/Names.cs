using ActorOrchestrator.Configuration;

namespace ActorOrchestrator.ChangeCapture.Mapping;

/// <summary>Compares names in .NET with names in a database. Pure.</summary>
internal static class Names
{
    public static bool AreAlike(string one, string other) =>
        Normalize(one).Equals(Normalize(other), StringComparison.Ordinal);

    /// <summary>Whether they differ by one letter. Numbered names, such as line1 and line2, differ on purpose.
    /// </summary>
    public static bool IsTypo(string name, string meant) =>
        name.Length > 2 && name.Where(char.IsDigit).SequenceEqual(meant.Where(char.IsDigit))
        && Spelling.Mistakes(Normalize(name), Normalize(meant), swap: 1) is 1;

    /// <summary>In lower case, and without separators.</summary>
    public static string Normalize(string name) =>
        string.Concat(name.Where(letter => letter is not ('_' or '-' or ' '))).ToLowerInvariant();

    /// <summary>Such as <c>List&lt;Int32&gt;</c>.</summary>
    public static string Of(Type type) => type.IsGenericType
        ? $"{type.Name.Split('`')[0]}<{string.Join(", ", type.GenericTypeArguments.Select(Of))}>"
        : type.Name;
}
