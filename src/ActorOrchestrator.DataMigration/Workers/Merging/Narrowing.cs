using ActorOrchestrator.DataMigration.ShardDdl;
using ActorOrchestrator.DataMigration.Workers.Changes;
using ActorOrchestrator.MySql.Schemas.Lattice;

namespace ActorOrchestrator.DataMigration.Workers.Merging;

/// <summary>A change of a column that may have rounded, cut or filled the values of one shard. Pure.</summary>
/// <remarks>The binlog has no rows for that, and an optimistic merge narrows the target only when no shard needs the
/// room. So the shard's values may differ until the target's column is as narrow, even if the shard widens its own
/// again.</remarks>
/// <param name="Column">Its present name.</param>
/// <param name="Type">The narrower type, as SQL; null if the column has become NOT NULL.</param>
internal sealed record Narrowing(string Column, string? Type)
{
    /// <summary>Those of a shard after an ALTER TABLE.</summary>
    /// <param name="known">Those before it.</param>
    public static ImmutableArray<Narrowing> After(
        ImmutableArray<Narrowing> known, TableName shard, TableSchema before, Alteration change)
    {
        bool isLenient = change.Statements.Any(statement => IsLenient(statement, shard));
        List<Narrowing> all = [];
        foreach ((string name, string former) in ShardDdls.FormerNames(change.Parts.OfType<AlterTable>(), before))
        {
            all.AddRange(known.Where(one => one.Column.Is(former)).Select(one => one with { Column = name }));
            if (change.After.Column(name) is { } column)
            {
                all.AddRange(Between(before.Column(former)!, column, isLenient));
            }
        }

        return [.. all.Distinct()];
    }

    /// <summary>Whether the merged table has converted its values too.</summary>
    public bool HasReached(TableSchema target)
    {
        if (target.Column(Column) is not { } column)
        {
            return false;
        }

        return Type is null
            ? !column.IsNullable
            : Compare(column.Type, TableSchema.Parse($"CREATE TABLE t (c {Type})").Columns[0].Type) <= 0;
    }

    // In strict mode a server refuses to change values, but it drops digits of a time and trailing spaces of a TEXT,
    // and it replaces a NULL in a TIMESTAMP.
    private static IEnumerable<Narrowing> Between(ColumnSchema before, ColumnSchema after, bool isLenient)
    {
        ColumnType type = after.Type;
        bool isShorterText = type.Name.EndsWith("TEXT", StringComparison.Ordinal) && type.Length < before.Type.Length;
        if ((isLenient || type.IsTime || isShorterText) && Compare(before.Type, type) > 0)
        {
            yield return new(after.Name, type.IsText ? $"{type} {Charset.Named(type.Charset.Name)}" : $"{type}");
        }

        if ((isLenient || type.Name is "TIMESTAMP") && before.IsNullable && !after.IsNullable)
        {
            yield return new(after.Name, Type: null);
        }
    }

    // An online schema change alters another table, and fills it with INSERT IGNORE.
    private static bool IsLenient(WrittenDdl statement, TableName shard)
    {
        var reader = new DdlReader(statement.Sql, statement.Modes());
        bool isOnline = !statement.Head().Tables
            .Any(table => ((TableName)table).Table.Equals(shard.Table, StringComparison.OrdinalIgnoreCase));
        bool hasIgnore = reader.Take("ALTER", "IGNORE") || reader.Take("ALTER", "ONLINE", "IGNORE");
        return isOnline || hasIgnore || (statement.Modes() & TextModes.Strict) is TextModes.None;
    }

    // A collation changes no value, and the target may have another one than the source.
    private static int? Compare(ColumnType left, ColumnType right)
    {
        static ColumnType Plain(ColumnType type) => type with { Charset = Charset.Named(type.Charset.Name) };

        var sides = new Sides { Subject = ("Column", "") };
        _ = TypeMerge.Merge(sides, Plain(left), Plain(right));
        return sides.Order.Sign;
    }
}
