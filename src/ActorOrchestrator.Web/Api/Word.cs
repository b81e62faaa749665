using System.Diagnostics.CodeAnalysis;
using System.Text.Json;

namespace ActorOrchestrator.Dashboard.Api;

/// <summary>One of several words in a path, such as <c>cancel-evict</c>; never a number.</summary>
internal sealed record Word<T>(T Value)
    where T : struct, Enum
{
    public static bool TryParse(string text, [NotNullWhen(true)] out Word<T>? word)
    {
        word = Enum.GetValues<T>()
            .Where(one => Words.Of(one).Equals(text, StringComparison.OrdinalIgnoreCase))
            .Select(one => new Word<T>(one)).FirstOrDefault();
        return word is not null;
    }
}

/// <summary>How words are written in paths.</summary>
internal static class Words
{
    public static string Of(object value) => JsonNamingPolicy.KebabCaseLower.ConvertName($"{value}");
}
