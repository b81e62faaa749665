using System.Globalization;
using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Workers;
using ActorOrchestrator.DataMigration.Workers.Downstream;
using ActorOrchestrator.DataMigration.Workers.EventLog;
using ActorOrchestrator.DataMigration.Workers.Running;
using ActorOrchestrator.Testing;

namespace ActorOrchestrator.DataMigration.Tests.Workers.EventLog;

/// <summary>One source in memory, its downstream, and a master that says yes to every DDL.</summary>
internal sealed class RunnerRig
{
    /// <summary>Two shards of one table, and a table of its own.</summary>
    public static readonly ImmutableArray<RouteRule> Merge = [new RouteRule("shard_*", "t_*", "db", "t")];

    private long _operation = 100;

    public RunnerRig(ShardMode mode = ShardMode.None, TaskMode task = TaskMode.Incremental)
    {
        Config = new SubtaskConfig("task", "s1", task, mode) { From = new Upstream("s1"), Routes = Merge };
        Schema("shard_1.t_1", "(id INT PRIMARY KEY, a VARCHAR(20))");
        Schema("shard_1.t_2", "(id INT PRIMARY KEY, a VARCHAR(20))");
        Schema("shard_1.other", "(id INT PRIMARY KEY, a VARCHAR(20))");
        Downstream = Memory;
    }

    public SubtaskConfig Config { get; set; }

    public MemoryFiles Files { get; } = new();

    /// <summary>The worker's own; empty for none.</summary>
    public string Folder { get; set; } = "";

    /// <summary>The folder of a copy of the log; empty for none.</summary>
    public string LogCopy { get; set; } = "";

    /// <summary>What the runner reads from; another one that fails now and then, maybe.</summary>
    public ISourceFiles? Reading { get; set; }

    public MemoryDownstream Memory { get; } = new();

    /// <summary>What the runner writes to.</summary>
    public IDownstream Downstream { get; set; }

    public HandClock Time { get; } = new();

    public ImmutableSortedDictionary<string, string> Replaced { get; set; } =
        ImmutableSortedDictionary<string, string>.Empty;

    public ImmutableArray<ForcedSchema> Forced { get; set; } = [];

    public void Schema(string table, string columns) =>
        Files.Write($"s1/schema/{table}.sql", 0, System.Text.Encoding.UTF8.GetBytes($"CREATE TABLE {table} {columns}"));

    /// <summary>Adds lines to the log; <c>'</c> stands for <c>"</c>.</summary>
    public void Log(params string[] lines) =>
        Files.Append("s1/log/000001.jsonl", string.Concat(lines.Select(line => $"{line.Replace('\'', '"')}\n")));

    public static string Insert(string table, int id, string a) =>
        string.Create(
            CultureInfo.InvariantCulture, $"{{'op':'insert','table':'{table}','row':{{'id':{id},'a':'{a}'}}}}");

    public static string Ddl(string sql) => $"{{'op':'ddl','schema':'shard_1','sql':'{sql}'}}";

    public void AcceptEarlierRows()
    {
        var all = new Dictionary<string, ImmutableArray<string>>(StringComparer.Ordinal) { ["*.*"] = ["earlier-rows"] };
        Config = Config with { OwnSettings = Config.Settings with { Accept = all } };
    }

    public SubtaskRunner Runner(long epoch = 1)
    {
        var setting =
            new RunnerSetting(Config, epoch, Folder, Time) { Replaced = Replaced, Forced = Forced, LogCopy = LogCopy };
        return new SubtaskRunner(
            setting,
            _ => new EventLogSource(setting, Reading ?? Files),
            () => new DownstreamTarget(Downstream, setting.Config.Task, setting.Config.Source));
    }

    /// <summary>Goes on until nothing is left to do, a DDL waits, or it fails.</summary>
    public static async Task<StepOutcome> WorkAsync(ISubtaskRunner runner)
    {
        StepOutcome outcome = runner.Status.Unit is ""
            ? await runner.OpenAsync(default) : await runner.StepAsync(default);
        while (outcome is StepOutcome.Advanced)
        {
            outcome = await runner.StepAsync(default);
        }

        return outcome;
    }

    /// <summary>The same, and answers each DDL; with yes unless something else is given.</summary>
    public async Task<StepOutcome> WorkAndAnswerAsync(ISubtaskRunner runner, Func<DdlWait, DdlAnswer>? answer = null)
    {
        StepOutcome outcome = await WorkAsync(runner);
        while (outcome is StepOutcome.Advanced or StepOutcome.Waiting)
        {
            outcome = runner.Status.Ddl is { } wait
                ? await runner.AnswerAsync((answer ?? Yes)(wait), default)
                : await runner.StepAsync(default);
        }

        return outcome;
    }

    public DdlAnswer Yes(DdlWait wait) => wait.Operation > 0
        ? new DdlAnswer.Proceed(wait.Position)
        : new DdlAnswer.Execute(wait.Position, wait.Ddls, ++_operation);

    /// <summary>Rows of a downstream table without the quotes of texts, such as <c>1,x</c>.</summary>
    public async Task<string[]> RowsAsync(string table = "db.t")
    {
        DownstreamState state = await Memory.ReadAsync(default);
        return
        [
            .. state.Tables[TableName.Parse(table)].Rows.Values
                .Select(row => string.Join(',', row.Values).Replace("\"", "", StringComparison.Ordinal)),
        ];
    }

    /// <summary>DDLs that are not about new tables, with what came of them.</summary>
    public async Task<string[]> HistoryAsync() =>
    [
        .. (await Memory.ReadAsync(default)).History
            .Where(ddl => !ddl.Sql.StartsWith("CREATE", StringComparison.Ordinal))
            .Select(ddl => $"{ddl.Outcome} {ddl.Sql}"),
    ];

    public async Task<string> PictureAsync() => Picture(await Memory.ReadAsync(default));

    /// <summary>Everything that people can see downstream, for comparing it as a whole.</summary>
    public static string Picture(DownstreamState state)
    {
        IEnumerable<string> lines =
        [
            .. state.Tables.Select(table => $"{table.Key} {table.Value.Schema} {table.Value.Collisions}"),
            .. from table in state.Tables
               from row in table.Value.Rows
               let values = string.Join(',', row.Value.Values)
               select $"{table.Key} {row.Key} {values} {row.Value.Origin} {row.Value.Position}",
            .. state.History.Select(ddl => ddl.ToString()),
        ];
        return string.Join('\n', lines);
    }
}
