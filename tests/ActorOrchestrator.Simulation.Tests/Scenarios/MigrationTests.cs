using static ActorOrchestrator.OrchestratorProtocol;

namespace ActorOrchestrator.Simulation.Tests.Scenarios;

/// <summary>
/// Goal: S18: stored keys are brought to a new version exactly once, and never touched by an old program.
/// Method: three steps that each add a digit, so that one that is left out or done twice shows in the number.
/// </summary>
public sealed class MigrationTests
{
    private static readonly EtcdKey Version = EtcdKey.Of("/app/__ao__/schema-version");

    [Theory]
    [InlineData(null, 123)]
    [InlineData("1", 23)]
    [InlineData("3", 0)]
    public async Task S18_The_leader_alone_brings_keys_to_its_version(string? stored, long digits)
    {
        int ticks = 0;
        await using TestCluster cluster = await TestCluster.StartAsync(members: 0, configure: o =>
        {
            Migrating(o);
            o.Run((snapshot, _) =>
            {
                ticks++;
                Assert.Equal(digits, snapshot.Get(App.N).OrElse(0));
                return TickResult.Nothing;
            }, ReactorScope.Member);
            o.AddReactor<Idle>(App.Prefix);
        });
        if (stored is not null)
        {
            cluster.Etcd.Foreign(new Testing.Model.Faults.ForeignWrite(Version.ToString(), stored));
        }

        await cluster.AddMemberAsync();
        await cluster.AddMemberAsync();
        await cluster.AdvanceAsync(TimeSpan.FromSeconds(10));

        Assert.Equal(digits, cluster.Get(App.N).OrElse(0));
        Assert.Equal("3", cluster.Find(Version)?.Value.ToStringUtf8());
        Assert.Equal(digits == 0 ? 0 : 1, cluster.Members.Sum(
            member => member.Events.OfType<OrchestratorEvent.Migrated>().Count()));
        Assert.True(ticks > 2);
        Assert.DoesNotContain(cluster.Log, line => line.EventId is 2502);
    }

    [Fact]
    public async Task S18_Who_does_not_lead_waits_for_the_leader()
    {
        await using TestCluster cluster = await TestCluster.StartAsync(members: 1, configure: o =>
            o.Run((_, _) => TickResult.Nothing));
        TestMember old = await cluster.LeaderAsync();
        TestMember newer = await cluster.AddMemberAsync(o =>
        {
            Migrating(o);
            o.AddReactor<Idle>(App.Prefix, ReactorScope.Member);
        });

        await cluster.AdvanceAsync(TimeSpan.FromSeconds(10));
        OrchestratorStatus status = await newer.AskAsync(new GetStatus());
        Assert.All(status.Trees, tree => Assert.Equal(TreePhase.Gating, tree.Phase));
        Assert.Equal("1", cluster.Find(Version)?.Value.ToStringUtf8());

        await cluster.StopAsync(old);
        await cluster.AdvanceAsync(TimeSpan.FromSeconds(10));
        status = await newer.AskAsync(new GetStatus());
        Assert.All(status.Trees, tree => Assert.Equal(TreePhase.Ready, tree.Phase));
        Assert.Equal(23, cluster.Get(App.N).OrElse(0));

        // The old program must not touch what it does not understand.
        await cluster.RestartAsync(old);
        await cluster.RunUntilAsync(() => old.Failure is not null);
        Assert.Equal(("AO-TRE-2703", 4), (old.Failure!.Code, old.Failure.ExitCode));
        await cluster.AdvanceAsync(TimeSpan.FromSeconds(10));
        Assert.False(old.IsLeader);
        Assert.Equal([newer], cluster.Queue());
    }

    [Fact]
    public Task S18_A_migration_goes_on_where_a_crash_has_left_it() =>
        Seeds.ForEachAsync(30, async seed =>
        {
            await using TestCluster cluster = await TestCluster.StartAsync(members: 2, seed, o =>
            {
                Migrating(o);
                o.Run((_, _) => TickResult.Nothing);
            });
            TestMember leader = await cluster.LeaderAsync();

            // It takes about 15 milliseconds.
            await cluster.AdvanceAsync(TimeSpan.FromMicroseconds(new Random(seed).Next(20_000)));
            await cluster.KillAsync(leader);
            await cluster.RunUntilAsync(() => cluster.Find(Version)?.Value.ToStringUtf8() is "3");

            await cluster.AdvanceAsync(TimeSpan.FromSeconds(15));
            Assert.Equal(123, cluster.Get(App.N).OrElse(0));
        });

    [Fact]
    public async Task The_application_does_not_lead_on_keys_that_are_not_migrated()
    {
        bool isMended = false;
        await using TestCluster cluster = await TestCluster.StartAsync(members: 1, configure: o =>
            o.Run((_, _) => TickResult.Nothing));
        TestMember old = await cluster.LeaderAsync();
        TestMember newer = await cluster.AddMemberAsync(o =>
        {
            o.Advanced.SchemaVersion = 2;
            o.AddMigration(2, _ => isMended ? [] : throw new InvalidOperationException("Not yet."));
        });
        Task<FenceToken> leads = newer.Leadership.WaitAsync().AsTask();
        await cluster.AdvanceAsync(TimeSpan.FromSeconds(5));

        await cluster.StopAsync(old);
        await cluster.AdvanceAsync(TimeSpan.FromSeconds(10));
        Assert.Equal([newer], cluster.Queue());
        Assert.Equal((false, false), (newer.Leadership.IsLeader, leads.IsCompleted));

        isMended = true;
        await cluster.RunUntilAsync(() => newer.Leadership.IsLeader);
        Assert.Equal("2", cluster.Find(Version)?.Value.ToStringUtf8());
    }

    private static void Migrating(OrchestratorOptions options)
    {
        options.Advanced.SchemaVersion = 3;
        for (int i = 1; i <= 3; i++)
        {
            int digit = i;
            options.AddMigration(digit, _ =>
                [PatchGroup.Named("digit").Mutate(App.N, old => Patch.Set((old.OrElse(0) * 10) + digit))]);
        }
    }

    private sealed class Idle : IReactor
    {
        public TickResult Tick(Snapshot snapshot, TickContext context) => TickResult.Nothing;
    }
}
