using System.Diagnostics.Metrics;
using ActorOrchestrator.DataMigration.Commands;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Master;
using ActorOrchestrator.DataMigration.Workers;
using static ActorOrchestrator.DataMigration.Tests.Workers.EventLog.RunnerRig;

namespace ActorOrchestrator.DataMigration.Tests.Workers.Running;

/// <summary>
/// Goal: rate, delay, position and progress are true, also of a subtask that is stuck.
/// Method: a clock moved by hand, and the instruments that read the same view as the status.
/// </summary>
public sealed class RunnerFiguresTests
{
    private readonly ConnectorRig _rig = new(TaskMode.All) { Source = { CopyRows = 10_000, Length = 10_000 } };

    [Fact]
    public async Task A_load_shows_its_rate_and_time_left_until_it_is_stuck()
    {
        ISubtaskRunner runner = _rig.Runner();
        for (int step = 0; step < 4; step++)
        {
            _rig.Time.Advance(TimeSpan.FromSeconds(2));
            await runner.StepAsync(default);
        }

        Dictionary<string, double> seen = Measure(runner);
        _rig.Time.Advance(TimeSpan.FromMinutes(1));

        Assert.Equal(
            (500, 3000, 10_000, 14),
            (seen["subtask.rate"], seen["copy.rows"], seen["copy.size"], seen["copy.remaining"]));
        Assert.Equal(0, Measure(runner)["subtask.rate"]);
    }

    [Fact]
    public async Task The_delay_is_zero_when_idle_and_grows_while_a_commit_blocks()
    {
        ISubtaskRunner runner = _rig.Runner();
        _rig.Time.Advance(TimeSpan.FromHours(1));
        await WorkAsync(runner);
        Dictionary<string, double> idle = Measure(runner);
        double blocked = 0;
        _rig.Target.BeforeCommit = _ =>
        {
            _rig.Time.Advance(TimeSpan.FromSeconds(90));
            return Task.FromResult(blocked = Measure(runner)["subtask.delay"]);
        };

        _rig.Source.Length++;
        await WorkAsync(runner);

        Assert.Equal((0, 7, 4), (idle["subtask.delay"], idle["log.file"], idle["log.offset"]));
        Assert.Equal((90, 0), (blocked, Measure(runner)["subtask.delay"]));
    }

    [Fact]
    public async Task The_delay_grows_while_a_table_waits_for_its_DDL()
    {
        _rig.Config = _rig.Config with { ShardMode = ShardMode.Optimistic };
        _rig.Time.Advance(TimeSpan.FromHours(1));
        ISubtaskRunner runner = _rig.Runner();
        await WorkAsync(runner);
        _rig.Source.Length++;
        _rig.Source.Log = id =>
            new LogEvent.Ddl(ScriptedSource.At(id - 1), ScriptedSource.At(id), 0, "ALTER TABLE db.t ADD a INT");
        await WorkAsync(runner);

        await runner.AnswerAsync(new DdlAnswer.Park(runner.Status.Ddl!.Position, 7), default);
        await runner.AnswerAsync(new DdlAnswer.Proceed(runner.Status.Ddl!.Position), default);
        _rig.Time.Advance(TimeSpan.FromSeconds(90));
        Assert.IsType<StepOutcome.Idle>(await WorkAsync(runner));

        Assert.Equal(90, Measure(runner)["subtask.delay"]);
    }

    private Dictionary<string, double> Measure(ISubtaskRunner runner)
    {
        RunnerStatus status = runner.Status;
        var report = new ReportRecord("w", 1, Stage.Running, status.Unit)
        {
            Figures = status.Figures,
            Position = status.Position,
            LastEventAt = status.LastEventAt,
        };
        var seen = new Dictionary<string, double>();
        using var meter = new Meter("test");
        using var listener = new MeterListener();
        SubtaskMeters.AddTo(meter, () => [SubtaskView.Of(_rig.Config, "w", report, _rig.Time.GetUtcNow())]);
        listener.InstrumentPublished = (instrument, self) =>
        {
            if (instrument.Meter == meter)
            {
                self.EnableMeasurementEvents(instrument);
            }
        };
        listener.SetMeasurementEventCallback<double>(
            (instrument, value, _, _) => seen[instrument.Name["actororchestrator.dm.".Length..]] = value);
        listener.Start();
        listener.RecordObservableInstruments();
        return seen;
    }
}
