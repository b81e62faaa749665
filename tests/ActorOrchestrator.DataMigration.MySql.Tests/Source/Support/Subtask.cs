using System.Globalization;
using System.Security.Cryptography;
using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.DataMigration.MySql.Source;
using ActorOrchestrator.DataMigration.MySql.Target;
using ActorOrchestrator.DataMigration.Workers;
using ActorOrchestrator.DataMigration.Workers.Downstream;
using ActorOrchestrator.DataMigration.Workers.EventLog;
using ActorOrchestrator.DataMigration.Workers.Running;
using ActorOrchestrator.EtcdServer.Storage;
using MySqlConnector;

namespace ActorOrchestrator.DataMigration.MySql.Tests.Source;

/// <summary>The real runner with the real source and target, stepped by a test, on a database of its own.</summary>
internal sealed class Subtask : IAsyncDisposable
{
    private readonly CancellationTokenSource _deadline = new((TestRun.IsLong ? 30 : 2) * RealTime.Patience);
    private ISubtaskRunner? _runner;
    private string _cleanUp = "";

    private Subtask(LocalServer upstream, LocalServer target)
    {
        (Upstream, Target) = (upstream, target);
        Config = new SubtaskConfig(Name, "east")
        {
            Flavor = "mysql",
            Matching = Matching.AnyCase,
            From = new Upstream { Server = AddressOf(upstream) },
            To = new TargetDatabase("mysql") { Server = AddressOf(target) },
            Filter = new BlockAllowList { DoDbs = [Name] },
        };
    }

    /// <summary>Of the task, its database and its account.</summary>
    public string Name { get; } = $"db{RandomNumberGenerator.GetHexString(8, lowercase: true)}";

    public string Folder { get; } = Directory.CreateTempSubdirectory("ao-source-").FullName;

    public LocalServer Upstream { get; private set; }

    public LocalServer Target { get; }

    public SubtaskConfig Config { get; set; }

    public ImmutableSortedDictionary<string, string> Replaced { get; set; } =
        ImmutableSortedDictionary<string, string>.Empty;

    public ImmutableArray<ForcedSchema> Forced { get; set; } = [];

    public CopyOrder? CopyOrder { get; set; }

    public Action BeforeDiskWrite { get; set; } = () => { };

    public Action<string> BeforeFlush { get; set; } = _ => { };

    public Action AfterStep { get; set; } = () => { };

    public LeapingClock Time { get; } = new();

    public RunnerStatus Status => Runner.Status;

    private ISubtaskRunner Runner => _runner ??= new RunnerFactory(
        new Downstreams(TimeProvider.System),
        new FolderFiles(),
        ConnectorSet.Default.WithTarget("mysql", context => new MySqlTarget(context)).WithSource(
            "mysql",
            (context, tracker) => new MySqlSource(
                context, tracker, file => new WatchedDisk(file, BeforeDiskWrite), flush: new(BeforeFlush))))
        .Create(new RunnerSetting(Config, 1, Folder, Time)
        {
            Replaced = Replaced,
            Forced = Forced,
            CopyOrder = CopyOrder,
        });

    public static Task<Subtask> OnAsync(SourceServers servers, string sql) =>
        OnAsync(servers.Upstream, servers.Target, sql);

    public static async Task<Subtask> OnAsync(LocalServer upstream, LocalServer target, string sql)
    {
        var subtask = new Subtask(upstream, target);
        await upstream.ExecuteAsync("CREATE DATABASE IF NOT EXISTS noise; CREATE TABLE IF NOT EXISTS noise.t (n INT);"
            + $"CREATE DATABASE {subtask.Name}; USE {subtask.Name}; {sql}");
        return subtask;
    }

    /// <summary>A derived table with the numbers n from 0 to below a power of ten.</summary>
    public static string Numbers(int digits)
    {
        string ten = $"(SELECT 0 d UNION SELECT {string.Join(" UNION SELECT ", Enumerable.Range(1, 9))})";
        int[] places = [.. Enumerable.Range(0, digits)];
        return $"(SELECT DISTINCT {string.Join('+', places.Select(at => $"p{at}.d * 1{new string('0', at)}"))} n "
            + $"FROM {string.Join(',', places.Select(at => $"{ten} p{at}"))}) numbers";
    }

    public Task WriteAsync(string sql) => Upstream.ExecuteAsync($"USE {Name}; {sql}");

    /// <summary>Changes a global variable upstream until the test ends.</summary>
    public async Task SetGlobalAsync(string name, string value)
    {
        string old = (await Upstream.QueryAsync($"SHOW GLOBAL VARIABLES LIKE '{name}'"))[0][1]!;
        _cleanUp = $"SET GLOBAL {name} = {(old is [>= '0' and <= '9', ..] ? old : $"'{old}'")}; {_cleanUp}";
        await WriteAsync($"SET GLOBAL {name} = {value}");
    }

    public async Task UseAccountAsync(string privileges)
    {
        await WriteAsync(
            $"CREATE USER {Name} IDENTIFIED BY '{Upstream.Password}'; GRANT {privileges} ON *.* TO {Name}");
        Config = Config with { From = new Upstream { Server = AddressOf(Upstream) with { User = Name } } };
    }

    public void FailOver(LocalServer server) =>
        (Upstream, Config) = (server, Config with { From = new Upstream { Server = AddressOf(server) } });

    public async Task<BinlogMeta> LogEndAsync()
    {
        bool isMariaDb = Upstream.Kind is ServerKind.MariaDb;
        bool isOld = isMariaDb || await Upstream.ScalarAsync("SELECT VERSION()") is ['5', ..] or ['8', '.', '0', ..];
        string?[] end = (await Upstream.QueryAsync(isOld ? "SHOW MASTER STATUS" : "SHOW BINARY LOG STATUS"))[0];
        string? gtids = isMariaDb ? await Upstream.ScalarAsync("SELECT @@gtid_binlog_pos") : end[4];
        return new BinlogMeta(end[0]!, long.Parse(end[1]!, CultureInfo.InvariantCulture), gtids!);
    }

    public async Task RunUntilAsync(Func<StepOutcome, bool> isThere)
    {
        while (await StepAsync() is var outcome && !isThere(outcome))
        {
            Assert.False(outcome is StepOutcome.Failed or StepOutcome.Finished or StepOutcome.Waiting, $"{outcome}");
            AfterStep();
        }
    }

    /// <summary>Runs until all that is upstream now is in the target.</summary>
    public async Task CatchUpAsync()
    {
        StepOutcome last = await RunToEndAsync();
        Assert.False(last is StepOutcome.Failed, $"{last}");
    }

    public async Task<StepOutcome.Failed> FailsAsync(string code, string words, bool isPassing = false)
    {
        StepOutcome.Failed failed = Assert.IsType<StepOutcome.Failed>(await RunToEndAsync());
        Assert.True((code, isPassing) == (failed.Code, failed.IsPassing), $"{failed}");
        Assert.True(failed.Message.Contains(words, StringComparison.Ordinal), failed.Message);
        Assert.DoesNotContain(Upstream.Password, failed.Message, StringComparison.Ordinal);
        await KillAsync();
        return failed;
    }

    /// <summary>Expects the stop for a gap, and gives the next runner a file that accepts it.</summary>
    public async Task AcceptAsync(string kind, string words)
    {
        Assert.Contains($"[{kind}]", (await FailsAsync(TaskGaps.Code, words)).Message, StringComparison.Ordinal);
        Accept(kind);
    }

    /// <summary>The same for a gap that the task finds some time after it has caught up.</summary>
    public async Task AcceptLaterAsync(string kind, string words)
    {
        StepOutcome? last = null;
        await RunUntilAsync(outcome => (last = outcome) is StepOutcome.Failed);
        Assert.Matches($"{words}.*\\[{kind}]", Assert.IsType<StepOutcome.Failed>(last).Message);
        await KillAsync();
        Accept(kind);
    }

    /// <summary>It counts from the next runner on.</summary>
    public void Accept(string kind)
    {
        var accept = new Dictionary<string, ImmutableArray<string>>(StringComparer.Ordinal) { [$"{Name}.*"] = [kind] };
        Config = Config with { OwnSettings = Config.Settings with { Accept = accept } };
    }

    public async Task AnswerAsync(DdlAnswer answer) =>
        Assert.IsNotType<StepOutcome.Failed>(await Runner.AnswerAsync(answer, _deadline.Token));

    /// <summary>Commits what is read, and drops the runner.</summary>
    public async Task PauseAsync()
    {
        Assert.IsNotType<StepOutcome.Failed>(await Runner.FlushAsync(_deadline.Token));
        await KillAsync();
    }

    /// <summary>Loads some more rows, and then goes on as another worker would: without the files of the copy.
    /// </summary>
    public async Task LoseFilesAfterAsync(long rows)
    {
        await RunUntilAsync(_ => Status is { Unit: "load", Position: ['c', ..] } && Status.Figures.CopyRows >= rows);
        await PauseAsync();
        Array.ForEach(Directory.GetDirectories(Folder), dump => Directory.Delete(dump, recursive: true));
    }

    /// <summary>Drops the runner with all that it has not committed.</summary>
    public async Task KillAsync()
    {
        await Runner.DisposeAsync();
        _runner = null;
    }

    /// <summary>Catches up, and compares what a query shows on both sides.</summary>
    public async Task AssertEqualAsync(string select = "SELECT * FROM t ORDER BY 1")
    {
        await CatchUpAsync();
        string expected = await ShowAsync(Upstream, select);
        Assert.NotEmpty(expected);
        Assert.Equal(expected, await ShowAsync(Target, select));
    }

    public async Task<string> ShowAsync(LocalServer server, string select)
    {
        await using MySqlConnection connection = await server.OpenAsync();
        await connection.RunAsync($"USE {Name}; SET time_zone = '+00:00', sql_select_limit = 1000000", default);
        return string.Join(' ', (await connection.RunAsync(select, default)).Select(row => string.Join(',', row)));
    }

    public async ValueTask DisposeAsync()
    {
        await KillAsync();
        await Upstream.ExecuteAsync($"{_cleanUp} DROP DATABASE IF EXISTS {Name}");
        await Target.ExecuteAsync($"DROP DATABASE IF EXISTS {Name}");
        Directory.Delete(Folder, recursive: true);
        _deadline.Dispose();
    }

    private static DatabaseServer AddressOf(LocalServer server) =>
        new(server.Host, server.Port, server.User) { Password = new Secret(server.Password) };

    private async Task<StepOutcome> StepAsync()
    {
        StepOutcome outcome = await Runner.StepAsync(_deadline.Token);
        return outcome is not StepOutcome.Failed && LoneLeader.Admit(Status) is { } answer
            ? await Runner.AnswerAsync(answer, _deadline.Token)
            : outcome;
    }

    private async Task<StepOutcome> RunToEndAsync()
    {
        StepOutcome last = new StepOutcome.Advanced(0);
        await RunUntilAsync(outcome => (last = outcome) is StepOutcome.Failed || Status.Unit is "sync");
        if (last is not StepOutcome.Failed)
        {
            await WriteAsync("INSERT INTO noise.t VALUES (1)");
            BinlogMeta end = await LogEndAsync();
            string? gtids = end.BinlogGtid is "" ? null : end.BinlogGtid;
            await RunUntilAsync(outcome => (last = outcome) is StepOutcome.Failed or StepOutcome.Finished
                || (Status.Figures.IsCaughtUp is true && LogPosition.Parse(Status.Position) is var at
                    && ((at.File, at.Offset) == (end.BinlogName, end.BinlogPos)
                        || at.Gtid.Equals(gtids, StringComparison.Ordinal))));
        }

        return last;
    }
}
