using ActorOrchestrator.DataMigration.Keys;

namespace ActorOrchestrator.DataMigration.Tests.ShardDdl.Optimism;

/// <summary>
/// Goal: a lock knows who belongs to it, and waits for nobody who has left.
/// Method: tables and sources come and go in the world of <see cref="OptimistWorld"/>.
/// </summary>
public sealed class MembershipTests
{
    [Fact]
    public void A39_Tables_come_and_go_and_nobody_waits_for_those_that_left()
    {
        var world = new OptimistWorld(3, "a INT");
        world.Rename("t1", "t2");
        world.Settle();
        world.ChangeLeader();
        Assert.False(world.IsAtEnd);

        world.Log("s3").Drop(new TableName("up", "t3"));
        world.Settle();

        Assert.True(world.IsAtEnd);
        Assert.Equal("RENAME COLUMN `a` TO `b`", Assert.Single(world.History)[4..]);
        Assert.Equal(0, world.Left);
    }

    [Fact]
    public void The_tables_of_a_task_that_cannot_be_read_have_not_left()
    {
        var world = new OptimistWorld(3, "a INT, b INT");
        world.Alter("t1", "DROP b");
        world.Settle();
        int keys = world.Left;

        world.Tester.Put(OptimistWorld.Keys.Tasks.At("task").Key, Google.Protobuf.ByteString.CopyFromUtf8("{"));
        world.Master();

        Assert.Equal(keys, world.Left);
    }

    [Fact]
    public void A39_A_new_table_takes_part()
    {
        var world = new OptimistWorld(2);
        world.Alter("t1", "ADD a INT");
        world.Alter("t2", "ADD a INT");
        world.Work("s1", 3);
        world.Master();
        world.Log("s1").Create(new TableName("up", "t9"), OptimistWorld.Schema(""));

        world.Settle();

        Assert.Equal("s1-`up`.`t9`", Assert.Single(Assert.Single(world.Views).Unsynced));
    }

    [Fact]
    public void A39_A_source_that_leaves_takes_all_that_it_has_left_behind()
    {
        var world = new OptimistWorld(3, "a INT, b INT");
        world.Alter("t1", "DROP b");
        world.Alter("t2", "DROP b");
        world.Settle();
        Assert.NotEqual(0, world.Left);

        world.SetSources("s2", "s3");
        world.Settle();

        Assert.DoesNotContain(world.Snapshot.All(OptimistWorld.Keys.ShardTables), table => table.Key.Source is "s1");
        Assert.DoesNotContain(world.Snapshot.All(OptimistWorld.Keys.DroppedColumns), drop => drop.Key.Source is "s1");
        Assert.Equal(["t2 none done"], world.Told);
    }

    [Fact]
    public void Stopping_a_task_leaves_nothing()
    {
        var world = new OptimistWorld(2, "a INT");
        world.Rename("t1");
        world.Settle();

        world.Tester.Delete(OptimistWorld.Keys.Tasks.At("task").Key);
        world.Master();
        world.Master();

        Assert.Equal(0, world.Left);
        Assert.Empty(world.Snapshot.All(OptimistWorld.Keys.ShardTables));
        Assert.Empty(world.Snapshot.All(OptimistWorld.Keys.ShardSources));
    }

    [Fact]
    public void A41_An_info_of_a_table_that_is_gone_counts_for_nothing()
    {
        var world = new OptimistWorld(2, "a INT");
        world.Alter("t1", "ADD b INT");
        world.Work("s1", 3);
        world.Work("s2", 3);
        world.Tester.Delete(OptimistWorld.Keys.ShardTables.At(OptimistWorld.Id("t1")).Key);

        world.Master();

        Assert.Equal(0, world.Left);
    }

    [Fact]
    public void Infos_wait_for_sources_that_have_not_said_which_tables_they_have()
    {
        var world = new OptimistWorld(2, "a INT");
        world.Alter("t1", "DROP a");
        world.Work("s1", 3);
        world.Master();
        Assert.Empty(world.Told);
        Assert.Contains("waiting for tables of s2", Assert.Single(world.Views).Reason, StringComparison.Ordinal);

        world.Work("s2", 2);
        world.Master();

        Assert.Equal(["t1 none"], world.Told);
    }

    [Fact]
    public void A_lock_names_the_table_that_has_to_execute_and_not_those_that_wait_for_it()
    {
        var world = new OptimistWorld(2, "a INT");
        world.Rename("t1");
        world.Settle();
        world.Rename("t2");
        world.Work("s2", 3);

        world.Master();
        world.Work("s1", 3);

        Assert.StartsWith("s2-`up`.`t2` has not carried", Assert.Single(world.Views).Reason, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(2, false)]
    [InlineData(3, true)]
    public void A_table_is_not_admitted_while_the_lock_is_about_to_rename_its_column(int tables, bool isAdmitted)
    {
        var world = new OptimistWorld(tables, "a INT");
        world.Rename("t1");
        world.Settle();
        world.PutOutside("t2", "a INT");

        world.Admit();

        Assert.Equal(isAdmitted, world.Snapshot.All(OptimistWorld.Keys.Memberships).Any());
    }

    [Fact]
    public void A_rename_that_an_admitted_table_has_passed_outside_is_still_executed()
    {
        var world = new OptimistWorld(2, "a INT");
        world.Settle();
        world.PutOutside("t2", "a INT");
        world.Admit();
        Assert.Single(world.Snapshot.All(OptimistWorld.Keys.Memberships));

        // Its source publishes the table before the ticket that outdates the order.
        world.PutOutside("t2", "b INT");
        world.Rename("t1");
        world.Work("s1", 3);
        world.Master();
        world.Work("s1", 3);

        Assert.Equal(OptimistWorld.Schema("b INT"), world.Downstream);
    }

    [Fact]
    public void Who_does_not_require_all_tables_gets_an_answer_at_once()
    {
        var world = new OptimistWorld(2) { Options = new MigrationOptions { RequireAllTables = false } };
        world.Alter("t1", "ADD a INT");
        world.Work("s1", 3);

        world.Master();

        Assert.Equal(["t1 none"], world.Told);
    }
}
