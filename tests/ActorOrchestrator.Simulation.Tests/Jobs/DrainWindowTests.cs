using ActorOrchestrator.Jobs;
using ActorOrchestrator.Jobs.Ownership;
using ActorOrchestrator.Testing.Model;
using Google.Protobuf;
using static ActorOrchestrator.OrchestratorProtocol;

namespace ActorOrchestrator.Simulation.Tests.Jobs;

/// <summary>
/// Goal: a drain pauses only a window of jobs at a time, and each job gets its time to stop.
/// Method: the leader has all jobs and drains, in virtual time. The jobs count their stops, saves and starts.
/// </summary>
public sealed class DrainWindowTests
{
    private const int Jobs = 3 * JobDrain.Window;

    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    private readonly List<IJob<int, string>> _started = [];
    private Func<IJob<int, string>, Task> _onStop = job => job.SaveAsync("last");
    private TimeSpan _stopTimeout = Second * 10;
    private TimeSpan _drainTimeout = Second * 30;
    private TimeSpan _latency = TimeSpan.FromMilliseconds(25);
    private int _running;
    private int _fewestRunning = int.MaxValue;
    private int _asked;
    private int _ended;
    private int _mostStopping;

    [Fact]
    public async Task Only_a_window_of_jobs_is_paused_and_their_next_owner_keeps_up()
    {
        await using TestCluster cluster = await StartAsync(Jobs, hasSuccessor: true);

        Assert.IsType<Drained>(await cluster.Members[0].AskAsync(new Drain()));
        await cluster.AdvanceAsync(Second / 2);

        // The draining member may hear of a claim before its owner does.
        Assert.InRange(Jobs - _fewestRunning, 1, JobDrain.Window + (2 * JobDrain.JobsPerStep));
        Assert.Equal((Jobs, Jobs), (_ended, _running));
    }

    [Fact]
    public async Task The_only_member_stops_a_window_of_jobs_at_a_time()
    {
        await using TestCluster cluster = await StartAsync(Jobs);

        Assert.IsType<Drained>(await cluster.Members[0].AskAsync(new Drain()));

        Assert.Equal((Jobs, JobDrain.Window), (_ended, _mostStopping));
    }

    [Fact]
    public async Task The_only_member_stops_the_next_window_without_waiting_for_a_timer()
    {
        _latency = TimeSpan.Zero;
        await using TestCluster cluster = await StartAsync(JobDrain.Window + 1);

        _ = cluster.Members[0].Send(new Drain());
        await cluster.AdvanceAsync(JobDrain.StepInterval / 2);

        Assert.Equal(JobDrain.Window + 1, _ended);
    }

    [Fact]
    public async Task Slow_jobs_leave_the_window_and_the_last_ones_stop_together_before_the_drain_times_out()
    {
        const int Many = 7 * JobDrain.Window;
        _onStop = job => Task.Delay(Second * 9, job.Time, job.Lost);
        await using TestCluster cluster = await StartAsync(Many);

        Task<IDrainReply> drained = cluster.Members[0].Send(new Drain { Timeout = Second * 12 });
        await cluster.AdvanceAsync(Second * 0.75);
        Assert.Equal(2 * JobDrain.Window, _asked);

        await cluster.AdvanceAsync(Second * 1.5);
        Assert.Equal((Many, 1), (_asked, Warnings(cluster)));
        await cluster.RunUntilAsync(() => drained.IsCompleted);
        Assert.IsType<Drained>(await drained);
    }

    [Fact]
    public async Task Waiting_behind_the_saves_of_other_jobs_does_not_use_up_the_StopTimeout()
    {
        string large = new('x', 200_000);
        _onStop = job => job.SaveAsync(large);
        _stopTimeout = Second / 5;
        await using TestCluster cluster = await StartAsync(60);

        IDrainReply outcome = await cluster.Members[0].AskAsync(new Drain());

        Assert.Equal(60, _ended);
        Assert.IsType<Drained>(outcome);
    }

    [Fact]
    public async Task A_last_save_does_not_wait_for_the_saves_of_all_jobs_that_keep_running()
    {
        string large = new('x', 50_000);
        await using TestCluster cluster = await StartAsync(2 * JobDrain.Window);
        List<Task> saves = [];
        cluster.Time.Inside(() => saves.AddRange(_started.Skip(JobDrain.Window).Select(job => job.SaveAsync(large))));

        _ = cluster.Members[0].Send(new Drain());
        await cluster.RunUntilAsync(() => _ended > 0);

        Assert.InRange(saves.Count(save => save.IsCompleted), 1, saves.Count / 2);
    }

    [Fact]
    public async Task A_process_warns_once_when_it_has_more_jobs_than_it_can_hand_over()
    {
        _drainTimeout = _stopTimeout + (Second * 2);
        await using TestCluster cluster = await StartAsync(1_000);
        List<int> warnings = [Warnings(cluster)];

        foreach (string id in (string[])["one", "another"])
        {
            await cluster.Members[0].Jobs<int>().PutAsync(id, 0);
            await cluster.AdvanceAsync(Second);
            warnings.Add(Warnings(cluster));
        }

        Assert.Equal([0, 1, 1], warnings);
    }

    private static int Warnings(TestCluster cluster) =>
        cluster.Log.Count(line => line.Message.Contains(DrainCapacity.Code, StringComparison.Ordinal));

    private async Task<TestCluster> StartAsync(int count, bool hasSuccessor = false)
    {
        TestCluster cluster = await TestCluster.StartAsync(
            1, configure: Configure, etcd: new ModelEtcdOptions { Latency = _latency });
        await cluster.LeaderAsync();
        var keys = new JobKeys("/simulated/__ao__/");
        var spec = new JobSpec { Value = ByteString.CopyFromUtf8("0") };
        for (int i = 0; i < count; i++)
        {
            cluster.Put(keys.Specs, $"work/{i:0000}", spec);
        }

        await cluster.RunUntilAsync(() => _running == count);
        if (hasSuccessor)
        {
            await cluster.AddMemberAsync();
        }

        await cluster.AdvanceAsync(Second * 3);
        return cluster;
    }

    private void Configure(OrchestratorOptions options)
    {
        options.DrainTimeout = _drainTimeout;
        options.AddJobs<int, string>("work", RunAsync, jobs =>
        {
            jobs.Balance = false;
            jobs.StopTimeout = _stopTimeout;
        });
    }

    private async Task RunAsync(IJob<int, string> job)
    {
        _running++;
        _started.Add(job);
        await Task.Delay(Timeout.InfiniteTimeSpan, job.Time, job.Stopping).ConfigureAwait(
            ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);
        _fewestRunning = Math.Min(_fewestRunning, --_running);
        _mostStopping = Math.Max(_mostStopping, ++_asked - _ended);
        await _onStop(job);
        _ended++;
    }
}
