using ActorOrchestrator.Testing.Model.Faults;

namespace ActorOrchestrator.Simulation.Tests.Jobs;

/// <summary>
/// Goal: jobs that end do their work once, and stored values outlive deploys.
/// Method: jobs that are methods, in virtual time.
/// </summary>
public sealed class JobLifecycleTests
{
    private const string Keys = "/simulated/__ao__/jobs/";

    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    private readonly List<string> _begun = [];

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Jobs_that_finish_do_not_make_others_move(bool readsStopping)
    {
        await using TestCluster cluster = await StartAsync(2, job => SleepAsync(job, readsStopping));
        for (int i = 0; i < 12; i++)
        {
            await JobsOf(cluster).PutAsync($"{i}", i % 2 == 0 ? 60 : 5);
            await cluster.AdvanceAsync(Second / 5);
        }

        await cluster.AdvanceAsync(Second * 200);

        Assert.Equal(12, _begun.Count);
        Assert.All(await JobsOf(cluster).ListAsync(), job => Assert.Equal(JobState.Finished, job.State));
    }

    [Theory]
    [InlineData(false, true, 4)]
    [InlineData(true, false, 4)]
    [InlineData(true, true, 6)]
    public async Task A_new_member_takes_only_jobs_that_can_be_stopped_and_may_be_balanced(
        bool readsStopping, bool balance, int starts)
    {
        await using TestCluster cluster =
            await StartAsync(1, job => SleepAsync(job, readsStopping), jobs => jobs.Balance = balance);
        for (int i = 0; i < 4; i++)
        {
            await JobsOf(cluster).PutAsync($"{i}", 60);
        }

        await cluster.AdvanceAsync(Second);
        await cluster.AddMemberAsync();
        await cluster.AdvanceAsync(Second * 200);

        Assert.Equal(starts, _begun.Count);
    }

    [Theory]
    [InlineData(8, 1)]
    [InlineData(60, 2)]
    public async Task A_job_that_finishes_during_a_graceful_shutdown_is_not_repeated(int seconds, int starts)
    {
        await using TestCluster cluster = await StartAsync(1, job => SleepAsync(job, readsStopping: false));
        await JobsOf(cluster).PutAsync("x", seconds);
        await cluster.AdvanceAsync(Second);

        await cluster.StopAsync(cluster.Members[0]);
        TestMember next = await cluster.AddMemberAsync();
        await cluster.AdvanceAsync(Second * 100);

        Assert.Equal((starts, JobState.Finished), (_begun.Count, (await next.Jobs<int>().WaitAsync("x")).State));
    }

    [Fact]
    public async Task A_job_fails_for_good_after_its_attempts_on_all_members_and_gets_new_ones_when_it_is_resumed()
    {
        await using TestCluster cluster =
            await StartAsync(2, _ => throw new IOException("no disk"), jobs => jobs.MaxAttempts = 5);
        IJobs<int> jobs = JobsOf(cluster);
        Assert.Equal((true, false), (await jobs.TryAddAsync("x", 1), await jobs.TryAddAsync("x", 2)));

        JobStatus end = await jobs.WaitAsync("x");
        await jobs.PutAsync("x", 1);
        await cluster.AdvanceAsync(Second * 600);

        Assert.Equal((JobState.Failed, "attempt 5 of 5 has failed: IOException: no disk"), (end.State, end.Reason));
        Assert.Equal(("1", 5), (end.Value, _begun.Count));
        await jobs.ResumeAsync("x");
        Assert.Equal(10, (await jobs.WaitAsync("x")).Restarts);
    }

    [Fact]
    public async Task A_finished_job_expires_with_all_its_keys_unless_it_runs_again()
    {
        await using TestCluster cluster = await StartAsync(
            2, job => SleepAsync(job, readsStopping: true), jobs => jobs.KeepFinished = TimeSpan.FromHours(1));
        IJobs<int> jobs = JobsOf(cluster);
        await jobs.PutAsync("old", 1);
        await jobs.PutAsync("again", 1);
        await cluster.AdvanceAsync(TimeSpan.FromMinutes(59));
        Assert.Equal(2, (await jobs.ListAsync()).Length);

        await jobs.PutAsync("again", 600);
        await cluster.AdvanceAsync(TimeSpan.FromMinutes(2));

        Assert.Equal("again", Assert.Single(await jobs.ListAsync()).Id);
        RangeResponse all = cluster.Time.Run(() => cluster.Members[0].Etcd.Kv.GetAsync(KeyRange.Prefix(Keys)).AsTask());
        Assert.DoesNotContain(all.Kvs, key => key.Key.ToStringUtf8().EndsWith("/old", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_restart_keeps_the_checkpoint_and_a_reset_wins_over_the_last_save()
    {
        List<long> starts = [];
        await using TestCluster cluster = await StartAsync(2, async job =>
        {
            starts.Add(job.Checkpoint);
            await Record.ExceptionAsync(() => Task.Delay(Timeout.InfiniteTimeSpan, job.Time, job.Stopping));
            await job.SaveAsync(job.Checkpoint + 1);
        });
        IJobs<int> jobs = JobsOf(cluster);

        foreach (Func<Task> change in (Func<Task>[])
            [
                () => jobs.PutAsync("x", 1), () => jobs.RestartAsync("x"), () => jobs.ResetAsync("x", 40L),
                () => jobs.RestartAsync("x"), () => jobs.ResetAsync("x"), () => jobs.PauseAsync("x"),
                () => jobs.ResetAsync("x", 7L), () => jobs.RestartAsync("x"),
            ])
        {
            await change();
            await cluster.AdvanceAsync(Second);
        }

        Assert.Equal([0, 1, 40, 41, 0], starts);
        Assert.True(await jobs.GetStatusAsync("x") is { State: JobState.Paused, Checkpoint: "7", SavedAt: null });
        await Assert.ThrowsAsync<ArgumentException>(() => jobs.ResetAsync("x", "not a number"));
    }

    [Fact]
    public async Task The_status_has_the_time_of_the_last_save_and_the_job_has_its_value()
    {
        (DateTimeOffset At, long Last, long First) saved = default;
        await using TestCluster cluster = await StartAsync(1, async job =>
        {
            await job.SaveAsync(1);
            await Task.Delay(Second * 2, job.Time, job.Stopping);
            DateTimeOffset now = job.Time.GetUtcNow();
            await job.SaveAsync(2);
            saved = (now, job.LastCheckpoint, job.Checkpoint);
            await Task.Delay(Timeout.InfiniteTimeSpan, job.Time, job.Stopping);
        });

        await JobsOf(cluster).PutAsync("x", 1);
        await cluster.AdvanceAsync(Second * 8);

        Assert.InRange((await JobsOf(cluster).ListAsync()).Single().SavedAt!.Value, saved.At, saved.At + (Second / 2));
        Assert.Equal((2, 0), (saved.Last, saved.First));
    }

    [Fact]
    public async Task A_value_that_means_the_same_does_not_repeat_a_finished_job_and_keeps_unknown_members()
    {
        const string Stored = """{"subject":"hello","ofAnotherVersion":7,"@carried":["ofAnotherVersion"]}""";
        await using TestCluster cluster = await TestCluster.StartAsync(1, configure: o => o.AddJobs<Mail>("mail", job =>
        {
            _begun.Add(job.Value.Subject);
            return Task.CompletedTask;
        }));
        cluster.Etcd.Foreign(new ForeignWrite($"{Keys}plan/spec/mail/x", "{\"finished\":true}\n" + Stored));
        IJobs<Mail> jobs = cluster.Members[0].Jobs<Mail>();

        await jobs.PutAsync("x", new Mail("hello"));
        await cluster.AdvanceAsync(Second * 5);
        Assert.Equal((0, Stored), (_begun.Count, (await jobs.WaitAsync("x")).Value));

        await jobs.PutAsync("x", new Mail("bye"));
        Assert.Contains("\"ofAnotherVersion\":7", (await jobs.WaitAsync("x")).Value, StringComparison.Ordinal);
        Assert.Equal(["bye"], _begun);
    }

    [Theory]
    [InlineData(
        """{"orders":1,"page":2,"refunds":47}""", """{"orders":3,"page":2,"refunds":47,"@carried":["refunds"]}""",
        null)]
    [InlineData("""{"orders":1}""", """{"orders":1}""", "lacks page. If the member is new")]
    [InlineData("""{"orders":1,"lastPage":50}""", """{"orders":1,"lastPage":50}""", "lacks page and has the unknown")]
    public async Task A_checkpoint_keeps_the_members_of_another_version_and_a_renamed_member_is_an_error(
        string before, string after, string? error)
    {
        await using TestCluster cluster = await TestCluster.StartAsync(1, configure: o => o.AddJobs<int, Cursor>(
            "work", async job =>
            {
                await job.SaveAsync(job.Checkpoint! with { Orders = 2 });
                await job.SaveAsync(job.Checkpoint with { Orders = 3 });
            }));
        cluster.Etcd.Foreign(new ForeignWrite($"{Keys}checkpoint/work/x", before));

        await JobsOf(cluster).PutAsync("x", 1);
        await cluster.AdvanceAsync(Second * 5);

        JobStatus status = (await JobsOf(cluster).GetStatusAsync("x"))!;
        Assert.Equal((after, error is null), (status.Checkpoint, status.LastError is null));
        Assert.Contains(error ?? "", status.LastError ?? "", StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_declared_job_is_put_when_etcd_becomes_reachable()
    {
        await using TestCluster cluster = await StartAsync(1, job => SleepAsync(job, readsStopping: true));
        cluster.Etcd.Disconnect("node-2");
        Task<TestMember> joining = cluster.AddMemberAsync(o => o.Jobs[0].Options.Declared["x"] = 1);
        await Record.ExceptionAsync(() => joining);
        await cluster.AdvanceAsync(Second * 60);
        Assert.Empty(_begun);

        cluster.Etcd.Reconnect("node-2");
        await cluster.AdvanceAsync(Second * 60);

        Assert.Equal(["x"], _begun);
    }

    private static IJobs<int> JobsOf(TestCluster cluster) => cluster.Members[0].Jobs<int>();

    private static Task SleepAsync(IJob<int> job, bool readsStopping) =>
        Task.Delay(Second * job.Value, job.Time, readsStopping ? job.Stopping : job.Lost);

    private async Task<TestCluster> StartAsync(
        int members, Func<IJob<int, long>, Task> run, Action<JobOptions<int>>? configure = null)
    {
        TestCluster cluster = await TestCluster.StartAsync(members, configure: o => o.AddJobs<int, long>(
            "work",
            job =>
            {
                _begun.Add(job.Id);
                return run(job);
            },
            configure));
        await cluster.AdvanceAsync(Second * 3);
        return cluster;
    }

    private sealed record Mail(string Subject, string? ReplyTo = null);

    private sealed record Cursor(long Orders, long Page);
}
