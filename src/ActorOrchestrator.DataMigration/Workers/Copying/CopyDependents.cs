namespace ActorOrchestrator.DataMigration.Workers.Copying;

/// <summary>Finds the tables that cannot follow the binlog while their parent is being copied. Pure.</summary>
/// <remarks>The target runs with <c>foreign_key_checks</c> only for changes that have to cascade. So a child with a
/// RESTRICT key does not notice that its parent is incomplete, unless such a change updates its rows.</remarks>
internal static class CopyDependents
{
    /// <param name="copied">The source tables that are emptied and copied.</param>
    /// <param name="tables">All migrated tables of that source.</param>
    /// <param name="hasKeys">Whether the target has the source's foreign keys.</param>
    /// <returns>The other tables that have to be copied with them, each with the reason.</returns>
    public static List<(TableName Table, string Why)> Of(
        IEnumerable<TableName> copied, IReadOnlyDictionary<TableName, TableSchema> tables, bool hasKeys = true)
    {
        ILookup<TableName, (TableName Child, ForeignKey Key)> children = tables
            .SelectMany(table => table.Value.ForeignKeys, (table, key) => (Child: table.Key, Key: key))
            .ToLookup(one => (TableName)one.Key.In(one.Child.Schema).Parent);
        HashSet<TableName> included = [.. copied];
        List<(TableName, string)> dependents = [];
        for (var open = new Queue<TableName>(included); open.TryDequeue(out TableName parent);)
        {
            foreach ((TableName child, ForeignKey key) in children[parent])
            {
                bool isChecked = hasKeys
                    && (children[child].Any(one => one.Key.CascadesUpdates) || IsCheckedByCascade(tables[child], key));
                if ((key.Cascades || isChecked) && included.Add(child))
                {
                    open.Enqueue(child);
                    dependents.Add((child, key.Cascades
                        ? $"changes of {parent} cascade to it"
                        : $"its cascading updates need the rows of {parent}"));
                }
            }
        }

        return dependents;
    }

    /// <summary>InnoDB checks a foreign key whenever an entry of its index changes. Entries include the row's key.
    /// </summary>
    private static bool IsCheckedByCascade(TableSchema table, ForeignKey key)
    {
        IEnumerable<string> updated = table.ForeignKeys
            .Where(other => other.CascadesUpdates || other.OnDelete is "SET NULL").SelectMany(other => other.Columns);
        IEnumerable<string> indexed = table.Indexes.Where(key.IsServedBy).SelectMany(index => index.Columns)
            .Concat(table.Key?.Columns ?? []).Select(part => part.Name);
        return updated.Intersect(indexed, StringComparer.Ordinal).Any();
    }
}
