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
    /// <summary>Whether the values were rounded again before the target followed. It may then round only once, which
    /// can give another result.</summary>
    public bool IsRoundedTwice { get; init; }

    /// <summary>Those of a shard after an ALTER TABLE.</summary>
    /// <param name="known">Those before it.</param>
    public static ImmutableArray<Narrowing> After(
        ImmutableArray<Narrowing> known, TableName shard, TableSchema before, Alteration change)
    {
        bool isLenient = change.Statements.Any(statement => IsLenient(statement, shard));
        bool rounds = change.Statements.Any(statement => statement.Session?.TruncatesFractions is not true);
        List<Narrowing> all = [];
        foreach ((string name, string former) in ShardDdls.FormerNames(change.Parts.OfType<AlterTable>(), before))
        {
            if (change.After.Column(name) is not { } column)
            {
                continue;
            }

            Narrowing[] earlier = [.. known.Where(one => one.Column.Is(former))];
            all.AddRange(earlier.Select(one => one with { Column = name }));
            foreach (Narrowing next in Between(before.Column(former)!, column, isLenient))
            {
                bool isSecond = next.Type is { } type && earlier.Any(one => one.Type?.Is(type) is false);
                all.Add(next with { IsRoundedTwice = rounds && column.Type.IsTime && isSecond });
            }
        }

        return [.. all.Distinct()];
    }

    /// <summary>Whether the merged table has converted its values too.</summary>
    public bool HasReached(TableSchema target)
    {
        if (IsRoundedTwice || target.Column(Column) is not { } column)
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
