using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.DataMigration.Workers.Copying;

namespace ActorOrchestrator.DataMigration.MySql.Verifying;

/// <summary>Completes the tables of <c>ao task copy</c>, from the present definitions in the sources.</summary>
internal static class CopySelection
{
    /// <returns>The other target tables that have to be copied with the chosen ones, each with the reason.</returns>
    public static async Task<Dictionary<TableName, string>> DependentsAsync(
        TaskServers servers, IReadOnlySet<TableName> chosen, CancellationToken stop)
    {
        Dictionary<TableName, string> dependents = [];
        foreach (ComparedSource source in servers.Sources)
        {
            bool hasAllKeys = source.Config.ShardMode is ShardMode.None;
            Dictionary<TableName, TableSchema> children = [];
            foreach (TableName name in source.Tables.Moved)
            {
                ShownTable? shown = await ShownTable.ReadAsync(source.Server, name, stop).ConfigureAwait(false);
                if (shown is { ForeignKeys.IsEmpty: false })
                {
                    TableSchema schema = TableDefinition.Parse(shown.Create).Schema;
                    children[name] = hasAllKeys
                        ? schema
                        : schema.WithForeignKeys(schema.ForeignKeys.Where(key => key.Cascades));
                }
            }

            // A merged table is emptied as a whole, so its other shards may add more.
            TableName TargetOf(TableName name) => source.Tables.TargetOf(name)!.Value;
            IEnumerable<TableName> copied = source.Tables.Moved
                .Where(name => chosen.Contains(TargetOf(name)) || dependents.ContainsKey(TargetOf(name)));
            bool hasKeys = hasAllKeys || !source.Config.Settings.AllowCascades;
            while (CopyDependents.Of(copied, children, hasKeys) is [_, ..] more)
            {
                more.ForEach(one => dependents.TryAdd(TargetOf(one.Table), one.Why));
            }
        }

        return dependents;
    }
}
