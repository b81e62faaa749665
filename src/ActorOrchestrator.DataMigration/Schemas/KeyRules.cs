using ActorOrchestrator.DataMigration.Configuration;

namespace ActorOrchestrator.DataMigration.Schemas;

/// <summary>Says which foreign keys of a source its target gets while the task runs (decision 0030).</summary>
/// <param name="config">The subtask.</param>
/// <param name="route">The target of a table; null if it is not moved.</param>
internal sealed class KeyRules(SubtaskConfig config, Func<TableName, TableName?> route)
{
    private readonly TaskGaps _gaps = new(config);

    /// <summary>Why the target cannot have a key, and what to do about it; null if it can.</summary>
    public string? WhyNot(TableName table, ForeignKey key) => this switch
    {
        _ when !Flavors.IsServer(config.Flavor) || !Flavors.IsServer(config.To.Kind) =>
            "Only a server gets foreign keys. Exclude the table",
        _ when WhyNever(table, key) is { } never => never,
        _ when config.ShardMode is not ShardMode.None && !IsMerged(key) =>
            "With shard-mode, the target gets only cascades, and none if their loss is accepted",
        _ => null,
    };

    /// <summary>Why the target cannot even have it after the migration; null if it can.</summary>
    public string? WhyNever(TableName table, ForeignKey key)
    {
        TableName parent = key.In(table.Schema).Parent;
        if (route(parent) is null)
        {
            return $"Its parent {parent} is not moved. Move that too";
        }

        ImmutableArray<(string Name, string Value)> added = ShardColumns.Of(config, parent);
        bool includesThem = IsMerged(key) && key is { OnDelete: not "SET NULL", OnUpdate: not "SET NULL" }
            && added.SequenceEqual(ShardColumns.Of(config, table));
        return added.IsEmpty || includesThem
            ? null
            : $"The ids of {parent} are unique only with the columns that its route adds. A key can include them with "
                + "shard-mode, if it has no SET NULL and the child's route adds the same. Otherwise let the "
                + "application change the child rows itself";
    }

    /// <summary>The keys of an upstream table as its target gets them.</summary>
    public IEnumerable<ForeignKey> Kept(TableName table, IEnumerable<ForeignKey> keys) =>
        keys.Where(key => WhyNot(table, key) is null).Select(key => Routed(table, key));

    /// <summary>A key whose parent is moved, with the names of the target.</summary>
    public ForeignKey Routed(TableName table, ForeignKey key)
    {
        TableName parent = key.In(table.Schema).Parent;
        string[] added = [.. ShardColumns.Of(config, parent).Select(column => column.Name)];
        return key.Moved(table.Table, route(table)!.Value.Table) with
        {
            Columns = key.Columns.AddRange(added),
            Parent = route(parent)!.Value,
            ParentColumns = key.ParentColumns.AddRange(added),
        };
    }

    /// <summary>What the target would lose by a key, and what to do; null if the file accepts it, or for nothing.
    /// </summary>
    public string? Loss(TableName table, ForeignKey key) =>
        key.Cascades && !AcceptsLoss(table) && WhyNot(table, key) is { } why
            ? $"{table} has a foreign key with CASCADE or SET NULL, whose changes the binlog lacks, and the target "
                + $"cannot have that key. {why}."
            : null;

    public bool AcceptsLoss(TableName table) =>
        config.Settings.AllowCascades || _gaps.Accepts(table, TaskGaps.Cascades);

    // A merge that has accepted the loss may have begun without the keys.
    private bool IsMerged(ForeignKey key) =>
        config.ShardMode is not ShardMode.None && key.Cascades && !config.Settings.AllowCascades;
}
