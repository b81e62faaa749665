using Xunit.Abstractions;
using static ActorOrchestrator.Tests.Jobs.Faults.Upgrade.UpgradeCluster;

namespace ActorOrchestrator.Tests.Jobs.Faults.Upgrade;

/// <summary>
/// Goal: a rolling upgrade from the last release, and its rollback, lose, repeat and reorder nothing.
/// Method: three real processes of <see cref="UpgradeNode"/> are replaced one at a time, as in a StatefulSet, while
/// they send every kind of <see cref="Traffic"/>. <see cref="UpgradeAudit"/> judges what they have recorded.
/// </summary>
[Trait(Tier.Name, Tier.Alone)]
public sealed class RollingUpgradeTests(ITestOutputHelper output)
{
    private static readonly string[] Members = ["m1", "m2", "m3"];

    [UnixFact]
    public async Task The_last_release_is_upgraded_and_rolled_back_without_losing_or_repeating_anything()
    {
        string releasedProgram = await BuildReleaseAsync();
        var ledger = new UpgradeLedger(Directory.CreateTempSubdirectory("ao-upgrade-").FullName);
        output.WriteLine($"The ledger is in {ledger.Folder}.");
        await using ServerProcess etcd = await ServerProcess.StartAsync();
        await using var client = TestClient.Connect($"{etcd.Endpoint}");
        var jobs = new JobClient(client, KeyPrefix.Of("/app/"));
        await using var cluster = new UpgradeCluster(etcd, ledger, releasedProgram);
        foreach (string member in Members)
        {
            cluster.Start(member, Released);
        }

        await UntilProgressAsync(cluster);

        // A deploy prefers its new processes. The pin lets the outgoing release own a job until its last process stops.
        await jobs.MoveAsync(UpgradeNode.Kind, UpgradeNode.Jobs[0], Members[^1]);

        // While the releases are mixed, the first and the last member differ. So each release runs a partition.
        await jobs.MoveAsync(UpgradeEntity.Kind, "0", Members[0]);
        await jobs.MoveAsync(UpgradeEntity.Kind, "1", Members[^1]);

        await DeployAsync(cluster, ledger, from: Released, to: Current);
        await SpreadClaimsAsync(jobs, client);
        await DeployAsync(cluster, ledger, from: Current, to: Released);

        ledger.Close();
        await cluster.UntilAsync(
            "all senders end", entries => UpgradeAudit.MissingAct(entries, Act.Closed, cluster.Processes));
        await cluster.UntilAsync("all confirmed items arrive", UpgradeAudit.Unmatched);
        await UntilInboxesAreEmptyAsync(jobs);
        foreach (string member in Members)
        {
            await cluster.StopAsync(member);
        }

        Entry[] all = ledger.Read();
        Assert.Empty(UpgradeAudit.Unmatched(all));
        Assert.Empty(UpgradeAudit.DuplicatedOrReordered(all));
        Assert.Empty(UpgradeAudit.BrokenCheckpoints(all));
        Assert.Empty(UpgradeAudit.BrokenStates(all));
        IEnumerable<Entry> received = all.Where(entry => entry.Act is Act.Received);
        output.WriteLine($"Received: {JobFaultTests.Counts(received.Select(entry => Item.TrafficOf(entry.Sender)))}");
        Directory.Delete(ledger.Folder, recursive: true);
    }

    // With a login, a process spreads its claims over leases. A rollback meets those.
    private static async Task SpreadClaimsAsync(JobClient jobs, EtcdClient client)
    {
        await RealTime.Eventually(async () =>
        {
            string job = UpgradeNode.Jobs[1];
            foreach (string member in Members[1..])
            {
                await jobs.MoveAsync(UpgradeNode.Kind, job, member);
                await RealTime.Eventually(
                    async () => Assert.Equal(member, (await jobs.GetStatusAsync(UpgradeNode.Kind, job))?.Member));
            }

            RangeResponse all = await client.Kv.GetAsync(KeyRange.Prefix("/app/"));
            string claim = $"/claim/{UpgradeNode.Kind}/{job}";
            KeyValue stored = all.Kvs.Single(pair => pair.Key.ToStringUtf8().EndsWith(claim, StringComparison.Ordinal));
            Assert.Contains("\"session\":", stored.Value.ToStringUtf8(), StringComparison.Ordinal);
        });
    }

    private static async Task UntilInboxesAreEmptyAsync(JobClient jobs)
    {
        await RealTime.Eventually(async () => Assert.DoesNotContain(
            await jobs.ListInboxesAsync(UpgradeNode.Kind), inbox => inbox.Commands + inbox.Reminders > 0));
        Assert.DoesNotContain(await jobs.ListInboxesAsync(), inbox => inbox.DeadLetters > 0);
    }

    private async Task DeployAsync(UpgradeCluster cluster, UpgradeLedger ledger, string from, string to)
    {
        List<string> leaders = [];
        foreach (string member in Members)
        {
            await cluster.StopAsync(member);
            cluster.Start(member, to);
            await UntilProgressAsync(cluster);
            await cluster.UntilAsync(
                "every process is refused an id of the other release",
                entries => UpgradeAudit.MissingAct(entries, Act.Repeated, cluster.Processes));
            leaders.Add(UpgradeLedger.ReleaseOf(ledger.Read().Last(entry => entry.Act is Act.Led).Process));
        }

        // The oldest process leads. So each release places the jobs of a mixed cluster, and succeeds the other.
        Assert.Equal([from, from, to], leaders);
    }

    private async Task UntilProgressAsync(UpgradeCluster cluster)
    {
        TimeSpan since = Witness.Now;
        output.WriteLine($"{RealTime.Clock.GetUtcNow():mm:ss.f} {string.Join(", ", cluster.Processes)}");
        await cluster.UntilAsync(
            "all traffic makes progress",
            entries => UpgradeAudit.MissingProgress([.. entries.Where(entry => entry.At > since)], cluster.Processes));
    }
}
