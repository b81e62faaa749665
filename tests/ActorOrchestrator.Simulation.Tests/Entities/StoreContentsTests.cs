using ActorOrchestrator.Entities;

namespace ActorOrchestrator.Simulation.Tests.Entities;

/// <summary>
/// Goal: a full store refuses calls and says what fills it, instead of forgetting ids.
/// Method: an <see cref="EntityCluster"/> in virtual time, whose small store is filled in one way.
/// </summary>
public sealed class StoreContentsTests
{
    private const long Quota = 4 << 20;

    private static readonly string Large = new('x', 50_000);

    [Theory]
    [InlineData("ids", "within a day.*ao entity forget-ids.*only affects new calls")]
    [InlineData("states", "Delete entities")]
    [InlineData("backlog", "ao inbox list")]
    [InlineData("history", "ao store reclaim")]
    public async Task The_refusal_and_the_warning_name_the_largest_part_and_its_remedy(string part, string remedy)
    {
        await using EntityCluster test = await EntityCluster.StartAsync(
            etcd: new() { QuotaBytes = Quota }, options: o => o.Advanced.AssumedQuotaBytes = Quota);
        test.OnActivated = AddHandlers;
        test.OnAwait = (_, _) => throw new TimeoutException();

        JobException refusal = Assert.Throws<JobException>(() =>
        {
            for (int i = 0; i < 1_000; i++)
            {
                Fill(test, part, $"{i}");
            }
        });
        await test.WaitAsync(11);
        test.Run(client => client.DeleteAsync("none"));
        await test.WaitAsync(1);

        string warning = test.Cluster.Log.Select(line => $"{line}")
            .Last(line => line.Contains("AO-JOB-0314", StringComparison.Ordinal));
        Assert.All([refusal.Message, warning], text => Assert.Matches($"Estimated MiB: {part}.*{remedy}", text));
    }

    private static void Fill(EntityCluster test, string part, string id) => _ = part switch
    {
        "ids" => test.Run(client => client.CallAsync<string>("a", new Echo(), id)) is not null,
        "states" => test.Run(client => client.CallAsync<int>(id, new Replace(id))) > 0,
        "backlog" => test.Enqueue("a", new AppendLater(Large)),
        _ => test.Run(client => client.CallAsync<int>("a", new Replace(id))) > 0,
    };

    private static void AddHandlers(EntityBehavior<List<string>> entity)
    {
        entity.Add<Echo, string>(
            _ =>
            {
                entity.State = [];
                return new(Large);
            },
            isAsynchronous: false);
        entity.Add<Replace, int>(
            replace =>
            {
                entity.State = [Large, replace.Text];
                return new(1);
            },
            isAsynchronous: false);
    }

    private sealed record Echo;

    private sealed record Replace(string Text);
}
