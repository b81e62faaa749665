using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Master;
using ActorOrchestrator.DataMigration.ShardDdl;

namespace ActorOrchestrator.DataMigration.Tests.ShardDdl.Optimism;

/// <summary>
/// Goal: an operator sees who waits for what, and can decide exactly that.
/// Method: two tables that want different types for one column, in the world of <see cref="OptimistWorld"/>.
/// </summary>
public sealed class UnlockingTests
{
    private const string Lock = "task-`db`.`t`";

    [Fact]
    public void A42_The_listing_says_who_waits_why_and_what_to_type()
    {
        OptimistWorld world = Contradiction();
        world.Tester.Clock.Advance(TimeSpan.FromHours(1));
        var report = new ReportRecord("s2", 1, Stage.Running)
        {
            WaitsFor = Lock,
            WaitsSince = world.Tester.Clock.GetUtcNow().AddMinutes(-11).ToUnixTimeMilliseconds(),
        };
        world.Tester.Put(OptimistWorld.Keys.Reports, new ReportId("s2", new SubtaskId("s2", "task")), report);

        LockView view = Assert.Single(world.Views);

        Assert.Equal(("detected", "s2-`up`.`t2`", true), (view.State, view.Owner, view.IsStuck));
        Assert.Equal("ALTER TABLE `db`.`t` ADD COLUMN `a` DATETIME", Assert.Single(view.Ddls));
        Assert.StartsWith("AO-DDL-5103", view.Reason, StringComparison.Ordinal);
        Assert.Contains("s1-`up`.`t1`", view.Reason, StringComparison.Ordinal);
        Assert.Equal("ao dm lock unlock 'task-`db`.`t`' -s s2 -t up.t2 --action exec", view.Suggestion);
        Assert.Equal(
            """
            Joined schema: (`id` INT NOT NULL, `a` INT, PRIMARY KEY (`id`))
            column  A             B             downstream
            id      INT NOT NULL  INT NOT NULL  INT NOT NULL
            a       INT           -             INT
            A: s1-`up`.`t1`
            B: s2-`up`.`t2`
            """,
            string.Join('\n', view.Details));
    }

    [Fact]
    public void A42_Each_lock_shows_its_own_tables()
    {
        OptimistWorld world = Contradiction();
        var other = new TableName("db", "u");
        ShardTableId id = new("task", "s1", "up", "u1");
        world.Tester.Put(
            OptimistWorld.Keys.ShardTables, id, new ShardTableRecord(other, "CREATE TABLE u (id INT PRIMARY KEY)"));
        world.Tester.Put(OptimistWorld.Keys.OptimistOperations, id, new OptimistOperation(other, ConflictStage.None));

        Assert.Equal(["s2-`up`.`t2`", ""], world.Views.Select(view => view.Owner));
    }

    [Theory]
    [InlineData(true, "s2: ADD COLUMN `a` DATETIME")]
    [InlineData(false, null)]
    public void A42_The_table_executes_its_DDLs_or_goes_on_without(bool execute, string? executed)
    {
        OptimistWorld world = Contradiction();

        Ruling? ruling = world.Ask(new MigrationCommand.Unlock(Lock) { Execute = execute });

        Assert.IsType<Ruling.Accept>(ruling);
        Assert.Contains("t2 unlocked", world.Told);
        world.Settle();
        Assert.True(world.IsAtEnd);
        Assert.Equal(executed is null ? [] : [executed], world.Misfits);
    }

    [Theory]
    [InlineData("AO-DDL-5002", "task-`db`.`x`", "", "")]
    [InlineData("AO-DDL-5106", Lock, "s1", "up.t1")]
    [InlineData("AO-DDL-5107", Lock, "s1", "")]
    [InlineData("AO-DDL-5107", Lock, "s2", "up.x")]
    public void A42_What_cannot_be_unlocked_is_refused(string code, string id, string source, string table)
    {
        OptimistWorld world = Contradiction();

        Ruling? ruling = world.Ask(new MigrationCommand.Unlock(id) { Source = source, Table = table });

        Assert.Equal(code, Assert.IsType<Ruling.Refuse>(ruling).Code);
    }

    [Fact]
    public void A42_Of_two_tables_that_wait_one_has_to_be_named()
    {
        var world = new OptimistWorld(3, "a INT");
        world.Alter("t1", "RENAME COLUMN a TO b");
        world.Alter("t2", "RENAME COLUMN a TO b");
        world.Settle();

        var refused = Assert.IsType<Ruling.Refuse>(world.Ask(new MigrationCommand.Unlock(Lock)));

        Assert.Equal("AO-DDL-5107", refused.Code);
        Assert.Equal(["s1-`up`.`t1`", "s2-`up`.`t2`"], refused.Details.AsEnumerable());
        Assert.IsType<Ruling.Accept>(world.Ask(new MigrationCommand.Unlock(Lock) { Source = "s1", Execute = true }));
    }

    [Fact]
    public void A42_Who_waits_for_the_same_change_elsewhere_is_told_to_wait_and_what_forcing_it_would_do()
    {
        var world = new OptimistWorld(2, "c INT NOT NULL");
        world.Alter("t1", "CHANGE c c2 INT NOT NULL");
        world.Settle();

        LockView view = Assert.Single(world.Views);
        var forced = Assert.IsType<Ruling.Accept>(world.Ask(new MigrationCommand.Unlock(Lock) { Execute = true }));

        Assert.Equal("skip-and-wait-for-redirect", view.State);
        Assert.StartsWith("Wait: ", view.Advice, StringComparison.Ordinal);
        Assert.Equal(
            [
                "The target table becomes (`id` INT NOT NULL, `c2` INT NOT NULL, PRIMARY KEY (`id`)).",
                "Rows of s2-`up`.`t2` do not fit it, and will stop their subtasks.",
            ],
            forced.Notes.AsEnumerable());
    }

    [Fact]
    public void Forcing_another_type_says_that_the_values_of_other_shards_are_converted()
    {
        var world = new OptimistWorld(2, "c DECIMAL(10,4)");
        world.Alter("t1", "MODIFY c DECIMAL(10,2)");
        world.Settle();

        var forced = Assert.IsType<Ruling.Accept>(world.Ask(new MigrationCommand.Unlock(Lock) { Execute = true }));

        Assert.StartsWith("The target also converts the values", forced.Notes[^1], StringComparison.Ordinal);
    }

    [Fact]
    public void Forcing_a_column_that_was_dropped_and_added_again_says_that_the_old_values_stay()
    {
        var world = new OptimistWorld(2, "c INT");
        world.Alter("t1", "DROP COLUMN c");
        world.Settle();
        world.Alter("t1", "ADD COLUMN c INT");
        world.Settle();

        string advice = Assert.Single(world.Views).Advice;
        var forced = Assert.IsType<Ruling.Accept>(world.Ask(new MigrationCommand.Unlock(Lock) { Execute = true }));

        Assert.Contains("ao task copy", advice, StringComparison.Ordinal);
        Assert.Matches("keep the values that `c` had before its drop.*ao task copy", forced.Notes[^1]);
    }

    [Fact]
    public void Locks_of_other_modes_are_not_ours()
    {
        var world = new OptimistWorld(1);
        var other = new TaskConfig("other", ShardMode: ShardMode.Pessimistic);
        world.Tester.Put(OptimistWorld.Keys.Tasks, "other", new TaskRecord(other));

        Assert.Null(world.Ask(new MigrationCommand.Unlock("other-`db`.`t`")));
        Assert.Null(world.Ask(new MigrationCommand.Unlock("nonsense")));
        Assert.Null(world.Ask(new MigrationCommand.RemoveSource("s1")));
    }

    private static OptimistWorld Contradiction()
    {
        var world = new OptimistWorld(2);
        world.Alter("t1", "ADD a INT");
        world.Settle();
        world.Alter("t2", "ADD a DATETIME");
        world.Settle();
        return world;
    }
}
