using System.Globalization;

namespace ActorOrchestrator;

/// <summary>Lists as text: a record prints a list as the name of its type.</summary>
internal static class ListText
{
    public static string Of<T>(IEnumerable<T> items) =>
        string.Join("; ", items) is { Length: > 0 } text ? text : "nothing";

    /// <summary>Such as "1 dead letter" or "1,200 dead letters".</summary>
    public static string CountOf(long count, string noun) =>
        string.Create(CultureInfo.InvariantCulture, $"{count:N0} {noun}{(count == 1 ? "" : "s")}");
}
