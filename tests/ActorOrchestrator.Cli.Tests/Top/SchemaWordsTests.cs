using ActorOrchestrator.Cli.Top;
using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.ShardDdl;

namespace ActorOrchestrator.Cli.Tests.Top;

/// <summary>
/// Goal: people who see a cluster for the first time read what happens to a table, and no statement, state or code.
/// Method: statements and locks in, words out.
/// </summary>
public sealed class SchemaWordsTests
{
    [Theory]
    [InlineData("ALTER TABLE `shop`.`orders` ADD COLUMN `paid_at` DATETIME", "gets the column paid_at")]
    [InlineData("ALTER TABLE shop.orders DROP INDEX by_amount", "loses the index by_amount")]
    [InlineData("ALTER TABLE shop.orders ADD KEY by_amount (amount)", "gets the index by_amount")]
    [InlineData("ALTER TABLE `my shop`.`o` MODIFY COLUMN name VARCHAR(60)", "changes the column name")]
    [InlineData("ALTER TABLE orders RENAME COLUMN note TO remark", "renames the column note to remark")]
    [InlineData("ALTER TABLE orders ENGINE = InnoDB", "changes by ENGINE = InnoDB")]
    [InlineData("DROP TABLE orders", "changes by DROP TABLE orders")]
    public void A_statement_is_what_happens_to_the_table(string ddl, string words) =>
        Assert.Equal(words, SchemaWords.Of(ddl));

    [Fact]
    public void A_lock_says_who_waits_for_whom()
    {
        LockView one = Lock(ShardMode.Pessimistic, "waiting") with
        {
            Synced = ["a", "b"],
            Unsynced = ["c"],
        };

        Assert.Equal(["orders gets the column x: a and b wait for c"], SchemaWords.Of([one]));
        Assert.Equal(
            ["orders gets the column x: a executes it, the others follow"],
            SchemaWords.Of([one with { Synced = ["a", "b", "c"], Unsynced = [], Owner = "a" }]));
    }

    [Fact]
    public void A_conflict_is_told_once_and_what_holds_nobody_up_is_not()
    {
        LockView conflict = Lock(ShardMode.Optimistic, "detected") with
        {
            Owner = "a-`shop`.`t1`",
            Source = "a",
            Reason = "AO-DDL-5103",
        };

        string told = Assert.Single(SchemaWords.Of(
            [conflict, conflict with { Owner = "b-`shop`.`t2`", Source = "b" }, Lock(ShardMode.Optimistic, "none")]));

        Assert.StartsWith("orders gets the column x: a and b wait, because", told, StringComparison.Ordinal);
        Assert.Contains("part of the demo", told, StringComparison.Ordinal);
        Assert.DoesNotContain("AO-", told, StringComparison.Ordinal);
    }

    private static LockView Lock(ShardMode mode, string state) =>
        new(new LockId("orders", new TableName("shop", "orders")), mode, state)
        {
            Ddls = ["ALTER TABLE `shop`.`orders` ADD COLUMN `x` INT"],
        };
}
