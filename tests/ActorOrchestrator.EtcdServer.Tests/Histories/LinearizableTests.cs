using System.Collections.Concurrent;
using System.Diagnostics;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.EtcdServer.Tests.Storage;

namespace ActorOrchestrator.EtcdServer.Tests.Histories;

/// <summary>
/// Goal: S30, B5: whatever concurrent clients see could have happened one operation after the other, also when the
/// server stops under them and comes back.
/// Method: real threads on a server with a folder; <see cref="HistoryCheck"/> looks at what they asked and got. It is
/// shown to find a lost write, a stale read and a wrong order.
/// </summary>
[Trait(Tier.Name, Tier.Slow)]
public sealed class LinearizableTests
{
    private const int Clients = 6;
    private const int Lives = 3;
    private const int OperationsOfOneLife = 150;

    [Fact]
    public async Task Concurrent_clients_see_one_order_over_restarts()
    {
        await Seeds.ForEachAsync(4, async seed =>
        {
            DirectoryInfo folder = Directory.CreateTempSubdirectory("ao-history-");
            try
            {
                ConcurrentQueue<Operation> operations = [];
                List<(long, string, string?)> events = await RunAsync(folder.FullName, seed, operations);

                Assert.True(operations.Count(one => one.Ended is not null) > Clients * OperationsOfOneLife);
                Assert.Empty(HistoryCheck.Faults(operations, events).Take(3).Select(fault => $"seed {seed}: {fault}"));
            }
            finally
            {
                folder.Delete(recursive: true);
            }
        });
    }

    [Fact]
    public void A_history_that_cannot_have_been_is_found()
    {
        (long, string, string?)[] events = [(2, "a", "1"), (3, "a", "2")];
        Operation first = new(OperationKind.Put, "a", "1", Began: 1) { Ended = 2, Revision = 2, HasWritten = true };
        Operation second = new(OperationKind.Put, "a", "2", Began: 3) { Ended = 4, Revision = 3, HasWritten = true };
        Operation read = new(OperationKind.Read, "a", null, Began: 5) { Ended = 6, Revision = 3, Found = "2" };

        Assert.Empty(HistoryCheck.Faults([first, second, read], events));
        Assert.NotEmpty(HistoryCheck.Faults([first, second, read with { Found = "1" }], events));
        Assert.NotEmpty(HistoryCheck.Faults([first, second, read with { Found = "1", Revision = 2 }], events));
        Assert.NotEmpty(HistoryCheck.Faults([first, second with { Revision = 4 }, read], events));
        Assert.NotEmpty(HistoryCheck.Faults([first, read], events));
        Assert.NotEmpty(HistoryCheck.Faults([first with { Began = 5, Ended = 6 }, second], events));
        Assert.Empty(HistoryCheck.Faults(
            [first, second with { Ended = null, HasWritten = false }, read], events));
    }

    private static async Task<List<(long Revision, string Key, string? Value)>> RunAsync(
        string folder, int seed, ConcurrentQueue<Operation> operations)
    {
        var options = new EtcdServerOptions { DataDir = folder, Durability = Durability.None };
        options.ListenClientUrls.Clear();
        for (int life = 0; life < Lives; life++)
        {
            await using EmbeddedEtcd server = await EmbeddedEtcd.StartAsync(options);
            int left = Clients * OperationsOfOneLife;
            Task[] clients = [.. Enumerable.Range(0, Clients).Select(client => Task.Run(async () =>
            {
                await using EtcdClient etcd = Connect(server);
                var random = new Random((seed * 1_000) + (life * 100) + client);
                for (int i = 0; i < 2 * OperationsOfOneLife && !server.Ended.IsCompleted; i++)
                {
                    operations.Enqueue(await Operations.DoAsync(
                        etcd, random, $"{life}.{client}.{i}", Stopwatch.GetTimestamp));
                    Interlocked.Decrement(ref left);
                }
            }))];
            while (Volatile.Read(ref left) > 0)
            {
                await Task.Yield();
            }

            // In the middle of their work.
            await server.DisposeAsync();
            await Task.WhenAll(clients);
        }

        await using EmbeddedEtcd last = await EmbeddedEtcd.StartAsync(options);
        await using EtcdClient reader = Connect(last);
        return await Operations.EventsAsync(reader);
    }

    private static EtcdClient Connect(EmbeddedEtcd server) => new(
        new EtcdClientOptions { Endpoints = { EtcdEndpoint.Parse("http://in-process") } }, server.OpenTransport());
}
