using System.IO.Hashing;
using System.Text.Json;
using ActorOrchestrator.ChangeCapture.Keys;

namespace ActorOrchestrator.ChangeCapture.Planning;

/// <summary>The labels by which a capture shows which feeds its code declares. Pure.</summary>
internal static class FeedLabels
{
    /// <summary>The sink type of all feeds that are declared in code.</summary>
    public const string SinkType = "application";

    public const string RemovalAdvice =
        "To continue without a table, call RemoveTable in the code, or run `ao feed exclude FEED TABLE`.";

    /// <summary>The tables of a feed that was declared in code; none for any other feed.</summary>
    public static string[] DeclaredTables(FeedRecord? feed)
    {
        // A feed from a file may have a custom sink of this name, but then it has its own hosts.
        bool isDeclared = feed?.TypeOf("sink") is SinkType && feed.TypeOf("source") is "mysql"
            && feed.Spec.GetProperty("source").TryGetProperty("connection", out _);
        if (!isDeclared || !feed!.Spec.TryGetProperty("tables", out JsonElement tables))
        {
            return [];
        }

        return tables.ValueKind is JsonValueKind.Array
            ? [.. tables.EnumerateArray().Select(table => $"{table}")]
            : [$"{tables}"];
    }

    /// <summary>A capture needs all of these to be assigned the feed.</summary>
    public static string[] OfTables(string feed, IEnumerable<string> tables) =>
        [.. tables.Select(table => $"{feed}/{table.ToLowerInvariant()}")];

    /// <summary>Identifies one version of a definition.</summary>
    public static string OfDefinition(JsonElement spec) =>
        Convert.ToHexStringLower(XxHash64.Hash(JsonSerializer.SerializeToUtf8Bytes(spec)));

    /// <summary>Why a feed has no capture.</summary>
    public static string DescribeWait(FeedRecord feed) => DeclaredTables(feed) is [_, ..] tables
        ? $"Waiting for a process that declares this feed with all of its tables: {string.Join(", ", tables)}. "
            + RemovalAdvice
        : $"Waiting for a capture with the sink {feed.TypeOf("sink")}.";
}
