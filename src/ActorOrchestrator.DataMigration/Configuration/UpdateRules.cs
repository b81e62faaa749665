namespace ActorOrchestrator.DataMigration.Configuration;

/// <summary>What may change in a paused subtask.</summary>
internal static class UpdateRules
{
    /// <summary>What is moved may change, and how servers are reached. Shards first have to leave the locks of their
    /// tables, and what is there already belongs to one source and one downstream.</summary>
    /// <returns>Null if the change is allowed.</returns>
    public static string? WhyNot(SubtaskConfig current, SubtaskConfig proposed)
    {
        if (proposed.ShardMode is not ShardMode.None && current.ShardMode == proposed.ShardMode
            && !current.Routes.SequenceEqual(proposed.Routes))
        {
            return "routes of shards cannot change while they share locks. Stop the task, and start it again with the "
                + "new file: it continues where it left off.";
        }

        (string What, bool IsSame)[] fixedParts =
        [
            ("task-mode", current.Mode == proposed.Mode),
            ("shard-mode", current.ShardMode == proposed.ShardMode),
            ("the directory of the source", Same(current.From.Directory, proposed.From.Directory)),
            ("target-database",
                Same(current.To.Kind, proposed.To.Kind) && Same(current.To.Directory, proposed.To.Directory)),
            ("meta-schema", proposed.To.Server is null || Same(current.MetaSchema, proposed.MetaSchema)),
        ];
        return fixedParts.FirstOrDefault(part => !part.IsSame).What is { } changed
            ? $"{changed} cannot change while data is being migrated; only block-allow-list, filters, routes and "
                + "strictness can. Stop the task, and start it again with --remove-meta."
            : null;
    }

    private static bool Same(string one, string other) => one.Equals(other, StringComparison.Ordinal);
}
