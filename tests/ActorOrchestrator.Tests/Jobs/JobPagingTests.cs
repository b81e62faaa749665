using ActorOrchestrator.Keys;
using ActorOrchestrator.Tests.Monitoring;

namespace ActorOrchestrator.Tests.Jobs;

/// <summary>
/// Goal: the pages of a list have each of its rows once, and a page does not read the others.
/// Method: the keys of jobs are written by hand into an etcd in memory.
/// </summary>
public sealed class JobPagingTests : StoredJobsTest
{
    private JobClient Lists => new(Client, KeyPrefix.Of("/app/"));

    [Theory]
    [InlineData(null, 1, 14)]
    [InlineData(null, 4, 14)]
    [InlineData("k", 2, 7)]
    public void The_pages_together_are_the_whole_list(string? kind, int limit, int count) => Run(async () =>
    {
        foreach (string id in (string[])["a", "a-b", "a/b", "a0", "\uff21", "\U0001F600"])
        {
            foreach (string path in (string[])[JobAddress.Of("k", id), JobAddress.Of("k-2", id)])
            {
                await AddJobAsync(path);
                await AddCommandAsync(path);
                await AddReminderAsync(path, Now);
            }
        }

        await AddJobAsync("k/empty");
        await AddJobAsync("k-2/empty");

        List<JobStatus> jobs =
            await CollectAsync(after => Lists.ListPageAsync(kind, limit, after), job => (job.Kind, job.Id));
        List<InboxStatus> inboxes =
            await CollectAsync(after => Lists.ListInboxesPageAsync(kind, limit, after), one => (one.Kind, one.Id));

        Assert.Equal((count, count / 7 * 6), (jobs.Count, inboxes.Count));
        Assert.Empty((await Lists.ListAsync(kind)).Except(jobs));
        Assert.Empty((await Lists.ListInboxesAsync(kind)).Except(inboxes));
    });

    [Fact]
    public void A_page_reads_its_own_jobs_and_stays_within_its_kind() => Run(async () =>
    {
        await AddIdleJobsAsync(100);
        await AddJobAsync("b/1");

        Assert.Equal(2 * 5, (await KeysOfAsync(() => Lists.ListPageAsync("k", 5, ("k", "1050")))).Sent);
        Assert.Equal("1000", Assert.Single(await Lists.ListPageAsync("k", 1, ("a", "gone"))).Id);
        Assert.Empty(await Lists.ListPageAsync("k", 1, ("z", "gone")));
        Assert.Equal(5, (await Lists.ListInboxesPageAsync("k", 5)).Length);
    });

    private static async Task<List<T>> CollectAsync<T>(
        Func<(string, string)?, Task<ImmutableArray<T>>> read, Func<T, (string, string)> nameOf)
    {
        List<T> all = [];
        while (all.Count < 100 && await read(all is [.., var last] ? nameOf(last) : null) is [_, ..] page)
        {
            all.AddRange(page);
        }

        return all;
    }
}
