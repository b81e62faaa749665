using System.Text.RegularExpressions;
using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.ShardDdl;

namespace ActorOrchestrator.Cli.Top;

/// <summary>Changes of schemas in words. Pure.</summary>
internal static partial class SchemaWords
{
    /// <summary>What each lock is about, and who waits for whom.</summary>
    /// <param name="locks">Those that hold nobody up are left out.</param>
    public static IEnumerable<string> Of(ImmutableArray<LockView> locks) => locks
        .Where(one => one.State is not "none")
        .GroupBy(one => one.Id.ToString(), StringComparer.Ordinal)
        .Select(rows => rows.First().Mode is ShardMode.Optimistic ? Conflict([.. rows]) : Waiting(rows.First()));

    /// <summary>Such as <c>gets the column paid_at</c>, behind a table's name.</summary>
    public static string Of(string ddl)
    {
        if (Alter.Match(ddl) is not { Success: true } match)
        {
            return $"changes by {ddl}";
        }

        string[] words = match.Groups["change"].Value.Replace("`", "", StringComparison.Ordinal).Split(' ');
        return words switch
        {
            ["ADD", "COLUMN", var name, ..] => $"gets the column {name}",
            ["DROP", "COLUMN", var name, ..] => $"loses the column {name}",
            ["ADD", "INDEX" or "KEY", var name, ..] => $"gets the index {name}",
            ["DROP", "INDEX" or "KEY", var name, ..] => $"loses the index {name}",
            ["MODIFY", "COLUMN", var name, ..] => $"changes the column {name}",
            ["RENAME", "COLUMN", var name, "TO", var next, ..] => $"renames the column {name} to {next}",
            _ => $"changes by {string.Join(' ', words)}",
        };
    }

    private static string Waiting(LockView one)
    {
        string what = $"{one.Id.Task} {string.Join(", ", one.Ddls.Select(Of))}";
        return (one.Synced, one.Unsynced) switch
        {
            (_, []) => $"{what}: {one.Owner} executes it, the others follow",
            ([], var missing) => $"{what}: it begins at {And(missing)}",
            var (ready, missing) => $"{what}: {And(ready)} {(ready.Length == 1 ? "waits" : "wait")} for {And(missing)}",
        };
    }

    /// <summary>The sources of <c>ao dev</c> contradict each other on purpose, and agree a little later.</summary>
    private static string Conflict(LockView[] rows)
    {
        ImmutableArray<string> sources =
            [.. rows.Select(row => row.Source).Distinct(StringComparer.Ordinal)];
        string what = rows.SelectMany(row => row.Ddls).Select(Of).FirstOrDefault() ?? "changes";
        string waits = sources.Length == 1 ? "waits, because another source conflicts with it"
            : "wait, because another source conflicts with them";
        return $"{rows[0].Id.Task} {what}: {And(sources)} {waits}. This is part of the demo, and resolves by itself";
    }

    private static string And(ImmutableArray<string> names) => names is [.. var first, var last] && first.Length > 0
        ? $"{string.Join(", ", first)} and {last}"
        : names[0];

    [GeneratedRegex(@"^ALTER TABLE (?:`[^`]+`|[^\s`.]+)(?:\.(?:`[^`]+`|[^\s`.]+))?\s+(?<change>.+)$",
        RegexOptions.CultureInvariant | RegexOptions.IgnoreCase | RegexOptions.Singleline, 1_000)]
    private static partial Regex Alter { get; }
}
