using ActorOrchestrator.Dashboard.Reading;
using ActorOrchestrator.Dashboard.Views;
using ActorOrchestrator.Testing.Model;
using Google.Protobuf;

namespace ActorOrchestrator.Dashboard.Tests.Reading;

/// <summary>
/// Goal: what a poll costs does not follow the checkpoints and messages of jobs, and it misses no change of a status.
/// Method: the keys of a job are written by hand into an etcd in memory.
/// </summary>
public sealed class JobReaderTests
{
    private const string Jobs = "/app/__ao__/jobs/";

    private readonly ModelEtcd _etcd = new(new ModelEtcdOptions());

    [Fact]
    public void Jobs_are_listed_again_after_a_write_or_a_delete_of_their_status_and_not_after_a_checkpoint() =>
        _etcd.Time.Run(async () =>
        {
            await using IEtcdClient etcd = _etcd.CreateClient("test");
            var reader = new JobReader(SubjectOf(etcd), _etcd.Time);
            await etcd.Kv.PutAsync($"{Jobs}plan/spec/k/a", "{}\n1");
            await etcd.Kv.PutAsync($"{Jobs}plan/claim/k/a", """{"member":"n1"}""");
            long token = _etcd.Revision;
            await etcd.Kv.PutAsync($"{Jobs}report/k/a", "{}");
            JobsLook first = await ReadAsync();

            await etcd.Kv.PutAsync($"{Jobs}checkpoint/k/a", "7");
            await etcd.Kv.PutAsync($"{Jobs}mail/1/1", "{}");
            Assert.Same(first, await ReadAsync());

            await etcd.Kv.PutAsync($"{Jobs}report/k/a", $$"""{"token":{{token}},"stuck":true}""");
            Concern stuck = Assert.Single((await ReadAsync()).Concerns);
            Assert.Equal((Severity.Error, "AO-JOB-0312"), (stuck.Severity, stuck.Code));

            await etcd.Kv.DeleteAsync($"{Jobs}plan/claim/k/a");
            Assert.Equal(JobState.Waiting, Assert.Single((await ReadAsync()).Jobs).State);

            Task<JobsLook> ReadAsync() => reader.ReadAsync(_etcd.Revision, CancellationToken.None);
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

    private static Subject SubjectOf(IEtcdClient etcd) => new()
    {
        Etcd = etcd,
        Root = KeyPrefix.Of("/app/"),
        ReservedPath = "__ao__",
        Election = KeyRange.Prefix("/app/__ao__/owner/"),
        MembersPath = "/app/__ao__/member",
        Resigned = ByteString.Empty,
        Codec = new OrchestratorOptions().MemberCodec,
        KeyPrefixes = [],
    };
}
