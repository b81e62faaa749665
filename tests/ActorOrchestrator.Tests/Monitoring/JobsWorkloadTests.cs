using ActorOrchestrator.Monitoring;

namespace ActorOrchestrator.Tests.Monitoring;

/// <summary>
/// Goal: what a poll costs does not follow the checkpoints and messages of jobs, and it misses no change of a status.
/// Method: the keys of a job are written by hand into an etcd in memory.
/// </summary>
public sealed class JobsWorkloadTests : StoredJobsTest
{
    [Fact]
    public void A_write_and_a_delete_of_a_status_are_seen_without_a_read() => Run(async () =>
    {
        await AddJobAsync("k/a");
        long token = Model.Revision;
        await ReadAsync();

        Assert.Equal((0, 0), await KeysOfAsync(async () =>
        {
            await Client.Kv.PutAsync($"{Jobs}report/k/a", $$"""{"token":{{token}},"stuck":true}""");
            Assert.Equal(["Error k/a AO-JOB-0312"], AlertsOf(await ReadAsync()));

            await Client.Kv.DeleteAsync($"{Jobs}plan/claim/k/a");
            Assert.Contains(new JobTally("k", JobState.Waiting, 1), (await ReadAsync()).Jobs);
        }));
    });

    [Fact]
    public void A_job_that_is_being_placed_is_an_alert_only_after_ten_seconds() => Run(async () =>
    {
        await Client.Kv.PutAsync($"{Jobs}plan/spec/before/a", "{}\n1");
        Assert.Equal(["before/a"], await AlertsAsync());

        await Client.Kv.PutAsync($"{Jobs}plan/spec/new/a", "{}\n1");
        await Client.Kv.PutAsync($"{Jobs}plan/spec/unfit/a", "{}\n1");
        await Client.Kv.PutAsync($"{Jobs}plan/wait/unfit/a", """{"why":"no process runs jobs of this kind"}""");
        Assert.Equal(["before/a", "unfit/a"], await AlertsAsync());

        await Task.Delay(TimeSpan.FromSeconds(11), Model.Time);
        await Client.Kv.PutAsync($"{Jobs}report/new/a", "{}");
        Assert.Equal(["before/a", "new/a", "unfit/a"], await AlertsAsync());

        async Task<IEnumerable<string>> AlertsAsync() => AlertList
            .Of([await ReadAsync()], Now)
            .Select(alert => alert.Subject);
    });

    [Fact]
    public void The_snapshot_that_migrations_and_feeds_are_polled_with_reads_around_the_keys_of_jobs()
    {
        const string Checkpoint = $"{Jobs}checkpoint/k/a";
        Model.Time.Run(async () =>
        {
            await using IEtcdClient etcd = Model.CreateClient("test");
            await Txn.Of(Op.Put("/app/A", "before"), Op.Put(Checkpoint, "7"), Op.Put("/app/z", "behind"))
                .CommitAsync(etcd.Kv);

            Assert.Equal(2, (await Snapshot.ReadAsync(etcd, KeyPrefix.Of("/app/"))).Count);
        });

        Assert.DoesNotContain(
            Model.History.Calls.Select(call => call.Request).OfType<RangeRequest>(),
            read => string.CompareOrdinal(read.Key.ToStringUtf8(), Checkpoint) <= 0
                && string.CompareOrdinal(Checkpoint, read.RangeEnd.ToStringUtf8()) < 0);
    }
}
