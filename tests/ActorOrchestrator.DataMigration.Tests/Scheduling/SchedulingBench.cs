using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Master;
using ActorOrchestrator.DataMigration.Scheduling;
using ActorOrchestrator.DataMigration.Scheduling.Placing;
using ActorOrchestrator.Testing;
using Microsoft.Extensions.Logging.Abstractions;

namespace ActorOrchestrator.DataMigration.Tests.Scheduling;

/// <summary>A master with nothing but its scheduler, on a store in memory. The test plays users and workers.</summary>
/// <param name="options">How the cluster behaves.</param>
/// <param name="isRestless">Whether another leader takes over before each step (A12).</param>
internal sealed class SchedulingBench(MigrationOptions options, bool isRestless = false) : IReactor
{
    private MasterReactor? _leader;
    private ReactorTester? _tester;
    private int _commands;

    public SchedulingBench(bool isRestless = false)
        : this(new MigrationOptions(), isRestless)
    {
    }

    public DmKeys Keys { get; } = DmKeys.Of("default");

    public ReactorTester Tester => _tester ??= new ReactorTester(
        this, Keys.Root, reactor => reactor.Advanced.WriteIdentical = true);

    public SchedulerView View => SchedulerView.Of(Keys, Tester.Snapshot);

    /// <summary>Who serves a source; empty for nobody.</summary>
    public string WorkerOf(string source) => View.Source(source)?.Bound?.Worker.Name ?? "";

    public WorkerStage StageOf(string worker) => View.Worker(worker)!.Stage;

    public PlacementExplanation Explain(string source) =>
        Placement.Explain(Keys, Tester.Snapshot, options, Tester.Clock.GetUtcNow(), source)!;

    /// <summary>Bytes that the last tick has allocated: a measure of work that needs no clock.</summary>
    public long Allocated { get; private set; }

    /// <summary>How far the leader's wall clock is ahead.</summary>
    public TimeSpan WallClockError { get; set; }

    /// <summary>With it, the next leader also encrypts what is stored.</summary>
    public SecretKey? SecretKey { get; set; }

    /// <summary>Another leader takes over: it knows nothing but the store.</summary>
    public void ChangeLeader() => _leader = null;

    public TickResult Tick(Snapshot snapshot, TickContext context)
    {
        _leader ??= new MasterReactor(
            Keys, options with { SecretKey = SecretKey ?? options.SecretKey },
            new MasterWatch(Keys, options, Tester.Clock, NullLogger.Instance),
            SecretKey is null ? [new SchedulerComponent()] : [new SchedulerComponent(), new EncryptionComponent()]);
        long before = GC.GetAllocatedBytesForCurrentThread();
        TickResult result = _leader.Tick(
            snapshot, context with { Now = context.Now + WallClockError, Elapsed = context.Elapsed });
        Allocated = GC.GetAllocatedBytesForCurrentThread() - before;
        return result;
    }

    /// <summary>Ticks until nothing changes any more.</summary>
    public void Settle()
    {
        if (isRestless)
        {
            ChangeLeader();
        }

        for (int ticks = 0; ticks < 200; ticks++)
        {
            TickReport report = Tester.Tick();
            Assert.All(report.Groups, group => Assert.False(
                group.Outcome is GroupOutcome.Rejected or GroupOutcome.Abandoned, $"{group}"));
            if (report.Groups.All(group => group.Outcome is GroupOutcome.Unchanged))
            {
                return;
            }
        }

        Assert.Fail("It never comes to rest.");
    }

    /// <summary>Asks the leader, and lets all come to rest.</summary>
    /// <returns>Its answer; the code is empty if it was accepted.</returns>
    public AnswerRecord Ask(MigrationCommand command)
    {
        AnswerRecord answer = AskOnly(command);
        Settle();
        return answer;
    }

    /// <summary>Asks the leader, and stops when it has answered.</summary>
    public AnswerRecord AskOnly(MigrationCommand command)
    {
        if (isRestless)
        {
            ChangeLeader();
        }

        string id = $"{++_commands}";
        Tester.Put(Keys.Commands, id, new CommandRecord(command));
        for (int ticks = 0; ticks < 20; ticks++)
        {
            Tester.Tick();
            if (Tester.Get(Keys.Commands, id).OrElse(new CommandRecord(command)).Answer is { } answer)
            {
                Tester.Delete(Keys.Commands.At(id).Key);
                return answer;
            }
        }

        throw new InvalidOperationException($"{command} gets no answer.");
    }

    /// <summary>A worker registers, and shows its first sign of life.</summary>
    public void Start(string worker, int capacity = 1)
    {
        Assert.Equal("", Ask(new MigrationCommand.AddWorker(worker, $"{worker}:1", capacity)).Code);
        Beat(worker);
        Settle();
    }

    /// <summary>A new session of a worker.</summary>
    public void Beat(string worker) => Tester.Put(
        Keys.Alive, worker, new AliveRecord(worker, 0, $"{Tester.Snapshot.Revision}"));

    /// <summary>The session of a worker ends, and all that was leased with it.</summary>
    public void Lose(string worker)
    {
        Tester.Delete(Keys.Alive.At(worker).Key);
        foreach ((ReportId id, _) in Tester.Snapshot.Entries(Keys.Reports, worker).ToArray())
        {
            Tester.Delete(Keys.Reports.At(id).Key);
        }
    }

    /// <summary>The worker of a source says where a task is.</summary>
    public void Report(string source, string task, Stage stage, string unit = "sync")
    {
        BoundView bound = View.Source(source)!.Bound!;
        string worker = bound.Worker.Name;
        Tester.Put(
            Keys.Reports, new ReportId(worker, new SubtaskId(source, task)),
            new ReportRecord(worker, bound.Epoch, stage, unit));
    }

    public void AddSources(params string[] sources) =>
        Assert.All(sources, id => Assert.Equal("", Ask(new MigrationCommand.AddSource(new SourceConfig(id))).Code));

    public AnswerRecord StartTask(string task, params string[] sources) =>
        Ask(new MigrationCommand.StartTask(Config(task, sources)));

    public Stage? Expected(string source, string task) =>
        Tester.Get(Keys.SubtaskStages, new SubtaskId(source, task)) is Lookup<StageRecord>.Found found
            ? found.Value.Expect
            : null;

    public static TaskConfig Config(string task, params string[] sources) => new(task)
    {
        Instances = [.. sources.Select(source => new TaskInstance(source))],
        TargetDatabase = new TargetDatabase("memory"),
    };
}
