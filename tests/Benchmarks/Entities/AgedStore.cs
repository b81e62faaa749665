using System.Buffers.Binary;
using System.Diagnostics;
using ActorOrchestrator.Entities;
using ActorOrchestrator.Entities.Ids;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Jobs;
using ActorOrchestrator.Keys;
using ActorOrchestrator.TestSupport;
using Benchmarks.Core;
using Benchmarks.Jobs;
using Google.Protobuf;

namespace Benchmarks.Entities;

/// <summary>An etcd with the ids that a day of calls leaves, in full chunks.</summary>
internal sealed class AgedStore(EtcdDeployment etcd, int kinds) : IAsyncDisposable
{
    private const int PrintBytes = 2;
    private const int ChunkSeconds = 30 * 60;

    // The chunks expire at 46 times of the next day, and none of them during a run.
    private const int ExpiryTimes = 46;
    private const int FirstExpiry = 3;

    private const int ChunksPerWrite = 12;
    private const int ChunksPerRead = 32;

    public static JobKeys Jobs { get; } = new($"{BankHost.Root}{ReservedKeys.DefaultPath}/");

    public EtcdClient Client { get; } = EtcdClient.Connect(etcd.ConnectionString);

    private int Partitions => kinds * BankHost.Partitions;

    /// <param name="rate">Calls a second, to all kinds together.</param>
    public static async Task<AgedStore> StartAsync(int rate, int kinds = 1)
    {
        var store = new AgedStore(await EtcdDeployment.StartPlainAsync(EtcdBinary.First), kinds);
        long now = RealTime.Clock.GetUtcNow().ToUnixTimeSeconds();
        int chunks = (int)(rate * TimeSpan.SecondsPerDay / IdChunk.Capacity);
        await Parallel.ForEachAsync(Enumerable.Range(0, chunks).Chunk(ChunksPerWrite), async (some, cancel) =>
        {
            var write = new TxnRequest { Success = { some.SelectMany(chunk => store.PutsOf(chunk, now)) } };
            await store.Client.Kv.TxnAsync(write, Store.Slow, cancel);
        });
        return store;
    }

    public MemberProcess StartHost(string name) =>
        BankProgram.Start(new(name, etcd.ConnectionString) { Kinds = kinds });

    public Task<BankHost> StartCallerAsync() =>
        BankHost.StartAsync(new("caller", etcd.ConnectionString) { IsClient = true, Kinds = kinds });

    /// <summary>Reads all ids with one request after the other, and keeps none.</summary>
    /// <returns>The seconds that it took.</returns>
    public async Task<double> ReadBareAsync()
    {
        var clock = Stopwatch.StartNew();
        for (int partition = 0; partition < Partitions; partition++)
        {
            await ReadAsync(KeyRange.Prefix(FolderOf("ids", partition)));
            await ReadAsync(KeyRange.Prefix(FolderOf("prints", partition)));
        }

        return clock.Elapsed.TotalSeconds;
    }

    public async ValueTask DisposeAsync()
    {
        await Client.DisposeAsync();
        await etcd.DisposeAsync();
    }

    private static string FolderOf(string folder, int partition)
    {
        (int kind, int number) = Math.DivRem(partition, BankHost.Partitions);
        return $"{new EntityInboxKeys(Jobs.Inbox.Root).Entities}{folder}/{BankHost.KindName(kind)}/{number}/";
    }

    private static byte[] RandomBytes(int bytesPerId)
    {
        byte[] bytes = new byte[IdChunk.Capacity * bytesPerId];
        Random.Shared.NextBytes(bytes);
        return bytes;
    }

    private RequestOp[] PutsOf(int chunk, long now)
    {
        byte[] hashes = RandomBytes(IdHash.Bytes);
        IEnumerable<ulong> ascending = Enumerable.Range(0, IdChunk.Capacity)
            .Select(at => BinaryPrimitives.ReadUInt64BigEndian(hashes.AsSpan(at * IdHash.Bytes))).Order();
        foreach ((int at, ulong high) in ascending.Index())
        {
            BinaryPrimitives.WriteUInt64BigEndian(hashes.AsSpan(at * IdHash.Bytes), high);
        }

        (int number, int partition) = Math.DivRem(chunk, Partitions);
        long until = ((now / ChunkSeconds) + FirstExpiry + (number % ExpiryTimes)) * ChunkSeconds;
        return [Put("ids", hashes), Put("prints", RandomBytes(PrintBytes))];

        RequestOp Put(string folder, byte[] value) => Op.Put(
            ByteString.CopyFromUtf8($"{FolderOf(folder, partition)}{until:x10}/{number:x8}"),
            UnsafeByteOperations.UnsafeWrap(value));
    }

    private async Task ReadAsync(KeyRange range)
    {
        var read = new RangeRequest { Key = range.Key, RangeEnd = range.End, Limit = ChunksPerRead };
        while (await Client.Kv.RangeAsync(read, Store.Slow) is { More: true } page)
        {
            read.Key = ByteString.CopyFrom([.. page.Kvs[^1].Key.Span, 0]);
        }
    }
}
