namespace ActorOrchestrator.DataMigration.Tests.Schemas.Ddl;

/// <summary>
/// Goal: a statement changes a table as a server would, and may be repeated (W10).
/// Method: the columns and indexes before and after; then the same statement again.
/// </summary>
public sealed class DdlStatementTests
{
    [Theory]
    [InlineData("a INT", "ADD c INT", "a INT, c INT")]
    [InlineData("a INT", "ADD c INT UNIQUE", "a INT, c INT, UNIQUE c(c)")]
    [InlineData("a INT", "ADD c INT AUTO_INCREMENT PRIMARY KEY", "a INT, c INT AUTO_INCREMENT, PRIMARY KEY (c)")]
    [InlineData("a INT, b INT, KEY i(a), KEY j(a,b)", "DROP a", "b INT, KEY j(b)")]
    [InlineData("a INT NOT NULL DEFAULT 1, KEY i(a)", "MODIFY a BIGINT", "a BIGINT, KEY i(a)")]
    [InlineData("a INT PRIMARY KEY", "MODIFY a BIGINT NULL", "a BIGINT PRIMARY KEY")]
    [InlineData("a INT, KEY i(a)", "CHANGE a b TEXT", "b TEXT, KEY i(b)")]
    [InlineData("a INT, KEY i(a)", "RENAME COLUMN a TO b", "b INT, KEY i(b)")]
    [InlineData("a INT", "ALTER a SET DEFAULT '07'", "a INT DEFAULT 7")]
    [InlineData("a INT DEFAULT 7", "ALTER a DROP DEFAULT", "a INT")]
    [InlineData("a INT", "ADD INDEX (a)", "a INT, KEY a(a)")]
    [InlineData("a INT, b INT, KEY a(b)", "ADD UNIQUE (a)", "a INT, b INT, KEY a(b), UNIQUE a_2(a)")]
    [InlineData("a INT", "ADD PRIMARY KEY (a)", "a INT NOT NULL, PRIMARY KEY (a)")]
    [InlineData("a INT PRIMARY KEY", "DROP PRIMARY KEY", "a INT NOT NULL")]
    [InlineData("a INT, KEY i(a)", "DROP KEY i", "a INT")]
    [InlineData("a INT, KEY i(a)", "RENAME INDEX i TO j", "a INT, KEY j(a)")]
    [InlineData("a TEXT, b INT", "CONVERT TO CHARSET latin1", "a TEXT, b INT) CHARSET latin1 -- ")]
    [InlineData("a TEXT", "CHARSET latin1", "a TEXT CHARSET utf8mb4) CHARSET latin1 -- ")]
    public void A_statement_changes_a_table_once(string before, string change, string after)
    {
        TableSchema table = Table(before);
        DdlStatement statement = Assert.Single(DdlStatement.Parse($"ALTER TABLE t {change}"));

        DdlResult first = statement.Try(table);
        DdlResult again = statement.Try(first.Schema);

        Assert.Equal((DdlEffect.Changed, Table(after)), (first.Effect, first.Schema));
        Assert.Equal((DdlEffect.AlreadyApplied, Table(after)), (again.Effect, again.Schema));
        Assert.Equal(first.Schema, statement.Apply(table));
    }

    [Theory]
    [InlineData("a INT", "ADD a TEXT",
        "it exists with a different definition. Column `a` (type): INT and TEXT are incompatible.")]
    [InlineData("a INT, b INT, KEY i(a)", "ADD KEY i(b)", "the index exists and is different: KEY `i` (`a`).")]
    [InlineData("a INT", "ADD KEY i(b)", "there is no column `b`.")]
    [InlineData("a INT", "MODIFY b INT", "there is no column `b`.")]
    [InlineData("b INT", "CHANGE a b TEXT", "the column is `b` INT.")]
    [InlineData("a INT, b INT", "RENAME COLUMN a TO b", "columns `a` and `b` both exist.")]
    [InlineData("a INT", "RENAME COLUMN b TO c", "there is no column `b`.")]
    [InlineData("a INT, KEY i(a), KEY j(a)", "RENAME KEY i TO j", "indexes `i` and `j` both exist.")]
    [InlineData("a INT", "RENAME KEY i TO j", "there is no index `i`.")]
    [InlineData("a INT", "ALTER b DROP DEFAULT", "there is no column `b`.")]
    [InlineData("a INT", "DROP a", "a table needs at least one column.")]
    public void A_statement_that_does_not_fit_changes_nothing(string before, string change, string reason)
    {
        TableSchema table = Table(before);
        DdlStatement statement = Assert.Single(DdlStatement.Parse($"ALTER TABLE t {change}"));

        Assert.Equal(DdlResult.Conflict(table, reason), statement.Try(table));
        Assert.Equal("AO-DDL-5205", Assert.Throws<DdlException>(() => statement.Apply(table)).Code);
        Assert.Equal(DdlEffect.Conflict, statement.Try(null).Effect);
    }

    [Theory]
    [InlineData("a INT, c INT", "ADD c INT DEFAULT 5", "a INT, c INT DEFAULT 5")]
    [InlineData("a INT, c INT DEFAULT 5", "ADD c INT", "a INT, c INT DEFAULT 5")]
    public void A_column_that_another_shard_has_added_gets_room_for_both(string before, string change, string after)
    {
        DdlStatement statement = Assert.Single(DdlStatement.Parse($"ALTER TABLE t {change}"));

        Assert.Equal(Table(after), statement.Try(Table(before)).Schema);
    }

    [Fact]
    public void A_table_has_no_more_columns_than_a_server_allows()
    {
        string columns = string.Join(
            ", ", Enumerable.Range(0, TableSchema.ColumnsMax).Select(number => $"c{number} INT"));
        DdlStatement add = Assert.Single(DdlStatement.Parse("ALTER TABLE t ADD one_more INT"));

        Assert.Equal("a table has at most 4096 columns and 64 indexes.", add.Try(Table(columns)).Reason);
    }

    [Fact]
    public void Tables_come_and_go()
    {
        DdlStatement create = Assert.Single(DdlStatement.Parse("CREATE TABLE IF NOT EXISTS t (a INT, b INT)"));
        DdlStatement drop = Assert.Single(DdlStatement.Parse("DROP TABLE t"));
        TableSchema other = Table("a INT");

        Assert.Equal(DdlResult.Changed(Table("a INT, b INT")), create.Try(null));
        Assert.Equal(other, create.Apply(other));
        Assert.Equal(DdlResult.Changed(Table("a INT, b INT")), create.Try(other));
        Assert.Equal(DdlResult.Changed(null), drop.Try(other));
        Assert.Equal(DdlResult.Already(null), drop.Try(null));
    }

    [Fact]
    public void A_table_like_another_needs_to_know_it()
    {
        var like = (CreateTableLike)Assert.Single(DdlStatement.Parse("CREATE TABLE t LIKE u", "db"));

        Assert.Equal(new QualifiedName("db", "u"), like.Like);
        Assert.Equal(DdlEffect.Conflict, like.Try(null).Effect);
        Assert.Equal(Table("a INT"), like.With(Table("a INT")).Apply(null));
    }

    [Fact]
    public void A_statement_is_written_for_another_table()
    {
        var target = new TableName("down", "all");

        Assert.Equal(
            ["ALTER TABLE `down`.`all` ADD COLUMN `c` INT", "ALTER TABLE `down`.`all` DROP COLUMN `a`"],
            DdlStatement.Parse("ALTER TABLE t_1 ADD c INT, DROP a", "shard").Select(one => one.ToSql(target)));
    }

    private static TableSchema Table(string columns) => TableSchema.Parse($"CREATE TABLE t ({columns})");
}
