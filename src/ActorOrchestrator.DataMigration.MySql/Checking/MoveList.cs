namespace ActorOrchestrator.DataMigration.MySql.Checking;

/// <summary>Says what a task will move, and where to. Pure.</summary>
internal static class MoveList
{
    private const int MaxTargets = 50;

    /// <summary>A thousand shards of one table must not push the other tables off the list.</summary>
    private const int MaxShards = 3;

    /// <returns>A heading and a line for each table; none if no source was visited.</returns>
    public static ImmutableArray<string> Of(string task, IReadOnlyCollection<RoutedTables> sources)
    {
        if (sources.Count is 0)
        {
            return [];
        }

        IGrouping<TableName, string>[] targets =
        [
            .. from source in sources
               from name in source.Moved
               group $"{source.Config.Source} {name}" by source.TargetOf(name)!.Value,
        ];
        string from = string.Join(", ", sources.Select(source => source.Config.Source).Take(MaxShards))
            + (sources.Count > MaxShards ? $" and {sources.Count - MaxShards} more" : "");
        int count = targets.Sum(target => target.Count());
        List<string> lines = [$"Task {task} moves {Tables(count)} of {from}{(count is 0 ? '.' : ':')}"];
        foreach (IGrouping<TableName, string> target in targets.Take(MaxTargets))
        {
            lines.AddRange(target.Take(MaxShards).Select(shard => $"  {shard} → {target.Key}"));
            if (target.Count() > MaxShards)
            {
                lines.Add($"  and {target.Count() - MaxShards} more → {target.Key}");
            }
        }

        if (targets.Length > MaxTargets)
        {
            lines.Add($"  and {Tables(targets.Skip(MaxTargets).Sum(target => target.Count()))} more");
        }

        return [.. lines];
    }

    private static string Tables(int count) => count is 1 ? "1 table" : $"{count} tables";
}
