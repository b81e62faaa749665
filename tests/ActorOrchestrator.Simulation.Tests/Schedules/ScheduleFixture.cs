namespace ActorOrchestrator.Simulation.Tests.Schedules;

/// <summary>A cluster with a schedule called <c>s</c>, and the attempts that have begun.</summary>
public abstract class ScheduleFixture
{
    private TestCluster _cluster = null!;

    protected static DateTimeOffset Start { get; } = new(2000, 1, 1, 0, 0, 0, TimeSpan.Zero);

    private protected List<(DateTimeOffset DueAt, DateTimeOffset At, int Attempt, bool IsManual)> Runs { get; } = [];

    protected ScheduleClient Schedules => _cluster.Members.First(member => member.IsRunning).Schedules;

    protected async Task<TestCluster> StartAsync(int members, Action<OrchestratorOptions>? configure, int seed = 1)
    {
        _cluster = await TestCluster.StartAsync(members, seed, configure);
        await _cluster.AdvanceAsync(TimeSpan.FromSeconds(0.5));
        return _cluster;
    }

    protected Task NoteAsync(ScheduledRun run, CancellationToken cancel)
    {
        Runs.Add((run.DueAt, run.Time.GetUtcNow(), run.Attempt, run.IsManual));
        return Task.CompletedTask;
    }

    protected Func<ScheduledRun, CancellationToken, Task> Taking(int seconds) => async (run, cancel) =>
    {
        await NoteAsync(run, cancel);
        await Task.Delay(TimeSpan.FromSeconds(seconds), run.Time, cancel);
    };

    protected async Task<ScheduleStatus> StatusAsync() => (await Schedules.GetStatusAsync("s"))!;

    protected async Task<TestMember> OwnerAsync()
    {
        string? owner = (await StatusAsync()).Member;
        return _cluster.Members.Single(member => member.Name.Equals(owner, StringComparison.Ordinal));
    }

    protected IEnumerable<string> KeysOf(string schedule)
    {
        var all = KeyRange.Prefix("/");
        return _cluster.Etcd.Kernel.Store.Range(new RangeRequest { Key = all.Key, RangeEnd = all.End }).Kvs
            .Select(kv => kv.Key.ToStringUtf8())
            .Where(key => $"{key}/".Contains($"ao.schedules/{schedule}/", StringComparison.Ordinal));
    }
}
