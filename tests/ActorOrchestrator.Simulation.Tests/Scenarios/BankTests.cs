using ActorOrchestrator.Testing.Model;

namespace ActorOrchestrator.Simulation.Tests.Scenarios;

/// <summary>
/// Goal: S5: no reader ever sees half of a transfer.
/// Method: ten workers move money between random accounts for ten virtual minutes, and are killed at random.
/// </summary>
public sealed class BankTests
{
    private const int Accounts = 25;

    [Fact]
    public async Task S05_Every_snapshot_of_a_busy_bank_has_the_same_sum()
    {
        var random = new Random(5);
        long snapshots = 0;
        long transfers = 0;
        await using TestCluster cluster = await TestCluster.StartAsync(members: 10, seed: 5, o => o.Run(
            (snapshot, _) =>
            {
                snapshots++;
                transfers += snapshot.Changes.Count;
                Assert.Equal(0, snapshot.All(App.Numbers).Sum(account => account.Value));
                return TickResult.Commit(Transfer(random));
            },
            ReactorScope.Member,
            reactor => (reactor.TickInterval, reactor.Advanced.TickBurst) = (TimeSpan.FromSeconds(2), 1)),
            new ModelEtcdOptions { HistoryMax = 0 });

        for (int second = 0; second < 600; second++)
        {
            await cluster.AdvanceAsync(TimeSpan.FromMilliseconds(random.Next(2_000)));
            foreach (TestMember member in cluster.Members.Where(_ => random.Next(10) == 0))
            {
                member.Etcd.Watch.RequestProgress();
            }

            if (random.Next(20) == 0)
            {
                await cluster.RestartAsync(cluster.Members[random.Next(10)]);
            }
        }

        Assert.True(cluster.Time.Elapsed > TimeSpan.FromMinutes(9));
        Assert.InRange(snapshots, 2_000, 4_000);
        Assert.True(transfers > 10_000, $"Only {transfers} changes were seen.");
        Assert.All(cluster.Members, member => Assert.Empty(member.Faults));
        Assert.DoesNotContain(cluster.Log, line => line.EventId is 2502);
    }

    private static PatchGroup Transfer(Random random)
    {
        int from = random.Next(Accounts);
        int to = (from + random.Next(1, Accounts)) % Accounts;
        long amount = random.Next(100);
        return PatchGroup.Named("transfer")
            .Mutate(App.Numbers, $"{from}", old => Patch.Set(old.OrElse(0) - amount))
            .Mutate(App.Numbers, $"{to}", old => Patch.Set(old.OrElse(0) + amount));
    }
}
