namespace ActorOrchestrator.DataMigration.Tests.Schemas;

/// <summary>
/// Goal: a schema says what rows need, and two are equal when they mean the same.
/// Method: schemas from the columns and indexes of a statement.
/// </summary>
public sealed class TableSchemaTests
{
    [Theory]
    [InlineData("a INT, b INT", "b INT, a INT")]
    [InlineData("A INT(11)", "a INTEGER NULL DEFAULT NULL COMMENT 'x'")]
    [InlineData("a VARCHAR(5) CHARACTER SET binary", "a VARBINARY(5)")]
    [InlineData("a TEXT CHARACTER SET binary, b CHAR CHARSET binary", "a BLOB, b BINARY(1)")]
    [InlineData("a BOOL DEFAULT TRUE", "a TINYINT(1) DEFAULT '1'")]
    [InlineData("a INT PRIMARY KEY", "a INT NOT NULL, PRIMARY KEY (a)")]
    [InlineData("a INT UNIQUE", "a INT, UNIQUE KEY a (a)")]
    [InlineData("a TEXT COLLATE utf8_bin", "a TEXT CHARACTER SET utf8mb3 COLLATE utf8mb3_bin")]
    [InlineData("a INT) ENGINE=InnoDB AUTO_INCREMENT=17 -- ", "a INT) AUTO_INCREMENT 4 COMMENT 'x' -- ")]
    [InlineData("a DECIMAL DEFAULT 0.50", "a NUMERIC(10,0) DEFAULT '+.5'")]
    public void Schemas_that_mean_the_same_are_equal(string one, string other)
    {
        Assert.Equal(Table(one), Table(other));
        Assert.Equal(Table(one).GetHashCode(), Table(other).GetHashCode());
        Assert.Equal(Table(one), TableSchema.Parse(Table(one).ToSql("x`y")));
    }

    [Theory]
    [InlineData("a INT", "a INT NOT NULL")]
    [InlineData("a INT", "a INT UNSIGNED")]
    [InlineData("a INT, KEY i(a)", "a INT, UNIQUE i(a)")]
    [InlineData("a TEXT", "a TEXT COLLATE utf8mb4_bin")]
    public void Schemas_that_differ_are_not(string one, string other) => Assert.NotEqual(Table(one), Table(other));

    [Theory]
    [InlineData("a INT, b INT NOT NULL UNIQUE, PRIMARY KEY (a)", "`a`")]
    [InlineData("a INT UNIQUE, b INT NOT NULL, c INT NOT NULL, UNIQUE bc (b, c)", "`b`,`c`")]
    [InlineData("a INT UNIQUE, b INT NOT NULL, KEY i(b)", null)]
    [InlineData("a VARCHAR(9) NOT NULL, UNIQUE i(a(3))", null)]
    public void Rows_are_told_apart_by_a_key_that_is_never_null(string columns, string? key) =>
        Assert.Equal(key, Table(columns).Key?.ColumnList);

    [Fact]
    public void Columns_stay_in_their_order()
    {
        var again = TableSchema.Parse(Table("b INT, a INT").ToSql("t"));

        Assert.Equal(["b", "a"], again.Columns.Select(column => column.Name));
    }

    private static TableSchema Table(string columns) => TableSchema.Parse($"CREATE TABLE t ({columns})");
}
