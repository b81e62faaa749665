using ActorOrchestrator.Reactors.Mirror;
using ActorOrchestrator.Testing.Model.Faults;
using static ActorOrchestrator.OrchestratorProtocol;

namespace ActorOrchestrator.Simulation.Tests.Jobs;

/// <summary>
/// Goal: each rule of jobs that needs time or a certain fault holds.
/// Method: jobs that are methods, in virtual time.
/// </summary>
public sealed class JobRuleTests
{
    private const string Keys = "/simulated/__ao__/jobs/";

    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    private readonly List<IJob<string, long>> _started = [];
    private long _saves;

    private IEnumerable<IJob<string, long>> Running => _started.Where(job => job.IsHeld);

    [Fact]
    public async Task A_job_that_throws_restarts_from_its_checkpoint_later_and_later_and_delays_no_other()
    {
        await using TestCluster cluster = await StartAsync(1);
        IJobs<string> jobs = cluster.Members[0].Jobs<string>();
        await jobs.PutAsync("bad", "throws");
        await jobs.PutAsync("good", "saves");

        await cluster.AdvanceAsync(Second * 50);

        JobStatus bad = (await jobs.GetStatusAsync("bad"))!;
        Assert.Equal([0L, 1, 2, 3, 4, 5], Of("bad").Select(job => job.Checkpoint));
        Assert.Equal((JobState.Retrying, 6, "IOException: no disk"), (bad.State, bad.Restarts, bad.LastError));
        Assert.InRange(bad.NextTry!.Value - bad.FailedAt!.Value, Second * 25, Second * 39);
        Assert.InRange(_saves, 45, 50);

        await jobs.PutAsync("bad", "idles");
        await cluster.AdvanceAsync(Second);
        Assert.Equal(JobState.Running, (await jobs.GetStatusAsync("bad"))!.State);
        Assert.Empty((await cluster.Members[0].AskAsync(new GetStatus())).Troubles);
    }

    [Fact]
    public async Task A_finished_job_stays_finished_through_a_restart_and_the_same_put_until_it_is_resumed()
    {
        await using TestCluster cluster = await StartAsync(1);
        await cluster.Members[0].Jobs<string>().PutAsync("x", "finishes");
        await cluster.AdvanceAsync(Second);

        await cluster.RestartAsync(cluster.Members[0]);
        IJobs<string> jobs = cluster.Members[0].Jobs<string>();
        await jobs.PutAsync("x", "finishes");
        await cluster.AdvanceAsync(Second * 60);
        Assert.Equal((1, JobState.Finished), (_started.Count, (await jobs.GetStatusAsync("x"))!.State));

        await jobs.ResumeAsync("x");
        await cluster.AdvanceAsync(Second * 60);
        Assert.Equal((2, JobState.Finished), (_started.Count, (await jobs.GetStatusAsync("x"))!.State));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_deleted_job_has_stopped_before_its_keys_go_and_one_of_its_name_begins_anew(bool holderIsDead)
    {
        await using TestCluster cluster = await StartAsync(2, "saves");
        TestMember holder = HolderOf(cluster, "0");
        IJobs<string> jobs = cluster.Members.Single(member => member != holder).Jobs<string>();
        await (holderIsDead ? cluster.KillAsync(holder) : Task.CompletedTask);

        Assert.True(await jobs.DeleteAsync("0"));

        Assert.False(_started.Single().IsHeld);
        Assert.Null(cluster.Find(EtcdKey.Of($"{Keys}checkpoint/work/0")));
        Assert.False(await jobs.DeleteAsync("0"));
        await jobs.PutAsync("0", "saves");
        await cluster.AdvanceAsync(Second);
        Assert.Equal(0, Assert.Single(Running).Checkpoint);
    }

    [Fact]
    public async Task Jobs_run_and_save_without_a_leader()
    {
        await using TestCluster cluster = await StartAsync(2, "saves", "saves");
        foreach (TestMember member in cluster.Members)
        {
            await member.AskAsync(new Evict("a test"));
        }

        long before = _saves;
        await cluster.AdvanceAsync(Second * 30);

        Assert.DoesNotContain(cluster.Members, member => member.IsLeader);
        Assert.InRange(_saves - before, 56, 60);
    }

    [Fact]
    public async Task Without_etcd_jobs_stop_before_their_lease_ends_and_return_with_it()
    {
        await using TestCluster cluster = await StartAsync(1, "saves");
        long token = Running.Single().Token;

        await cluster.IsolateAsync(cluster.Members[0]);
        await cluster.RunUntilAsync(() => _started[0].Lost.IsCancellationRequested);
        Assert.NotNull(cluster.Find(EtcdKey.Of($"{Keys}plan/claim/work/0")));

        await cluster.AdvanceAsync(Second * 30);
        await cluster.HealAsync(cluster.Members[0]);
        await cluster.RunUntilAsync(() => Running.Any());
        Assert.True(Running.Single() is { Checkpoint: > 0 } next && next.Token > token);
    }

    [Fact]
    public async Task A_lost_job_has_the_whole_margin_to_wind_down_even_if_etcd_is_back_at_once()
    {
        await using TestCluster cluster = await StartAsync(2, "idles");
        TestMember holder = HolderOf(cluster, "0");
        await cluster.IsolateAsync(holder);
        await cluster.RunUntilAsync(() => _started[0].Lost.IsCancellationRequested);

        await cluster.HealAsync(holder);
        await cluster.AdvanceAsync(Second * 1.9);

        Assert.Single(_started);
        await cluster.RunUntilAsync(() => _started.Count == 2, Second);
    }

    [Fact]
    public async Task Concurrent_puts_share_requests_and_those_of_one_job_all_complete()
    {
        await using TestCluster cluster = await StartAsync(1);
        IJobs<string> jobs = cluster.Members[0].Process.Jobs<string>();
        long before = cluster.Etcd.Kernel.Store.Revision;

        cluster.Time.Run(() => Task.WhenAll(Enumerable.Range(0, 150).Select(i => jobs.PutAsync($"{i}", "idles"))));
        Assert.InRange(cluster.Etcd.Kernel.Store.Revision - before, 2, 15);
        cluster.Time.Run(() => Task.WhenAll(jobs.PutAsync("0", "saves"), jobs.PauseAsync("0"), jobs.PauseAsync("0")));

        await cluster.AdvanceAsync(Second);
        JobStatus both = (await cluster.Members[0].Jobs<string>().GetStatusAsync("0"))!;
        Assert.Equal((149, JobState.Paused, "\"saves\""), (Running.Count(), both.State, both.Value));
    }

    [Fact]
    public async Task A_job_that_does_not_end_keeps_its_claim_and_cuts_the_drain_off()
    {
        await using TestCluster cluster = await StartAsync(2, "hangs");
        TestMember holder = HolderOf(cluster, "0");
        TestMember other = cluster.Members.Single(member => member != holder);

        await other.Jobs<string>().MoveAsync("0", other.Name);
        await cluster.AdvanceAsync(Second * 120);

        Assert.Equal(JobState.Stuck, (await other.Jobs<string>().GetStatusAsync("0"))!.State);
        Assert.True(Assert.Single((await holder.AskAsync(new GetStatus())).Troubles).IsFatal);
        Assert.Single(_started);
        Task<IDrainReply> drained = holder.Send(new Drain());
        await cluster.RunUntilAsync(() => drained.IsCompleted && _started.Count == 2);
        Assert.IsType<DrainTimedOut>(await drained);
    }

    [Fact]
    public async Task A_checkpoint_that_cannot_be_read_fails_the_job_and_is_kept()
    {
        await using TestCluster cluster = await StartAsync(1);
        cluster.Etcd.Foreign(new ForeignWrite($"{Keys}checkpoint/work/x", "{}"));

        await cluster.Members[0].Jobs<string>().PutAsync("x", "saves");
        await cluster.AdvanceAsync(Second * 5);

        JobStatus status = (await cluster.Members[0].Jobs<string>().GetStatusAsync("x"))!;
        Assert.StartsWith("AO-JOB-0303  Its checkpoint", status.LastError, StringComparison.Ordinal);
        Assert.Equal(("{}", 0), (status.Checkpoint, _started.Count));
    }

    [Fact]
    public async Task A_save_is_refused_once_the_claim_was_deleted_by_hand()
    {
        await using TestCluster cluster = await StartAsync(1, "saves");

        cluster.Delete(EtcdKey.Of($"{Keys}plan/claim/work/0"));
        Assert.Throws<OperationCanceledException>(() => cluster.Time.Run(() => _started[0].SaveAsync(1_000)));
        await cluster.AdvanceAsync(Second * 3);

        Assert.True(_started is [{ IsHeld: false } old, { IsHeld: true } next] && next.Token > old.Token);
        Assert.NotEqual(1_000, _started[1].Checkpoint);
    }

    [Fact]
    public async Task A_job_that_fits_nowhere_says_why_and_starts_when_a_process_has_its_label()
    {
        await using TestCluster cluster = await StartAsync(1, "needs gpu");

        JobStatus waiting = (await cluster.Members[0].Jobs<string>().ListAsync()).Single();
        Assert.Equal((JobState.Waiting, "no process has all of its labels: gpu"), (waiting.State, waiting.Reason));
        Assert.Equal("AO-JOB-0313", Assert.Single((await cluster.Members[0].AskAsync(new GetStatus())).Troubles).Code);
        await Assert.ThrowsAsync<JobException>(() => cluster.Members[0].Jobs<string>().MoveAsync("0", "node-1"));

        await cluster.AddMemberAsync(o => o.Jobs[0].Options.Labels.Add("gpu"));
        await cluster.AdvanceAsync(Second);
        Assert.Equal("node-2", Running.Single().MemberId);
        Assert.Empty((await cluster.Members[0].AskAsync(new GetStatus())).Troubles);
    }

    [Fact]
    public async Task Idle_jobs_write_nothing_and_saves_share_transactions_and_wake_no_reactor()
    {
        await using TestCluster cluster = await StartAsync(2, [.. Enumerable.Repeat("idles", 200)]);
        TestMember leader = await cluster.LeaderAsync();
        (long ticks, long revision) = (await TicksAsync(), cluster.Etcd.Kernel.Store.Revision);

        await cluster.AdvanceAsync(Second * 600);
        Assert.Equal(revision, cluster.Etcd.Kernel.Store.Revision);

        cluster.Time.Run(() => Task.WhenAll(Running.Select(job => job.SaveAsync(1))));
        await cluster.AdvanceAsync(Second);
        Assert.InRange(cluster.Etcd.Kernel.Store.Revision - revision, 2, 6);
        Assert.Equal(ticks, await TicksAsync());

        async Task<long> TicksAsync() => (await leader.AskAsync(new GetStatus())).Trees.Single().Ticks;
    }

    [Theory]
    [InlineData(3, false, 0.2)]
    [InlineData(3, false, 10)]
    [InlineData(3, true, 0.2)]
    [InlineData(3, true, 10)]
    [InlineData(5, false, 0.2)]
    [InlineData(5, true, 10)]
    public async Task A_rolling_restart_moves_a_job_at_most_twice_and_ends_even(
        int members, bool newFirst, double pause)
    {
        await using TestCluster cluster = await StartAsync(members, [.. Enumerable.Repeat("idles", 60)]);

        foreach (TestMember old in cluster.Members.ToList())
        {
            await (newFirst ? AddAsync() : Task.CompletedTask);
            await cluster.StopAsync(old);
            await cluster.AdvanceAsync(Second * pause);
            await (newFirst ? Task.CompletedTask : AddAsync());
        }

        await cluster.AdvanceAsync(Second * 10);
        Assert.InRange(_started.CountBy(job => job.Id, StringComparer.Ordinal).Max(job => job.Value) - 1, 1, 2);
        Assert.Equal(
            Enumerable.Repeat(60 / members, members),
            Running.CountBy(job => job.MemberId, StringComparer.Ordinal).Select(member => member.Value));

        async Task AddAsync()
        {
            await cluster.AddMemberAsync();
            await cluster.AdvanceAsync(Second * pause);
        }
    }

    [Fact]
    public async Task A_watch_gives_the_differences_after_a_compaction()
    {
        await using TestCluster cluster = await StartAsync(1);
        cluster.Etcd.Foreign(new ForeignWrite("/k/same", "1"), new("/k/changed", "1"), new("/k/gone", "1"));
        List<string> told = Watch(cluster);
        await cluster.AdvanceAsync(Second);

        cluster.Etcd.CutStreams("node-1");
        cluster.Etcd.Foreign(new ForeignWrite("/k/changed", "2"), new("/k/gone"));
        cluster.Etcd.Foreign(new ForeignWrite("/k/new", "1"));
        cluster.Etcd.CompactAsAnotherClient();
        await cluster.AdvanceAsync(Second * 30);

        Assert.Equal(["/k/gone=", "/k/changed=2", "/k/new=1"], told.Skip(3));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_watch_forgets_what_a_restore_took_back_even_if_the_store_catches_up_at_once(bool isSeenByARead)
    {
        await using TestCluster cluster = await StartAsync(1);
        List<string> told = Watch(cluster);
        long backup = cluster.Etcd.Revision;
        cluster.Etcd.Foreign(new ForeignWrite("/k/later", "1"));
        await cluster.AdvanceAsync(Second);

        cluster.Etcd.RestoreBackup(backup);
        await (isSeenByARead ? cluster.Members[0].Jobs<string>().ListAsync() : Task.CompletedTask);
        cluster.Etcd.Foreign(new ForeignWrite("/other", "1"));
        cluster.Etcd.Foreign(new ForeignWrite("/other", "2"));
        await cluster.AdvanceAsync(Second * 30);

        Assert.Equal(["/k/later=1", "/k/later="], told);
    }

    [Theory]
    [InlineData("node-1")]
    [InlineData("node-2")]
    [InlineData("node-3")]
    public async Task After_a_restore_that_sessions_outlive_jobs_run_as_the_backup_has_them(string movedTo)
    {
        await using TestCluster cluster = await StartAsync(3, "idles");
        IJobs<string> jobs = cluster.Members[0].Jobs<string>();
        long backup = cluster.Etcd.Revision;
        await jobs.PutAsync("0", "changed");
        await jobs.MoveAsync("0", movedTo);
        await jobs.PutAsync("later", "idles");
        await cluster.AdvanceAsync(Second);

        // No request of a member sees the lower revision.
        cluster.Etcd.RestoreBackup(backup);
        for (int i = 0; i < 40; i++)
        {
            cluster.Etcd.Foreign(new ForeignWrite("/other", $"{i}"));
        }

        await cluster.AdvanceAsync(Second * 6);
        Assert.DoesNotContain(Running, job => job.Id is "later" || job.Value is "changed");
        await cluster.AdvanceAsync(Second * 60);
        Assert.Equal(
            [("0", "idles", (await jobs.GetStatusAsync("0"))!.Member)],
            Running.Select(job => (job.Id, job.Value, (string?)job.MemberId)));
    }

    [Fact]
    public async Task A_save_that_arrives_after_a_later_one_does_not_turn_the_checkpoint_back()
    {
        await using TestCluster cluster = await StartAsync(1, "idles");
        cluster.Time.Run(() => Running.Single().SaveAsync(1));
        TxnRequest late = cluster.Etcd.History.Calls.Select(call => call.Request).OfType<TxnRequest>().Last();
        cluster.Time.Run(() => Running.Single().SaveAsync(2));

        cluster.Time.Run(() => cluster.Members[0].Etcd.Kv.TxnAsync(late).AsTask());

        Assert.Equal("2", (await cluster.Members[0].Jobs<string>().GetStatusAsync("0"))!.Checkpoint);
    }

    [Fact]
    public async Task A_full_store_refuses_a_put()
    {
        await using TestCluster cluster = await StartAsync(1);
        cluster.Etcd.RaiseAlarm(AlarmType.Nospace);

        JobException refused =
            await Assert.ThrowsAsync<JobException>(() => cluster.Members[0].Jobs<string>().PutAsync("x", "idles"));

        Assert.Equal("AO-JOB-0305", refused.Code);
        Assert.Contains(
            cluster.Etcd.History.Calls.Select(call => call.Request).OfType<TxnRequest>().Last().Success,
            op => op.RequestPut is not null);
    }

    private static List<string> Watch(TestCluster cluster)
    {
        List<string> told = [];
        SimulatedProcess process = cluster.Members[0].Process;
        process.Loops.Start(
            new MirrorSpec(process.Setting, "watch", KeyPrefix.Of("/k/"), message => told.AddRange(
                from change in (message as MirrorProtocol.Mirrored)?.Changes ?? []
                select $"{change.Key}={change.After?.Value.ToStringUtf8()}")),
            process);
        return told;
    }

    private IEnumerable<IJob<string, long>> Of(string id) =>
        _started.Where(job => job.Id.Equals(id, StringComparison.Ordinal));

    private TestMember HolderOf(TestCluster cluster, string id) =>
        cluster.Members.Single(member => member.Name.Equals(Of(id).Last().MemberId, StringComparison.Ordinal));

    private async Task<TestCluster> StartAsync(int members, params string[] values)
    {
        TestCluster cluster = await TestCluster.StartAsync(members, configure: o => o.AddJobs<string, long>(
            "work", RunAsync, jobs => jobs.Needs = value => value is "needs gpu" ? ["gpu"] : []));
        await cluster.AdvanceAsync(Second * 3);
        foreach ((int number, string value) in values.Index())
        {
            await cluster.Members[0].Jobs<string>().PutAsync($"{number}", value);
        }

        await cluster.AdvanceAsync(Second * 3);
        return cluster;
    }

    private async Task RunAsync(IJob<string, long> job)
    {
        _started.Add(job);
        switch (job.Value)
        {
            case "finishes":
                return;
            case "throws":
                await job.SaveAsync(job.Checkpoint + 1);
                throw new IOException("no disk");
            case "saves":
                for (long step = job.Checkpoint + 1; ; step++, _saves++)
                {
                    await Task.Delay(Second, job.Time, job.Stopping);
                    await job.SaveAsync(step);
                }

            default:
                await Task.Delay(Timeout.InfiniteTimeSpan, job.Time, job.Value is "hangs" ? default : job.Stopping);
                return;
        }
    }
}
