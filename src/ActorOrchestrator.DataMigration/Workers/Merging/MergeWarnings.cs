using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Workers.Copying;
using ActorOrchestrator.DataMigration.Workers.Sync;

namespace ActorOrchestrator.DataMigration.Workers.Merging;

/// <summary>Names the merged tables that differ from the shards of a source. Pure.</summary>
internal static class MergeWarnings
{
    private const int MaxNamed = 50;

    public static IEnumerable<string> Of(SyncState state, SubtaskConfig config)
    {
        ILookup<bool, Remains> isKept = state.Remains.Values
            .Where(remains => remains is not { Fate: RemainsFate.Kept, IsEmpty: true })
            .ToLookup(remains => remains.Fate is RemainsFate.Kept);
        string copy = $"ao task copy {ShellWord.Of(config.Task)} <table>";
        if (isKept[true].Any())
        {
            string advice = config.HasMembership
                ? $" To delete them, run {copy}. With follow-shards: true, the task does that by itself from then on."
                : "";
            yield return $"The target keeps rows that their shards no longer have: {List(isKept[true])}.{advice}";
        }

        if (isKept[false].Any())
        {
            yield return $"The target is incomplete until all sources have left and copied {List(isKept[false])}.";
        }

        string[] narrowed =
        [
            .. from table in MergeRules.NarrowedOf(state)
               let columns = table.Value.Narrowings!.Value.Select(one => Quoted.Write(one.Column))
                   .Distinct(StringComparer.Ordinal)
               select $"{table.Value.Target} ({table.Key} has narrowed {string.Join(", ", columns)})",
        ];
        if (narrowed is not [])
        {
            yield return $"The target may have values that a shard has rounded, cut or replaced: {List(narrowed)}. "
                + $"If this warning remains when all shards have the same release, run {copy}.";
        }

        string[] outside =
        [
            .. from table in CopyRules.PendingOf(state)
               where table.Value.IsOutside
               select $"{table.Key} in {table.Value.Target}",
        ];
        if (outside is not [])
        {
            yield return $"The target lacks the rows of {List(outside)}. Each is copied when it has the definition of "
                + $"the other shards. To merge different ones, set {CheckItems.Field}: [{CheckItems.Shards}].";
        }
    }

    /// <summary>Names the shards whose values the target has converted by the rules of another one.</summary>
    /// <param name="published">The shards of all sources.</param>
    /// <returns>Null if there is none.</returns>
    public static string? OfConversions(
        string task, IReadOnlyDictionary<TableName, TrackedTable> tables, IEnumerable<ShardTableRecord> published)
    {
        if (tables.Values.All(table => table.Conversions is null))
        {
            return null;
        }

        ILookup<TableName, ColumnConversion> byTarget = published
            .SelectMany(shard => shard.Conversions ?? [], (shard, conversion) => (shard.Target, conversion))
            .ToLookup(one => one.Target, one => one.conversion);
        string[] differing =
        [
            .. from table in tables
               from own in ShardConversions.Differing(table.Value.Conversions ?? [], byTarget[table.Value.Target])
               select $"{table.Value.Target} ({table.Key} has converted {Quoted.Write(own.Column)}: {own.Rules})",
        ];
        return differing is []
            ? null
            : "The target may have other values, because it has converted a column with the settings of another shard: "
                + $"{List(differing)}. For the source's values, run ao task copy {ShellWord.Of(task)} <table>.";
    }

    private static string List(IEnumerable<Remains> remains) =>
        List([.. remains.Select(one => $"{one.Target} ({one.Cause})")]);

    private static string List(string[] names) => string.Join(", ", names.Take(MaxNamed))
        + (names.Length > MaxNamed ? $" and {names.Length - MaxNamed} more" : "");
}
