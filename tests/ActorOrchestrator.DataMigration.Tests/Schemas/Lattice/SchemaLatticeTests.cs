namespace ActorOrchestrator.DataMigration.Tests.Schemas.Lattice;

/// <summary>
/// Goal: schemas of shards are ordered and joined as chapter 8 says.
/// Method: the columns of two tables, their order, and their join or a word of the reason why there is none.
/// </summary>
public sealed class SchemaLatticeTests
{
    [Theory]
    [InlineData("a INT", "a INT, n INT", "-1", "a INT, n INT")]
    [InlineData("a INT, n1 INT", "a INT, n2 INT", "Contradicting", "a INT, n1 INT, n2 INT")]
    [InlineData("a INT", "a INT, c FLOAT NOT NULL", "no default value", "a INT, c FLOAT NOT NULL DEFAULT 0")]
    [InlineData("a INT", "a INT, c INT UNIQUE AUTO_INCREMENT", "Contradicting", "! auto type")]
    [InlineData("a INT, x INT, y INT", "a INT, y INT, x INT", "0", "a INT, x INT, y INT")]
    [InlineData("c INT", "c INT DEFAULT 1", "-1", "c INT DEFAULT 1")]
    [InlineData("c INT DEFAULT 0", "c INT DEFAULT -1", "default", "! default")]
    [InlineData("c VARCHAR(10) CHARSET utf8", "c VARCHAR(10) CHARSET utf8mb4", "-1", "c VARCHAR(10) CHARSET utf8mb4")]
    [InlineData("c VARCHAR(10) CHARSET latin1", "c VARCHAR(10) CHARSET utf8", "charset", "! charset")]
    [InlineData("a INT, n INT AS (a+1)", "a INT, n INT AS (a+2)", "expression", "! expression")]
    [InlineData("a INT, n INT AS (a+1) VIRTUAL", "a INT, n INT AS (a+1) STORED", "STORED", "! STORED")]
    [InlineData("c INT", "c BIGINT", "-1", "c BIGINT")]
    [InlineData("c BLOB", "c LONGBLOB", "-1", "c LONGBLOB")]
    [InlineData("c ENUM('x','y')", "c ENUM('x','y','z')", "-1", "c ENUM('x','y','z')")]
    [InlineData("n INT", "n FLOAT", "type", "! type")]
    [InlineData("n BIGINT", "n DOUBLE", "type", "! type")]
    [InlineData("n DECIMAL(16,8)", "n DECIMAL(10,0)", "length", "! length")]
    [InlineData("a INT", "a INT PRIMARY KEY", "1", "a INT")]
    [InlineData("a INT, b INT, UNIQUE (a), UNIQUE (b), UNIQUE ab (a,b)", "a INT, b INT", "-1", "a INT, b INT")]
    [InlineData("a INT, b INT, KEY i(a)", "a INT, b INT, KEY i(b)", "Index `i` is", "a INT, b INT")]
    [InlineData("a INT, b INT, KEY i(a,b)", "a INT, b INT, KEY i(b,a)", "Index `i` is", "a INT, b INT")]
    [InlineData("a TEXT, KEY i(a(14))", "a TEXT, KEY i(a(15))", "Index `i` is", "a TEXT")]
    [InlineData("a INT AUTO_INCREMENT, b INT, KEY i(a)", "a INT AUTO_INCREMENT, b INT, KEY i(a,b)",
        "Index", "! auto type")]
    [InlineData("id1 INT PRIMARY KEY, id2 INT", "id1 INT, id2 INT PRIMARY KEY", "Contradicting", "id1 INT, id2 INT")]
    public void The_examples_of_the_specification(string left, string right, string order, string join)
    {
        TableSchema a = Table(left);
        TableSchema b = Table(right);

        Assert.Equal(order, Word(SchemaLattice.Compare(a, b), order));
        Assert.Equal(-SchemaLattice.Compare(a, b).Sign, SchemaLattice.Compare(b, a).Sign);
        foreach (SchemaJoin joined in new[] { SchemaLattice.Join(a, b), SchemaLattice.Join(b, a) })
        {
            if (join.StartsWith('!'))
            {
                Assert.Null(joined.Schema);
                Assert.Contains(join[2..], joined.Reason, StringComparison.Ordinal);
            }
            else
            {
                Assert.Equal(Table(join), joined.Schema);
            }
        }
    }

    [Theory]
    [InlineData("INT", "0")]
    [InlineData("DECIMAL(4,2)", "0")]
    [InlineData("VARCHAR(4)", "''")]
    [InlineData("BINARY(2)", "'\\0\\0'")]
    [InlineData("DATE", "'0000-00-00'")]
    [InlineData("DATETIME", "'0000-00-00 00:00:00'")]
    [InlineData("DATETIME(3)", "'0000-00-00 00:00:00.000'")]
    [InlineData("TIME(1)", "'00:00:00.0'")]
    [InlineData("YEAR", "'0000'")]
    [InlineData("JSON", "'null'")]
    [InlineData("ENUM('x','y')", "'x'")]
    [InlineData("SET('x','y')", "''")]
    public void L1_A_column_that_one_table_misses_gets_the_standard_default(string type, string value) =>
        Assert.Equal(
            Table($"a INT, c {type} NOT NULL DEFAULT {value}"),
            SchemaLattice.Join(Table("a INT"), Table($"a INT, c {type} NOT NULL")).Schema);

    [Fact]
    public void L6_The_standard_default_does_not_depend_on_who_comes_first()
    {
        TableSchema[] tables = [Table("a INT"), Table("a INT, c INT NOT NULL"), Table("a INT, c INT")];

        Assert.Equal(tables[2], SchemaLattice.Join(tables).Schema);
        Assert.Equal(tables[2], SchemaLattice.Join(tables.Reverse()).Schema);
        Assert.Same(tables[0], SchemaLattice.Join([tables[0], Table("a INT")]).Schema);
        Assert.Null(SchemaLattice.Join([]).Schema);
    }

    private static string Word(SchemaOrder order, string expected) => order switch
    {
        { Sign: { } sign } => $"{sign}",
        _ => order.Reason.Contains(expected, StringComparison.Ordinal) ? expected : order.Reason,
    };

    private static TableSchema Table(string columns) => TableSchema.Parse($"CREATE TABLE t ({columns})");
}
