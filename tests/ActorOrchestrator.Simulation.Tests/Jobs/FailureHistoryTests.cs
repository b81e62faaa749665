using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Jobs;
using ActorOrchestrator.Testing.Model.Faults;

namespace ActorOrchestrator.Simulation.Tests.Jobs;

/// <summary>
/// Goal: a job's exceptions and recent attempts can be read from etcd, stay bounded, and go with the job.
/// Method: a job that throws, in virtual time.
/// </summary>
public sealed class FailureHistoryTests
{
    private const string Keys = "/simulated/__ao__/jobs/";

    private int _runs;

    [Fact]
    public async Task The_last_ten_attempts_and_the_last_exception_with_its_cause_are_kept()
    {
        await using TestCluster cluster = await StartAsync(
            run => new InvalidOperationException($"run {run}", new IOException("disk")), maxAttempts: 13);

        FailureHistory history = Read(cluster);

        Assert.Equal(
            Enumerable.Range(4, 10).Reverse()
                .Select(run => $"InvalidOperationException: run {run} Caused by IOException: disk"),
            history.Attempts.Select(attempt => attempt.Error));
        Assert.Equal(cluster.Members[0].Name, history.Attempts[0].Member);
        Assert.Equal(
            ["System.InvalidOperationException: run 13", "System.IO.IOException: disk"],
            history.Exceptions.Select(one => $"{one.Type}: {one.Message}"));
        Assert.Contains(nameof(FailureHistoryTests), history.Exceptions[0].StackTrace, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_same_exception_is_written_once_and_is_deleted_with_its_job()
    {
        await using TestCluster cluster = await StartAsync(_ => new IOException("disk"), maxAttempts: 5);

        Assert.Equal(1, Assert.Single(Stored(cluster, "failure/work/x/exceptions")).Version);

        await cluster.Members[0].Jobs<int>().DeleteAsync("x");
        Assert.Empty(Stored(cluster, "failure/"));
    }

    [Fact]
    public async Task A_huge_chain_of_exceptions_is_truncated_and_keeps_its_root_cause()
    {
        string huge = string.Concat(Enumerable.Repeat("😀", 10_000));
        Exception chain = Enumerable.Range(0, 50)
            .Aggregate<int, Exception>(new IOException("root"), (inner, _) => new FormatException(huge, inner));
        await using TestCluster cluster = await StartAsync(_ => chain, maxAttempts: 1);

        FailureHistory history = Read(cluster);

        Assert.Equal([999, 999, 999, 999, 4], history.Exceptions.Select(one => one.Message.Length));
        Assert.InRange(Assert.Single(history.Attempts).Error.Length, 299, 300);
    }

    [Fact]
    public async Task What_release_0_3_leaves_behind_is_not_shown_for_another_error_or_another_job()
    {
        await using TestCluster cluster = await StartAsync(_ => new IOException("disk"), maxAttempts: 1);

        cluster.Etcd.Foreign(new ForeignWrite($"{Keys}report/work/x", """{"error":"another"}"""));
        FailureHistory history = Read(cluster);
        Assert.Equal((1, 0), (history.Attempts.Length, history.Exceptions.Length));

        cluster.Time.Run(() => cluster.Members[0].Etcd.Kv.DeleteAsync(KeyRange.Prefix($"{Keys}plan/spec/")).AsTask());
        cluster.Etcd.Foreign(new ForeignWrite($"{Keys}plan/spec/work/x", "{\"paused\":true}\n0"));
        Assert.Empty(Read(cluster).Attempts);
    }

    [Fact]
    public async Task A_restart_is_pending_until_the_next_instance_has_started()
    {
        await using TestCluster cluster = await TestCluster.StartAsync(1, configure: o => o.AddJobs<int>(
            "work", job => Task.Delay(TimeSpan.FromHours(1), job.Time, job.Lost), jobs => jobs.Declare("x", 0)));
        IJobs<int> jobs = cluster.Members[0].Jobs<int>();
        await cluster.AdvanceAsync(TimeSpan.FromSeconds(5));

        await jobs.RestartAsync("x");
        await cluster.AdvanceAsync(TimeSpan.FromSeconds(1));
        Assert.True((await jobs.GetStatusAsync("x"))!.IsRestartPending);

        await cluster.AdvanceAsync(TimeSpan.FromMinutes(1));
        Assert.False((await jobs.GetStatusAsync("x"))!.IsRestartPending);
    }

    private static FailureHistory Read(TestCluster cluster) => cluster.Time.Run(() =>
        new JobClient(cluster.Members[0].Etcd, KeyPrefix.Of("/simulated/"))
            .GetFailuresAsync("work", "x", CancellationToken.None));

    private static KeyValue[] Stored(TestCluster cluster, string prefix) =>
        [.. cluster.Time.Run(() => cluster.Members[0].Etcd.Kv.GetAsync(KeyRange.Prefix(Keys + prefix)).AsTask()).Kvs];

    private async Task<TestCluster> StartAsync(Func<int, Exception> faultOfRun, int maxAttempts)
    {
        TestCluster cluster = await TestCluster.StartAsync(1, configure: o => o.AddJobs<int>(
            "work", _ => throw faultOfRun(++_runs), jobs => jobs.MaxAttempts = maxAttempts));
        await cluster.Members[0].Jobs<int>().PutAsync("x", 0);
        await cluster.AdvanceAsync(TimeSpan.FromMinutes(20));
        return cluster;
    }
}
