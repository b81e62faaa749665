using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Workers.Copying;
using ActorOrchestrator.DataMigration.Workers.Sync;

namespace ActorOrchestrator.DataMigration.Workers.Merging;

/// <summary>Names the merged tables that are being copied, or that keep rows on request. Pure.</summary>
internal static class MergeWarnings
{
    private const int MaxNamed = 50;

    public static IEnumerable<string> Of(SyncState state, SubtaskConfig config)
    {
        ILookup<bool, Remains> isKept = state.Remains.Values
            .Where(remains => remains is not { Fate: RemainsFate.Kept, IsEmpty: true })
            .ToLookup(remains => remains.Fate is RemainsFate.Kept);
        if (config.Settings.FollowShards is false && isKept[true].Any())
        {
            IEnumerable<string> tables = isKept[true].Take(MaxNamed).Select(remains => ShellWord.Of(remains.Target));
            string copy = $"ao task copy {ShellWord.Of(config.Task)} {string.Join(' ', tables)}";
            string advice = config.HasMembership ? $" To delete them, run {copy}." : "";
            yield return "With follow-shards: false, the target keeps rows that their shards no longer have: "
                + $"{List(isKept[true])}.{advice}";
        }

        if (isKept[false].Any())
        {
            yield return $"The target is incomplete: readers see {List(isKept[false])} empty or partly filled until "
                + "all sources have copied their shards again.";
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

    private static string List(IEnumerable<Remains> remains) =>
        List([.. remains.Select(one => $"{one.Target} ({one.Cause})")]);

    private static string List(string[] names) => string.Join(", ", names.Take(MaxNamed))
        + (names.Length > MaxNamed ? $" and {names.Length - MaxNamed} more" : "");
}
