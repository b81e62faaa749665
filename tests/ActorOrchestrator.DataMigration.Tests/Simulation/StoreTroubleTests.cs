using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Testing.Clusters;
using ActorOrchestrator.Testing.Model;
using ActorOrchestrator.Testing.Model.Faults;

namespace ActorOrchestrator.DataMigration.Tests.Simulation;

/// <summary>
/// Goal: a leader that cannot write makes way for a member that can, and leads as long as it can write.
/// Method: whole clusters in virtual time; a fault plan refuses what one member, or everybody, writes.
/// </summary>
[Trait(Tier.Name, Tier.Full)]
public sealed class StoreTroubleTests
{
    private const string Full = "AO-ETC-0522";

    // What the leader answers commands with. Session and candidacy of the member are not met.
    private static readonly FaultMatch Answers = new(
        "Txn", $"{MigrationCluster.Keys.Commands.At("any").Key}".Replace("any", "", StringComparison.Ordinal),
        Client: "node-1");

    private static readonly TimeSpan Soon = TimeSpan.FromSeconds(20);
    private static readonly TimeSpan Later = TimeSpan.FromSeconds(45);

    public static TheoryData<string> Refusals() => new(Full, "");

    [Theory]
    [MemberData(nameof(Refusals))]
    public async Task A44_Who_cannot_write_at_its_first_ticks_is_followed_by_another(string error)
    {
        Fault refusal = error is "" ? new Fault.DenyPermission() : new Fault.Error(error);
        await using MigrationCluster migration = await StartAsync(
            FaultPlan.None.With(new FaultTrigger.Chance(1), refusal, Answers));
        TestCluster cluster = migration.Cluster;
        TestMember first = await cluster.LeaderAsync();
        Assert.Equal("node-1", first.Name);

        await cluster.AdvanceAsync(Soon);
        Assert.True(first.IsLeader, "It is given some time.");

        await cluster.AdvanceAsync(Later);
        TestMember second = await cluster.LeaderAsync();
        Assert.NotEqual(first, second);
        await AddAsync(migration, "s1");

        await cluster.AdvanceAsync(Later);
        Assert.True(second.IsLeader, "Who can write goes on leading.");
    }

    [Fact]
    public async Task A44_When_nobody_can_write_the_next_one_tries_and_recovers_when_there_is_space()
    {
        await using MigrationCluster migration = await StartAsync(FaultPlan.None);
        TestCluster cluster = migration.Cluster;
        TestMember first = await cluster.LeaderAsync();
        await AddAsync(migration, "s1");
        await AddAsync(migration, "s2");
        await cluster.RunUntilAsync(() => MigrationCluster.Keys.Serving is var serving
            && cluster.Get(serving, "s1") is Lookup<ServingRecord>.Found
            && cluster.Get(serving, "s2") is Lookup<ServingRecord>.Found);

        // What a worker leaves behind gives the leader something to write.
        await migration.AddAsync();
        await cluster.AdvanceAsync(Soon);
        cluster.Etcd.RaiseAlarm(AlarmType.Nospace);
        await cluster.KillAsync(cluster.Members[1]);
        await cluster.AdvanceAsync(Later + Soon);
        Assert.False(first.IsLeader);
        Assert.True(cluster.Members[2].IsLeader);

        var disarm = new AlarmRequest
        {
            Action = AlarmRequest.Types.AlarmAction.Deactivate,
            Alarm = AlarmType.Nospace,
        };
        Task disarmed = cluster.Etcd.CreateClient("operator").Maintenance.AlarmAsync(disarm).AsTask();
        await cluster.RunUntilAsync(() => disarmed.IsCompleted);

        // A full store is retried every 30 to 90 seconds, which is longer than a command waits.
        await cluster.AdvanceAsync(TimeSpan.FromSeconds(90));
        await AddAsync(migration, "s3");
    }

    /// <summary>The first node leads, because there is no other one yet.</summary>
    private static async Task<MigrationCluster> StartAsync(FaultPlan faults)
    {
        MigrationCluster migration =
            await MigrationCluster.StartAsync(nodes: 1, etcd: new ModelEtcdOptions { Faults = faults });
        await migration.Cluster.LeaderAsync();
        await migration.AddAsync();
        return migration;
    }

    private static Task AddAsync(MigrationCluster migration, string source) =>
        migration.AskAsync(new MigrationCommand.AddSource(new SourceConfig(source)));
}
