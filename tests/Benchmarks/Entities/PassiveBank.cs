using System.Diagnostics;
using ActorOrchestrator;
using ActorOrchestrator.Entities;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Inboxes;
using ActorOrchestrator.Jobs;
using ActorOrchestrator.Keys;
using ActorOrchestrator.TestSupport;
using Benchmarks.Core;
using Benchmarks.Jobs;
using Google.Protobuf;

namespace Benchmarks.Entities;

/// <summary>The heap is in MB, and the times are in milliseconds.</summary>
internal sealed record HostCosts(double Start, double Call, double Heap, double Takeover);

/// <summary>Measures hosts on a store of passive accounts, whose ids are also their balances.</summary>
internal sealed class PassiveBank(EtcdDeployment etcd, int accounts) : IAsyncDisposable
{
    private const int SerialCalls = 300;
    private const int PutsPerTransaction = 128;

    // A prime, so that calls spread over all keys and reach no account twice.
    private const int Stride = 7_919;

    private readonly EtcdClient _client = EtcdClient.Connect(etcd.ConnectionString);
    private long _used;

    public Task FillAsync()
    {
        var jobs = new JobKeys($"{BankHost.Root}{ReservedKeys.DefaultPath}/");
        var keys = new EntityKeys(new EntityInboxKeys(jobs.Inbox.Root), Account.Kind);
        ICodec<Balance> codec = new EntityOptions<Balance>().Codec;
        return Parallel.ForEachAsync(
            Enumerable.Range(0, accounts).Chunk(PutsPerTransaction),
            async (ids, cancel) =>
                await _client.Kv.TxnAsync(new() { Success = { ids.Select(Put) } }, Store.Slow, cancel));

        RequestOp Put(int id)
        {
            EntityRecord record = EntityRecord.None with { State = codec.Encode(new Balance(id, Commands: 1)) };
            return Op.Put(ByteString.CopyFromUtf8(keys.Record($"{id}")), record.Encode()!);
        }
    }

    /// <summary>The bytes between etcd and one idle host, in both directions.</summary>
    public async Task<double> IdleBytesPerSecondAsync(TimeSpan window)
    {
        await using var proxy = new TcpProxy(etcd.Cluster.Members[0].ClientPort);
        using MemberProcess host = BankProgram.Start(new("idle", etcd.ConnectionStringThrough([proxy.Port])));
        await BankHost.UntilBalancedAsync(_client, host.Name);
        await Task.Delay(window / 6); // The reads of the start are not idle traffic.
        long before = proxy.Up.Forwarded + proxy.Down.Forwarded;
        await Task.Delay(window);
        long bytes = proxy.Up.Forwarded + proxy.Down.Forwarded - before;
        await host.TerminateAsync();
        return bytes / window.TotalSeconds;
    }

    public async Task<HostCosts> MeasureAsync()
    {
        await using BankHost caller =
            await BankHost.StartAsync(new("caller", etcd.ConnectionString) { IsClient = true });
        var clock = Stopwatch.StartNew();
        using MemberProcess first = BankProgram.Start(new("first", etcd.ConnectionString));
        await first.ResultAsync();
        await UntilServingAsync(first, caller);
        double start = clock.Elapsed.TotalMilliseconds;

        List<double> calls = [];
        foreach (long id in UnusedIds().Take(SerialCalls))
        {
            clock.Restart();
            await CallAsync(caller, id);
            calls.Add(clock.Elapsed.TotalMilliseconds);
        }

        double heap = await first.MeasureAsync(BankProgram.Heap);

        using MemberProcess second = BankProgram.Start(new("second", etcd.ConnectionString));
        await BankHost.UntilBalancedAsync(_client, first.Name, second.Name);
        clock.Restart();
        Task exit = first.TerminateAsync();
        await UntilServingAsync(second, caller);
        double takeover = clock.Elapsed.TotalMilliseconds;
        await exit;
        await second.TerminateAsync();
        return new HostCosts(start, Figure.Median(calls), heap, takeover);
    }

    public async ValueTask DisposeAsync()
    {
        await _client.DisposeAsync();
        await etcd.DisposeAsync();
    }

    private static async Task CallAsync(BankHost caller, long id)
    {
        long cents = await caller.DepositAsync($"{id}");
        if (cents != id + 1)
        {
            throw new InvalidOperationException($"Account {id} has replied with {cents} cents instead of {id + 1}.");
        }
    }

    private async Task UntilServingAsync(MemberProcess host, BankHost caller)
    {
        await BankHost.UntilBalancedAsync(_client, host.Name);
        long width = EntityHash.StartOf(1, BankHost.Partitions);
        IEnumerable<long> onePerPartition =
            UnusedIds().DistinctBy(id => EntityHash.Of($"{id}") / width).Take(BankHost.Partitions);
        await Task.WhenAll(onePerPartition.Select(id => CallAsync(caller, id)));
    }

    private IEnumerable<long> UnusedIds()
    {
        while (++_used < accounts)
        {
            yield return _used * Stride % accounts;
        }
    }
}
