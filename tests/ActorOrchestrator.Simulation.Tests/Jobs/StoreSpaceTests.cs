using ActorOrchestrator.Monitoring;
using ActorOrchestrator.Simulation.Tests.Durable;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using static ActorOrchestrator.OrchestratorProtocol;

namespace ActorOrchestrator.Simulation.Tests.Jobs;

/// <summary>
/// Goal: the leader can keep etcd's history short, and jobs in a full store are not shown as healthy.
/// Method: one job that saves every second, in virtual time.
/// </summary>
public sealed class StoreSpaceTests
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    [Fact]
    public async Task Only_the_leader_compacts_and_it_keeps_one_interval_also_after_a_failover()
    {
        await using TestCluster cluster = await StartAsync(Second * 60);
        await cluster.AdvanceAsync(Second * 200);
        Assert.Equal(3, Compactions(cluster).Length);

        await cluster.StopAsync(await cluster.LeaderAsync());
        await cluster.AdvanceAsync(Second * 45);

        long[] revisions = Compactions(cluster);
        Assert.Equal(4, revisions.Length);
        Assert.InRange(cluster.Etcd.Revision - revisions[^1], 55, 120);
    }

    [Fact]
    public async Task The_leader_compacts_before_its_interval_when_history_has_filled_half_of_the_quota()
    {
        await using Mailroom room = await StartSmallAsync(o => o.CompactionInterval = Second * 3_600);

        await SendLargeCommandsAsync(room, count: 300);

        Assert.InRange(Compactions(room.Cluster).Length, 3, 12);
    }

    [Fact]
    public async Task The_leader_stores_its_assumed_quota_and_a_leader_with_the_default_removes_it()
    {
        await using Mailroom room = await StartSmallAsync(_ => { });
        await room.Cluster.AddMemberAsync(o => o.Advanced.AssumedQuotaBytes = 2L << 30);
        var key = EtcdKey.Of($"{Mailroom.Root}quota");
        await room.WaitAsync(15);
        Assert.Equal("8388608", room.Cluster.Find(key)?.Value.ToStringUtf8());

        await room.Cluster.StopAsync(room.Cluster.Members[0]);
        await room.WaitAsync(15);

        Assert.Null(room.Cluster.Find(key));
    }

    [Fact]
    public async Task Without_the_option_nothing_is_compacted()
    {
        await using TestCluster cluster = await StartAsync(interval: null);

        await cluster.AdvanceAsync(Second * 700);

        Assert.Empty(Compactions(cluster));
    }

    [Fact]
    public async Task A_job_that_cannot_save_is_not_shown_as_running_and_its_process_is_not_ready()
    {
        await using TestCluster cluster = await StartAsync(interval: null, members: 1);
        TestMember member = cluster.Members[0];

        cluster.Etcd.RaiseAlarm(AlarmType.Nospace);
        await cluster.AdvanceAsync(Second * 30);

        JobStatus?[] seen = [await member.Jobs<int>().GetStatusAsync("x"), .. await member.Jobs<int>().ListAsync()];
        Assert.All(seen, job => Assert.Equal(
            (JobState.Waiting, "etcd is full (NOSPACE), so it cannot start or save"), (job!.State, job.Reason)));
        Assert.Contains(
            HealthJudge.Ready(await member.AskAsync(new GetStatus())),
            finding => finding is { Status: HealthStatus.Unhealthy, Code: "AO-JOB-0305" });

        AlarmRequest disarm = new() { Action = AlarmRequest.Types.AlarmAction.Deactivate, Alarm = AlarmType.Nospace };
        disarm.MemberID = cluster.Time.Run(() => member.Etcd.Maintenance.AlarmAsync(new()).AsTask()).Alarms[0].MemberID;
        cluster.Time.Run(() => member.Etcd.Maintenance.AlarmAsync(disarm).AsTask());
        await cluster.AdvanceAsync(Second * 30);

        Assert.Equal(JobState.Running, (await member.Jobs<int>().GetStatusAsync("x"))!.State);
        Assert.Empty((await member.AskAsync(new GetStatus())).Troubles);
    }

    [Fact]
    public async Task A_process_stops_after_the_stop_timeout_although_a_full_store_refuses_its_saves()
    {
        await using TestCluster cluster = await StartAsync(interval: null, members: 1);
        cluster.Etcd.RaiseAlarm(AlarmType.Nospace);
        await cluster.AdvanceAsync(Second * 30);
        TimeSpan before = cluster.Time.Elapsed;

        await cluster.StopAsync(cluster.Members[0]);

        Assert.InRange(cluster.Time.Elapsed - before, Second * 10, Second * 14);
    }

    private static Task<Mailroom> StartSmallAsync(Action<OrchestratorOptions> configure) => Mailroom.StartAsync(
        options: configure + (o => o.Advanced.AssumedQuotaBytes = 8 << 20), etcd: new() { QuotaBytes = 8 << 20 });

    private static async Task SendLargeCommandsAsync(Mailroom room, int count)
    {
        for (int i = 0; i < count; i++)
        {
            await room.Jobs.EnqueueAsync("a", new Note(new string('x', 60_000)));
            await room.WaitAsync(0.1);
        }
    }

    private static long[] Compactions(TestCluster cluster) =>
    [
        .. cluster.Etcd.History.Calls.Select(call => call.Request).OfType<CompactionRequest>()
            .Select(request => request.Revision),
    ];

    private static async Task<TestCluster> StartAsync(TimeSpan? interval, int members = 2)
    {
        TestCluster cluster = await TestCluster.StartAsync(members, configure: o =>
            o.AddJobs<int, long>("work", SaveAsync, jobs => jobs.Declare("x", 0)).CompactionInterval = interval);
        await cluster.AdvanceAsync(Second * 3);
        return cluster;
    }

    private static async Task SaveAsync(IJob<int, long> job)
    {
        for (long count = job.Checkpoint; ; count++)
        {
            await Task.Delay(Second, job.Time, job.Stopping);
            await job.SaveAsync(count);
        }
    }
}
