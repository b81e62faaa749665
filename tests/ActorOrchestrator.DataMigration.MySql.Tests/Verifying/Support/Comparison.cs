using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.MySql.Tests.Source;
using ActorOrchestrator.DataMigration.MySql.Verifying;
using ActorOrchestrator.DataMigration.Workers;

namespace ActorOrchestrator.DataMigration.MySql.Tests.Verifying;

/// <summary>Compares a subtask's target with its source, while the subtask runs by itself.</summary>
internal sealed class Comparison : IAsyncDisposable
{
    private readonly Subtask _subtask;
    private Task _running;
    private volatile Standing _standing = new(null, null);
    private volatile bool _isOver;

    private Comparison(Subtask subtask, TaskServers servers, bool runs)
    {
        (_subtask, Servers) = (subtask, servers);
        Progress = new TaskProgress(servers, TimeProvider.System, (_, _) => Task.FromResult(_standing));
        _standing = new Standing(null, runs ? null : "is paused");
        _running = runs ? Task.Run(RunAsync) : Task.CompletedTask;
    }

    public TaskServers Servers { get; }

    public TaskProgress Progress { get; }

    public static async Task<Comparison> OfAsync(Subtask subtask, bool runs = true)
    {
        await (runs ? subtask.CatchUpAsync() : Task.CompletedTask);
        return new Comparison(subtask, await TaskServers.OpenAsync([subtask.Config], default), runs);
    }

    /// <summary>Such as <c>t Differs -1 +2 ~3</c>, for missing, extra and different keys.</summary>
    public static string Brief(TableResult one) =>
        $"{one.Table.Table} {one.Verdict} -{one.Missing} +{one.Extra} ~{one.Different}";

    /// <summary>Runs a subtask that has not run so far.</summary>
    public void Resume()
    {
        _standing = new Standing(null, null);
        _running = Task.Run(RunAsync);
    }

    public Verifier VerifierOf(VerifyOptions? options = null) =>
        new(Servers, Progress, options ?? new VerifyOptions(), TimeProvider.System);

    public async Task<List<TableResult>> AllAsync(VerifyOptions? options = null)
    {
        List<TableResult> results = [];
        foreach (TableName name in Servers.Tables.Select(table => table.Key))
        {
            results.Add(await VerifierOf(options).CompareAsync(name, begun: null, default));
        }

        return results;
    }

    public async Task AssertEqualAsync() => Assert.All(await AllAsync(), table => Assert.True(
        table.Verdict is Verdict.Equal,
        string.Join(' ', [Brief(table), .. table.Mismatches, .. table.Gaps, .. table.Samples])));

    /// <summary>Changes the target behind the back of the subtask.</summary>
    public Task DamageAsync(string sql) =>
        _subtask.Target.ExecuteAsync($"USE {_subtask.Name}; SET foreign_key_checks = 0, sql_mode = ''; {sql}");

    public async ValueTask DisposeAsync()
    {
        _isOver = true;
        await Servers.DisposeAsync();
        await _running;
    }

    private async Task RunAsync()
    {
        try
        {
            await _subtask.RunUntilAsync(_ =>
            {
                RunnerStatus status = _subtask.Status;
                _standing = new(status.Figures.IsCaughtUp is true ? LogPosition.Parse(status.Position) : null, null);

                // Under steady writes a subtask commits once a second, and each round of a comparison waits for that.
                _subtask.Time.Leap(TimeSpan.FromSeconds(1));
                return _isOver;
            });
        }
        finally
        {
            _standing = new Standing(null, "has ended");
        }
    }
}
