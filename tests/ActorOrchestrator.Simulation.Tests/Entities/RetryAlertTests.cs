using ActorOrchestrator.Context;
using ActorOrchestrator.Entities;
using ActorOrchestrator.Monitoring;
using ActorOrchestrator.Testing.Model;
using ActorOrchestrator.Testing.Model.Faults;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using static ActorOrchestrator.OrchestratorProtocol;

namespace ActorOrchestrator.Simulation.Tests.Entities;

/// <summary>
/// Goal: a loop that has failed for 30 seconds says so once, with its cause, until it succeeds.
/// Method: a cluster in virtual time, whose etcd loses the answers about some keys and keeps the session.
/// </summary>
public sealed class RetryAlertTests
{
    private const string Code = "AO-JOB-0350";

    [Fact]
    public async Task Partitions_that_cannot_open_degrade_their_process_with_one_log_line_until_they_open()
    {
        await using EntityCluster test =
            await EntityCluster.StartAsync(o => o.Partitions = 8, etcd: Losing("Txn", "entity/id"));
        await test.WaitAsync(20);
        Assert.Empty(await FindingsAsync(test.Cluster));

        await test.WaitAsync(100);

        HealthFinding finding = Assert.Single(await FindingsAsync(test.Cluster));
        Assert.Equal(HealthStatus.Degraded, finding.Status);
        Assert.Matches(@"partition \d of logs keeps failing.*AO-ETC-0621.*\(and 7 more\)", finding.Reason);
        Assert.Single(test.Cluster.Log, line => $"{line}".Contains(Code, StringComparison.Ordinal));

        test.Cluster.Etcd.EndFaults();
        await test.WaitAsync(10);
        Assert.Empty(await FindingsAsync(test.Cluster));
    }

    [Fact]
    public async Task A_partition_that_has_failed_to_list_its_commands_is_healthy_once_its_watch_has_lasted()
    {
        await using EntityCluster test = await EntityCluster.StartAsync(etcd: Losing("Range", "entity/inbox/"));
        await test.WaitAsync(60);
        Assert.Single(await FindingsAsync(test.Cluster));

        test.Cluster.Etcd.EndFaults();
        await test.WaitAsync(70);

        Assert.Empty(await FindingsAsync(test.Cluster));
    }

    [Fact]
    public async Task A_watcher_of_states_that_cannot_read_names_its_kind()
    {
        await using EntityCluster test = await EntityCluster.StartAsync(etcd: Losing("Txn", "entity/state/"));
        using var end = new CancellationTokenSource();
        test.Cluster.Time.Inside(() => _ = test.Client["a"].WatchAsync(end.Token).FirstAsync(end.Token).AsTask());

        await test.WaitAsync(60);

        Assert.StartsWith("watching the states of logs", Assert.Single(await FindingsAsync(test.Cluster)).Reason);
    }

    [Fact]
    public async Task A_member_keeps_the_reason_in_etcd_while_it_fails()
    {
        await using EntityCluster test = await EntityCluster.StartAsync(etcd: Losing("Txn", "entity/id"));
        OrchestratorSetting setting = test.Cluster.Members[0].Process.Setting;
        OrchestratorStatus status = await test.Cluster.Members[0].AskAsync(new GetStatus());
        var monitor = new AlertMonitor(setting, _ => Task.FromResult(status));
        var key = EtcdKey.Of(setting.Reserved.Retrying + setting.MemberId);
        test.Cluster.Time.Inside(() => _ = monitor.RunAsync(TimeSpan.FromSeconds(5), CancellationToken.None));

        await test.WaitAsync(60);
        Assert.StartsWith("reading partition 0 of logs", test.Cluster.Find(key)?.Value.ToStringUtf8());

        test.Cluster.Etcd.EndFaults();
        await test.WaitAsync(20);
        Assert.Null(test.Cluster.Find(key));
    }

    [Theory]
    [InlineData("Txn", "owner", true, "campaigning for the leadership")]
    [InlineData(null, "jobs/expiry/", false, "the attempt to delete expired command ids")]
    [InlineData("Txn", "jobs/plan/assign", false, "committing the writes of")]
    public async Task Other_loops_name_their_work(string? method, string prefix, bool isDenied, string work)
    {
        var match = new FaultMatch(method, $"/simulated/__ao__/{prefix}");
        Fault fault = isDenied ? new Fault.DenyPermission() : new Fault.DropRequest();
        var etcd = new ModelEtcdOptions { Faults = FaultPlan.None.With(new FaultTrigger.Chance(1), fault, match) };
        await using EntityCluster test = await EntityCluster.StartAsync(etcd: etcd);

        await test.WaitAsync(90);

        Assert.StartsWith(work, Assert.Single(await FindingsAsync(test.Cluster)).Reason);
    }

    [Fact]
    public async Task A_finished_job_that_cannot_be_deleted_is_reported_between_its_rare_attempts_too()
    {
        // Only the deletion of a job names the keys of its reminders.
        FaultPlan denied = FaultPlan.None.With(
            new FaultTrigger.Chance(1), new Fault.DenyPermission(),
            new FaultMatch("Txn", $"{Durable.Mailroom.Root}reminder/jobs/"));
        await using EntityCluster test = await EntityCluster.StartAsync(
            etcd: new() { Faults = denied },
            options: o => o.AddJobs<int>("jobs", _ => Task.CompletedTask, KeepBriefly));
        test.Cluster.Time.Run(() => test.Cluster.Members[0].Process.Jobs<int>().TryAddAsync("once", 0));

        await test.WaitAsync(300);

        Assert.StartsWith("deleting finished jobs", Assert.Single(await FindingsAsync(test.Cluster)).Reason);

        static void KeepBriefly(JobOptions<int> jobs) =>
            (jobs.Lifetime, jobs.KeepFinished) = (JobLifetime.Once, TimeSpan.FromSeconds(30));
    }

    [Fact]
    public void An_outage_is_not_repeated_for_each_member_that_retries()
    {
        Trouble[] retries = [new Trouble(Code, "reading keeps failing", IsFatal: false, TimeSpan.Zero)];
        Alert outage = StoreAlerts.Unreadable("AO-ETC-0620", "etcd cannot be read.");
        Alert[] found = [outage, .. "ab".SelectMany(member => MemberAlerts.Of($"{member}", retries, [], at: null))];

        Assert.Equal([outage], AlertList.WithoutEchoes(found, found));
    }

    private static ModelEtcdOptions Losing(string method, string prefix) => new()
    {
        Faults = FaultPlan.None.With(
            new FaultTrigger.Chance(1),
            new Fault.DropResponse(),
            new FaultMatch(method, Durable.Mailroom.Root + prefix)),
    };

    private static async Task<HealthFinding[]> FindingsAsync(TestCluster cluster) =>
    [
        .. HealthJudge.Ready(await cluster.Members[0].AskAsync(new GetStatus()))
            .Where(finding => finding.Code is Code),
    ];
}
