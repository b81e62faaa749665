using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.DataMigration.MySql.Source;
using ActorOrchestrator.DataMigration.MySql.Target;
using ActorOrchestrator.DataMigration.Workers;
using ActorOrchestrator.DataMigration.Workers.Downstream;
using ActorOrchestrator.DataMigration.Workers.EventLog;
using ActorOrchestrator.DataMigration.Workers.Running;
using MySqlConnector;

namespace ActorOrchestrator.DataMigration.MySql.Tests.SchemaChanges.Support;

/// <summary>A subtask from <c>up</c> to <c>down</c> of one server, by the real source and target. With sharding the
/// tables <c>t1</c> and <c>t2</c> are merged, and every lock says yes.</summary>
internal sealed class ChangeScene(LocalServer server, ShardMode mode) : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("ao-ddl-");
    private long _epoch;

    public bool OnlineDdl { get; set; } = true;

    public static async Task<ChangeScene> StartAsync(LocalServer server, ShardMode mode)
    {
        await server.ExecuteAsync(SchemaServer.Reset + """
            CREATE DATABASE up CHARSET latin1; CREATE TABLE up.beat (n INT PRIMARY KEY);
            CREATE TABLE up.t1 (id INT PRIMARY KEY AUTO_INCREMENT, a VARCHAR(9)); CREATE TABLE up.t2 LIKE up.t1;
            INSERT INTO up.t1 VALUES (1, 'ä'); INSERT INTO up.t2 VALUES (2, 'ö')
            """);
        var scene = new ChangeScene(server, mode);
        Assert.Null(await scene.RunAsync());
        return scene;
    }

    /// <summary>Executes statements upstream, and lets a new runner work until it is past them.</summary>
    /// <returns>What has stopped it; null for nothing.</returns>
    public async Task<StepOutcome.Failed?> RunAsync(params IEnumerable<string> statements)
    {
        await using (MySqlConnection session = await server.OpenAsync())
        {
            foreach (string sql in statements.Prepend("USE up").Append($"INSERT INTO up.beat VALUES ({++_epoch})"))
            {
                await using var command = new MySqlCommand(sql, session) { CommandTimeout = 300 };
                await command.ExecuteNonQueryAsync();
            }
        }

        using var patience = new CancellationTokenSource(2 * RealTime.Patience);
        await using ISubtaskRunner runner = Runner();
        StepOutcome outcome = await runner.OpenAsync(patience.Token);
        while (outcome is not StepOutcome.Failed && (outcome is not StepOutcome.Idle
            || await server.ScalarAsync($"SELECT COUNT(*) FROM down.beat WHERE n = {_epoch}") is "0"))
        {
            patience.Token.ThrowIfCancellationRequested();
            DdlAnswer? answer = runner.Status.Ddl is { } wait ? Yes(wait) : Source.LoneLeader.Admit(runner.Status);
            outcome = answer is not null
                ? await runner.AnswerAsync(answer, patience.Token)
                : await runner.StepAsync(patience.Token);
        }

        return outcome as StepOutcome.Failed;
    }

    public async Task<string[]> RowsAsync(string sql) =>
        [.. (await server.QueryAsync(sql)).Select(row => string.Join(',', row)).Order(StringComparer.Ordinal)];

    public void Dispose() => _folder.Delete(recursive: true);

    private static DdlAnswer Yes(DdlWait wait) => wait.Operation > 0
        ? new DdlAnswer.Proceed(wait.Position)
        : new DdlAnswer.Execute(wait.Position, wait.Ddls, 1);

    private ISubtaskRunner Runner()
    {
        var login = new DatabaseServer(server.Host, server.Port, server.User) { Password = new(server.Password) };
        var all = new RouteRule("up", "", "down", "");
        var config = new SubtaskConfig("task", "s1", TaskMode.All, mode)
        {
            Flavor = "mysql",
            Matching = Matching.AnyCase,
            From = new Upstream { Server = login },
            To = new TargetDatabase("mysql") { Server = login },
            Filter = new BlockAllowList { DoDbs = ["up"] },
            Routes = mode is ShardMode.None ? [all] : [all, new("up", "t?", "down", "t")],
            Settings = new SubtaskSettings { OnlineDdl = OnlineDdl },
        };
        ConnectorSet connectors = ConnectorSet.Default
            .WithSource("mysql", (context, tracker) => new MySqlSource(context, tracker))
            .WithTarget("mysql", context => new MySqlTarget(context));
        return new RunnerFactory(new Downstreams(TimeProvider.System), new FolderFiles(), connectors)
            .Create(new RunnerSetting(config, _epoch, _folder.FullName, TimeProvider.System));
    }
}
