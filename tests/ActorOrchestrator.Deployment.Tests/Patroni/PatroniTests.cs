using System.Text.Json.Nodes;
using Google.Protobuf;

namespace ActorOrchestrator.Deployment.Tests.Patroni;

/// <summary>
/// Goal: Patroni keeps its primary when the embedded server loses its leader, and fails over when the primary goes.
/// Method: two nodes with PostgreSQL on three members as processes; SIGKILL for their leader while others write.
/// </summary>
public sealed class PatroniTests
{
    private static readonly CallOptions Patient = new() { Deadline = RealTime.Patience };

    [Fact]
    public async Task The_primary_stays_although_the_leader_is_killed_and_a_replica_can_take_over_afterwards()
    {
        await using ServerCluster etcd = await ServerCluster.StartAsync(
            ServerProcessOptions.ThreeEmbedded with { Election = TimeSpan.FromMilliseconds(500) });
        await using var client = TestClient.Connect(string.Join(',', etcd.Address.Endpoints));

        // Both have a user while authentication is off, which Patroni learns from the fields of an error.
        await using var one = new PatroniNode("one", etcd.Address, usesProxies: false);
        JsonNode before = await one.RoleAsync("primary");
        await using var two = new PatroniNode("two", etcd.Address, usesProxies: true);
        await two.RoleAsync("replica");
        KeyValue held = await LeaderKeyAsync(client);
        await using (var writers = new Writers(name => PutAsync(client, name)))
        {
            await writers.MoreAsync(20);
            ServerProcess leader = await etcd.LeaderAsync();
            await leader.KillAsync();
            await writers.MoreAsync(20);

            // One round may have begun before the kill.
            int rounds = RoundsAsLeader(one);
            await RealTime.UntilAsync(() => RoundsAsLeader(one) >= rounds + 2, () => one.Log);
            await writers.StopAsync();
        }

        Assert.Equal(held, await LeaderKeyAsync(client));
        JsonNode after = await one.RoleAsync("primary");
        Assert.Equal($"{before["postmaster_start_time"]}", $"{after["postmaster_start_time"]}");
        Assert.DoesNotContain("demot", one.Log, StringComparison.OrdinalIgnoreCase);

        await one.StopAsync();
        await two.RoleAsync("primary");
        Assert.Equal(two.Name, (await LeaderKeyAsync(client)).Value.ToStringUtf8());
    }

    private static int RoundsAsLeader(PatroniNode node) => node.Log.AsSpan().Count("the leader with the lock");

    private static async Task<KeyValue> LeaderKeyAsync(EtcdClient client) => Assert.Single(
        (await client.Kv.RangeAsync(new() { Key = ByteString.CopyFromUtf8($"{PatroniNode.Prefix}leader") }, Patient))
        .Kvs);

    private static async Task<bool> PutAsync(EtcdClient client, string name)
    {
        try
        {
            await client.Kv.PutAsync(new PutRequest { Key = ByteString.CopyFromUtf8($"/load/{name}") }, Patient);
            return true;
        }
        catch (EtcdException)
        {
            return false; // Its member was killed.
        }
    }
}
