using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Master;
using ActorOrchestrator.DataMigration.ShardDdl;
using ActorOrchestrator.DataMigration.ShardDdl.Pessimism;
using ActorOrchestrator.DataMigration.Workers;
using ActorOrchestrator.Testing;
using Microsoft.Extensions.Logging.Abstractions;

namespace ActorOrchestrator.DataMigration.Tests.ShardDdl.Pessimism;

/// <summary>A task in pessimistic mode with one table, its master and its workers; who does something next is up to the
/// test. What workers say and hear is production's.</summary>
internal sealed class PessimistWorld : IReactor
{
    public static readonly DmKeys Keys = DmKeys.Of("default");
    public static readonly TableName Target = new("db", "t");
    public static readonly LockId Lock = new("task", Target);

    private readonly ReactorTester _tester;
    private readonly MigrationOptions _options = new();
    private readonly Dictionary<string, DdlWait?> _waits = new(StringComparer.Ordinal);
    private readonly MasterWatch _watch;
    private MasterReactor _master;
    private string _turn = "";
    private int _asked;

    public PessimistWorld(params string[] sources)
    {
        _tester = new ReactorTester(this, Keys.Root, options => options.Advanced.WriteIdentical = true);
        _watch = new MasterWatch(Keys, _options, Clock, NullLogger.Instance);
        _master = NewLeader();
        SetSources(sources);
    }

    /// <summary>What was done downstream, such as <c>s1 executes A</c>.</summary>
    public List<string> History { get; } = [];

    public HandClock Clock => _tester.Clock;

    public Snapshot Snapshot => _tester.Snapshot;

    /// <summary>All locks as people see them.</summary>
    public ImmutableArray<LockView> Views =>
        PessimistLocks.View(Keys, Snapshot, _options, _tester.Clock.GetUtcNow());

    /// <summary>Keys of locks.</summary>
    public string[] Left =>
    [
        .. Snapshot.All(Keys.PessimistInfos).Select(info => $"info {info.Key.Source}"),
        .. Snapshot.All(Keys.PessimistOperations).Select(told =>
            $"{(told.Value.Exec ? "exec" : "skip")} {told.Key.Source}{(told.Value.Done ? " done" : "")}"),
    ];

    public void SetSources(params string[] sources)
    {
        _tester.Put(Keys.Tasks, "task", new TaskRecord(new TaskConfig("task", ShardMode: ShardMode.Pessimistic))
        {
            Sources = [.. sources],
        });
        foreach (string source in sources)
        {
            _tester.Put(Keys.Serving, source, new ServingRecord(source, 1, "1"));
            _tester.Put(Keys.SubtaskStages, new SubtaskId(source, "task"), new StageRecord(Stage.Running));
            _waits.TryAdd(source, null);
        }
    }

    public void Put<TId, T>(KeyFamily<TId, T> family, TId id, T value)
        where TId : notnull, ISpanParsable<TId> => _tester.Put(family, id, value);

    public void Spoil(EtcdKey key) => _tester.Put(key, Google.Protobuf.ByteString.CopyFromUtf8("{"));

    /// <summary>Ends the task, or the part on one source, as the scheduler does: with all keys of its shards.</summary>
    public void Stop(params string[] sources)
    {
        var record = Assert.IsType<Lookup<TaskRecord>.Found>(_tester.Get(Keys.Tasks, "task"));
        SetSources([.. record.Value.Sources.Except(sources)]);
        foreach (string source in sources)
        {
            _tester.Delete(Keys.PessimistInfos.At(Id(source)).Key);
            _tester.Delete(Keys.PessimistOperations.At(Id(source)).Key);
            _waits[source] = null;
        }
    }

    public void ChangeLeader() => _master = NewLeader();

    public TickReport Master() => Tick("");

    /// <summary>All tables of a source reach a DDL, and its worker says so.</summary>
    public void Reach(string source, params string[] ddls)
    {
        _waits[source] = new DdlWait($"{source}:{string.Join('+', ddls)}", Target, new TableName("up", "t"))
        {
            Ddls = [.. ddls],
        };
        Work(source);
    }

    public bool IsWaiting(string source) => _waits[source] is not null;

    /// <summary>Lets a worker hear, act and speak once.</summary>
    public void Work(string source) => Tick(source);

    /// <summary>A worker that begins anew may put its info again.</summary>
    public void TellAgain(string source) => _tester.Put(
        Keys.PessimistInfos, Id(source), Snapshot.ValueOf(Keys.PessimistInfos, Id(source))!);

    /// <summary>Lets master and workers do what they can, until nothing changes.</summary>
    public void Settle(params string[] silent)
    {
        (long Revision, int Done, int Waiting) before = default;
        while (before != Now())
        {
            before = Now();
            Master();
            foreach (string source in _waits.Keys.Except(silent).Order(StringComparer.Ordinal).ToArray())
            {
                Work(source);
            }
        }

        (long, int, int) Now() => (Snapshot.Revision, History.Count, _waits.Values.Count(wait => wait is not null));
    }

    public AnswerRecord Ask(MigrationCommand command)
    {
        string id = $"c{++_asked}";
        _tester.Put(Keys.Commands, id, new CommandRecord(command));
        Master();
        return Snapshot.ValueOf(Keys.Commands, id)!.Answer!;
    }

    public OperationRecord Operation(string id) => Snapshot.ValueOf(Keys.Operations, id)!;

    /// <inheritdoc/>
    public TickResult Tick(Snapshot snapshot, TickContext context)
    {
        if (_turn is "")
        {
            return _master.Tick(snapshot, context);
        }

        var work = new WorkerTick(Keys, _turn, "1", snapshot, context, CrewStatus.None);
        var status = new RunnerStatus { Ddl = _waits[_turn] };
        foreach (DdlAnswer answer in PessimistShard.Speak(work, Id(_turn), status))
        {
            Carry(_turn, answer);
        }

        return new TickResult.Continue(work.Groups);
    }

    private static ShardId Id(string source) => new("task", source);

    private TickReport Tick(string turn)
    {
        _turn = turn;
        return _tester.Tick();
    }

    private MasterReactor NewLeader() =>
        new(Keys, _options, _watch, new PessimistComponent());

    private void Carry(string source, DdlAnswer answer)
    {
        string ddls = string.Join('+', _waits[source]!.Ddls);
        switch (answer)
        {
            case DdlAnswer.Execute execute:
                History.Add($"{source} executes {ddls}");
                _waits[source] = _waits[source]! with { Operation = execute.Operation };
                break;
            case DdlAnswer.Skip skip:
                History.Add($"{source} skips {ddls}");
                _waits[source] = _waits[source]! with { Operation = skip.Operation };
                break;
            case DdlAnswer.Proceed:
                _waits[source] = null;
                break;
            default:
                throw new InvalidOperationException($"{answer} is not pessimistic.");
        }
    }
}
