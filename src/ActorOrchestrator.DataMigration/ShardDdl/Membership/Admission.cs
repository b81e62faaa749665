using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Schemas;
using ActorOrchestrator.MySql.Schemas.Lattice;

namespace ActorOrchestrator.DataMigration.ShardDdl.Membership;

/// <summary>Decides whether a shard can write to a merged table from now on. Pure.</summary>
/// <remarks>A shard that is refused follows its DDLs alone, and is judged again whenever it or a member has changed.
/// Shards with one history meet at its end at the latest.</remarks>
/// <param name="AcceptsDifferences">Whether the operator has turned the comparison of shards off.</param>
internal sealed record Admission(ShardMode Mode, bool AcceptsDifferences)
{
    /// <param name="isLate">Whether its source was added to a running task. It may then be at any version, without a
    /// trail that says so.</param>
    public bool Allows(
        ShardVersion shard, ShardTableRecord record, IReadOnlyCollection<ShardVersion> members, bool isLate)
    {
        if (members.Count == 0 || members.Any(member => member.Schema.Equals(shard.Schema)))
        {
            return true;
        }

        // It may be on its way through the whole history, and has no rows that would need room in the merged table.
        if (record.IsBlank)
        {
            return false;
        }

        Lead lead = members.SelectMany(member => new[] { LeadOf(member, shard), LeadOf(shard, member) }).Max();
        TableSchema[] schemas = [.. members.Select(member => member.Schema)];
        if (lead is not Lead.None)
        {
            // Optimistic shards may stay different for ever, and a new copy has to take them all.
            bool mayDiffer = Mode is ShardMode.Optimistic && (lead is Lead.Resizing || AcceptsDifferences)
                && SchemaLattice.Join([.. schemas, shard.Schema]).Schema is not null;
            return (lead is Lead.Additive || mayDiffer)
                && Array.Exists(schemas, member => ShardForms.HaveSameCascades(shard.Schema, member));
        }

        if (Mode is ShardMode.Pessimistic && !AcceptsDifferences && UniqueKeysLackedBy(shard, members).Any())
        {
            return false;
        }

        return AcceptsDifferences
            || (SchemaLattice.Join([.. schemas, shard.Schema]).Schema is not null
                && Array.Exists(schemas, member => Fits(shard.Schema, member, isLate, record.IsNew)));
    }

    /// <summary>The keys that the join loses with a shard, and that would refuse its rows.</summary>
    public static IEnumerable<string> UniqueKeysLackedBy(ShardVersion shard, IEnumerable<ShardVersion> members) =>
        from index in members.FirstOrDefault()?.Schema.Indexes ?? []
        where UniqueKeys.IsSecondary(index) && members.All(member => UniqueKeys.Has(member.Schema, index))
            && !UniqueKeys.Has(shard.Schema, index)
        select index.Name;

    // With the same columns, only a unique key can refuse the rows of the one that is behind.
    private static Lead LeadOf(ShardVersion ahead, ShardVersion behind)
    {
        string columns = ShardForms.ColumnsOf(behind.Schema);
        bool isLevel = columns.Is(ShardForms.ColumnsOf(ahead.Schema))
            && ahead.Schema.Indexes.All(index => !index.IsUnique || behind.Schema.Indexes.Contains(index));
        return isLevel ? Lead.None : ahead.Trail.LeadOver(behind.Trail, columns);
    }

    private bool Fits(TableSchema shard, TableSchema member, bool isLate, bool isNew)
    {
        bool hasAllColumns = member.Columns.All(column => shard.Column(column.Name) is { } own
            && (!isLate || own.ToSql(Charset.None).Is(column.ToSql(Charset.None))));
        bool hasNoOthers = shard.Columns.All(column => member.Column(column.Name) is not null);
        bool columnsFit = Mode switch
        {
            ShardMode.Pessimistic => hasAllColumns && hasNoOthers,
            _ when isLate => hasAllColumns,

            // If each has a column that the other lacks, a rename probably lies between them.
            _ => hasAllColumns || hasNoOthers || !isNew,
        };
        return columnsFit && ShardForms.HaveSameCascades(shard, member);
    }
}
