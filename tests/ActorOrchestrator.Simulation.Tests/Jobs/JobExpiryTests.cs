namespace ActorOrchestrator.Simulation.Tests.Jobs;

/// <summary>
/// Goal: <c>KeepFinished</c> never deletes what an inbox holds.
/// Method: jobs that finish at once, in virtual time.
/// </summary>
public sealed class JobExpiryTests
{
    private static readonly TimeSpan Keep = TimeSpan.FromSeconds(10);

    [Fact]
    public async Task A_finished_job_with_a_command_is_reported_once_and_expires_when_its_inbox_is_empty()
    {
        await using TestCluster cluster = await TestCluster.StartAsync(1, configure: Configure);
        IJobs<int> jobs = cluster.Members[0].Jobs<int>();
        await jobs.PutAsync("x", 1);
        await jobs.WaitAsync("x");
        await jobs.EnqueueAsync("x", 500L);

        await cluster.AdvanceAsync(TimeSpan.FromMinutes(5));
        Assert.Single(cluster.Log, line => line.Message.Contains("once/x is kept", StringComparison.Ordinal));
        await jobs.DiscardDeadLettersAsync("x", Assert.Single((await jobs.GetInboxAsync("x"))!.Entries).Key);
        await cluster.AdvanceAsync(TimeSpan.FromMinutes(2));

        Assert.Empty(await jobs.ListAsync());
    }

    [Fact]
    public async Task A_command_that_races_with_the_expiry_is_either_refused_or_kept()
    {
        await using TestCluster cluster = await TestCluster.StartAsync(1, configure: Configure);
        IJobs<int> jobs = cluster.Members[0].Jobs<int>();
        HashSet<bool> outcomes = [];
        for (int lead = -30; lead < 30; lead++)
        {
            string id = $"x{lead}";
            await jobs.PutAsync(id, 1);
            DateTimeOffset expiresAt = (await jobs.WaitAsync(id)).ExpiresAt!.Value;
            await cluster.AdvanceAsync(expiresAt.AddMilliseconds(lead) - cluster.Time.GetUtcNow());

            bool isConfirmed = await Record.ExceptionAsync(() => jobs.EnqueueAsync(id, 1L)) is null;
            await cluster.AdvanceAsync(TimeSpan.FromSeconds(3));

            Assert.Equal(isConfirmed ? 1 : null, (await jobs.GetInboxAsync(id))?.Commands);
            outcomes.Add(isConfirmed);
            await jobs.DeleteAsync(id);
        }

        Assert.Equal(2, outcomes.Count);
    }

    private static void Configure(OrchestratorOptions options) => options.AddMessage<long>()
        .AddJobs<int>("once", _ => Task.CompletedTask, jobs => jobs.KeepFinished = Keep);
}
