using ActorOrchestrator.Entities;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Simulation.Tests.Durable;
using ActorOrchestrator.Testing.Model;
using ActorOrchestrator.Testing.Model.Faults;

namespace ActorOrchestrator.Simulation.Tests.Entities;

/// <summary>
/// Goal: partitions read their ids once, and a few at a time.
/// Method: a member restarts beside stored chunks, whose reads a simulated etcd delays or compacts away.
/// </summary>
public sealed class PartitionOpeningTests
{
    private const int Partitions = 3 * OpeningGate.MaxReaders;
    private const string Chunks = $"{Mailroom.Root}entity/ids/";

    private static readonly TimeSpan ReadTime = TimeSpan.FromSeconds(2);

    [Fact]
    public async Task An_opening_continues_behind_its_last_key_after_a_compaction()
    {
        const int Count = 1_100;
        await using EntityCluster test = await StartAsync(new Fault.CompactDuringPaging());
        await RestartAsync(test, Enumerable.Repeat(0, Count));

        await test.Cluster.RunUntilAsync(() => IsOpen(test, 0), TimeSpan.FromMinutes(2));

        int read = test.Cluster.Etcd.History.Calls.Select(call => call.Response).OfType<RangeResponse>()
            .Sum(page => page.Kvs.Count(key => key.Key.ToStringUtf8().StartsWith(Chunks, StringComparison.Ordinal)));
        Assert.Equal(Count, read);
    }

    [Fact]
    public async Task A_few_partitions_read_their_ids_at_once_and_one_without_ids_does_not_wait()
    {
        await using EntityCluster test = await StartAsync(new Fault.Delay(ReadTime));
        await RestartAsync(test, Enumerable.Range(0, Partitions - 1));

        await test.Cluster.AdvanceAsync(ReadTime / 2);
        Assert.Equal([Partitions - 1], OpenPartitions(test));

        await test.Cluster.AdvanceAsync(ReadTime);
        Assert.Equal(OpeningGate.MaxReaders + 1, OpenPartitions(test).Count());
    }

    [Fact]
    public async Task A_partition_with_a_waiting_command_goes_before_the_others_that_wait()
    {
        const int Last = 9; // In the order of the keys.
        await using EntityCluster test = await StartAsync(new Fault.Delay(ReadTime));
        test.OnAppend = (_, _) => throw new IOException("It stays in the inbox.");
        IEnumerable<string> ids = Enumerable.Range(0, 1_000).Select(number => $"e{number}");
        test.Enqueue(ids.First(id => EntityHash.PartitionOf(id, Partitions) == Last), new Append("x"));
        await RestartAsync(test, Enumerable.Range(0, Partitions));

        await test.Cluster.AdvanceAsync(ReadTime * 2.5);

        Assert.Contains(Last, OpenPartitions(test));
        Assert.Equal(2 * OpeningGate.MaxReaders, OpenPartitions(test).Count());
    }

    [Fact]
    public async Task Partitions_that_are_lost_while_they_read_or_wait_leave_their_places_to_later_ones()
    {
        await using EntityCluster test = await StartAsync(new Fault.Delay(ReadTime));
        await RestartAsync(test, Enumerable.Range(0, Partitions));
        await test.Cluster.AdvanceAsync(ReadTime / 2);

        await test.Cluster.LoseSessionAsync(test.Cluster.Members[0]);
        await test.Cluster.RunUntilAsync(() => OpenPartitions(test).Any());
        await test.Cluster.AdvanceAsync(ReadTime / 2);

        Assert.Equal(OpeningGate.MaxReaders, OpenPartitions(test).Count());
    }

    private static bool IsOpen(EntityCluster test, int partition) =>
        test.Cluster.Members[0].Process.Setting.Entities.Partitions
            .Find(EntityCluster.Kind, EntityHash.StartOf(partition, Partitions)) is not null;

    private static IEnumerable<int> OpenPartitions(EntityCluster test) =>
        Enumerable.Range(0, Partitions).Where(partition => IsOpen(test, partition));

    private static Task<EntityCluster> StartAsync(Fault onChunks) => EntityCluster.StartAsync(
        entities => entities.Partitions = Partitions,
        etcd: new() { Faults = FaultPlan.None.With(new FaultTrigger.Chance(1), onChunks, new("Range", Chunks)) });

    /// <param name="chunks">The partition of each chunk that is stored meanwhile.</param>
    private static async Task RestartAsync(EntityCluster test, IEnumerable<int> chunks)
    {
        await test.Cluster.StopAsync(test.Cluster.Members[0]);
        long until = test.Now.AddHours(1).ToUnixTimeSeconds();
        foreach ((int number, int partition) in chunks.Index())
        {
            string key = $"{Chunks}{EntityCluster.Kind}/{partition}/{until:x10}/{number:x8}";
            test.Cluster.Etcd.Foreign(new ForeignWrite(key, "ten bytes."));
        }

        await test.Cluster.RestartAsync(test.Cluster.Members[0]);
    }
}
