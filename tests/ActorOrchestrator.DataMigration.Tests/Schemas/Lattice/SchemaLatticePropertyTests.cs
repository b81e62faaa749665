using FsCheck;
using FsCheck.Fluent;

namespace ActorOrchestrator.DataMigration.Tests.Schemas.Lattice;

/// <summary>
/// Goal: order and join are those of a lattice, so that it does not matter which shard comes first.
/// Method: random tables of three columns and three indexes, few enough to meet often.
/// </summary>
public sealed class SchemaLatticePropertyTests
{
    /// <summary>Columns that mostly go together: at random, two tables would hardly ever have a join.</summary>
    private static readonly string[][] Columns =
    [
        ["INT", "INT NOT NULL", "INT DEFAULT 1", "INT NOT NULL DEFAULT 1", "BIGINT", "BIGINT NOT NULL", ""],
        ["INT NOT NULL", "INT AUTO_INCREMENT", "INT", ""],
        ["VARCHAR(4)", "VARCHAR(5) NOT NULL", "VARCHAR(4) CHARSET utf8", "VARCHAR(4) CHARSET latin1", ""],
        ["ENUM('x')", "ENUM('x','y') NOT NULL", "ENUM('x','y','z')", "ENUM('y')", ""],
        ["DATETIME", "DATETIME(3) NOT NULL", "DATETIME(6)", "TIMESTAMP NOT NULL", ""],
        ["INT", "INT DEFAULT 2", "FLOAT", "DECIMAL(4,2)", "INT AS (1)", ""],
    ];

    private static readonly string[] Primary = ["PRIMARY KEY (a)", "PRIMARY KEY (a,b)", "", ""];

    private static readonly string[] First = ["UNIQUE i(a)", "KEY i(a)", "KEY i(b)", "", ""];

    private static readonly string[] Second = ["UNIQUE j(b,a)", "KEY j(b,a)", "", ""];

    [Fact]
    public void The_order_of_two_is_that_of_their_join() => ForAll(2, tables =>
    {
        (TableSchema a, TableSchema b) = (tables[0], tables[1]);
        int? sign = SchemaLattice.Compare(a, b).Sign;
        TableSchema? join = SchemaLattice.Join(a, b).Schema;

        return SchemaLattice.Compare(b, a).Sign == -sign
            && sign is 0 == a.Equals(b)
            && (join is null || (sign <= 0) == join.Equals(b));
    });

    [Fact]
    public void A_join_has_room_for_each_and_takes_nothing_in_again() => ForAll(3, tables =>
        SchemaLattice.Join(tables).Schema is not { } join || tables.All(table =>
            SchemaLattice.Compare(table, join).Sign <= 0 && join.Equals(SchemaLattice.Join(join, table).Schema)));

    [Fact]
    public void A_join_does_not_depend_on_who_comes_first() => ForAll(3, tables =>
    {
        (TableSchema a, TableSchema b, TableSchema c) = (tables[0], tables[1], tables[2]);
        TableSchema?[] joins =
        [
            .. new[] { [a, b, c], [a, c, b], [b, a, c], [b, c, a], [c, a, b], new[] { c, b, a } }
                .Select(order => SchemaLattice.Join(order).Schema).Where(join => join is not null),
        ];
        return joins.Distinct().Count() <= 1;
    });

    [Fact]
    public void What_has_room_for_a_join_has_room_for_its_parts() => ForAll(3, tables =>
        SchemaLattice.Join(tables[0], tables[1]).Schema is not { } join
        || SchemaLattice.Join(join, tables[2]).Schema is not { } above
        || (SchemaLattice.Compare(join, above).Sign <= 0 && SchemaLattice.Compare(tables[0], above).Sign <= 0));

    /// <summary>The message of a failure has the tables and the seed.</summary>
    private static void ForAll(int count, Func<TableSchema[], bool> holds) =>
        Prop.ForAll(Tables(count).ToArbitrary(), holds).QuickCheckThrowOnFailure();

    private static Gen<TableSchema[]> Tables(int count) =>
        from types in Gen.Elements(Columns).ArrayOf(3)
        from tables in Table(types).ArrayOf(count)
        select tables;

    private static Gen<TableSchema> Table(string[][] types) =>
        from a in Gen.Elements(types[0].Where(type => type.Length > 0))
        from b in Gen.Elements(types[1])
        from c in Gen.Elements(types[2])
        from primary in Gen.Elements(Primary)
        from first in Gen.Elements(First)
        from second in Gen.Elements(Second)
        select TableSchema.Parse(Text([a, b, c], [primary, first, second]));

    private static string Text(string[] columns, string[] indexes)
    {
        IEnumerable<string> parts = columns
            .Select((type, index) => type.Length > 0 ? $"{"abc"[index]} {type}" : "")
            .Concat(indexes.Where(index => columns[1].Length > 0 || !index.Contains('b', StringComparison.Ordinal)));
        return $"CREATE TABLE t ({string.Join(", ", parts.Where(part => part.Length > 0))})";
    }
}
