using System.Globalization;

namespace ActorOrchestrator;

/// <summary>Lists as text: a record prints a list as the name of its type.</summary>
internal static class ListText
{
    public static string Of<T>(IEnumerable<T> items) =>
        string.Join("; ", items) is { Length: > 0 } text ? text : "nothing";

    public static string CountOf(long count, string noun) =>
        string.Create(CultureInfo.InvariantCulture, $"{count:N0} {noun}{(count == 1 ? "" : "s")}");
}
