using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Scheduling;
using static ActorOrchestrator.DataMigration.MigrationCommand;

namespace ActorOrchestrator.DataMigration.Tests.Scheduling;

/// <summary>
/// Goal: a source is relayed either by whoever serves it or by named workers, and a worker relays one source (4.6).
/// Method: the real master on a store in memory; each scenario also with another leader at every step (A12).
/// </summary>
public sealed class RelayTests
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A16_Named_workers_relay_a_source(bool isRestless)
    {
        var bench = new SchedulingBench(isRestless);
        bench.AddSources("s1", "s2");
        bench.Start("w1");
        bench.Start("w2");
        bench.Start("w3");

        Assert.Equal("AO-SCH-4008", Start("s9", "w1"));
        Assert.Equal("", Start("s1", "w1"));
        Assert.Equal("", Start("s1", "w3"));
        Assert.Equal("", Start("s1", "w3"));
        Assert.Equal("AO-SCH-4021", Start("s1", "w2"));
        Assert.Equal("AO-SCH-4004", Start("s1", "w9"));
        Assert.Equal("AO-SCH-4020", Start("s2", "w3"));
        Assert.Equal("AO-SCH-4022", Stop("s2", "w3"));
        Assert.Equal("AO-SCH-4028", Start("s1"));
        Assert.Equal("AO-SCH-4029", Stop("s1"));
        Assert.Equal("AO-SCH-4023", bench.Ask(new RemoveSource("s1")).Code);
        Assert.Equal((WorkerStage.Bound, WorkerStage.Relay), (bench.StageOf("w1"), bench.StageOf("w3")));

        bench.Ask(new SetRelayStage(Stage.Paused) { Sources = ["s1"] });
        Assert.Equal("", Stop("s1", "w1"));
        Assert.Equal("", Start("s1", "w1"));
        Assert.Equal(Stage.Paused, Expected("s1"));
        Assert.Equal("", Stop("s1", "w1", "w3"));
        Assert.Null(Expected("s1"));

        Assert.Equal("", Start("s2"));
        Assert.Equal(Stage.Running, Expected("s2"));
        Assert.Equal("AO-SCH-4030", Start("s2", "w2"));
        Assert.Equal("AO-SCH-4031", Stop("s2", "w2"));
        Assert.Equal("", Stop("s2"));
        Assert.Null(Expected("s2"));

        string Start(string source, params string[] workers) =>
            bench.Ask(new StartRelay(source) { Workers = [.. workers] }).Code;
        string Stop(string source, params string[] workers) =>
            bench.Ask(new StopRelay(source) { Workers = [.. workers] }).Code;
        Stage? Expected(string source) => bench.Tester.Get(bench.Keys.RelayStages, source) is
            Lookup<StageRecord>.Found found ? found.Value.Expect : null;
    }

    [Fact]
    public void A17_Who_relays_one_source_does_not_serve_another()
    {
        var bench = new SchedulingBench();
        bench.AddSources("s1");
        bench.Start("w1");
        bench.Start("w2");
        bench.Ask(new StartRelay("s1") { Workers = ["w2"] });
        bench.AddSources("s2");

        Assert.Equal("", bench.WorkerOf("s2"));
        Assert.Equal(
            "It relays s1.", bench.Explain("s2").Candidates.Single(other => other.Worker is "w2").Exclusion);

        bench.Lose("w1");
        bench.Settle();
        Assert.Equal(("w2", ""), (bench.WorkerOf("s1"), bench.WorkerOf("s2")));
    }

    [Fact]
    public void A_source_that_is_relayed_by_configuration_is_relayed_by_whoever_serves_it()
    {
        var bench = new SchedulingBench();
        bench.Start("w1");
        bench.AddSources("s1");
        bench.Tester.Put(bench.Keys.RelayWorkers, "w1", new RelayRecord("s2"));
        bench.Ask(new AddSource(new SourceConfig("s2", EnableRelay: true)));
        bench.Start("w2");

        Assert.Equal("w2", bench.WorkerOf("s2"));
        Assert.Equal(Stage.Running, bench.Tester.Get(bench.Keys.RelayStages, "s2").OrElse(null!).Expect);
        Assert.Empty(bench.Tester.Snapshot.All(bench.Keys.RelayWorkers));
    }
}
