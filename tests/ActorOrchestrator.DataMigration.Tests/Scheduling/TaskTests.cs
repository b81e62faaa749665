using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Scheduling;
using static ActorOrchestrator.DataMigration.MigrationCommand;

namespace ActorOrchestrator.DataMigration.Tests.Scheduling;

/// <summary>
/// Goal: a command about a task does all that it says or nothing, and a task that is stopped leaves nothing behind.
/// Method: the real master on a store in memory; each scenario also with another leader at every step (A12).
/// </summary>
public sealed class TaskTests
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A4_A5_A_task_starts_on_sources_that_are_served(bool isRestless)
    {
        var bench = new SchedulingBench(isRestless);
        bench.AddSources("s1", "s2");
        bench.Start("w1");

        Assert.Equal("", bench.StartTask("task1", "s1").Code);
        Assert.Equal("AO-SCH-4014", bench.StartTask("task1", "s1").Code);
        AnswerRecord refused = bench.StartTask("task2", "s1", "s2");
        Assert.Equal("AO-SCH-4009", refused.Code);
        Assert.Contains("s2", refused.Message, StringComparison.Ordinal);
        Assert.Single(bench.Tester.Snapshot.All(bench.Keys.Tasks));
        Assert.Single(bench.Tester.Snapshot.All(bench.Keys.Subtasks));

        bench.Start("w2");
        KeyState first = bench.Tester.Snapshot.Find(bench.Keys.Subtasks.At(new SubtaskId("s1", "task1")).Key)!;
        AnswerRecord more = bench.StartTask("task1", "s1", "s2");

        Assert.Equal(
            ("", "Source s1 already has the task, and keeps it unchanged."), (more.Code, more.Details.Single()));
        Assert.Same(first, bench.Tester.Snapshot.Find(first.Key));
        Assert.Equal(Stage.Running, bench.Expected("s2", "task1"));
        Assert.Equal("", bench.Ask(new SetRelayStage(Stage.Running)).Code);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A6_Stages_are_checked_first_and_written_even_if_they_are_the_same(bool isRestless)
    {
        var bench = new SchedulingBench(isRestless);
        bench.AddSources("s1");
        bench.Start("w1");
        bench.StartTask("task1", "s1");

        foreach (Stage stage in new[] { Stage.New, Stage.Stopped, Stage.Finished, Stage.Invalid })
        {
            Assert.Equal("AO-SCH-4011", bench.Ask(new SetRelayStage(stage) { Sources = ["s1"] }).Code);
        }

        Assert.Equal("AO-SCH-4012", bench.Ask(new SetRelayStage(Stage.Paused) { Sources = ["s1", "s9"] }).Code);
        Assert.IsType<Lookup<StageRecord>.Absent>(bench.Tester.Get(bench.Keys.RelayStages, "s1"));
        Assert.Equal("", bench.Ask(new SetRelayStage(Stage.Paused) { Sources = ["s1"] }).Code);
        Assert.Equal("", bench.Ask(new SetRelayStage(Stage.Running) { Sources = ["s1"] }).Code);

        foreach (Stage stage in new[] { Stage.New, Stage.Finished, Stage.Invalid })
        {
            Assert.Equal("AO-SCH-4015", bench.Ask(new SetTaskStage("task1", stage)).Code);
        }

        Assert.Equal("AO-SCH-4016", bench.Ask(new SetTaskStage("task9", Stage.Paused)).Code);
        Assert.Equal("AO-SCH-4017", bench.Ask(new SetTaskStage("task1", Stage.Paused) { Sources = ["s1", "s9"] }).Code);
        Assert.Equal(Stage.Running, bench.Expected("s1", "task1"));

        KeyState before = StageKey();
        Assert.Equal("", bench.Ask(new SetTaskStage("task1", Stage.Running)).Code);
        Assert.True(StageKey().ModRevision > before.ModRevision);

        KeyState StageKey() => bench.Tester.Snapshot.Find(
            bench.Keys.SubtaskStages.At(new SubtaskId("s1", "task1")).Key)!;
    }

    [Fact]
    public void A_task_that_is_stopped_leaves_nothing_behind_and_no_other_loses_anything()
    {
        var bench = new SchedulingBench();
        bench.AddSources("s1");
        bench.Start("w1");
        bench.StartTask("task1", "s1");
        bench.StartTask("task10", "s1");
        foreach (string task in new[] { "task1", "task10" })
        {
            var shard = new ShardId(task, "s1");
            var table = new ShardTableId(task, "s1", "db", "t");
            var target = new TableName("db", "t");
            bench.Report("s1", task, Stage.Running);
            bench.Tester.Put(bench.Keys.Statements, new SubtaskId("s1", task), new StatementRecord());
            bench.Tester.Put(bench.Keys.LoadTasks, shard, new LoadRecord("w1"));
            bench.Tester.Put(bench.Keys.ShardSources, shard, new ShardSourceRecord(1));
            bench.Tester.Put(bench.Keys.ShardTables, table, new ShardTableRecord(target, ""));
            bench.Tester.Put(bench.Keys.ForcedSchemas, table, new ForcedSchemaRecord(""));
            bench.Tester.Put(bench.Keys.PessimistInfos, shard, new PessimistInfo(target, "1"));
            bench.Tester.Put(bench.Keys.PessimistOperations, shard, new PessimistOperation(target, Exec: true));
            bench.Tester.Put(bench.Keys.OptimistInfos, table, new OptimistInfo(target, "1", ""));
            bench.Tester.Put(
                bench.Keys.OptimistOperations, table, new OptimistOperation(target, ConflictStage.None));
            bench.Tester.Put(
                bench.Keys.DroppedColumns, new DroppedColumnId(task, "db", "t", "c", "s1", "db", "t"),
                new DroppedColumnRecord(DropState.Done));
        }

        Assert.Equal(Enumerable.Repeat(1, 13), KeysOf(bench, "task1"));
        bench.Ask(new StopTask("task1"));

        Assert.Equal(Enumerable.Repeat(0, 13), KeysOf(bench, "task1"));
        Assert.Equal(Enumerable.Repeat(1, 13), KeysOf(bench, "task10"));

        // A worker that was slow to notice: the audit finds what it has written afterwards.
        bench.Tester.Put(bench.Keys.LoadTasks, new ShardId("task1", "s1"), new LoadRecord("w1"));
        Assert.Single(Leftovers.All(bench.Keys, bench.Tester.Snapshot));
        Assert.Equal("", bench.Ask(new CleanAudit()).Code);
        Assert.Equal(Enumerable.Repeat(0, 13), KeysOf(bench, "task1"));
        Assert.Equal(Enumerable.Repeat(1, 13), KeysOf(bench, "task10"));
    }

    [Fact]
    public void What_belongs_to_a_value_that_cannot_be_read_is_no_leftover()
    {
        var bench = new SchedulingBench();
        bench.AddSources("s1");
        bench.Start("w1");
        bench.StartTask("task1", "s1");
        EtcdKey[] keys = [bench.Keys.Sources.At("s1").Key, bench.Keys.Subtasks.At(new SubtaskId("s1", "task1")).Key];

        Array.ForEach(keys, key => bench.Tester.Put(key, Google.Protobuf.ByteString.CopyFromUtf8("{")));
        bench.Settle();

        Assert.Empty(Leftovers.All(bench.Keys, bench.Tester.Snapshot));
        Assert.Single(bench.Tester.Snapshot.All(bench.Keys.Bounds));
    }

    [Fact]
    public void A21_What_is_in_use_is_not_updated()
    {
        var bench = new SchedulingBench();
        bench.AddSources("s1");
        bench.Start("w1");
        bench.StartTask("task1", "s1");
        TaskConfig wanted = SchedulingBench.Config("task1", "s1") with { MetaSchema = "other" };

        Assert.Equal("AO-SCH-4018", bench.Ask(new UpdateTask(SchedulingBench.Config("task9", "s1"))).Code);
        Assert.Equal("AO-SCH-4034", bench.Ask(new UpdateTask(wanted) { Sources = ["s9"] }).Code);
        Assert.Equal("AO-SCH-4035", bench.Ask(new UpdateTask(wanted)).Code);
        Assert.Equal("AO-SCH-4025", bench.Ask(new UpdateSource(new SourceConfig("s1"))).Code);

        bench.Ask(new SetTaskStage("task1", Stage.Paused));
        AnswerRecord refused = bench.Ask(new UpdateTask(wanted with { TaskMode = TaskMode.Full }));
        Assert.Equal("AO-SCH-4035", refused.Code);
        Assert.StartsWith("task-mode cannot change", refused.Details.Single(), StringComparison.Ordinal);

        Assert.Equal("", bench.Ask(new UpdateTask(wanted)).Code);
        Assert.Equal("other", bench.Tester.Snapshot.All(bench.Keys.Subtasks).Single().Value.MetaSchema);
        Assert.Equal("", bench.Ask(new UpdateSource(new SourceConfig("s1", EnableRelay: true))).Code);
        Assert.Equal("AO-SCH-4025", bench.Ask(new UpdateSource(new SourceConfig("s1"))).Code);
    }

    [Theory]
    [InlineData(0, "")]
    [InlineData(1, "AO-SCH-4035")]
    public void A_task_that_has_failed_on_one_source_is_updated_without_a_pause(long retriesAt, string code)
    {
        var bench = new SchedulingBench();
        bench.AddSources("s1", "s2");
        bench.Start("w1", capacity: 2);
        bench.StartTask("task1", "s1", "s2");
        bench.Tester.Put(
            bench.Keys.Reports, new ReportId("w1", new SubtaskId("s2", "task1")),
            new ReportRecord("w1", 1, Stage.Paused) { Code = "AO-WRK-4245", RetriesAt = retriesAt });

        TaskConfig wanted = SchedulingBench.Config("task1", "s1", "s2") with { MetaSchema = "other" };

        Assert.Equal(code, bench.Ask(new UpdateTask(wanted)).Code);
    }

    [Fact]
    public void When_copies_are_purged_can_change_while_they_are_read()
    {
        var bench = new SchedulingBench();
        SourceConfig config = new("s1", EnableRelay: true) { Filters = [new EventFilter("*") { Events = ["delete"] }] };
        bench.Ask(new AddSource(config));
        bench.Start("w1");
        bench.Ask(new SetPlacement("s1", Pin: "w1"));
        bench.StartTask("task1", "s1");
        SourceConfig wanted = config with { Purge = new SourcePurge(Expires: 1) };

        Assert.Equal("AO-SCH-4025", bench.Ask(new UpdateSource(wanted with { Filters = [] })).Code);
        Assert.Equal("", bench.Ask(new UpdateSource(wanted)).Code);

        Assert.Equal(1, bench.View.Source("s1")!.Config.Purge.Expires);
        Assert.Equal("w1", bench.View.Source("s1")!.Place.Pin);
    }

    [Fact]
    public void What_does_not_fit_into_a_transaction_is_done_in_steps_that_survive_their_leader()
    {
        string[] sources = [.. Enumerable.Range(0, 120).Select(index => $"s{index:D3}")];
        var bench = new SchedulingBench();
        foreach (string source in sources)
        {
            bench.Tester.Put(bench.Keys.Sources, source, new SourceConfig(source));
        }

        bench.Start("w1", capacity: 200);

        AnswerRecord started = bench.AskOnly(new StartTask(SchedulingBench.Config("task1", sources)));
        Assert.StartsWith("bulk-task1-", started.Operation, StringComparison.Ordinal);
        Assert.Equal(TaskState.Adding, bench.Tester.Get(bench.Keys.Tasks, "task1").OrElse(null!).State);
        Assert.Equal("AO-SCH-4024", bench.AskOnly(new StopTask("task1")).Code);

        bench.ChangeLeader();
        bench.Settle();
        Assert.Equal(TaskState.Ready, bench.Tester.Get(bench.Keys.Tasks, "task1").OrElse(null!).State);
        Assert.Equal(120, bench.Tester.Snapshot.All(bench.Keys.Subtasks).Count());
        Assert.Equal(120, bench.Tester.Snapshot.All(bench.Keys.SubtaskStages).Count());

        bench.AskOnly(new StopTask("task1"));
        bench.ChangeLeader();
        bench.Settle();
        Assert.Empty(bench.Tester.Snapshot.All(bench.Keys.Tasks));
        Assert.Empty(bench.Tester.Snapshot.All(bench.Keys.Subtasks));
        Assert.All(bench.View.Operations.Values, operation => Assert.True(operation.IsOver));
    }

    /// <summary>How many keys a task has, by kind.</summary>
    private static int[] KeysOf(SchedulingBench bench, string task)
    {
        (DmKeys keys, Snapshot now) = (bench.Keys, bench.Tester.Snapshot);
        return
        [
            now.All(keys.Tasks).Count(entry => entry.Key.Equals(task, StringComparison.Ordinal)),
            Count(now.All(keys.Subtasks).Select(entry => entry.Key.Task)),
            Count(now.All(keys.SubtaskStages).Select(entry => entry.Key.Task)),
            Count(now.All(keys.Statements).Select(entry => entry.Key.Task)),
            Count(now.All(keys.LoadTasks).Select(entry => entry.Key.Task)),
            Count(now.All(keys.ShardSources).Select(entry => entry.Key.Task)),
            Count(now.All(keys.ShardTables).Select(entry => entry.Key.Task)),
            Count(now.All(keys.ForcedSchemas).Select(entry => entry.Key.Task)),
            Count(now.All(keys.PessimistInfos).Select(entry => entry.Key.Task)),
            Count(now.All(keys.PessimistOperations).Select(entry => entry.Key.Task)),
            Count(now.All(keys.OptimistInfos).Select(entry => entry.Key.Task)),
            Count(now.All(keys.OptimistOperations).Select(entry => entry.Key.Task)),
            Count(now.All(keys.DroppedColumns).Select(entry => entry.Key.Task)),
        ];

        int Count(IEnumerable<string> tasks) => tasks.Count(other => other.Equals(task, StringComparison.Ordinal));
    }
}
