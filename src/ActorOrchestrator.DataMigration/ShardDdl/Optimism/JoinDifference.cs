using ActorOrchestrator.DataMigration.Schemas;
using ActorOrchestrator.MySql.Schemas.Lattice;

namespace ActorOrchestrator.DataMigration.ShardDdl.Optimism;

/// <summary>What the merged table gets when one shard changes: the difference between the old and the new join. Pure.
/// </summary>
/// <remarks>
/// <para>A column that some shard lacks only grows, and keeps its default. That shard's rows have the default, or
/// values from before it dropped the column, and neither is in the join.</para>
/// <para>What makes the table wider is executed even if the join has it already: another shard's statement may not have
/// arrived yet, and it does no harm twice. The shard's own statement is used wherever it leads to the join, because
/// only that has the comment, the position and the capitals of a column.</para>
/// </remarks>
/// <param name="others">The schemas of the other shards.</param>
internal sealed class JoinDifference(TableName target, TableSchema[] others, TableSchema before, TableSchema after)
{
    private readonly TableSchema _old = SchemaLattice.Join([.. others, before]).Schema ?? before;
    private readonly TableSchema _joined = SchemaLattice.Join([.. others, after]).Schema ?? after;

    /// <param name="ddl">The statement that has changed the shard. It renames no column.</param>
    public IEnumerable<string> Of(string ddl) => ShardDdls.Read(ddl) switch
    {
        AddColumn add => [ddl, .. OfAdded(add.Column)],
        DropColumn drop => _joined.Column(drop.Column) is null ? [ddl] : [],
        ModifyColumn change => OfChanged(ddl, change.Column),
        SetDefault set => OfChanged(ddl, set.Column),
        SetCharset set => OfCharset(ddl, set),
        AddIndex add => OfIndex(ddl, add),
        _ => [ddl],
    };

    private IEnumerable<string> OfAdded(string name)
    {
        // While a shard lacked the column, the target may have needed a default for it.
        bool hasChanged = _old.Column(name) is { } former && former != _joined.Column(name);
        return IsInAll(name) && (hasChanged || !IsJoin(name)) ? [Modification(name)] : [];
    }

    private IEnumerable<string> OfChanged(string ddl, string name) => IsJoin(name) ? [ddl] : Adjustment(name);

    private IEnumerable<string> OfCharset(string ddl, SetCharset set)
    {
        string[] texts =
            [.. after.Columns.Where(column => set.Converts && column.Type.IsText).Select(column => column.Name)];
        bool hasAllColumns = _joined.Columns.Length == after.Columns.Length;
        return _joined.Charset == after.Charset && texts.All(IsJoin) && (hasAllColumns || !set.Converts)
            ? [ddl]
            : texts.SelectMany(Adjustment);
    }

    private IEnumerable<string> OfIndex(string ddl, AddIndex add)
    {
        IndexSchema? added = after.Indexes.FirstOrDefault(index => before.Index(index.Name) is null)
            ?? after.Index(add.Index.Name);
        if (added is null)
        {
            return [];
        }

        if (_joined.Index(added.Name) is not { } common)
        {
            // The join goes by names, so it lacks a unique key that the other shards have under other names.
            bool isLast = !UniqueKeys.Has(before, added) && others.All(other => UniqueKeys.Has(other, added));
            return isLast ? [ddl] : [];
        }

        return [common.Equals(added) ? ddl : new AddIndex(target, common).ToSql(target)];
    }

    private IEnumerable<string> Adjustment(string name)
    {
        if (after.Column(name) is not { } own || before.Column(name) is not { } former)
        {
            return [];
        }

        bool isWider = SchemaLattice.Compare(before.Replace(former, own with { Default = former.Default }), before)
            .Sign > 0;
        if (IsInAll(name))
        {
            return isWider || _old.Column(name) != _joined.Column(name) ? [Modification(name)] : [];
        }

        // Adding a column that exists only makes room for its values.
        return isWider ? [new AddColumn(target, new(own with { Default = null })).ToSql(target)] : [];
    }

    private string Modification(string name) =>
        new ModifyColumn(target, name, new(_joined.Column(name)!)).ToSql(target);

    private bool IsInAll(string name) =>
        after.Column(name) is not null && Array.TrueForAll(others, other => other.Column(name) is not null);

    private bool IsJoin(string name) => IsInAll(name) && after.Column(name) == _joined.Column(name);
}
