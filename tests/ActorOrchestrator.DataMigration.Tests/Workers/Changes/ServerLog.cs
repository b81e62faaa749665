using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Schemas;
using ActorOrchestrator.DataMigration.Workers;
using ActorOrchestrator.DataMigration.Workers.Sync;

namespace ActorOrchestrator.DataMigration.Tests.Workers.Changes;

/// <summary>Statements of a server for a subtask that starts again from its notes after every step. The tables
/// <c>up.t1</c> and <c>up.t2</c> are merged if it is sharded, and every lock says yes.</summary>
internal sealed class ServerLog
{
    public const string Table = "CREATE TABLE t (id INT PRIMARY KEY, a INT)";

    private readonly List<string> _log = [];

    public ServerLog(ShardMode mode = ShardMode.None, string table = Table)
    {
        Config = new SubtaskConfig("task", "s1", TaskMode.Incremental, mode)
        {
            To = new TargetDatabase("mysql"),
            Filter = new BlockAllowList { IgnoreDbs = ["other"] },
            Routes = mode is ShardMode.None ? [] : [new RouteRule("up", "t?", "up", "t")],
            Settings = new SubtaskSettings { OnlineDdl = true },
        };
        var schema = TableSchema.Parse(table);
        Store(Core.WithDatabases(
            Core.Begin(SyncUnit.Sync, At(0), [new(new("up", "t1"), schema), new(new("up", "t2"), schema)]),
            ["CREATE DATABASE `up` /*!40100 DEFAULT CHARACTER SET cp1251 */"]));
    }

    public SubtaskConfig Config { get; set; }

    /// <summary>The default schema of the statements.</summary>
    public string Used { get; init; } = "up";

    public DdlSession Session { get; set; } =
        new() { ServerCollation = "greek_bin", Utf8Collation = "utf8mb4_0900_ai_ci" };

    public ImmutableSortedDictionary<string, string> Notes { get; set; } =
        ImmutableSortedDictionary<string, string>.Empty;

    /// <summary>For the target, since the last <see cref="Run"/> began.</summary>
    public List<DdlStep> Steps { get; } = [];

    public List<DdlWait> Asked { get; } = [];

    /// <summary>Whether the next table that asks has to wait until another one has asked.</summary>
    public bool Parks { get; set; }

    public SyncState State => SyncNotes.Read(Notes)!;

    private ImmutableSortedDictionary<string, string> Replaced { get; set; } =
        ImmutableSortedDictionary<string, string>.Empty;

    private SyncCore Core => new(Config, Replaced, []);

    public static string[] Ghost(string table, params string[] changes) =>
    [
        $"create table _{table}_gho like {table}", .. changes.Select(change => $"alter table _{table}_gho {change}"),
        $"rename table {table} to _{table}_del, _{table}_gho to {table}",
    ];

    public TableSchema Schema(string table) => State.Tables[TableName.Parse(table)].Schema;

    public string Columns(string table) => string.Join(',', Schema($"up.{table}").Columns.Select(one => one.Name));

    public void Run(params string[] statements)
    {
        _log.AddRange(statements);
        Steps.Clear();
        while (State is { Cursor.Offset: var at } state && at < _log.Count)
        {
            SyncStep step = Core.Next(state, new LogEvent.Ddl(At(at), At(at + 1), 0, _log[(int)at])
            {
                Schema = Used,
                Session = Session,
            });
            Store(step);
            if (step.State.Wait is { } wait)
            {
                Answer(step.State, wait);
            }
        }
    }

    public RunnerException Stop(params string[] statements) => Assert.Throws<RunnerException>(() => Run(statements));

    /// <summary>Replaces the statement that it has stopped at; by nothing to skip it.</summary>
    public void Replace(RunnerException stop, string sql) => Replaced = Replaced.SetItem(stop.Statement, sql);

    private static LogPosition At(long number) => new("log", number);

    private void Answer(SyncState state, DdlWait wait)
    {
        Asked.Add(wait);
        Store(Core.Answer(
            state, Parks ? new DdlAnswer.Park(wait.Position, 1) : new DdlAnswer.Execute(wait.Position, wait.Ddls, 1)));
        Store(Core.Answer(State, new DdlAnswer.Proceed(wait.Position)));
        foreach (TableName table in State.Tables.Keys.Where(_ => !Parks))
        {
            Store(Core.Answer(State, new DdlAnswer.Unpark(table)));
        }

        Parks = false;
    }

    private void Store(SyncStep step)
    {
        Steps.AddRange(DdlStep.Of(step.Ddls));
        foreach ((string name, string? note) in SyncNotes.Changes(SyncNotes.Read(Notes), step.State))
        {
            Notes = note is null ? Notes.Remove(name) : Notes.SetItem(name, note);
        }
    }
}
