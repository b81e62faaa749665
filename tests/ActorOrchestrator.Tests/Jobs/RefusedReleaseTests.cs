using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Testing.Clusters;
using ActorOrchestrator.Testing.Model.Faults;

namespace ActorOrchestrator.Tests.Jobs;

/// <summary>
/// Goal: the writers that need no session write nothing to a store that this release cannot read.
/// Method: a simulated member joins a store with a job, after a future release has recorded itself there.
/// </summary>
public sealed class RefusedReleaseTests
{
    private const string Own = "/simulated/__ao__/";

    [Fact]
    public async Task Neither_a_declared_job_nor_a_put_nor_a_command_is_stored()
    {
        await using TestCluster cluster = await TestCluster.StartAsync(1, configure: o => o.AddJobClient<int>("work"));
        await cluster.Members[0].Jobs<int>().PutAsync("x", 1);
        cluster.Etcd.Foreign(new ForeignWrite(Own + "release", """{"newest":"99.1.0","oldestReader":"99.0.0"}"""));
        string before = JobKeys();

        TestMember member = await cluster.AddMemberAsync(
            o => o.AddMessage<Add>().AddJobClient<long>("more", kind => kind.Declare("declared", 3)));
        IJobs<int> jobs = member.Jobs<int>();
        JobException put = await Assert.ThrowsAsync<JobException>(() => jobs.PutAsync("x", 2));
        JobException sent = await Assert.ThrowsAsync<JobException>(() => jobs.EnqueueAsync("x", new Add(1)));
        await cluster.AdvanceAsync(TimeSpan.FromSeconds(5));

        Assert.Equal(("AO-TRE-2703", "AO-TRE-2703"), (put.Code, sent.Code));
        Assert.False(sent.IsOutcomeUnknown);
        Assert.Equal(before, JobKeys());

        string JobKeys() => string.Join(' ', cluster.Time
            .Run(() => cluster.Members[0].Etcd.Kv.GetAsync(KeyRange.Prefix(Own + "jobs/")).AsTask()).Kvs
            .Select(key => $"{key.Key.ToStringUtf8()}@{key.ModRevision}"));
    }
}
