using System.Threading.Channels;
using ActorOrchestrator.TestRunner;

namespace ActorOrchestrator.TestSupport.Tests.Runner;

/// <summary>Goal: each job runs once, and only the background runs beside a job that needs the machine.</summary>
public sealed class LanesTests
{
    private static readonly Job[] Jobs =
    [
        .. JobsIn(Lane.Alone, "a1", "a2"),
        .. JobsIn(Lane.Shared, "s1", "s2", "s3"),
        .. JobsIn(Lane.Background, "b1", "b2", "b3"),
    ];

    private readonly Channel<string> _started = Channel.CreateUnbounded<string>();
    private readonly Dictionary<string, TaskCompletionSource> _ends =
        Jobs.ToDictionary(job => job.Project.Name, _ => new TaskCompletionSource());

    private readonly HashSet<string> _running = [];

    [Fact]
    public async Task Two_shared_jobs_run_at_a_time_and_then_each_job_that_runs_alone_beside_the_background()
    {
        Task<ImmutableArray<ProjectResult>> all = Lanes.RunAsync(Jobs, shared: 2, RunAsync, CancellationToken.None);

        Assert.Equal(("s1", "s1 s2", "b1 s1 s2"), (await NextAsync(), await NextAsync(), await NextAsync()));
        Assert.Equal("b1 s2 s3", await AfterAsync("s1"));
        Assert.Equal("a1 b1", await AfterAsync("s2", "s3"));
        Assert.Equal("a1 b2", await AfterAsync("b1"));
        Assert.Equal("a2 b2", await AfterAsync("a1"));
        Assert.Equal("b2 b3", await AfterAsync("a2"));
        _ends["b2"].SetResult();
        _ends["b3"].SetResult();
        Assert.Equal(_ends.Keys.Order(), (await all).Select(result => result.Project).Order());
    }

    [Fact]
    public async Task After_an_interruption_nothing_more_is_started()
    {
        using var stop = new CancellationTokenSource();
        Task<ImmutableArray<ProjectResult>> all = Lanes.RunAsync(Jobs, shared: 2, RunAsync, stop.Token);

        await stop.CancelAsync();
        Assert.All(_ends.Values, end => end.SetResult());

        Assert.Equal(["b1", "s1", "s2"], (await all).Select(result => result.Project).Order());
    }

    private static IEnumerable<Job> JobsIn(Lane lane, params string[] names) =>
        names.Select(name => new Job(new TestProject(name, []), lane, Filter: ""));

    /// <summary>The jobs that were running when the next one had started.</summary>
    private Task<string> NextAsync() => RealTime.Expect(_started.Reader.ReadAsync().AsTask(), "the next job");

    private Task<string> AfterAsync(params string[] ended)
    {
        Assert.All(ended, name => _ends[name].SetResult());
        return NextAsync();
    }

    private async Task<ProjectResult> RunAsync(Job job)
    {
        string name = job.Project.Name;
        lock (_running)
        {
            _running.Add(name);
            _started.Writer.TryWrite(string.Join(' ', _running.Order(StringComparer.Ordinal)));
        }

        await _ends[name].Task;
        lock (_running)
        {
            _running.Remove(name);
        }

        return new ProjectResult(name, 0, TimeSpan.Zero, []);
    }
}
