using ActorOrchestrator.DataMigration.Keys;
using static ActorOrchestrator.DataMigration.Tests.ShardDdl.Pessimism.PessimistTurns;

namespace ActorOrchestrator.DataMigration.Tests.ShardDdl.Pessimism;

/// <summary>
/// Goal: in each round one source executes the DDLs, after all have reached them and before anybody is behind them;
/// then nothing is left of the round.
/// Method: master and workers of one task take turns by hand; a source that does not get a turn is silent.
/// </summary>
public sealed class PessimistComponentTests
{
    [Fact]
    public void A23_A_lock_waits_for_all_members_and_for_the_same_DDLs()
    {
        var world = new PessimistWorld("s1", "s2");

        world.Reach("s1", A, B);
        Assert.Equal("waiting s1 of s1,s2", Describe(world));
        world.Reach("s1", A, B);
        Assert.Equal("waiting s1 of s1,s2", Describe(world));
        world.Reach("s2", A);
        world.Master();
        Assert.Equal("mismatch s1 of s1,s2", Describe(world));
        world.SetSources("s1", "s2", "s3");
        world.Reach("s2", B, A); // the order within one statement does not matter
        world.Master();
        Assert.Equal("waiting s1,s2 of s1,s2,s3", Describe(world));
        world.Put(PessimistWorld.Keys.PessimistOperations, new ShardId("task", "s9"), Done);
        world.Master();
        Assert.Equal("waiting s1,s2 of s1,s2,s3", Describe(world));
        Assert.Equal(["info s1", "info s2"], world.Left);
        world.Reach("s3", A, B);
        world.Master();
        Assert.Equal("executing s1,s2,s3 of s1,s2,s3", Describe(world));
    }

    [Fact]
    public void The_lock_of_a_task_that_cannot_be_read_is_kept()
    {
        var world = new PessimistWorld("s1", "s2");
        world.Reach("s1", A);

        world.Spoil(PessimistWorld.Keys.Tasks.At("task").Key);
        world.Master();

        Assert.Equal(["info s1"], world.Left);
    }

    [Fact]
    public void A24_One_executes_and_the_other_skips_only_afterwards()
    {
        var world = new PessimistWorld("s1", "s2");
        world.Reach("s2", A);
        world.Master();
        world.Reach("s1", A);

        world.Master();
        Assert.Equal(["info s1", "info s2", "exec s2"], world.Left);
        world.Work("s1");
        world.Work("s2");
        world.Master();
        Assert.Equal(["info s1", "info s2", "exec s2"], world.Left);
        world.Work("s2");
        Assert.Equal(["info s1", "exec s2 done"], world.Left);
        world.Master();
        Assert.Equal(["info s1", "skip s1", "exec s2 done"], world.Left);
        world.Settle();

        Assert.Equal(["s2 executes " + A, "s1 skips " + A], world.History);
        Assert.Empty(world.Left);
        Assert.Empty(world.Views);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public void A25_A_new_leader_completes_what_the_old_one_has_begun(int steps)
    {
        var world = new PessimistWorld("s1", "s2", "s3");
        world.Reach("s2", A);
        world.Reach("s3", A);
        world.Master();
        Action[] begun =
        [
            () => { }, // two of three infos
            () => world.Reach("s1", A), // the order to execute is there
            () => Turns(world, "s2", "s2"), // and carried out
            () => Turns(world, "s3", "s3"), // and another has skipped
        ];
        foreach (Action step in begun[..(steps + 1)])
        {
            step();
            world.Master();
        }

        world.ChangeLeader();
        if (steps is 0)
        {
            world.Reach("s1", A);
        }

        world.Settle();

        Assert.Equal("s2 executes " + A, world.History[0]);
        Assert.Equal(["s1 skips " + A, "s3 skips " + A], world.History[1..].Order(StringComparer.Ordinal));
        Assert.Empty(world.Left);
    }

    [Fact]
    public void A26_Who_asks_again_is_told_again()
    {
        var world = new PessimistWorld("s1", "s2");
        world.Reach("s1", A);
        world.TellAgain("s1");
        world.Reach("s2", A);
        world.Master();
        world.TellAgain("s1");
        world.Work("s1");
        Assert.Empty(world.History); // the operation is older than the info

        world.Master();
        Turns(world, "s1", "s1");
        world.Master();
        world.TellAgain("s2");
        world.Work("s2");
        Assert.Equal(["s1 executes " + A], world.History);
        world.Settle();

        Assert.Equal(["s1 executes " + A, "s2 skips " + A], world.History);
        Assert.Empty(world.Left);
    }

    [Fact]
    public void A27_To_acknowledge_may_be_repeated()
    {
        var world = new PessimistWorld("s1", "s2");
        world.Reach("s1", A);
        world.Reach("s2", A);
        world.Master();
        Turns(world, "s1", "s1");
        Assert.True(world.IsWaiting("s1"));
        long revision = world.Snapshot.Revision;

        world.Work("s1");

        Assert.False(world.IsWaiting("s1"));
        Assert.Equal(revision, world.Snapshot.Revision);
    }

    [Fact]
    public void A31_What_happened_unseen_is_caught_up_with()
    {
        var world = new PessimistWorld("s1", "s2", "s3");

        // No tick sees the infos come one by one, as after a compaction of the store.
        foreach (string source in new[] { "s3", "s1", "s2" })
        {
            world.Reach(source, A);
        }

        world.Settle();

        Assert.Equal("s3 executes " + A, world.History[0]);
        Assert.Equal(3, world.History.Count);
        Assert.Empty(world.Left);
    }

    [Fact]
    public void A32_A_task_that_was_stopped_leaves_no_lock_behind()
    {
        var world = new PessimistWorld("s1", "s2");
        world.Reach("s1", A);
        world.Master();

        world.Stop("s1", "s2");
        world.Reach("s1", A); // its worker has not heard of it yet
        Assert.Equal(["info s1"], world.Left);
        world.Master();
        Assert.Empty(world.Left);

        world.SetSources("s1", "s2");
        world.Reach("s2", A);
        world.Reach("s1", A);
        world.Settle();
        Assert.Equal(["s2 executes " + A, "s1 skips " + A], world.History);
        Assert.Empty(world.Left);
    }

    private static PessimistOperation Done => new(PessimistWorld.Target, Exec: false, Done: true);
}
