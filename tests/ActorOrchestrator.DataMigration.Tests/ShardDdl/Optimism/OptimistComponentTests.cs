using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.ShardDdl.Optimism;
using ActorOrchestrator.DataMigration.Workers;

namespace ActorOrchestrator.DataMigration.Tests.ShardDdl.Optimism;

/// <summary>
/// Goal: whoever waits is answered, whatever was half done when a leader ended, and nothing is left at the end.
/// Method: the component and the worker's side of production on a store in memory; the test says who acts when.
/// </summary>
public sealed class OptimistComponentTests
{
    [Fact]
    public void A_key_that_two_shards_redefine_at_once_is_not_dropped_after_it_was_added()
    {
        var world = new OptimistWorld(2, "a INT, b INT, UNIQUE KEY u (a, b)");
        world.Settle();
        world.Alter("t1", "DROP INDEX u", "ADD UNIQUE KEY u (a)");
        world.Alter("t2", "DROP INDEX u", "ADD UNIQUE KEY u (a)");
        world.Work("s1");
        world.Work("s2");

        world.Master();
        world.Work("s2", 3);
        world.Settle();

        Assert.Equal("a", Assert.Single(world.Downstream.Index("u")!.Columns).Name);
    }

    [Fact]
    public void A_source_reads_past_a_DDL_that_waits_for_its_own_later_order()
    {
        var world = new OptimistWorld(1);
        var earlier = new DdlWait("1:10", OptimistWorld.Target, new("up", "other")) { Ddls = ["ALTER"] };
        world.Alter("t1", "ADD COLUMN a INT");
        world.Work("s1", 3);
        world.Master();
        var wentBack = new RunnerStatus { Ddl = earlier };
        world.Hear("s1", wentBack);

        Assert.IsType<DdlAnswer.Park>(Assert.Single(world.Hear("s1", wentBack)));

        var parked = new RunnerStatus { Parked = new RunnerStatus().Parked.Add(earlier.Table, "") };
        Assert.Empty(world.Hear("s1", parked));
        world.Tester.Put(
            OptimistWorld.Keys.OptimistOperations, OptimistWorld.Id("t1"),
            new OptimistOperation(OptimistWorld.Target, ConflictStage.None) { Done = true });
        Assert.IsType<DdlAnswer.Unpark>(Assert.Single(world.Hear("s1", parked)));
    }

    [Fact]
    public void An_order_whose_statement_an_operator_has_skipped_does_not_block_the_lock()
    {
        var world = new OptimistWorld(1);
        string position = $"{new LogPosition("log.000001", 10)}";
        (DmKeys keys, ShardTableId table) = (OptimistWorld.Keys, OptimistWorld.Id("t1"));
        world.Tester.Put(keys.OptimistInfos, table, new OptimistInfo(OptimistWorld.Target, position, ""));
        world.Tester.Put(
            keys.OptimistOperations, table, new(OptimistWorld.Target, ConflictStage.None) { Ddls = ["ALTER"] });
        var skipped = new StatementRecord { Replaced = new StatementRecord().Replaced.Add(position, "") };
        world.Tester.Put(keys.Statements, new SubtaskId("s1", "task"), skipped);

        world.Hear("s1", new RunnerStatus { Position = position });

        Assert.Equal(["t1 none done"], world.Told);
    }

    [Fact]
    public void A_lock_is_changing_while_a_table_is_published_with_a_column_that_the_target_has_renamed()
    {
        var world = new OptimistWorld(2, "a INT");
        world.Rename("t1");
        world.Settle();
        world.Rename("t2");

        for (int round = 0; round < 20; round++)
        {
            world.Master();
            world.Work(round < 10 ? "s2" : "s1");

            // A shard that joined now with that column would add it to the target again.
            bool isOutdated = world.Downstream.Column("a") is null
                && world.Snapshot.All(OptimistWorld.Keys.ShardTables)
                    .Any(table => table.Value.Schema.Contains("`a`", StringComparison.Ordinal));
            var locks = new LockReader(OptimistWorld.Keys, world.Snapshot, new SchemaShelf()).Read();
            Assert.True(!isOutdated || locks.Any(reading => reading.IsChanging), string.Join(", ", world.Told));
        }

        Assert.Equal((true, 0), (world.IsAtEnd, world.Left));
    }

    [Fact]
    public void A37_The_last_one_renames_and_the_others_read_again()
    {
        var world = new OptimistWorld(3, "a INT");
        world.Rename("t1", "t2");
        world.Settle();
        Assert.Equal(
            ["t1 skip-and-wait-for-redirect done", "t2 skip-and-wait-for-redirect done"], world.Told);

        world.Rename("t3");
        world.Work("s3");
        world.Master();

        Assert.Equal(["t1 resolved", "t2 resolved", "t3 none"], world.Told);
        world.Settle();
        Assert.True(world.IsAtEnd);
        Assert.Equal(["s3: RENAME COLUMN `a` TO `b`"], world.History);
        Assert.Equal(0, world.Left);
    }

    [Fact]
    public void A37_Hundreds_are_redirected_over_several_transactions()
    {
        var world = new OptimistWorld(70, "a INT");
        world.Rename([.. Enumerable.Range(1, 69).Select(number => $"t{number}")]);
        world.Settle();

        world.Rename("t70");
        world.Settle();

        Assert.True(world.IsAtEnd);
        Assert.Single(world.History);
        Assert.Equal(0, world.Left);
    }

    [Fact]
    public void A_table_whose_refusal_is_outdated_follows_one_that_was_allowed_before_it()
    {
        var world = new OptimistWorld(3, "a INT");
        world.Alter("t1", "ADD COLUMN c TEXT");
        world.Settle();
        world.Alter("t2", "ADD COLUMN c DATETIME");
        world.Alter("t3", "ADD COLUMN c DATETIME");
        world.Settle();
        world.Alter("t1", "DROP COLUMN c");
        for (int round = 0; round < 20 && !world.Told.Contains("t2 none"); round++)
        {
            world.Work("s1");
            world.Master();
        }

        Assert.Contains("t3 detected", world.Told);
        world.Work("s2", times: 3);
        world.Work("s3");
        world.Settle();

        Assert.Equal(0, world.Log("s3").LeftBehind);
        Assert.True(world.IsAtEnd);
    }

    [Fact]
    public void A_table_is_behind_if_another_has_passed_its_DDL_and_now_contradicts_it()
    {
        var world = new OptimistWorld(2, "a INT");
        world.Alter("t1", "ADD COLUMN c DATETIME");
        world.Alter("t1", "DROP COLUMN c");
        world.Alter("t1", "ADD COLUMN c TEXT");
        world.Settle();

        world.Alter("t2", "ADD COLUMN c DATETIME");
        world.Settle();

        Assert.NotEqual(0, world.Log("s2").LeftBehind);
    }

    [Fact]
    public void A_column_never_gets_less_than_one_of_its_tables_needs()
    {
        var world = new OptimistWorld(2, "c SMALLINT");
        world.Alter("t1", "MODIFY COLUMN c BIGINT");
        world.Settle();
        world.Alter("t2", "MODIFY COLUMN c INT");
        world.Settle();

        Assert.Equal(["s1: MODIFY COLUMN `c` BIGINT"], world.History);
    }

    [Fact]
    public void A38_An_operation_is_written_when_it_is_missing_or_older_than_its_info()
    {
        var world = new OptimistWorld(2);
        world.Settle();
        world.Alter("t1", "ADD a INT");
        world.Work("s1", 2);
        world.Master();
        Assert.Equal(["t1 none"], world.Told);

        long open = RevisionOf(world, "t1");
        world.ChangeLeader();
        world.Master();
        Assert.Equal(open, RevisionOf(world, "t1"));

        world.Work("s1", 2);
        long done = RevisionOf(world, "t1");
        world.ChangeLeader();
        world.Master();
        Assert.Equal(["t1 none done"], world.Told);
        Assert.Equal(done, RevisionOf(world, "t1"));

        TellAgain(world, "t1");
        world.Master();
        Assert.Equal(["t1 none"], world.Told);
        Assert.True(RevisionOf(world, "t1") > done);
    }

    [Fact]
    public void A40_Each_target_has_its_own_lock()
    {
        var world = new OptimistWorld(2);
        world.Settle();
        var other = new TableName("db", "other");
        ShardTableId id = new("task", "s1", "up", "x");
        world.Tester.Put(
            OptimistWorld.Keys.ShardTables, id, new ShardTableRecord(other, "CREATE TABLE x (id INT PRIMARY KEY)"));
        world.Tester.Put(OptimistWorld.Keys.OptimistInfos.At(id).Key, Google.Protobuf.ByteString.CopyFromUtf8(
            """
            {"target":"`db`.`other`","position":"1","before":"CREATE TABLE x (id INT PRIMARY KEY)","ddls":["ADD a INT"],
             "after":["CREATE TABLE x (id INT PRIMARY KEY, a INT)"]}
            """));
        world.Alter("t1", "ADD b INT");
        world.Work("s2", 2);
        world.Tester.Put(OptimistWorld.Keys.OptimistInfos, OptimistWorld.Id("t2"), new OptimistInfo(
            OptimistWorld.Target, "1", "CREATE TABLE x (id INT PRIMARY KEY)")
        {
            Ddls = ["ADD b INT"],
            After = ["CREATE TABLE x (id INT PRIMARY KEY, b INT)"],
        });

        world.Master();

        Assert.Equal(["task-`db`.`other`", "task-`db`.`t`"], world.Views.Select(view => $"{view.Id}"));
        Assert.Equal(["x none", "t2 none"], world.Told);
        Acknowledge(world, id);
        world.Master();
        Assert.Equal(["t2 none"], world.Told);
    }

    [Fact]
    public void A41_A_new_leader_answers_in_the_order_in_which_tables_have_asked()
    {
        var world = new OptimistWorld(2, "a INT");
        world.Alter("t1", "DROP a");
        world.Alter("t2", "DROP a");
        world.Work("s2", 3);
        world.Work("s1", 3);
        world.ChangeLeader();

        world.Settle();

        Assert.Equal(["s1: DROP COLUMN `a`"], world.History);
        Assert.Equal(0, world.Left);
    }

    [Fact]
    public void A41_A_column_that_is_not_dropped_everywhere_cannot_come_back_under_a_new_leader()
    {
        var world = new OptimistWorld(2, "a INT");
        world.Alter("t1", "DROP a");
        world.Alter("t1", "ADD a INT");
        world.Settle();
        world.ChangeLeader();
        world.Settle();
        Assert.Equal(["t1 error done"], world.Told);
        Assert.Empty(world.History);

        world.Alter("t2", "DROP a");
        world.Settle();

        Assert.Equal(["s2: DROP COLUMN `a`", "s1: ADD COLUMN `a` INT"], world.History);
        Assert.True(world.IsAtEnd);
    }

    [Fact]
    public void An_operator_can_say_what_a_table_looks_like()
    {
        var world = new OptimistWorld(2);
        world.Settle();
        const string Before = "CREATE TABLE t1 (id INT PRIMARY KEY)";
        const string After = "CREATE TABLE t1 (id INT PRIMARY KEY, a INT)";
        world.Tester.Put(OptimistWorld.Keys.OptimistInfos, OptimistWorld.Id("t1"), new OptimistInfo(
            OptimistWorld.Target, "", Before, IgnoreConflict: true)
        { Ddls = [After], After = [After] });

        world.Master();

        Assert.Equal(["t1 none done"], world.Told);
        Assert.Equal("s2-`up`.`t2`", Assert.Single(Assert.Single(world.Views).Unsynced));
    }

    private static long RevisionOf(OptimistWorld world, string table) =>
        Assert.IsType<Lookup<OptimistOperation>.Found>(
            world.Snapshot.Get(OptimistWorld.Keys.OptimistOperations, OptimistWorld.Id(table))).State.ModRevision;

    private static void TellAgain(OptimistWorld world, string table) => world.Tester.Put(
        OptimistWorld.Keys.OptimistInfos, OptimistWorld.Id(table),
        Assert.IsType<Lookup<OptimistInfo>.Found>(
            world.Snapshot.Get(OptimistWorld.Keys.OptimistInfos, OptimistWorld.Id(table))).Value);

    private static void Acknowledge(OptimistWorld world, ShardTableId id) => world.Tester.Put(
        OptimistWorld.Keys.OptimistOperations, id,
        Assert.IsType<Lookup<OptimistOperation>.Found>(
            world.Snapshot.Get(OptimistWorld.Keys.OptimistOperations, id)).Value with
        { Done = true });
}
