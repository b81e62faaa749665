namespace ActorOrchestrator.DataMigration.Tests.Schemas;

/// <summary>
/// Goal: a default that one shard has typed goes together with the same default that another shard's server shows.
/// Method: both ways to write it, in tables that are equal then, and have a join.
/// </summary>
public sealed class DefaultValueTests
{
    [Theory]
    [InlineData("DATETIME DEFAULT '2024-01-01'", "datetime DEFAULT '2024-01-01 00:00:00'")]
    [InlineData("DATETIME(3) DEFAULT '2024-01-01 01:02:03'", "datetime(3) DEFAULT '2024-01-01 01:02:03.000'")]
    [InlineData("TIME DEFAULT '1:2:3'", "time DEFAULT '01:02:03'")]
    [InlineData("DECIMAL DEFAULT 1.5", "decimal(10,0) DEFAULT '2'")]
    [InlineData("DECIMAL(4,2) DEFAULT 1.5", "decimal(4,2) DEFAULT 1.50")]
    [InlineData("INT DEFAULT '1.5'", "int(11) DEFAULT 2")]
    [InlineData("INT DEFAULT 0x41", "int DEFAULT '65'")]
    [InlineData("DOUBLE DEFAULT 1.10e3", "double DEFAULT '1100'")]
    [InlineData("BIT(8) DEFAULT 5", "bit(8) DEFAULT b'101'")]
    [InlineData("SET('a','b') DEFAULT 'b,a'", "set('a','b') DEFAULT 'a,b'")]
    [InlineData("ENUM('A ','b') DEFAULT 'a'", "enum('A','b') DEFAULT 'A'")]
    [InlineData("CHAR(5) DEFAULT 'ab  '", "char(5) DEFAULT 'ab'")]
    [InlineData("VARCHAR(5) DEFAULT 1e2", "varchar(5) DEFAULT '100'")]
    [InlineData("VARCHAR(5) DEFAULT X'4142'", "varchar(5) DEFAULT 'AB'")]
    [InlineData("VARCHAR(5) DEFAULT N'a' 'b'", "varchar(5) DEFAULT 'ab'")]
    [InlineData("VARBINARY(5) DEFAULT x'ff01'", "varbinary(5) DEFAULT 0xFF01")]
    [InlineData("BINARY(3) DEFAULT 'a'", @"binary(3) DEFAULT 'a\0\0'")]
    [InlineData("BINARY(3) DEFAULT 0xFF", "binary(3) DEFAULT 0xFF0000")]
    [InlineData("INT DEFAULT (1 + 1)", "int DEFAULT ((1 + 1))")]
    [InlineData("JSON DEFAULT ('[]')", "json DEFAULT (_utf8mb4'[]')")]
    [InlineData("DATETIME DEFAULT (now())", "datetime DEFAULT CURRENT_TIMESTAMP")]
    [InlineData("VARCHAR(40) DEFAULT (uuid())", "varchar(40) DEFAULT uuid()")]
    [InlineData("VARCHAR(5) CHARACTER SET latin1", "varchar(5) CHARACTER SET latin1 COLLATE latin1_swedish_ci")]
    public void One_default_in_two_spellings_is_the_same(string typed, string shown)
    {
        var log = TableSchema.Parse($"CREATE TABLE t (c {typed})");
        var dump = TableSchema.Parse($"CREATE TABLE t (c {shown})");

        Assert.Equal(dump, log);
        Assert.Equal(dump, SchemaLattice.Join(log, dump).Schema);
        Assert.Equal(dump, TableSchema.Parse(log.ToSql("t")));
    }

    [Theory]
    [InlineData("INT DEFAULT 2", "INT DEFAULT 3", "Column `c` (default): '2' and '3' are incompatible.")]
    [InlineData("INT DEFAULT (a)", "INT DEFAULT 3", "Column `c` (default): (a) and '3' are incompatible.")]
    [InlineData("VARBINARY(2) DEFAULT 0xFF", "VARBINARY(2) DEFAULT 'a'",
        "Column `c` (default): 0xFF and 'a' are incompatible.")]
    public void A_contradiction_is_told_in_sql(string one, string other, string reason) => Assert.Equal(
        reason,
        SchemaLattice.Join(
            TableSchema.Parse($"CREATE TABLE t (c {one})"), TableSchema.Parse($"CREATE TABLE t (c {other})")).Reason);
}
