using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.ShardDdl.Optimism;
using ActorOrchestrator.DataMigration.Workers;
using ActorOrchestrator.Testing;

namespace ActorOrchestrator.DataMigration.Tests.Workers;

/// <summary>
/// Goal: a worker tells the DDL that its runners wait for, and passes on only answers that are meant for it.
/// Method: the reactor by hand; the test plays the master and the runners.
/// </summary>
public sealed class WorkerShardTests : WorkerPlay
{
    [Fact]
    public void In_pessimistic_mode_a_source_tells_its_ddl_and_does_what_a_newer_operation_says()
    {
        var shard = new ShardId("t1", "s1");
        Serve(ShardMode.Pessimistic);
        var ddl = new DdlWait("1:10", Target, Table) { Ddls = ["ALTER"] };
        Report(Sharded(ddl));
        Settle();
        Assert.Equal("1:10", Worker.Get(Keys.PessimistInfos, shard).OrElse(null!).Position);
        Assert.Empty(Order.Answers);

        Worker.Put(Keys.PessimistOperations, shard, new PessimistOperation(Target, Exec: true) { Ddls = ["ALTER"] });
        Worker.Tick();
        long operation = Assert.IsType<DdlAnswer.Execute>(Assert.Single(Order.Answers)).Operation;

        Report(Sharded(ddl with { Operation = operation }));
        Settle();
        Assert.True(Worker.Get(Keys.PessimistOperations, shard).OrElse(null!).Done);
        Assert.IsType<Lookup<PessimistInfo>.Absent>(Worker.Get(Keys.PessimistInfos, shard));
        Assert.IsType<DdlAnswer.Proceed>(Assert.Single(Order.Answers));

        // The next DDL does not overtake the clean-up of the one before (P7).
        Report(Sharded(new DdlWait("1:20", Target, Table) { Ddls = ["OTHER"] }));
        Settle();
        Assert.IsType<Lookup<PessimistInfo>.Absent>(Worker.Get(Keys.PessimistInfos, shard));
        Worker.Delete(Keys.PessimistOperations.At(shard).Key);
        Settle();
        Assert.Equal("1:20", Worker.Get(Keys.PessimistInfos, shard).OrElse(null!).Position);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_source_that_has_turned_to_another_lock_returns_to_the_one_that_is_executed_for_it(bool isDone)
    {
        var shard = new ShardId("t1", "s1");
        Serve(ShardMode.Pessimistic);
        RunnerStatus runner = Sharded(new DdlWait("1:20", new("db", "u"), new("shard_1", "u_1")) { Ddls = ["OTHER"] });
        runner = runner with { Parked = runner.Parked.Add(Table, "ALTER") };
        Report(runner);
        Settle();

        // The leader has decided on what this source had asked for before a restart, or before it gave way.
        Worker.Put(
            Keys.PessimistOperations, shard with { Source = "s2" },
            new PessimistOperation(Target, Exec: true, isDone) { Ddls = ["ALTER"], Members = ["s1", "s2"] });
        Settle();
        DdlAnswer.Yield answer = Assert.IsType<DdlAnswer.Yield>(Assert.Single(Order.Answers));
        Assert.Equal(Target, answer.Target);

        Report(runner with
        {
            Ddl = new DdlWait("1:10", Target, Table) { Ddls = ["ALTER"] },
            YieldedAt = answer.Revision,
        });
        Settle();
        Assert.Equal(Target, Worker.Get(Keys.PessimistInfos, shard).OrElse(null!).Target);
    }

    [Fact]
    public void A_table_is_registered_anew_when_its_schema_has_changed()
    {
        Serve(ShardMode.Optimistic);
        Report(Sharded());
        Settle();
        Assert.Equal("A", Assert.Single(Worker.Snapshot.All(Keys.ShardTables)).Value.Schema);

        RunnerStatus after = Sharded();
        Report(after with { Tables = after.Tables.SetItem(Table, new TrackedTable(Target, "B")) });
        Settle();

        Assert.Equal("B", Assert.Single(Worker.Snapshot.All(Keys.ShardTables)).Value.Schema);
    }

    [Fact]
    public void In_optimistic_mode_a_table_that_was_left_behind_asks_again_when_it_is_redirected()
    {
        ShardTableId id = new("t1", "s1", "shard_1", "t_1");
        Serve(ShardMode.Optimistic);
        var ddl = new DdlWait("1:10", Target, Table) { Ddls = ["ALTER"], Before = "A", After = ["B"] };
        Report(Sharded(ddl));
        Settle();
        long first = Revision(id);

        Worker.Put(
            Keys.OptimistOperations, id, new OptimistOperation(Target, ConflictStage.SkipAndWaitForRedirect));
        Worker.Tick();
        long operation = Assert.IsType<DdlAnswer.Park>(Assert.Single(Order.Answers)).Operation;
        RunnerStatus parked = Sharded(ddl with { Operation = operation });
        parked = parked with { Parked = parked.Parked.Add(Table, "conflict") };
        Report(parked);
        Settle();
        Assert.True(Worker.Get(Keys.OptimistOperations, id).OrElse(null!).Done);

        Report(parked with { Ddl = null });
        Worker.Put(Keys.OptimistOperations, id, new OptimistOperation(Target, ConflictStage.Resolved));
        Worker.Tick();
        Assert.IsType<DdlAnswer.Unpark>(Assert.Single(Order.Answers));

        Report(Sharded(ddl));
        Settle();
        Assert.True(Worker.Get(Keys.OptimistOperations, id).OrElse(null!).Done);
        long second = Revision(id);
        Assert.True(second > first);

        // Who waits for an answer does not ask again: each time would make the answer one to an older question.
        Settle();
        Assert.Equal(second, Revision(id));
    }

    [Fact]
    public void A_redirected_table_lets_its_source_read_on_until_the_executor_has_done_its_part()
    {
        ShardTableId executor = new("t1", "s1", "shard_2", "t_1");
        var execute = new OptimistOperation(Target, ConflictStage.None) { Ddls = ["ALTER"] };
        Serve(ShardMode.Optimistic);
        Worker.Put(Keys.OptimistOperations, executor, execute);
        Worker.Put(
            Keys.OptimistOperations, new ShardTableId("t1", "s1", "shard_1", "t_1"),
            new OptimistOperation(Target, ConflictStage.Resolved) { Executor = executor.Name });

        // As after a restart, the source reaches the redirected table first.
        Report(Sharded(new DdlWait("1:10", Target, Table) { Ddls = ["ALTER"], Before = "A", After = ["B"] }));
        Settle();
        Assert.IsType<DdlAnswer.Park>(Assert.Single(Order.Answers));

        Report(Sharded() with { Parked = Sharded().Parked.Add(Table, "conflict") });
        Settle();
        Assert.Empty(Order.Answers);

        Worker.Put(Keys.OptimistOperations, executor, execute with { Done = true });
        Worker.Tick();
        Assert.IsType<DdlAnswer.Unpark>(Assert.Single(Order.Answers));
    }

    [Fact]
    public void A_permission_that_arrives_while_its_table_is_being_parked_frees_the_table()
    {
        ShardTableId id = new("t1", "s1", "shard_1", "t_1");
        Serve(ShardMode.Optimistic);
        Worker.Put(Keys.OptimistOperations, id, new OptimistOperation(Target, ConflictStage.None));
        RunnerStatus parked = Sharded(new DdlWait("1:10", Target, Table) { Ddls = ["ALTER"], Operation = 1 });

        Report(parked with { Parked = parked.Parked.Add(Table, "conflict") });
        Settle();

        Assert.False(Worker.Get(Keys.OptimistOperations, id).OrElse(null!).Done);
        Assert.Contains(Order.Answers, answer => answer is DdlAnswer.Unpark);
    }

    [Fact]
    public void What_is_too_large_to_be_told_holds_the_subtask_with_a_reason()
    {
        Serve(ShardMode.Optimistic);
        Report(Sharded(new DdlWait("1:10", Target, Table) { Ddls = ["ALTER"], Before = new string('x', 300_000) }));

        Settle();

        Assert.Empty(Worker.Snapshot.All(Keys.OptimistInfos));
        Assert.Equal(("AO-DDL-5109", Stage.Paused), (Told().Code, Told().Stage));
    }
}
