using System.Threading.Channels;
using ActorOrchestrator.TestRunner;

namespace ActorOrchestrator.TestSupport.Tests.Runner;

/// <summary>Goal: one project that waits runs beside one that computes, and each runs once.</summary>
public sealed class LanesTests
{
    private static readonly Job[] Jobs =
    [
        .. "c1 c2 c3 w1 w2".Split(' ')
            .Select(name => new Job(new TestProject(name, [], MostlyWaits: name[0] is 'w'), Filter: null)),
    ];

    private readonly Channel<string> _started = Channel.CreateUnbounded<string>();
    private readonly Dictionary<string, TaskCompletionSource> _ends =
        Jobs.ToDictionary(job => job.Project.Name, _ => new TaskCompletionSource());

    [Fact]
    public async Task A_lane_keeps_to_its_kind_until_that_has_run_out()
    {
        Task<ImmutableArray<ProjectResult>> all = Lanes.RunAsync(Jobs, RunAsync, CancellationToken.None);

        Assert.Equal(("w1", "c1"), (await NextAsync(), await NextAsync()));
        Assert.Equal(("w2", "c2", "c3"), (await AfterAsync("w1"), await AfterAsync("w2"), await AfterAsync("c1")));
        _ends["c2"].SetResult();
        _ends["c3"].SetResult();
        Assert.Equal(["c1", "c2", "c3", "w1", "w2"], (await all).Select(result => result.Project).Order());
    }

    [Fact]
    public async Task A_serial_run_starts_a_project_only_when_the_one_before_has_ended()
    {
        Task<ImmutableArray<ProjectResult>> all =
            Lanes.RunAsync(Jobs, RunAsync, CancellationToken.None, isSerial: true);

        Assert.Equal(("w1", "w2", "c1"), (await NextAsync(), await AfterAsync("w1"), await AfterAsync("w2")));
        Assert.All(_ends.Values, end => end.TrySetResult());
        Assert.Equal(["w1", "w2", "c1", "c2", "c3"], (await all).Select(result => result.Project));
    }

    [Fact]
    public async Task After_an_interruption_nothing_more_is_started()
    {
        using var stop = new CancellationTokenSource();
        Task<ImmutableArray<ProjectResult>> all = Lanes.RunAsync(Jobs, RunAsync, stop.Token);

        await stop.CancelAsync();
        Assert.All(_ends.Values, end => end.SetResult());

        Assert.Equal(["w1", "c1"], (await all).Select(result => result.Project));
    }

    private Task<string> NextAsync() => RealTime.Expect(_started.Reader.ReadAsync().AsTask(), "the next project");

    private Task<string> AfterAsync(string ended)
    {
        _ends[ended].SetResult();
        return NextAsync();
    }

    private async Task<ProjectResult> RunAsync(Job job)
    {
        await _started.Writer.WriteAsync(job.Project.Name);
        await _ends[job.Project.Name].Task;
        return new ProjectResult(job.Project.Name, 0, TimeSpan.Zero, []);
    }
}
