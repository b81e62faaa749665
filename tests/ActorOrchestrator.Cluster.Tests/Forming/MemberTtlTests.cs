namespace ActorOrchestrator.Cluster.Tests.Forming;

/// <summary>
/// Goal: a member with a TTL is listed or ends, also beside members without one.
/// Method: real clusters in this process. <see cref="Faults.DeploymentTests"/> kills processes.
/// </summary>
[Trait(Tier.Name, Tier.Slow)]
public sealed class MemberTtlTests : FormationScene
{
    [Fact]
    public async Task A_member_whose_lease_etcd_has_lost_lists_itself_again()
    {
        Node node = await StartAsync(0, formation => formation.MemberTtl = TimeSpan.FromMinutes(5));
        await UpAsync(node);
        Task terminated = node.System.WhenTerminated;
        long lost = Assert.Single(await KeysAsync(Nodes)).Lease;

        await Etcd.Lease.RevokeAsync(lost);

        await RealTime.UntilAsync(async () => terminated.IsCompleted || await KeysAsync(Nodes) is [_]);
        Assert.DoesNotContain(Assert.Single(await KeysAsync(Nodes)).Lease, new[] { 0, lost });
        Assert.DoesNotContain("AO-CLU-0222", node.Log, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Cut_off_from_etcd_a_member_with_a_ttl_ends_and_one_without_keeps_the_cluster_for_the_next()
    {
        Node old = await StartAsync(0, formation => formation.MemberTtl = Timeout.InfiniteTimeSpan);
        Node leased = await StartAsync(1, formation => formation.MemberTtl = TimeSpan.FromSeconds(8));
        await UpAsync(old, leased);
        Task terminated = leased.System.WhenTerminated;

        old.CutFromEtcd();
        leased.CutFromEtcd();
        await leased.LoggedAsync("its member-ttl has run out");
        await RealTime.UntilAsync(async () => await KeysAsync(Nodes) is [{ Lease: 0 }]);

        await UpAsync(old, await StartAsync(2));
        await RealTime.Expect(terminated, "the end of the member with a TTL");
    }
}
