namespace ActorOrchestrator.DataMigration.Workers.Sync;

/// <summary>Finds the tables in which two states differ.</summary>
/// <remarks>This is asked several times for each DDL, which changes one of perhaps thousands of tables. Both maps are
/// sorted, so they are walked side by side instead of looking each name up.</remarks>
internal static class TableChanges
{
    /// <returns>In the order of their names, each with null on the side that lacks it.</returns>
    public static List<(TableName Name, SyncTable? Before, SyncTable? After)> Between(
        ImmutableSortedDictionary<TableName, SyncTable> before, ImmutableSortedDictionary<TableName, SyncTable> after)
    {
        List<(TableName, SyncTable?, SyncTable?)> changes = [];
        if (ReferenceEquals(before, after))
        {
            return changes;
        }

        using ImmutableSortedDictionary<TableName, SyncTable>.Enumerator former = before.GetEnumerator();
        bool hasFormer = former.MoveNext();
        foreach ((TableName name, SyncTable table) in after)
        {
            for (; hasFormer && former.Current.Key < name; hasFormer = former.MoveNext())
            {
                changes.Add((former.Current.Key, former.Current.Value, null));
            }

            SyncTable? old = null;
            if (hasFormer && former.Current.Key == name)
            {
                old = former.Current.Value;
                hasFormer = former.MoveNext();
            }

            if (!ReferenceEquals(old, table))
            {
                changes.Add((name, old, table));
            }
        }

        for (; hasFormer; hasFormer = former.MoveNext())
        {
            changes.Add((former.Current.Key, former.Current.Value, null));
        }

        return changes;
    }
}
