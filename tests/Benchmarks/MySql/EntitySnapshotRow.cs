using System.Diagnostics;
using System.Globalization;
using ActorOrchestrator;
using ActorOrchestrator.ChangeCapture;
using ActorOrchestrator.TestSupport;
using Benchmarks.Core;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Benchmarks.MySql;

/// <summary>Whether a host's memory grows with the keys of a snapshot that goes to entities. etcd is another process.
/// </summary>
internal static class EntitySnapshotRow
{
    private const int FewKeys = 100_000;
    private const int ManyKeys = 1_000_000;

    private static readonly TimeSpan SampleInterval = TimeSpan.FromSeconds(3);

    public static async IAsyncEnumerable<Figure> RunAsync()
    {
        await using ServerPair pair = await CaptureBenchmarks.StartAsync();
        await pair.InsertAsync(0, FewKeys, 1000);
        (double Heap, double Rate) few = await MeasureAsync(pair, FewKeys);
        await pair.InsertAsync(FewKeys, ManyKeys - FewKeys, 1000);
        (double Heap, double Rate) many = await MeasureAsync(pair, ManyKeys);
        yield return new Figure("largest live heap; peer: 100,000 keys", many.Heap, "MB").AtMostTimes(1.5, few.Heap);
        yield return new Figure("until all entities have handled it", many.Rate, "rows/s") { Peer = few.Rate };
    }

    private static async Task<(double Heap, double Rate)> MeasureAsync(ServerPair pair, int keys)
    {
        await using EtcdDeployment etcd = await EtcdDeployment.StartPlainAsync(EtcdBinary.Current);
        var handled = new Counter();
        HostApplicationBuilder builder = Host.CreateEmptyApplicationBuilder(null);
        builder.Services.AddSingleton(handled)
            .AddActorOrchestrator("shop", o => o.UseEtcd(etcd.ConnectionString).AddEntities<Buyer, decimal>("buyers"))
            .AddChangeCapture("default", o => o.UseEtcd(etcd.ConnectionString).AddMySqlFeed(
                "orders", $"{pair.Source.ConnectionString};Database=shop",
                feed => feed.RouteToEntities<Order>("orders", "buyers", IdOf)));
        using IHost host = builder.Build();
        long began = Stopwatch.GetTimestamp();
        await host.StartAsync();
        long heap = 0;
        long progressAt = began;
        while (handled.Count is var count && count < keys)
        {
            await Task.Delay(SampleInterval);
            heap = Math.Max(heap, GC.GetTotalMemory(forceFullCollection: true));
            progressAt = handled.Count > count ? Stopwatch.GetTimestamp() : progressAt;
            if (Stopwatch.GetElapsedTime(progressAt) > TimeSpan.FromMinutes(1))
            {
                FeedView feed = await host.Services.GetRequiredService<FeedClient>().GetAsync("orders");
                throw new InvalidOperationException($"The snapshot has stopped after {count} rows. {feed.Reason}");
            }
        }

        double rate = keys / Stopwatch.GetElapsedTime(began).TotalSeconds;
        await host.StopAsync();
        return (heap / 1e6, rate);

        static string IdOf(Order order) => order.Id.ToString(CultureInfo.InvariantCulture);
    }

    private sealed record Order(long Id, decimal Amount);

    private sealed class Counter
    {
        private long _count;

        public long Count => Volatile.Read(ref _count);

        public void Add() => Interlocked.Increment(ref _count);
    }

    private sealed class Buyer : EntityActor<decimal>
    {
        public Buyer(Counter handled)
            : base(-1) => Command<Change<Order>>(change =>
        {
            State = change.Row.Amount;
            handled.Add();
        });
    }
}
