using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Workers;
using ActorOrchestrator.DataMigration.Workers.Relaying;
using ActorOrchestrator.DataMigration.Workers.Reporting;
using ActorOrchestrator.Testing;

namespace ActorOrchestrator.DataMigration.Tests.Workers.Relaying;

/// <summary>
/// Goal: a worker copies the logs that it is to copy, its subtasks read the copies, and none is forgotten on its disk.
/// Method: the reactor by hand; the test plays the master and the runners.
/// </summary>
public sealed class RelayKeepingTests : IWorkerDesk
{
    private static readonly DmKeys Keys = DmKeys.Of("default");
    private static readonly SubtaskId Subtask = new("s1", "t1");
    private static readonly SubtaskId Relay = SubtaskId.RelayOf("s1");

    private readonly ReactorTester _worker;
    private CrewOrders _orders = CrewOrders.None;
    private CrewReports? _reports;

    public RelayKeepingTests()
    {
        _worker = new ReactorTester(
            new WorkerReactor(Keys, new WorkerSetting("w1", "here"), this), Keys.Work,
            options => options.Advanced.WriteIdentical = true);
        _worker.Put(Keys.Workers, "w1", new WorkerRecord("w1", "here"));
        _worker.Put(Keys.Sources, "s1", new SourceConfig("s1"));
        _worker.Put(Keys.RelayStages, "s1", new StageRecord(Stage.Running));
    }

    void IWorkerDesk.Take(CrewOrders orders) => _orders = orders;

    void IWorkerDesk.Tell(CrewReports reports) => _reports = reports;

    void IWorkerDesk.NoteRefusal(string code, string reason)
    {
    }

    [Fact]
    public void Who_serves_a_source_with_a_relay_copies_its_log_and_reads_the_copy()
    {
        Serve(hasRelay: true);
        Assert.Equal((RelayUse.Read, RelayUse.Write), (Use(Subtask), Use(Relay)));

        _worker.Put(Keys.RelayStages, "s1", new StageRecord(Stage.Paused));
        Settle();

        Assert.Equal((RelayUse.Read, RelayUse.Write), (Use(Subtask), Use(Relay)));
        Assert.Equal((false, true), (_orders.Subtasks[Subtask].IsPaused, _orders.Subtasks[Relay].IsPaused));
    }

    [Fact]
    public void A_copy_is_not_deleted_because_its_source_cannot_be_read()
    {
        Serve(hasRelay: true);

        _worker.Put(Keys.Sources.At("s1").Key, Google.Protobuf.ByteString.CopyFromUtf8("{"));
        Settle();

        Assert.Null(Use(Relay));
    }

    [Fact]
    public void A_copy_keeps_all_for_a_subtask_whose_stage_cannot_be_read()
    {
        Serve(hasRelay: true);

        _worker.Put(Keys.SubtaskStages.At(Subtask).Key, Google.Protobuf.ByteString.CopyFromUtf8("{"));
        Settle();

        Assert.Equal("", _orders.Subtasks[Relay].Purge!.NeededFrom);
    }

    [Fact]
    public void Who_is_named_copies_a_log_without_serving_its_source()
    {
        _worker.Put(Keys.RelayWorkers, "w1", new RelayRecord("s1"));
        Settle();

        Assert.Equal(RelayUse.Write, Use(Relay));
        Assert.Null(Use(Subtask));
    }

    [Fact]
    public void A_copy_is_deleted_when_the_relay_has_stopped()
    {
        Serve(hasRelay: true);
        _worker.Put(Keys.Sources, "s1", new SourceConfig("s1"));
        Settle();
        Assert.Equal((RelayUse.None, RelayUse.Delete), (Use(Subtask), Use(Relay)));

        Report(Relay, new SubtaskStatus(0, Stage.Finished, new RunnerStatus()));
        Settle();

        Assert.Null(Use(Relay));
        Assert.Empty(_worker.Snapshot.All(Keys.RelayCopies));
    }

    [Fact]
    public void A_copy_waits_for_its_worker_until_another_one_has_the_source()
    {
        _worker.Put(Keys.Sources, "s1", new SourceConfig("s1", EnableRelay: true));
        _worker.Put(Keys.RelayCopies, new BoundId("w1", "s1"), new CopyRecord());
        Settle();
        Assert.Null(Use(Relay));

        _worker.Put(Keys.Serving, "s1", new ServingRecord("w2", 8, "x"));
        Settle();

        Assert.Equal(RelayUse.Delete, Use(Relay));
    }

    [Fact]
    public void What_stops_a_relay_is_told()
    {
        Serve(hasRelay: true);

        var halted = new SubtaskStatus(0, Stage.Paused, new RunnerStatus { Position = "1:9" });
        Report(Relay, halted with { Code = "AO-WRK-4214" });
        Settle();

        ReportRecord copy = _reports!.Subtasks[Relay];
        Assert.Equal((Stage.Paused, "1:9", "AO-WRK-4214"), (copy.Stage, copy.Position, copy.Code));
    }

    [Fact]
    public void Nobody_deletes_what_another_one_still_reads()
    {
        var hands = new Hands();
        var crew = new Crew(hands);
        var reading = new SubtaskOrder(1, new SubtaskConfig("t1", "s1"), IsPaused: false) { Relay = RelayUse.Read };
        var orders = new CrewOrders("1");
        crew.Obey(orders with { Subtasks = orders.Subtasks.Add(Subtask, reading) });

        crew.Obey(orders with { Subtasks = orders.Subtasks.Add(Relay, reading with { Relay = RelayUse.Delete }) });
        Assert.Equal([Subtask], hands.Started);

        crew.Ended(Subtask);
        Assert.Equal([Subtask, Relay], hands.Started);
    }

    private RelayUse? Use(SubtaskId id) => _orders.Subtasks.GetValueOrDefault(id)?.Relay;

    private void Serve(bool hasRelay)
    {
        _worker.Put(Keys.Sources, "s1", new SourceConfig("s1", EnableRelay: hasRelay));
        _worker.Put(Keys.Bounds, new BoundId("w1", "s1"), new BoundRecord("s1", "w1", 7));
        _worker.Put(Keys.Subtasks, Subtask, new SubtaskConfig("t1", "s1"));
        _worker.Put(Keys.SubtaskStages, Subtask, new StageRecord(Stage.Running));
        _worker.Tick();
        _worker.Send(new CrewStatus(_orders.Incarnation));
        Settle();
    }

    private void Report(SubtaskId id, SubtaskStatus status)
    {
        var all = new CrewStatus(_orders.Incarnation);
        _worker.Send(all with { Subtasks = all.Subtasks.Add(id, status) });
    }

    private void Settle()
    {
        for (int i = 0; i < 5; i++)
        {
            _worker.Tick();
        }
    }

    private sealed class Hands : ICrewHands
    {
        public List<SubtaskId> Started { get; } = [];

        public void Start(SubtaskId id, SubtaskOrder order) => Started.Add(id);

        public void GoOn(SubtaskId id, SubtaskOrder order)
        {
        }

        public void End(SubtaskId id, bool isOrderly)
        {
        }
    }
}
