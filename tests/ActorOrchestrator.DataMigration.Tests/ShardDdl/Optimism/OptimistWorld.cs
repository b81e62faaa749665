using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Master;
using ActorOrchestrator.DataMigration.ShardDdl;
using ActorOrchestrator.DataMigration.ShardDdl.Membership;
using ActorOrchestrator.DataMigration.ShardDdl.Optimism;
using ActorOrchestrator.DataMigration.Workers;
using ActorOrchestrator.Testing;

namespace ActorOrchestrator.DataMigration.Tests.ShardDdl.Optimism;

/// <summary>A task in optimistic mode, its master and its workers; who does something next is up to the test. What
/// workers say and hear is production's; their logs are <see cref="ShardLog"/>s. Table t1 is one of source s1.
/// </summary>
internal sealed class OptimistWorld : IReactor
{
    public static readonly DmKeys Keys = DmKeys.Of("default");
    public static readonly TableName Target = new("db", "t");
    public static readonly LockId Lock = new("task", Target);

    private readonly SortedDictionary<string, ShardLog> _logs = new(StringComparer.Ordinal);
    private OptimistComponent _master = new();
    private Func<Snapshot, TickContext, ImmutableArray<PatchGroup>> _turn = (_, _) => [];

    /// <param name="tables">How many, each of its own source.</param>
    /// <param name="columns">Beside <c>id INT PRIMARY KEY</c>, such as <c>a INT, b INT</c>.</param>
    public OptimistWorld(int tables, string columns = "")
    {
        Tester = new ReactorTester(this, Keys.Root, options => options.Advanced.WriteIdentical = true);
        Downstream = Schema(columns);
        string[] sources = [.. Enumerable.Range(1, tables).Select(number => $"s{number}")];
        SetSources(sources);
        foreach (string source in sources)
        {
            _logs[source].Create(TableOf(source), Downstream);
        }
    }

    public ReactorTester Tester { get; }

    public MigrationOptions Options { get; init; } = new();

    /// <summary>The table downstream, with all that was executed.</summary>
    public TableSchema Downstream { get; private set; }

    /// <summary>What was executed and has changed something, such as <c>s1: ADD COLUMN `a` INT</c>.</summary>
    public List<string> History { get; } = [];

    /// <summary>Statements that did not fit the table downstream.</summary>
    public List<string> Misfits { get; } = [];

    public Snapshot Snapshot => Tester.Snapshot;

    public bool IsAtEnd => _logs.Values.All(log => log.IsAtEnd);

    public IEnumerable<TableSchema> Schemas => _logs.Values.SelectMany(log => log.Schemas);

    /// <summary>The schemas of tables whose rows flow.</summary>
    public IEnumerable<TableSchema> Flowing => _logs.Values.SelectMany(log => log.Flowing);

    public ImmutableArray<LockView> Views =>
        OptimistLocks.View(Keys, Snapshot, Options, Tester.Clock.GetUtcNow());

    /// <summary>What tables were told, such as <c>t1 none</c>.</summary>
    public string[] Told =>
    [
        .. Snapshot.All(Keys.OptimistOperations).Select(told =>
            $"{told.Key.Table} {Unlocking.Word(told.Value.Stage)}{(told.Value.Done ? " done" : "")}"),
    ];

    /// <summary>How many keys there are of locks.</summary>
    public int Left => Snapshot.All(Keys.OptimistInfos).Count() + Snapshot.All(Keys.OptimistOperations).Count()
        + Snapshot.All(Keys.DroppedColumns).Count();

    public static ShardTableId Id(string table) => new("task", $"s{table[1..]}", "up", table);

    public static TableSchema Schema(string columns) =>
        TableSchema.Parse($"CREATE TABLE t (id INT PRIMARY KEY{(columns is "" ? "" : ", ")}{columns})");

    public ShardLog Log(string source) => _logs[source];

    public void SetSources(params string[] sources)
    {
        Tester.Put(Keys.Tasks, "task", new TaskRecord(new TaskConfig("task", ShardMode: ShardMode.Optimistic))
        {
            Sources = [.. sources],
        });
        foreach (string gone in _logs.Keys.Except(sources).ToArray())
        {
            _logs.Remove(gone);
        }

        foreach (string source in sources)
        {
            Tester.Put(Keys.Serving, source, new ServingRecord(source, 1, "1"));
            Tester.Put(Keys.SubtaskStages, new SubtaskId(source, "task"), new StageRecord(Stage.Running));
            _logs.TryAdd(source, new ShardLog(Target));
        }
    }

    /// <summary>A table reaches DDLs, when its worker gets there.</summary>
    public void Alter(string table, params string[] ddls) =>
        _logs[Id(table).Source].Write(new TableName("up", table), ddls);

    public void Rename(params IEnumerable<string> tables)
    {
        foreach (string table in tables)
        {
            Alter(table, "RENAME COLUMN a TO b");
        }
    }

    public void ChangeLeader() => _master = new OptimistComponent();

    public TickReport Master() => Run((snapshot, context) => _master.Reconcile(TickOf(snapshot, context)).Groups);

    /// <summary>Lets the master admit tables, which it decides beside its locks and from the same snapshot.</summary>
    public void Admit() =>
        Run((snapshot, context) => new MembershipComponent().Reconcile(TickOf(snapshot, context)).Groups);

    /// <summary>Publishes the only table of a source as one that is outside.</summary>
    public void PutOutside(string table, string columns)
    {
        var record = new ShardTableRecord(Target, Schema(columns).ToSql(Target.Table)) { IsOutside = true };
        Tester.Put(Keys.ShardTables, Id(table), record);
        Tester.Put(Keys.ShardSources, Id(table).Shard, new ShardSourceRecord(1) { Ticket = 1, Outsiders = 1 });
    }

    public Ruling? Ask(MigrationCommand command)
    {
        Ruling? ruling = null;
        Run((snapshot, context) =>
        {
            ruling = _master.Rule(command, TickOf(snapshot, context));
            return ruling is Ruling.Accept accept ? [accept.Group] : [];
        });
        return ruling;
    }

    /// <summary>Lets a worker speak once for a runner that the test has made up.</summary>
    public ImmutableArray<DdlAnswer> Hear(string source, RunnerStatus runner)
    {
        ImmutableArray<DdlAnswer> answers = [];
        Run((snapshot, context) =>
        {
            var work = new WorkerTick(Keys, source, "1", snapshot, context, CrewStatus.None);
            answers = OptimistShard.Speak(work, new ShardId("task", source), runner);
            return work.Groups;
        });
        return answers;
    }

    public void Work(string source, int times)
    {
        for (int time = 0; time < times; time++)
        {
            Work(source);
        }
    }

    /// <summary>Lets a worker read, hear, act and speak once.</summary>
    public void Work(string source)
    {
        ShardLog log = _logs[source];
        log.Read();
        Run((snapshot, context) =>
        {
            var work = new WorkerTick(Keys, source, "1", snapshot, context, CrewStatus.None);
            var shard = new ShardId("task", source);
            foreach (DdlAnswer answer in TableKeeping.Register(work, shard, ShardMode.Optimistic, log.Status)
                ? OptimistShard.Speak(work, shard, log.Status)
                : [])
            {
                Execute(source, log.Answer(answer));
            }

            return work.Groups;
        });
    }

    /// <summary>Lets master and workers do what they can, until nothing changes.</summary>
    public void Settle()
    {
        int still = 0;
        for (int round = 0; still < 2; round++)
        {
            Assert.True(round < 1_000, "It does not come to rest.");
            long revision = Snapshot.Revision;
            Master();
            foreach (string source in _logs.Keys)
            {
                Work(source);
            }

            still = revision == Snapshot.Revision ? still + 1 : 0;
        }
    }

    /// <inheritdoc/>
    public TickResult Tick(Snapshot snapshot, TickContext context) => new TickResult.Continue(_turn(snapshot, context));

    private static TableName TableOf(string source) => new("up", $"t{source[1..]}");

    private MasterTick TickOf(Snapshot snapshot, TickContext context) => new("opt", Keys, snapshot, Options)
    {
        Now = context.Now,
        Term = 1,
        FirstRevision = 1,
    };

    private TickReport Run(Func<Snapshot, TickContext, ImmutableArray<PatchGroup>> turn)
    {
        _turn = turn;
        TickReport report = Tester.Tick();
        Assert.DoesNotContain(report.Groups, group => group.Outcome is GroupOutcome.Rejected);
        return report;
    }

    private void Execute(string source, ImmutableArray<string> ddls)
    {
        foreach (string ddl in ddls)
        {
            DdlResult result = DdlStatement.Parse(ddl)[0].Try(Downstream);
            Downstream = result.Schema!;
            string text = $"{source}: {ddl[(ddl.IndexOf("`t` ", StringComparison.Ordinal) + 4)..]}";
            (result.Effect is DdlEffect.Conflict ? Misfits : History).AddRange(
                result.Effect is DdlEffect.AlreadyApplied ? [] : [text]);
        }
    }
}
