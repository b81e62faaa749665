namespace ActorOrchestrator.Simulation.Tests.Jobs;

/// <summary>
/// Goal: a sender remembers where a job runs while it sends to it, and not for ever.
/// Method: the lookups in etcd's history are counted, in virtual time.
/// </summary>
public sealed class OwnerCacheTests
{
    [Fact]
    public async Task The_owner_of_a_job_that_gets_no_more_messages_is_forgotten()
    {
        await using TestCluster cluster = await TestCluster.StartAsync(2, configure: o => o
            .AddMessage(codec: Codec.Int64).AddJobs<int>(
                "work", job => Task.Delay(Timeout.InfiniteTimeSpan, job.Time, job.Stopping),
                jobs => jobs.Declare("rare", 0).Declare("busy", 0)));
        await cluster.AdvanceAsync(TimeSpan.FromSeconds(10));
        string owner = (await cluster.Members[0].Jobs<int>().GetStatusAsync("rare"))!.Member!;
        IJobs<int> jobs =
            cluster.Members.First(member => !member.Name.Equals(owner, StringComparison.Ordinal)).Jobs<int>();
        List<int> lookups = [];

        foreach (int seconds in (int[])[0, 30, 50, 130])
        {
            await cluster.AdvanceAsync(TimeSpan.FromSeconds(seconds));
            await SendAsync("busy");
            await SendAsync("rare");
            lookups.Add(cluster.Etcd.History.Calls.Select(call => call.Request).OfType<TxnRequest>().Count(IsLookup));
        }

        Assert.Equal([1, 1, 1, 2], lookups);

        // A method takes no messages, which only its owner can say.
        Task SendAsync(string id) => Assert.ThrowsAsync<JobException>(() => jobs.SendAsync(id, 0L));

        static bool IsLookup(TxnRequest request) => request is { Compare: [], Success: [var spec, _] }
            && spec.RequestRange?.Key.ToStringUtf8().EndsWith("/spec/work/rare", StringComparison.Ordinal) is true;
    }
}
