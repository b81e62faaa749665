using ActorOrchestrator.Testing.Model.Faults;
using static ActorOrchestrator.OrchestratorProtocol;

namespace ActorOrchestrator.Simulation.Tests.Scenarios;

/// <summary>
/// Goal: S16 and S17: a member that is away for a moment has never been away, and a bad value stops nobody.
/// Method: whole members on the model in virtual time; the reactor notes what it sees.
/// </summary>
public sealed class DataTests
{
    private const int KeyQuarantined = 2400;

    [Fact]
    public async Task S16_A_member_that_dies_is_removed_once_and_not_at_once()
    {
        List<(TimeSpan At, RegisteredMember? Member)> seen = [];
        await using TestCluster cluster = await WatchMemberAsync("node-2", seen);
        TestMember dying = cluster.Members[1];
        await cluster.RunUntilAsync(() => seen is [.., { Member: not null }]);

        await cluster.KillAsync(dying);
        await cluster.RunUntilAsync(() => cluster.Find(EtcdKey.Of("/app/__ao__/member/node-2")) is null);
        TimeSpan goneAt = cluster.Time.Elapsed;
        await cluster.AdvanceAsync(TimeSpan.FromMinutes(1));

        Assert.Equal(
            [false, true, null], seen.SkipWhile(one => one.Member is null).Select(one => one.Member?.IsLeaving));
        Assert.InRange((seen[^1].At - goneAt).TotalSeconds, 5, 5.1);
    }

    [Fact]
    public async Task S16_A_member_that_registers_again_in_time_was_never_away_and_its_newest_word_counts()
    {
        List<(TimeSpan At, RegisteredMember? Member)> seen = [];
        await using TestCluster cluster = await WatchMemberAsync("node-2", seen);
        TestMember rolling = cluster.Members[1];
        await cluster.RunUntilAsync(() => seen is [.., { Member: not null }]);
        seen.RemoveAll(one => one.Member is null);

        await cluster.StopAsync(rolling);
        await cluster.AdvanceAsync(TimeSpan.FromSeconds(4));
        await cluster.RestartAsync(rolling, o => o.Advanced.Address = "http://new");
        await cluster.AdvanceAsync(TimeSpan.FromMinutes(1));

        Assert.DoesNotContain(seen, one => one.Member is null);
        Assert.Equal([false, true, false], seen.Select(one => one.Member!.IsLeaving));
        Assert.Equal("http://new", seen[^1].Member!.Info.Address);
        Assert.True(seen[^1].Member!.CreateRevision > seen[0].Member!.CreateRevision);
    }

    [Fact]
    public async Task S17_A_value_that_cannot_be_read_is_set_aside_until_it_is_repaired()
    {
        List<Snapshot> ticks = [];
        await using TestCluster cluster = await TestCluster.StartAsync(members: 0, configure: o =>
            o.Run((snapshot, _) =>
            {
                ticks.Add(snapshot);
                long sum = snapshot.All(App.Numbers).Sum(number => number.Value);
                return TickResult.Commit(PatchGroup.Named("sum").Mutate(App.N, _ => Patch.Set(sum)));
            }));
        cluster.Put(App.Numbers, "good", 1);
        cluster.Etcd.Foreign(new ForeignWrite("/app/number/bad", "{ no number"));
        cluster.Etcd.Foreign(new ForeignWrite("/app/of/a/newer/version", "?"));
        TestMember member = await cluster.AddMemberAsync();
        Func<long> quarantined = member.Measure("quarantine");

        await cluster.RunUntilAsync(() => cluster.Get(App.N).OrElse(0) == 1);
        await cluster.AdvanceAsync(TimeSpan.FromSeconds(1));

        EtcdKey bad = App.Numbers.At("bad").Key;
        QuarantineIs aside = Assert.IsType<QuarantineIs>(await member.AskAsync(new GetQuarantine()));
        Assert.Equal((bad, "AO-STA-2401"), aside.Keys.Select(key => (key.Key, key.Code)).Single());
        Assert.Equal(bad, member.Events.OfType<OrchestratorEvent.KeyQuarantined>().Single().Key.Key);
        Assert.Single(cluster.Log, line => line.EventId is KeyQuarantined);
        Assert.Equal(1, quarantined());
        Assert.Contains(bad, ticks[^1].Quarantine.Keys);
        Assert.NotNull(ticks[^1].Find(EtcdKey.Of("/app/of/a/newer/version")));

        cluster.Put(App.Numbers, "good", 2);
        await cluster.RunUntilAsync(() => cluster.Get(App.N).OrElse(0) == 2);
        cluster.Put(App.Numbers, "bad", 40);
        await cluster.RunUntilAsync(() => cluster.Get(App.N).OrElse(0) == 42);
        aside = Assert.IsType<QuarantineIs>(await member.AskAsync(new GetQuarantine()));
        Assert.Empty(aside.Keys);
        Assert.Empty(member.Faults);
    }

    // The second member is watched by the reactor of the first, which leads.
    private static async Task<TestCluster> WatchMemberAsync(
        string id, List<(TimeSpan At, RegisteredMember? Member)> seen)
    {
        TestCluster? running = null;
        running = await TestCluster.StartAsync(members: 1, configure: o => o.Run((snapshot, _) =>
        {
            RegisteredMember? member = snapshot.Members.Find(id);
            if (seen.Count == 0 || seen[^1].Member != member)
            {
                seen.Add((running!.Time.Elapsed, member));
            }

            return TickResult.Nothing;
        }));
        await running.LeaderAsync();
        await running.AddMemberAsync();
        return running;
    }
}
