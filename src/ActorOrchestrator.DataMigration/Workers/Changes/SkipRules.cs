using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Workers.Merging;
using ActorOrchestrator.DataMigration.Workers.Running;
using ActorOrchestrator.DataMigration.Workers.Sync;

namespace ActorOrchestrator.DataMigration.Workers.Changes;

/// <summary>Keeps a skip from passing a statement that has changed rows without logging them. Pure.</summary>
/// <remarks>The subtask stops before the statement, so nothing has to remember the gap: each runner meets it again,
/// until its tables are being copied or the file accepts it.</remarks>
internal static class SkipRules
{
    /// <param name="config">The subtask.</param>
    /// <param name="before">The state before the statement.</param>
    /// <param name="skipped">What skipping it would lead to.</param>
    /// <returns>False if the statement is to be executed after all. Its table is then empty and waits for its copy,
    /// and would otherwise lack the statement's keys.</returns>
    /// <exception cref="RunnerException">AO-WRK-4245.</exception>
    public static bool Allow(SubtaskConfig config, SyncState before, Sifted skipped)
    {
        var gaps = new TaskGaps(config);
        LoggedDdl ddl = skipped.Ddl;
        (TableName Name, string Kind)[] affected =
        [
            .. from name in ddl.Head.Tables.Select(name => KnownTables.Find(before.Tables, name)).Distinct()
               let table = before.Tables.GetValueOrDefault(name)
               where table is { IsDropped: false } && Tracking.IsNext(table, ddl.Position)
               let kind = GapOf(config, ddl, table, skipped.State.Tables.GetValueOrDefault(name))
               where kind is not null && !gaps.Accepts(name, kind)
               select (name, kind),
        ];
        TableName[] wrong =
            [.. affected.Select(one => one.Name).Where(name => before.Tables[name].Pending is not { IsBegun: false })];
        if (wrong is [])
        {
            return affected is [] || ddl.IsUnreadable || config.ShardMode is not ShardMode.None;
        }

        string repair = config.IsBetweenServers
            ? $"run {RecopyRequest.CommandFor(config, before, wrong)}"
            : "start the task again with --remove-meta";
        throw gaps.Stop(
            wrong,
            affected[0].Kind,
            $"The skipped statement at {ddl.Position} may have changed rows of {AddedTables.List(wrong)} without "
            + $"logging them, so they would differ in the target. To repair that, {repair}.",
            differing: wrong[0],
            statement: $"{ddl.Position}");
    }

    /// <returns>The kind of gap that the skip leaves in a table; null for none.</returns>
    private static string? GapOf(SubtaskConfig config, LoggedDdl ddl, SyncTable before, SyncTable? after)
    {
        if (ddl.IsFromServer && ChangesRows(config, ddl, before, after))
        {
            return TaskGaps.UnloggedChanges;
        }

        // An operator can alter any other table by hand, but not the rows of one shard in a merged table.
        bool isMerged = config.ShardMode is not ShardMode.None && MergeRules.HasRowsInTarget(before);
        return isMerged && DefinesColumns(ddl, before, after) ? TaskGaps.ConvertedValues : null;
    }

    /// <summary>The definitions are compared too, because an online schema change ends with a mere rename.</summary>
    private static bool DefinesColumns(LoggedDdl ddl, SyncTable before, SyncTable? after)
    {
        bool IsNew(ColumnSchema column) => before.Schema.Column(column.Name)?.Type.Equals(column.Type) is not true;

        return ddl.ReadableParts().Any(part => part is AddColumn or ModifyColumn or RenameColumn)
            || (after is not null && after.Schema.Columns.Any(IsNew));
    }

    // A change in statement format is a gap of the source already, whether or not it is skipped.
    private static bool ChangesRows(SubtaskConfig config, LoggedDdl ddl, SyncTable before, SyncTable? after)
    {
        if (ddl.Head.Kind is not DdlKind.AlterTable)
        {
            // The tool of an online schema change leaves out the rows that a new unique key rejects.
            return ddl.Head.Kind is DdlKind.RenameTable && after is not null
                && after.Schema.Indexes.Any(index => index.IsUnique && !before.Schema.Indexes.Contains(index));
        }

        bool leavesShardRows = config is { ShardMode: not ShardMode.None, Settings.FollowShards: not false }
            && ddl.ReadableParts().Any(part => part is ChangePartitions { RemovesRows: true });
        return ddl.ChangesUnloggedRows || leavesShardRows || IsAlterIgnore(ddl.Written);
    }

    /// <summary>It deletes or truncates the rows that do not fit.</summary>
    private static bool IsAlterIgnore(WrittenDdl alter)
    {
        var reader = new DdlReader(alter.Sql, alter.Modes());
        while (!reader.IsAtEnd && !reader.Is("TABLE") && !reader.Is("IGNORE"))
        {
            _ = reader.Any();
        }

        return reader.Is("IGNORE");
    }
}
