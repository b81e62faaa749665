using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using Benchmarks.Core;
using Google.Protobuf;

namespace Benchmarks.Server;

/// <summary>Rows about keys: 8-byte keys, 256-byte values.</summary>
internal static class KeyLoads
{
    /// <summary>As in etcd's own test of watches behind large reads.</summary>
    public const int LargeReaders = 10;

    private const int Keys = 10_000;
    private const int ManyKeys = 300_000;
    private const int MostKeys = 1_000_000;
    private const int OpsMax = 128;

    private static readonly ByteString Value = ByteString.CopyFrom(new byte[256]);

    public static ImmutableArray<Load> All { get; } =
    [
        Put(1, 1, 1.0, 1.3), Put(100, 100, 1.0, 1.4), Put(1_000, 100, 1.0, 1.6),
        Range(1, false, 1.1, 1.6), Range(100, false, 1.0, 1.25), Range(1, true, 1.1, 1.6), Range(100, true, 1.0, 1.25),
        Txn(1, 1.0, 1.4), Txn(100, 1.0, 1.4),
        new("txn", $"transactions of {OpsMax} puts, 1 client (operations)", 1, 1.0, 2, Wide),
        new("txn", "increment of a number, 1 client", 1, 1.0, 1.3, Increment),
        new("txn", "compare-and-swap of one key, 8 clients", 8, 1.0, 1.5, Swap),
        new("list", $"list of {Keys:N0} keys", 1, 1.0, 2, List),
        new("list", $"list of 5 MB, {LargeReaders} clients, 1 connection", LargeReaders, 1.0, 1.3, LargeListAsync),
        new("mixed", $"mixed txns, {ManyKeys:N0} keys, limit 10, 100 clients", 100, 5, 50, Mixed),
        new("million", $"put, {MostKeys:N0} keys in the store, 100 clients", 100, 1.0, 1.4, AmongMany)
        {
            IsHeavy = true,
        },
        Large(1), Large(16),
    ];

    /// <summary>Reads 100 values of 50 kB, all clients on the first connection.</summary>
    public static async Task<Func<int, Task<int>>> LargeListAsync(Target target, int seed)
    {
        await target.FillAsync("large/", 100, 50_000, seed).ConfigureAwait(false);
        return Listing(target, KeyRange.Prefix("large/"));
    }

    private static ByteString Key(int number) => ByteString.CopyFromUtf8($"k{number % Keys:0000000}");

    private static Load Put(int clients, int connections, double must, double aim) => new(
        "put", $"put, {clients:N0} clients, {connections} connections", clients, must, aim, (target, _) =>
        {
            int next = 0;
            return Call(async client =>
            {
                await target.Connection(client % connections).Kv.PutAsync(
                    new PutRequest { Key = Key(Interlocked.Increment(ref next)), Value = Value }).ConfigureAwait(false);
                return 1;
            });
        });

    // Over a few keys: the history is what fills the store.
    private static Load Large(int clients) => new(
        "large", $"put of 25 kB, {clients} clients", clients, 1.0, 1.3, (target, seed) =>
        {
            byte[] bytes = new byte[25_000];
            new Random(seed).NextBytes(bytes);
            var value = ByteString.CopyFrom(bytes);
            return Call(async client =>
            {
                await target.Connection(client).Kv.PutAsync(new PutRequest { Key = Key(client), Value = value })
                    .ConfigureAwait(false);
                return 1;
            });
        })
    {
        IsHeavy = true,
    };

    private static async Task<Func<int, Task<int>>> AmongMany(Target target, int seed)
    {
        await target.FillAsync("many/", MostKeys, 256, seed).ConfigureAwait(false);
        Random[] random = [.. Enumerable.Range(0, 100).Select(client => new Random(seed + client))];
        return async client =>
        {
            var put = new PutRequest { Key = Store.Key("many/", random[client].Next(MostKeys)), Value = Value };
            await target.Connection(client).Kv.PutAsync(put).ConfigureAwait(false);
            return 1;
        };
    }

    private static Load Range(int clients, bool serializable, double must, double aim) => new(
        "range", $"range, {(serializable ? "serializable" : "linearizable")}, {clients} clients", clients, must, aim,
        async (target, seed) =>
        {
            await target.FillAsync("k", Keys, 256, seed).ConfigureAwait(false);
            int next = 0;
            return async client =>
            {
                await target.Connection(client).Kv.RangeAsync(new RangeRequest
                {
                    Key = Key(Interlocked.Increment(ref next)),
                    Serializable = serializable,
                }).ConfigureAwait(false);
                return 1;
            };
        });

    private static Load Txn(int clients, double must, double aim) => new(
        "txn", $"transaction with one put, {clients} clients", clients, must, aim, (target, _) =>
        {
            int next = 0;
            return Call(async client =>
            {
                var txn = new TxnRequest { Success = { Op.Put(Key(Interlocked.Increment(ref next)), Value) } };
                await target.Connection(client).Kv.TxnAsync(txn).ConfigureAwait(false);
                return 1;
            });
        });

    private static Task<Func<int, Task<int>>> Wide(Target target, int seed)
    {
        int next = 0;
        return Call(async _ =>
        {
            var txn = new TxnRequest();
            for (int i = 0; i < OpsMax; i++)
            {
                txn.Success.Add(Op.Put(Key(next++), Value));
            }

            await target.Connection(0).Kv.TxnAsync(txn).ConfigureAwait(false);
            return OpsMax;
        });
    }

    private static Task<Func<int, Task<int>>> Increment(Target target, int seed) =>
        Call(async _ => await SwapAsync(target.Connection(0), "number").ConfigureAwait(false));

    private static Task<Func<int, Task<int>>> Swap(Target target, int seed) =>
        Call(async client => await SwapAsync(target.Connection(client), "shared").ConfigureAwait(false));

    /// <returns>1 if nobody was faster.</returns>
    private static async Task<int> SwapAsync(EtcdClient client, string name)
    {
        KeyValue? found = await client.Kv.GetAsync(name).ConfigureAwait(false);
        long revision = found?.ModRevision ?? 0;
        TxnResponse answer = await ActorOrchestrator.Etcd.Txn.When(Guard.ModRevision(name).EqualTo(revision))
            .Then(Op.Put(name, $"{revision}")).CommitAsync(client.Kv).ConfigureAwait(false);
        return answer.Succeeded ? 1 : 0;
    }

    private static async Task<Func<int, Task<int>>> List(Target target, int seed)
    {
        await target.FillAsync("list/", Keys, 256, seed).ConfigureAwait(false);
        return Listing(target, KeyRange.Prefix("list/"));
    }

    private static Func<int, Task<int>> Listing(Target target, KeyRange range) => async _ =>
    {
        await target.Connection(0).Kv.RangeAsync(new RangeRequest { Key = range.Key, RangeEnd = range.End })
            .ConfigureAwait(false);
        return 1;
    };

    // As etcd's own benchmark does it: half of them read ten keys from somewhere on, and count the rest.
    private static async Task<Func<int, Task<int>>> Mixed(Target target, int seed)
    {
        await target.FillAsync("mixed/", ManyKeys, 256, seed).ConfigureAwait(false);
        Random[] random = [.. Enumerable.Range(0, 100).Select(client => new Random(seed + client))];
        return async client =>
        {
            ByteString key = Store.Key("mixed/", random[client].Next(ManyKeys));
            RequestOp operation = random[client].Next(2) == 0
                ? Op.Put(key, Value)
                : new RequestOp
                {
                    RequestRange = new RangeRequest { Key = key, RangeEnd = KeyRange.Prefix("mixed/").End, Limit = 10 },
                };
            await target.Connection(client).Kv.TxnAsync(new TxnRequest { Success = { operation } })
                .ConfigureAwait(false);
            return 1;
        };
    }

    private static Task<Func<int, Task<int>>> Call(Func<int, Task<int>> call) => Task.FromResult(call);
}
