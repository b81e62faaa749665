using System.Globalization;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.MySql.Target.Rows;

namespace ActorOrchestrator.DataMigration.MySql.Verifying;

/// <summary>The result of a comparison in words. Pure.</summary>
internal static class VerifyText
{
    public const string CollidingShards = $"Several shards have the same key. {RowErrors.SharedTableAdvice}";

    private const int MaxNotes = 20;

    /// <summary>Such as <c>equal (12,000 rows in 3 tables)</c>.</summary>
    public static string Summary(VerifyResult result)
    {
        string size = $"{Count(result.Rows, "row")} in {Count(result.Tables, "table")}"
            + (result.IsWhole ? "" : "; the other tables were not selected");
        return result.Verdict switch
        {
            Verdict.Equal => $"equal ({size})",
            Verdict.Differs => $"{Count(result.Differing.Count(), "table")} with differences ({size})",
            _ => $"no difference, but {CountOpen(result)} not completely compared ({size})",
        };
    }

    /// <summary>The table of a result, or only the database if it is about all of that.</summary>
    public static string NameOf(TableResult result) =>
        result.Table.Table is "" or TaskServers.AllTables ? Quoted.Write(result.Table.Schema) : $"{result.Table}";

    /// <summary>All that is to be said about a table; nothing for one that is plainly equal.</summary>
    public static IEnumerable<string> Details(TableResult table)
    {
        long counted = table.Missing + table.Extra + table.Different + table.Repaired;
        return
        [
            .. table.Mismatches,
            .. table.HasCollidingShards ? new[] { CollidingShards } : [],
            .. table.Samples,
            .. counted > table.Samples.Length
                ? new[] { $"{Count(counted - table.Samples.Length, "key")} not listed." }
                : [],
            .. table.Gaps,
            .. table is { Undecided: > 0, Gaps.IsEmpty: true }
                ? new[] { $"{Count(table.Undecided, "key")} changed too often to be compared." }
                : [],
            .. table.Remarks.Select(remark => $"Note: {remark}"),
        ];
    }

    /// <summary>The first remarks about some objects, each with the name of its object.</summary>
    public static ImmutableArray<string> Notes(IEnumerable<TableResult> objects)
    {
        string[] notes = [.. objects.SelectMany(one => one.Remarks, (one, remark) => $"{NameOf(one)}: {remark}")];
        return notes.Length > MaxNotes
            ? [.. notes[..MaxNotes], $"`ao task verify` lists {Count(notes.Length - MaxNotes, "more note")}."]
            : [.. notes];
    }

    public static string Count(long count, string noun) =>
        string.Create(CultureInfo.InvariantCulture, $"{count:N0} {noun}{(count is 1 ? "" : "s")}");

    private static string CountOpen(VerifyResult result)
    {
        int databases = result.Findings.Count(one => one.Table.Table is TaskServers.AllTables);
        int tables = result.Findings.Length + result.Omitted - databases;
        return (databases, tables) switch
        {
            (0, _) => Count(tables, "table"),
            (_, 0) => Count(databases, "database"),
            _ => $"{Count(databases, "database")} and {Count(tables, "table")}",
        };
    }
}
