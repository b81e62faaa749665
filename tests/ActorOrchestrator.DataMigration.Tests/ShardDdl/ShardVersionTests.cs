using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.ShardDdl;

namespace ActorOrchestrator.DataMigration.Tests.ShardDdl;

/// <summary>
/// Goal: a shard does not wait for one that passed its statement before the task began, and has undone it since.
/// Method: definitions and trails.
/// </summary>
public sealed class ShardVersionTests
{
    private const string Add = "ALTER TABLE `db`.`t` ADD COLUMN `d` INT NOT NULL";

    [Theory]
    [InlineData(ShardMode.Pessimistic)]
    [InlineData(ShardMode.Optimistic)]
    public void A_shard_that_began_with_a_column_and_has_dropped_it_is_past_a_new_table_that_adds_it(ShardMode mode)
    {
        var narrow = TableSchema.Parse("CREATE TABLE t (id INT PRIMARY KEY)");
        TableSchema wide = ShardDdls.Read(Add)!.Apply(narrow)!;
        var old = new ShardVersion(narrow, new DdlTrail(null).After(wide, ["ALTER TABLE `db`.`t` DROP COLUMN `d`"]));
        var created = new ShardVersion(narrow, new DdlTrail(null));

        Assert.True(old.HasPassed(created, [Add], mode));
        Assert.False(old.HasPassed(old, [Add], mode));
        Assert.False(old.HasPassed(created, ["ALTER TABLE `db`.`t` ADD COLUMN `e` INT NOT NULL"], mode));
    }

    [Fact]
    public void A_shard_that_began_with_a_redefined_key_is_past_the_statement_that_redefines_it()
    {
        string[] ddls = ["ALTER TABLE `db`.`t` DROP INDEX `k`", "ALTER TABLE `db`.`t` ADD UNIQUE KEY `k` (`b`)"];
        bool HasPassed(string key) => With(key).HasPassed(With("KEY k (a)"), [.. ddls], ShardMode.Pessimistic);

        Assert.True(HasPassed("UNIQUE KEY k (b)"));
        Assert.False(HasPassed("KEY k (a)"));
        Assert.False(HasPassed("KEY k (b)"));
    }

    [Theory]
    [InlineData("KEY", true)]
    [InlineData("UNIQUE KEY", false)]
    public void A_shard_that_has_the_name_of_a_new_key_is_past_it_unless_the_key_could_refuse_its_rows(
        string kind, bool isPast)
    {
        string ddl = $"ALTER TABLE `db`.`t` ADD {kind} `k` (`a`)";

        Assert.Equal(isPast, With("UNIQUE KEY k (b)").HasPassed(With("KEY o (id)"), [ddl], ShardMode.Pessimistic));
    }

    private static ShardVersion With(string key) =>
        new(TableSchema.Parse($"CREATE TABLE t (id INT PRIMARY KEY, a INT, b INT, {key})"), new DdlTrail(null));
}
