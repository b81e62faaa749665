using ActorOrchestrator.Monitoring;
using ActorOrchestrator.Testing.Model;

namespace ActorOrchestrator.Tests.Monitoring;

/// <summary>
/// Goal: what a poll costs does not follow the checkpoints and messages of jobs, and it misses no change of a status.
/// Method: the keys of a job are written by hand into an etcd in memory.
/// </summary>
public sealed class JobsWorkloadTests
{
    private const string Jobs = "/app/__ao__/jobs/";

    private readonly ModelEtcd _etcd = new(new ModelEtcdOptions());

    [Fact]
    public void Jobs_are_listed_again_after_a_write_or_a_delete_of_their_status_and_not_after_a_checkpoint() =>
        _etcd.Time.Run(async () =>
        {
            await using IEtcdClient etcd = _etcd.CreateClient("test");
            var reader = new JobsWorkload(etcd, KeyPrefix.Of("/app/"), "__ao__", _etcd.Time) { KeepsJobs = true };
            await etcd.Kv.PutAsync($"{Jobs}plan/spec/k/a", "{}\n1");
            await etcd.Kv.PutAsync($"{Jobs}plan/claim/k/a", """{"member":"n1"}""");
            long token = _etcd.Revision;
            await etcd.Kv.PutAsync($"{Jobs}report/k/a", "{}");
            await ReadAsync();
            ImmutableArray<JobStatus> first = reader.Jobs;

            await etcd.Kv.PutAsync($"{Jobs}checkpoint/k/a", "7");
            await etcd.Kv.PutAsync($"{Jobs}mail/1/1", "{}");
            await ReadAsync();
            Assert.True(first == reader.Jobs, "The jobs were listed again.");

            await etcd.Kv.PutAsync($"{Jobs}report/k/a", $$"""{"token":{{token}},"stuck":true}""");
            Alert stuck = Assert.Single((await ReadAsync()).Alerts);
            Assert.Equal((Severity.Error, "AO-JOB-0312"), (stuck.Severity, stuck.Code));

            await etcd.Kv.DeleteAsync($"{Jobs}plan/claim/k/a");
            await ReadAsync();
            Assert.Equal(JobState.Waiting, Assert.Single(reader.Jobs).State);

            Task<WorkloadReport> ReadAsync() => reader.ReadAsync(_etcd.Revision, CancellationToken.None);
        });

    [Fact]
    public void A_job_that_is_being_placed_is_an_alert_only_after_ten_seconds() => _etcd.Time.Run(async () =>
    {
        await using IEtcdClient etcd = _etcd.CreateClient("test");
        var reader = new JobsWorkload(etcd, KeyPrefix.Of("/app/"), "__ao__", _etcd.Time);
        await etcd.Kv.PutAsync($"{Jobs}plan/spec/before/a", "{}\n1");
        Assert.Equal(["before/a"], await AlertsAsync());

        await etcd.Kv.PutAsync($"{Jobs}plan/spec/new/a", "{}\n1");
        await etcd.Kv.PutAsync($"{Jobs}plan/spec/unfit/a", "{}\n1");
        await etcd.Kv.PutAsync($"{Jobs}plan/wait/unfit/a", """{"why":"no process runs jobs of this kind"}""");
        Assert.Equal(["before/a", "unfit/a"], await AlertsAsync());

        await Task.Delay(TimeSpan.FromSeconds(11), _etcd.Time);
        await etcd.Kv.PutAsync($"{Jobs}report/new/a", "{}");
        Assert.Equal(["before/a", "new/a", "unfit/a"], await AlertsAsync());

        async Task<IEnumerable<string>> AlertsAsync() => AlertList
            .Of([await reader.ReadAsync(_etcd.Revision, CancellationToken.None)], _etcd.Time.GetUtcNow())
            .Select(alert => alert.Subject);
    });

    [Fact]
    public void The_snapshot_that_migrations_and_feeds_are_polled_with_reads_around_the_keys_of_jobs()
    {
        const string Checkpoint = $"{Jobs}checkpoint/k/a";
        _etcd.Time.Run(async () =>
        {
            await using IEtcdClient etcd = _etcd.CreateClient("test");
            await Txn.Of(Op.Put("/app/A", "before"), Op.Put(Checkpoint, "7"), Op.Put("/app/z", "behind"))
                .CommitAsync(etcd.Kv);

            Assert.Equal(2, (await Snapshot.ReadAsync(etcd, KeyPrefix.Of("/app/"))).Count);
        });

        Assert.DoesNotContain(
            _etcd.History.Calls.Select(call => call.Request).OfType<RangeRequest>(),
            read => string.CompareOrdinal(read.Key.ToStringUtf8(), Checkpoint) <= 0
                && string.CompareOrdinal(Checkpoint, read.RangeEnd.ToStringUtf8()) < 0);
    }
}
