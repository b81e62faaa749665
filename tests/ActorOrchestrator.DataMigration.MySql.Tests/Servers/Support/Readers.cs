using ActorOrchestrator.ChangeCapture;
using ActorOrchestrator.ChangeCapture.Tests.Support;
using ActorOrchestrator.DataMigration.MySql.Tests.Source;
using ActorOrchestrator.DataMigration.Workers;

namespace ActorOrchestrator.DataMigration.MySql.Tests.Servers;

/// <summary>A task and a feed that read the same table <c>t (id, v)</c>, so that each test is about both.</summary>
internal sealed class Readers : IAsyncDisposable
{
    public const string Table = "CREATE TABLE t (id INT PRIMARY KEY, v INT NOT NULL DEFAULT 0); INSERT t VALUES (0, 0)";

    private Rig? _feed;

    private Readers(Subtask task) => Subtask = task;

    public Subtask Subtask { get; }

    public Rig Feed => _feed ?? throw new InvalidOperationException("The feed is not applied yet.");

    /// <summary>Creates the table; neither reads it yet.</summary>
    public static async Task<Readers> OnAsync(LocalServer primary, LocalServer target, string sql = Table) =>
        new(await Subtask.OnAsync(primary, target, sql));

    /// <summary>Creates the table on the first host, and waits until both follow its log.</summary>
    public static async Task<Readers> LiveAsync(LocalServer target, params LocalServer[] hosts)
    {
        Readers readers = await OnAsync(hosts[0], target);
        await readers.ApplyAsync(Rig.Source(hosts));
        await readers.Feed.LiveAsync();
        await readers.AssertEqualAsync();
        return readers;
    }

    /// <summary>Lets the feed continue past one kind of gap.</summary>
    public async Task AcceptAsync(string kind, params LocalServer[] hosts)
    {
        await Feed.ApplyAsync($"{Rig.Source(hosts)}tables: [{Subtask.Name}.*]\naccept: {{ '*.*': [{kind}] }}");
        await Feed.Feeds.ResumeAsync(Rig.Feed);
    }

    /// <summary>The consumer keeps the rows of all tables together, so it needs no truncate at a rename.</summary>
    public async Task ApplyAsync(string source) =>
        _feed = await Rig.StartAsync($"{source}tables: [{Subtask.Name}.*]\naccept: {{ '*.*': [truncates] }}");

    /// <summary>A transaction for each row.</summary>
    public Task InsertAsync(int first, int count = 1) => Subtask.WriteAsync(
        string.Concat(Enumerable.Range(first, count).Select(id => $"INSERT t VALUES ({id}, 1); ")) + "DO 0");

    public async Task FailOverAsync(LocalServer server)
    {
        await Subtask.KillAsync();
        Subtask.FailOver(server);
    }

    public async Task PauseAsync()
    {
        await Subtask.PauseAsync();
        await Feed.PauseAsync();
    }

    public async Task AssertEqualAsync() => Assert.Equal((null, null), await SettleAsync());

    public async Task AssertStoppedAsync(string taskCode, string feedCode, string words)
    {
        (string? task, string? feed) = await SettleAsync();
        Assert.Matches($"^{taskCode} .*{words}.*--remove-meta", task ?? "The task goes on.");
        Assert.Matches($"^{feedCode} .*{words}.*--snapshot", feed ?? "The feed goes on.");
    }

    /// <summary>Waits until each has exactly the rows of the task's upstream, or has stopped for good.</summary>
    /// <returns>Why the task and the feed have stopped; null for one that has the rows.</returns>
    public async Task<(string? Task, string? Feed)> SettleAsync()
    {
        const string Select = "SELECT * FROM t ORDER BY 1";
        string expected = await Subtask.ShowAsync(Subtask.Upstream, Select);
        string? task = null;
        await RealTime.UntilAsync(
            async () =>
            {
                StepOutcome outcome = await StepAsync();
                if (outcome is StepOutcome.Failed { IsPassing: false } failed)
                {
                    task = $"{failed.Code} {failed.Message}";
                    return true;
                }

                return outcome is StepOutcome.Idle
                    && expected.Equals(await Subtask.ShowAsync(Subtask.Target, Select), StringComparison.Ordinal);
            },
            () => $"The task has other rows than {expected}: {Subtask.Status}");
        string[] rows = [.. expected.Split(' ').Order(StringComparer.Ordinal)];
        FeedView feed = await Feed.UntilAsync(view => view.State is FeedState.Failed
            || (view is { State: FeedState.Normal or FeedState.Warning, Snapshot: null }
                && Feed.Consumer.Rows.SequenceEqual(rows, StringComparer.Ordinal)));
        return (task, feed.State is FeedState.Failed ? $"{feed.Code} {feed.Reason}" : null);
    }

    /// <returns>The code of the task's error, or <c>warning</c>.</returns>
    public async Task<string> TaskSaysAsync(string words)
    {
        (string Kind, string Text) said = ("", "");
        await RealTime.UntilAsync(
            async () =>
            {
                said = await StepAsync() is StepOutcome.Failed failed
                    ? (failed.Code, failed.Message)
                    : ("warning", string.Join(' ', [Subtask.Status.Hindrance, .. Subtask.Status.Warnings]));
                return said.Text.Contains(words, StringComparison.Ordinal);
            },
            () => $"{said}");
        return said.Kind;
    }

    /// <returns>The feed's state and the code under which it says so.</returns>
    public async Task<string> FeedSaysAsync(string words)
    {
        string? Saying(FeedView view) => view.Notes.Prepend($"{view.Code} {view.Reason}")
            .FirstOrDefault(text => text.Contains(words, StringComparison.Ordinal));
        FeedView feed = await Feed.UntilAsync(view => view.State is not FeedState.Pending && Saying(view) is not null);
        return $"{feed.State} {Saying(feed)!.Split(' ')[0]}";
    }

    public async ValueTask DisposeAsync()
    {
        await (_feed?.DisposeAsync() ?? default);
        await Subtask.DisposeAsync();
    }

    /// <summary>Runs the task until it has nothing to do, or has failed.</summary>
    private async Task<StepOutcome> StepAsync()
    {
        StepOutcome last = new StepOutcome.Advanced(0);
        await Subtask.RunUntilAsync(outcome => (last = outcome) is StepOutcome.Failed
            || (outcome is StepOutcome.Idle && Subtask.Status.Unit is "sync"));
        if (last is StepOutcome.Failed)
        {
            await Subtask.KillAsync();
        }

        return last;
    }
}

/// <summary>A target for tasks whose sources each test makes itself.</summary>
public sealed class TargetServer : ServerFixture
{
    protected override IEnumerable<string> Flags => ["--skip-log-bin"];
}
