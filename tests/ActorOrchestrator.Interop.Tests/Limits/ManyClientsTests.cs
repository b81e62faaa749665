namespace ActorOrchestrator.Interop.Tests.Limits;

/// <summary>
/// Goal: 10,000 watchers, 100,000 leases and 1,000 connections are held by one embedded server, which serves others
/// meanwhile.
/// Method: a real process; all of them are there at once.
/// </summary>
[Collection(Lanes.Busy)]
[Trait(Tier.Name, Tier.Alone)]
public sealed class ManyClientsTests
{
    private const int Connections = 1_000;
    private const int Leases = 100_000;
    private const int Watchers = 10_000;

    [Fact]
    public async Task One_server_holds_many_watchers_leases_and_connections()
    {
        await using ServerProcess server = await ServerProcess.StartAsync(new() { Binary = EtcdBinary.Embedded });
        await using EtcdClient client = Connect(server);
        var many = new ParallelOptions { MaxDegreeOfParallelism = 200 };
        await Parallel.ForAsync(0, Leases, many, async (_, stop) =>
            await client.Lease.GrantAsync(new() { TTL = 600 }, cancellationToken: stop));
        EtcdClient[] others = [.. Enumerable.Range(0, Connections).Select(_ => Connect(server))];
        IEtcdWatcher[] watchers = [.. Enumerable.Range(0, Watchers).Select(i => others[i % Connections].Watch.Open(
            new WatchSpec(i % 10 == 0 ? KeyRange.Prefix("/many/") : KeyRange.Single($"/many/{i}"))))];
        await RealTime.Expect(Task.WhenAll(watchers.Select(watcher => watcher.Created)), "all watchers");

        Assert.Equal(Leases, (await client.Lease.LeasesAsync()).Leases.Count);
        long put = (await client.Kv.PutAsync("/many/7", "1")).Header.Revision;

        // One of each kind: its own key, and the prefix.
        foreach (IEtcdWatcher watcher in new[] { watchers[7], watchers[0], watchers[Watchers - 10] })
        {
            await foreach (WatchBatch batch in watcher.ReadAllAsync())
            {
                Assert.Equal(put, Assert.Single(batch.Events).Kv.ModRevision);
                break;
            }
        }

        await Task.WhenAll(others.Select(other => other.DisposeAsync().AsTask()));
        await client.Kv.PutAsync("/many/7", "2");
    }

    private static EtcdClient Connect(ServerProcess server) => TestClient.Connect($"{server.Endpoint}");
}
