using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Workers;
using ActorOrchestrator.DataMigration.Workers.Reporting;
using ActorOrchestrator.Testing;

namespace ActorOrchestrator.DataMigration.Tests.Workers;

/// <summary>The master and the runners of one worker, played by a test.</summary>
public abstract class WorkerPlay
{
    private protected static readonly DmKeys Keys = DmKeys.Of("default");
    private protected static readonly SubtaskId Id = new("s1", "t1");
    private protected static readonly TableName Target = new("db", "t");
    private protected static readonly TableName Table = new("shard_1", "t_1");

    private protected readonly DeskBook Desk = new();
    private protected readonly ReactorTester Worker;

    private protected WorkerPlay() => Worker = new ReactorTester(
        new WorkerReactor(Keys, new WorkerSetting("w1", "here"), Desk), Keys.Work,
        options => options.Advanced.WriteIdentical = true);

    private protected SubtaskOrder Order => Assert.Single(Desk.Orders.Subtasks).Value;

    private protected static RunnerStatus Sharded(DdlWait? ddl = null) => new()
    {
        Tables = ImmutableSortedDictionary<TableName, TrackedTable>.Empty.Add(Table, new TrackedTable(Target, "A")),
        Ddl = ddl,
    };

    private protected void Live()
    {
        Worker.Put(Keys.Workers, "w1", new WorkerRecord("w1", "here"));
        Worker.Put(Keys.Sources, "s1", new SourceConfig("s1"));
    }

    private protected void Bind(long epoch) =>
        Worker.Put(Keys.Bounds, new BoundId("w1", "s1"), new BoundRecord("s1", "w1", epoch));

    private protected void Serve(ShardMode mode = ShardMode.None)
    {
        Live();
        Bind(epoch: 7);
        Worker.Put(Keys.Subtasks, Id, new SubtaskConfig("t1", "s1", ShardMode: mode));
        Worker.Put(Keys.SubtaskStages, Id, new StageRecord(Stage.Running));
        Worker.Tick();
        Worker.Send(new CrewStatus(Desk.Orders.Incarnation));
        Worker.Tick();
        Worker.Tick();
        Assert.Equal(7, Order.Epoch);
    }

    private protected void Report(RunnerStatus runner, Stage stage = Stage.Running)
    {
        var status = new SubtaskStatus(Order.Epoch, stage, runner) { IsOpen = true };
        var all = new CrewStatus(Desk.Orders.Incarnation);
        Worker.Send(all with { Subtasks = all.Subtasks.Add(Id, status) });
    }

    private protected void Settle()
    {
        for (int i = 0; i < 5; i++)
        {
            Worker.Tick();
        }
    }

    private protected ReportRecord Told() => Desk.Reports[Id];

    private protected long Revision(ShardTableId id) =>
        Assert.IsType<Lookup<OptimistInfo>.Found>(Worker.Get(Keys.OptimistInfos, id)).State.ModRevision;

    private protected sealed class DeskBook : IWorkerDesk
    {
        public CrewOrders Orders { get; private set; } = CrewOrders.None;

        public ImmutableSortedDictionary<SubtaskId, ReportRecord> Reports { get; private set; } =
            ImmutableSortedDictionary<SubtaskId, ReportRecord>.Empty;

        public CrewReports? Last { get; private set; }

        public string Refusal { get; private set; } = "";

        public void Take(CrewOrders orders) => Orders = orders;

        public void Tell(CrewReports reports) => (Last, Reports) = (reports, reports.Subtasks);

        public void NoteRefusal(string code, string reason) => Refusal = code;

        public void NoteAcceptance() => Refusal = "";
    }
}
