using ActorOrchestrator.DataMigration.Schemas;
using ActorOrchestrator.MySql.Schemas.Lattice;

namespace ActorOrchestrator.DataMigration.ShardDdl;

/// <summary>Says what the statements of one shard mean for a table that has the rows of others too. Each is in normal
/// form, with one specification. Pure.</summary>
internal static class ShardDdls
{
    /// <returns>Null if it is something else, or a later version has written what this one cannot read.</returns>
    public static AlterTable? Read(string ddl)
    {
        try
        {
            return new WrittenDdl(ddl).Read() is [AlterTable part, ..] ? part : null;
        }
        catch (DdlException)
        {
            return null;
        }
    }

    /// <summary>Whether a table that has had them takes the rows of a shard that has not, and gives those the values
    /// that they will get there.</summary>
    public static bool IsAdditive(IEnumerable<string> ddls, TableSchema before) => ddls.Select(Read).All(
        part => part is AddIndex { Index.IsUnique: false } || IsOptionalColumn(part, before) || IsIdle(part, before));

    /// <summary>Whether a statement makes existing columns only wider or only narrower.</summary>
    public static bool IsResizing(string ddl, TableSchema before) =>
        Read(ddl) is (ModifyColumn or SetDefault or SetCharset) and var part && !Renames(part)
        && part.Try(before) is { Effect: not DdlEffect.Conflict, Schema: { } after }
        && SchemaLattice.Compare(after, before).Sign is not null;

    /// <summary>What a shard executes by itself if others have passed the statements without it.</summary>
    /// <returns>Null if that could change the rows of the others, or would miss its own.</returns>
    public static ImmutableArray<string>? Repeatable(IEnumerable<string> ddls, TableSchema before)
    {
        ImmutableArray<string?> changes =
            [.. ddls.Where(ddl => !IsIdle(Read(ddl), before)).Select(ddl => Repeated(ddl, before))];
        return changes.Any(ddl => ddl is null) ? null : [.. changes.OfType<string>()];
    }

    public static bool ChangeOnlyIndexes(IEnumerable<string> ddls) => ddls.Select(Read).All(IsIndex);

    public static bool DropsUniqueKey(IEnumerable<string> ddls, TableSchema before) =>
        ddls.Select(Read).OfType<DropIndex>().Any(drop => before.Index(drop.Index) is { IsUnique: true });

    /// <summary>Whether another shard has the result of statements, and so will never reach them.</summary>
    public static bool AreNeedlessIn(TableSchema other, IEnumerable<string> ddls, TableSchema before)
    {
        AlterTable?[] parts = [.. ddls.Select(Read)];

        // A shard that has redefined an index still has its name, so only the new definition tells.
        bool IsRedefined(AlterTable? part) => part is DropIndex drop
            && parts.OfType<AddIndex>()
                .Any(add => drop.Index.Equals(add.Index.Name, StringComparison.OrdinalIgnoreCase));
        AlterTable?[] changes =
            [.. parts.Where(part => !IsIdle(part, before) && part is not ForeignKeyChange && !IsRedefined(part))];

        // One that has the name of a new index has redefined it since. Only a unique key could refuse its rows.
        bool IsSuperseded(AlterTable? part) => part is AddIndex { Index: { IsUnique: false, Name: var name } }
            && before.Index(name) is null && other.Index(name) is not null;
        return changes is not [] && Array.TrueForAll(
            changes, part => IsSuperseded(part) || part?.Try(other).Effect is DdlEffect.AlreadyApplied);
    }

    /// <summary>Whether another shard has the name that the statements give a column.</summary>
    public static bool HaveRenamedIn(TableSchema other, IEnumerable<string> ddls, TableSchema before) =>
        RenamedColumns(ddls.Select(Read), before)
            .Any(name => before.Column(name) is null && other.Column(name) is not null);

    /// <summary>Whether another shard has a column that the statements add, with another definition that fits the same
    /// merged table.</summary>
    public static bool HaveAddedAndChangedIn(TableSchema other, IEnumerable<string> ddls, TableSchema before) =>
        ddls.Select(Read).OfType<AddColumn>().Any(add =>
            before.Column(add.Column) is null && other.Column(add.Column) is { } there
            && before.Add(add.Definition.Column) is var after && after.Column(add.Column) != there
            && SchemaLattice.Join(after, other).Schema is not null);

    /// <summary>The new names of existing columns.</summary>
    public static IEnumerable<string> RenamedColumns(IEnumerable<AlterTable?> parts, TableSchema before) =>
        FormerNames(parts, before).Where(column => !column.Key.Is(column.Value)).Select(column => column.Key);

    /// <summary>The columns that outlast the statements: the name of each before them, by its name after them.
    /// </summary>
    public static Dictionary<string, string> FormerNames(IEnumerable<AlterTable?> parts, TableSchema before)
    {
        var origins = before.Columns.ToDictionary(column => column.Name, column => column.Name, StringComparer.Ordinal);
        foreach (AlterTable? part in parts)
        {
            if (part is DropColumn drop)
            {
                origins.Remove(drop.Column);
            }
            else if (NamesOf(part) is var (from, to) && origins.Remove(from, out string? origin))
            {
                origins[to] = origin;
            }
        }

        return origins;
    }

    public static bool Renames(AlterTable? part) => NamesOf(part) is var (from, to) && !from.Is(to);

    private static (string From, string To)? NamesOf(AlterTable? part) => part switch
    {
        RenameColumn rename => (rename.Column, rename.To),
        ModifyColumn change => (change.Column, change.Definition.Column.Name),
        _ => null,
    };

    private static string? Repeated(string ddl, TableSchema before)
    {
        AlterTable? part = Read(ddl);
        if (IsOptionalColumn(part, before) || IsIndex(part))
        {
            return ddl;
        }

        // Adding a column that exists only makes room for its values. The target may have more room already.
        return part is ModifyColumn change && !Renames(change)
            && SchemaLattice.Compare(change.Apply(before)!, before).Sign > 0
                ? new AddColumn(change.Table, new(change.Definition.Column with { Default = null })).ToSql(change.Table)
                : null;
    }

    private static bool IsIndex(AlterTable? part) =>
        part is AddIndex { Index.IsPrimary: false } or DropIndex { Index: not IndexSchema.Primary };

    private static bool IsOptionalColumn(AlterTable? part, TableSchema before) =>
        part is AddColumn { Definition: { IsUnique: false, IsPrimary: false, Column: { MayBeLeftOut: true } column } }
        && !DdlPlan.HasUnloggedValues(column, before, isSpread: true);

    private static bool IsIdle(AlterTable? part, TableSchema before) =>
        part is ModifyColumn or SetDefault or SetCharset && !Renames(part)
        && part.Try(before).Effect is DdlEffect.AlreadyApplied;
}
