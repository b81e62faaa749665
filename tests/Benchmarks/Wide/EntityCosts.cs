using System.Text.Json;
using ActorOrchestrator;
using ActorOrchestrator.Etcd;
using Benchmarks.Core;
using static Benchmarks.Wide.WideHost;

namespace Benchmarks.Wide;

/// <summary>Entities through the library.</summary>
internal static class EntityCosts
{
    private const int Page = 100;
    private const int ScanRounds = 9;

    public static async IAsyncEnumerable<ItemCost> OfCountAsync(int count)
    {
        await using WideHost host = await StartAsync((options, _) => options.AddEntities<CartActor, Cart>(Cart.Kind)
            .AddProjection<CountingProjection, Cart>(CountingProjection.Name));
        IEntities<Cart> carts = host.Get<IEntities<Cart>>();
        Tally tally = host.Get<Tally>();
        double put = await host.PutFloorAsync(count, Cart.OfBytes(0));
        double get = await CpuOfEachAsync(
            count, i => host.Etcd.Kv.GetAsync(KeyRange.Single(Store.Key("/floor/", i))).AsTask());
        double scan = await ScanAsync(async () => Array.ForEach(
            [.. (await host.Etcd.Kv.GetAsync(KeyRange.Prefix("/floor/"))).Kvs],
            stored => JsonSerializer.Deserialize<Cart>(stored.Value.Span)));

        // The projection counts each new entity. It is paused for the other rows.
        await tally.AwaitAsync(count, () => EachAsync(count, i => carts[$"{i}"].CallAsync(new Add())));
        double rebuild = await ScanAsync(
            () => tally.AwaitAsync(count, () => carts.RebuildProjectionAsync(CountingProjection.Name)));
        yield return new("projection: rebuild", CpuUnit, rebuild, scan, "range read and JSON");
        await new JobClient(host.Etcd, KeyPrefix.Of(Root)).PauseAsync(CountingProjection.Name, CountingProjection.Name);

        double readAll = await ScanAsync(() => carts.ReadAllAsync().CountAsync().AsTask());
        yield return new("ReadAllAsync", CpuUnit, readAll, scan, "range read and JSON");
        yield return new("ListPageAsync, each id", CpuUnit, await ScanAsync(ListAsync), scan, "range read and JSON");
        double read = await CpuOfEachAsync(count, i => carts[$"{i}"].GetStateAsync());
        yield return new("GetStateAsync", CpuUnit, read, get, "get");
        double watch = await CpuOfEachAsync(count, i => carts[$"{i}"].WatchAsync().FirstAsync().AsTask());
        yield return new("WatchAsync, until its first state", CpuUnit, watch, get, "get");

        yield return await WriteAsync("call with an id", i => carts[$"{i}"].CallAsync(new Add(), id: "one"));
        yield return await WriteAsync("call to a new entity", i => carts[$"new{i}"].CallAsync(new Add()));
        yield return await WriteAsync("call, async handler", i => carts[$"{i}"].CallAsync(new AddLater()));
        yield return await WriteAsync("call, one hot entity", _ => carts["hot"].CallAsync(new Add()));
        yield return await RingAsync("EnqueueAsync, until handled", 2, i => carts[$"{i}"].EnqueueAsync(new Ring()));
        yield return await RingAsync(
            "a call that sends with a deadline", 2, i => carts[$"{i}"].CallAsync(new RingOther($"new{i}")));
        yield return await RingAsync(
            "a reminder, set and handled", 3, i => carts[$"{i}"].CallAsync(new RingAfter(TimeSpan.Zero)));

        tally.IsBroken = true;
        yield return await RingAsync("a dead letter", 2, i => carts[$"{i}"].EnqueueAsync(new Ring()));
        await EachAsync(count, i => carts[$"{i}"].CallAsync(new Peek()));
        tally.IsBroken = false;
        double retry = await CpuAsync(count, () => tally.AwaitAsync(count, () => carts.RetryDeadLettersAsync()));
        yield return new("RetryDeadLettersAsync, until handled", CpuUnit, retry, 2 * put, $"2 × {PutFloor}");
        yield return await WriteAsync("DeleteAsync", i => carts[$"new{i}"].DeleteAsync());
        yield return await WriteAsync("EraseAsync", i => carts[$"{i}"].EraseAsync());

        // A scan takes milliseconds, so in a single round the background compilation can cost more than the scan.
        async Task<double> ScanAsync(Func<Task> all) =>
            (await Rounds.MediansAsync(ScanRounds, async () => [await CpuAsync(count, all)]))[0];

        async Task ListAsync()
        {
            ImmutableArray<string> page = await carts.ListPageAsync(Page);
            while (page.Length == Page)
            {
                page = await carts.ListPageAsync(Page, page[^1]);
            }
        }

        async Task<ItemCost> WriteAsync(string what, Func<int, Task> one) =>
            new(what, CpuUnit, await CpuOfEachAsync(count, one), put, PutFloor);

        async Task<ItemCost> RingAsync(string what, int commits, Func<int, Task> one) => new(
            what, CpuUnit, await CpuAsync(count, () => tally.AwaitAsync(count, () => EachAsync(count, one))),
            commits * put, $"{commits} × {PutFloor}");
    }

    public static async IAsyncEnumerable<ItemCost> OfUpgradeAsync(int count)
    {
        await using WideHost host = await StartAsync((options, _) => options.AddEntities<CartActor, Cart>(Cart.Kind));
        await EachAsync(count, i => host.Get<IEntities<Cart>>()[$"{i}"].CallAsync(new Add()));
        double put = await host.PutFloorAsync(count, Cart.OfBytes(0));
        await host.DeployAsync((options, _) => options.AddEntities<BasketActor, Basket>(Cart.Kind));
        double rewrite = await CpuAsync(count, () => host.Get<IEntities<Basket>>().RewriteAllAsync());
        yield return new("RewriteAllAsync", CpuUnit, rewrite, put, PutFloor);
    }

    /// <summary>An item is a kilobyte of state.</summary>
    public static async IAsyncEnumerable<ItemCost> OfStateBytesAsync(int bytes)
    {
        const int Entities = 100;
        const int Calls = 3_000;
        await using WideHost host = await StartAsync((options, _) => options.AddEntities<CartActor, Cart>(Cart.Kind));
        IEntities<Cart> carts = host.Get<IEntities<Cart>>();
        await EachAsync(Entities, i => carts[$"{i}"].CallAsync(new Fill(bytes)));
        double[] medians = await Rounds.MediansAsync(3, async () =>
        [
            await host.PutFloorAsync(Calls, Cart.OfBytes(bytes)),
            await CpuOfEachAsync(Calls, i => carts[$"{i % Entities}"].CallAsync(new Add())),
            await CpuOfEachAsync(Calls, i => carts[$"{i % Entities}"].CallAsync(new Peek())),
        ]);
        double[] costs = [.. medians.Select(cost => cost * 1_000 / bytes)];
        yield return new("call that changes a large state, each kB", CpuUnit, costs[1], costs[0], PutFloor);
        yield return new("call that reads a large state, each kB", CpuUnit, costs[2], costs[0], PutFloor);
    }
}
