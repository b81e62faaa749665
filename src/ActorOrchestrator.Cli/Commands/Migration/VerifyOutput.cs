using System.Text.Json.Nodes;
using ActorOrchestrator.Cli.Output;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.MySql.Verifying;

namespace ActorOrchestrator.Cli.Commands.Migration;

/// <summary>The last verification of a task, as the status commands print it.</summary>
internal static class VerifyOutput
{
    /// <summary>With its time.</summary>
    public static string Dated(VerifyResult result, DateTimeOffset now) =>
        $"verified {Values.ForPeople(DateTimeOffset.FromUnixTimeMilliseconds(result.EndedAt), now)}: "
        + VerifyText.Summary(result);

    /// <summary>For programs; null for none.</summary>
    public static JsonObject? Json(VerifyResult? result) => result is null ? null : new()
    {
        ["result"] = Values.Word(result.Verdict),
        ["at"] = Values.Json(DateTimeOffset.FromUnixTimeMilliseconds(result.EndedAt)),
        ["rows"] = result.Rows,
        ["tables"] = result.Tables,
        ["differing"] = Values.Json(result.Differing.Select(table => $"{table}").ToImmutableArray()),
    };
}
