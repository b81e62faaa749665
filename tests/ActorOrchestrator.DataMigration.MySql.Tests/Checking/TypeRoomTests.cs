namespace ActorOrchestrator.DataMigration.MySql.Tests.Checking;

/// <summary>
/// Goal: a column of the target is taken if it holds all values of its source, whatever the servers' defaults are.
/// Method: tables as MariaDB and MySQL show them.
/// </summary>
[Trait(Tier.Name, Tier.Unit)]
public sealed class TypeRoomTests
{
    private const string MySql = "CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci";
    private const string MariaDb = "CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci";
    private const string Latin = "CHARSET=latin1 COLLATE=latin1_swedish_ci";

    [Theory]
    [InlineData("char(5)", MariaDb, "text", MySql, true)]
    [InlineData("char(5)", Latin, "text", MySql, true)]
    [InlineData("enum('a','b')", MariaDb, "varchar(5)", MySql, true)]
    [InlineData("enum('a','b')", MySql, "varchar(5)", Latin, true)]
    [InlineData("enum('a','数')", MySql, "varchar(5)", Latin, false)]
    [InlineData("char(5)", MySql, "text", Latin, false)]
    [InlineData("varchar(5)", MySql, "char(9)", MySql, false)]
    public void A_type_holds_another_or_not(string source, string from, string target, string to, bool holds)
    {
        static ColumnType TypeOf(string type, string options) =>
            TableSchema.Parse($"CREATE TABLE t (v {type}) ENGINE=InnoDB DEFAULT {options}").Columns[0].Type;

        Assert.Equal(holds, TypeRoom.Holds(TypeOf(target, to), TypeOf(source, from)));
    }
}
