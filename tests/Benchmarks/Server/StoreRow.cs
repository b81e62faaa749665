using System.Diagnostics;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.EtcdServer;
using Benchmarks.Core;

namespace Benchmarks.Server;

/// <summary>What the server costs by itself: memory, starts, and puts without a socket.</summary>
internal static class StoreRow
{
    private const int Keys = 1_000_000;
    private const int SomeKeys = 100_000;
    private const int Puts = 20_000;

    public static async Task RunAsync(int seed)
    {
        Console.WriteLine(Figure.Heading);
        await MemoryAsync(seed).ConfigureAwait(false);
        await InProcessAsync().ConfigureAwait(false);
        await RestartAsync(seed).ConfigureAwait(false);
    }

    private static async Task MemoryAsync(int seed)
    {
        await using Target real = await Target.RealAsync().ConfigureAwait(false);
        await using Target ours = await Target.OursAsync().ConfigureAwait(false);
        _ = await ours.Connection(0).Maintenance.StatusAsync().ConfigureAwait(false);
        Print("resident memory, idle", Resident(ours), "MB", Resident(real), 60);
        await real.FillAsync("m/", SomeKeys, 256, seed).ConfigureAwait(false);
        await ours.FillAsync("m/", SomeKeys, 256, seed).ConfigureAwait(false);
        Print($"resident memory, {SomeKeys:N0} keys of 256 B", Resident(ours), "MB", Resident(real), 200);
    }

    private static async Task InProcessAsync()
    {
        long start = Stopwatch.GetTimestamp();
        DirectoryInfo data = Directory.CreateTempSubdirectory("bench-embedded-");
        var options = new EtcdServerOptions { DataDir = data.FullName };
        double cold = 0;
        for (int i = 0; i < 3; i++)
        {
            start = Stopwatch.GetTimestamp();
            EmbeddedEtcd server = await EmbeddedEtcd.StartAsync(options).ConfigureAwait(false);
            var client = new EtcdClient(
                new EtcdClientOptions { Endpoints = { server.Address!.Endpoints[0] } }, server.OpenTransport());
            await client.Kv.PutAsync("a", "1").ConfigureAwait(false);
            double took = Stopwatch.GetElapsedTime(start).TotalMilliseconds;
            cold = i == 0 ? took : cold;
            if (i == 2)
            {
                Console.WriteLine(new Figure("start to first put in process, the first time", cold, "ms").AtMost(200));
                Console.WriteLine(new Figure("start to first put in process, again", took, "ms").AtMost(20));
                await Rounds.RateAsync(Puts, () => PutAsync(client)).ConfigureAwait(false);
                double rate = await Rounds.RateAsync(Puts, () => PutAsync(client)).ConfigureAwait(false);
                Console.WriteLine(new Figure("put in process, no socket, 1 caller", rate, "1/s").AtLeast(6_000));
            }

            await client.DisposeAsync().ConfigureAwait(false);
            await server.DisposeAsync().ConfigureAwait(false);
        }

        data.Delete(recursive: true);
    }

    private static async Task PutAsync(EtcdClient client)
    {
        for (int i = 0; i < Puts; i++)
        {
            await client.Kv.PutAsync("a", "1").ConfigureAwait(false);
        }
    }

    private static async Task RestartAsync(int seed)
    {
        DirectoryInfo data = Directory.CreateTempSubdirectory("bench-embedded-");
        var options = new EtcdServerOptions { DataDir = data.FullName };
        GC.Collect();
        long before = GC.GetTotalMemory(forceFullCollection: true);
        EmbeddedEtcd server = await EmbeddedEtcd.StartAsync(options).ConfigureAwait(false);
        var client = EtcdClient.Connect(server.Address!.ToString());
        await Store.FillAsync(client, "big/", Keys, 100, seed).ConfigureAwait(false);
        long memory = GC.GetTotalMemory(forceFullCollection: true) - before;
        Console.WriteLine(new Figure(
            $"memory of a key beside its bytes, {Keys:N0} keys", (memory / (double)Keys) - 111, "B").AtMost(180));
        await client.Maintenance.SnapshotAsync().GetAsyncEnumerator().MoveNextAsync().ConfigureAwait(false);
        await client.DisposeAsync().ConfigureAwait(false);
        await server.DisposeAsync().ConfigureAwait(false);

        long start = Stopwatch.GetTimestamp();
        server = await EmbeddedEtcd.StartAsync(options).ConfigureAwait(false);
        Console.WriteLine(new Figure(
            $"start with {Keys:N0} keys", Stopwatch.GetElapsedTime(start).TotalSeconds, "s").AtMost(5));
        client = EtcdClient.Connect(server.Address!.ToString());
        var all = KeyRange.Prefix("big/");
        var count = new RangeRequest { Key = all.Key, RangeEnd = all.End, CountOnly = true };
        RangeResponse counted = await client.Kv.RangeAsync(count).ConfigureAwait(false);
        if (counted.Count != Keys)
        {
            throw new InvalidOperationException($"{counted.Count} keys of {Keys} are left.");
        }

        await client.DisposeAsync().ConfigureAwait(false);
        await server.DisposeAsync().ConfigureAwait(false);
        data.Delete(recursive: true);
    }

    private static double Resident(Target target)
    {
        using var process = Process.GetProcessById(target.Members[0].Id);
        return process.WorkingSet64 / 1e6;
    }

    private static void Print(string what, double ours, string unit, double peer, double limit) =>
        Console.WriteLine(new Figure(what, ours, unit) { Peer = peer }.AtMost(limit));
}
