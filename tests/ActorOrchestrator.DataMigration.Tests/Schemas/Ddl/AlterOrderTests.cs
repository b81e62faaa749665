namespace ActorOrchestrator.DataMigration.Tests.Schemas.Ddl;

/// <summary>
/// Goal: the specifications of one ALTER TABLE change a table as a whole, in whatever order they were typed.
/// Method: the table before and after; a server made the same of it.
/// </summary>
public sealed class AlterOrderTests
{
    [Theory]
    [InlineData("a INT", "ADD INDEX i (n), ADD COLUMN n INT", "a INT, n INT, KEY i(n)")]
    [InlineData("a INT", "ADD INDEX i (n), CHANGE a n TEXT", "n TEXT, KEY i(n)")]
    [InlineData("a INT, b TEXT", "CHANGE a b INT, CHANGE b a TEXT", "b INT, a TEXT")]
    [InlineData("a INT, b TEXT, KEY i(b(3))", "RENAME COLUMN a TO b, RENAME COLUMN b TO a",
        "b INT, a TEXT, KEY i(a(3))")]
    [InlineData("a INT, b TEXT, c BLOB", "RENAME COLUMN a TO b, RENAME COLUMN b TO c, RENAME COLUMN c TO a",
        "b INT, c TEXT, a BLOB")]
    [InlineData("a INT, b TEXT", "RENAME COLUMN a TO b, RENAME COLUMN b TO c", "b INT, c TEXT")]
    [InlineData("a INT, b INT", "ADD a BIGINT, DROP a", "b INT, a BIGINT")]
    [InlineData("a INT, b INT", "RENAME COLUMN a TO b, DROP b", "b INT")]
    [InlineData("a INT, b INT, KEY i(a)", "ADD INDEX i(b), DROP INDEX i", "a INT, b INT, KEY i(b)")]
    [InlineData("a INT, b INT, KEY i(a), KEY j(b)", "RENAME INDEX i TO j, RENAME INDEX j TO i",
        "a INT, b INT, KEY j(a), KEY i(b)")]
    [InlineData("a INT PRIMARY KEY, b INT", "ADD PRIMARY KEY (b), DROP PRIMARY KEY",
        "a INT NOT NULL, b INT, PRIMARY KEY(b)")]
    public void An_alter_table_is_one_change(string before, string change, string after)
    {
        TableSchema? table = Table(before);
        foreach (DdlStatement each in DdlStatement.Parse($"ALTER TABLE t {change}"))
        {
            // Downstream each of them is read again.
            table = Assert.Single(DdlStatement.Parse(each.ToSql(each.Table))).Apply(table);
        }

        Assert.Equal(Table(after), table);
    }

    [Fact]
    public void What_can_be_executed_as_it_was_typed_stays_so() => Assert.Equal(
        ["ADD COLUMN `c` INT", "DROP COLUMN `a`", "ADD KEY `i` (`b`)", "RENAME COLUMN `b` TO `d`"],
        DdlStatement.Parse("ALTER TABLE t ADD c INT, DROP a, ADD INDEX i(b), RENAME COLUMN b TO d")
            .Select(each => each.ToSql(each.Table)["ALTER TABLE `t` ".Length..]));

    private static TableSchema Table(string columns) => TableSchema.Parse($"CREATE TABLE t ({columns})");
}
