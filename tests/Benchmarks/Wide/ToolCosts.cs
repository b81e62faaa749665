using System.Diagnostics;
using System.Globalization;
using ActorOrchestrator;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using Benchmarks.Core;
using Benchmarks.Etcd;

namespace Benchmarks.Wide;

/// <summary><c>ao</c> and the HTTP API. Needs GNU time and etcdctl.</summary>
internal static class ToolCosts
{
    // A list that has found dead letters has done its work.
    private const int UnhealthyExit = 5;

    // A build of this project is not compiled ahead of time, as the installed tool is.
    private static readonly string Ao =
        Environment.GetEnvironmentVariable("AO_PROGRAM") ?? Path.Combine(AppContext.BaseDirectory, "ao");

    public static async IAsyncEnumerable<ItemCost> OfKeysAsync(int count)
    {
        using EtcdProcess server = await EtcdProcess.StartAsync();
        await using EtcdClient etcd = server.Client();
        foreach (int[] some in Enumerable.Range(0, count).Chunk(100))
        {
            await etcd.Kv.TxnAsync(new TxnRequest { Success = { some.Select(i => Op.Put($"/keys/{i}", $"{i:D100}")) } });
        }

        string endpoint = $"{server.Endpoint}";
        ProcessCost one = await RunAsync(Ao, "kv get /keys/1", endpoint);
        ProcessCost peerOfOne = await RunAsync("etcdctl", "get /keys/1", endpoint);
        yield return new("ao kv get of one key", "ms", one.Milliseconds, peerOfOne.Milliseconds, "etcdctl");
        foreach (string format in (string[])["table", "plain", "json", "yaml"])
        {
            ProcessCost own = await RunAsync(Ao, $"kv get /keys/ --prefix -o {format}", endpoint);
            ProcessCost peer = await RunAsync(
                "etcdctl", $"get /keys/ --prefix -w {(format is "json" ? format : "simple")}", endpoint);
            string what = $"ao kv get --prefix -o {format}, each key";
            yield return new(what, "µs", 1e3 * own.Milliseconds / count, 1e3 * peer.Milliseconds / count, "etcdctl");
            yield return new(what, "kB peak", own.Kilobytes / count, peer.Kilobytes / count, "etcdctl");
        }
    }

    public static async IAsyncEnumerable<ItemCost> OfEntitiesAsync(int count)
    {
        await using WideHost host =
            await WideHost.StartAsync((options, _) => options.AddEntities<CartActor, Cart>(Cart.Kind));
        IEntities<Cart> carts = host.Get<IEntities<Cart>>();
        await WideHost.EachAsync(count, i => carts[$"e{i}"].CallAsync(new Add()));
        host.Get<Tally>().IsBroken = true;
        await host.Get<Tally>().AwaitAsync(
            count / 10, () => WideHost.EachAsync(count / 10, i => carts[$"e{i}"].EnqueueAsync(new Ring())));

        ProcessCost floor = await RunAsync(Ao, "kv get /none", host.Endpoint);
        string[] commands =
        [
            "entity list", "entity list carts", "entity show carts/e99", "job list", "inbox list --limit 50",
            "inbox show carts/e1",
        ];
        foreach (string command in commands)
        {
            ProcessCost own = await RunAsync(Ao, command, host.Endpoint);
            yield return new($"ao {command}", "ms", own.Milliseconds, floor.Milliseconds, "ao kv get of one key");
        }

        ProcessCost export = await RunAsync(Ao, "entity export carts --states-only", host.Endpoint);
        ProcessCost all = await RunAsync("etcdctl", $"get {WideHost.Root} --prefix", host.Endpoint);
        yield return new(
            "ao entity export, each entity", "µs", 1e3 * export.Milliseconds / count, 1e3 * all.Milliseconds / count,
            "etcdctl");

        using var http = new HttpClient(new SocketsHttpHandler { UseProxy = false }) { BaseAddress = host.Api };
        double read = await MedianAsync(() => host.Etcd.Kv.GetAsync(KeyRange.Single(Store.Key("/none", 0))).AsTask());
        double bare = await MedianAsync(async () => (await http.GetAsync(new Uri("/none", UriKind.Relative))).Dispose());
        string[] routes =
        [
            "cluster", "entities", "entities/ids?kind=carts", "entities/status?kind=carts&id=e99", "jobs",
            "jobs?inbox=dead-letter", "jobs/inbox?kind=carts&id=e1", "keys?prefix=/app/", "schedules", "store",
        ];
        foreach (string route in routes)
        {
            double own = await MedianAsync(() => http.GetByteArrayAsync(new Uri(route, UriKind.Relative)));
            yield return new($"GET {route}", "ms", own, bare + read, "a 404 and a get");
        }
    }

    private static async Task<double> MedianAsync(Func<Task> request) => (await Rounds.MediansAsync(21, async () =>
    {
        long start = Stopwatch.GetTimestamp();
        await request();
        return [Stopwatch.GetElapsedTime(start).TotalMilliseconds];
    }))[0];

    private static async Task<ProcessCost> RunAsync(string program, string arguments, string endpoint)
    {
        double[] medians = await Rounds.MediansAsync(3, async () =>
        {
            var start = new ProcessStartInfo("time", ["--format=%M", program, .. arguments.Split(' ')])
            {
                UseShellExecute = false,
                RedirectStandardOutput = true,
                RedirectStandardError = true,
                Environment =
                {
                    ["AO_ENDPOINTS"] = endpoint, ["ETCDCTL_ENDPOINTS"] = endpoint, ["AO_ROOT"] = WideHost.Root,
                },
            };
            long began = Stopwatch.GetTimestamp();
            using Process process = Process.Start(start)!;
            Task<string> errors = process.StandardError.ReadToEndAsync();
            await process.StandardOutput.BaseStream.CopyToAsync(Stream.Null);
            await process.WaitForExitAsync();
            double elapsed = Stopwatch.GetElapsedTime(began).TotalMilliseconds;
            return process.ExitCode is 0 or UnhealthyExit
                ? [elapsed, double.Parse((await errors).TrimEnd().Split('\n')[^1], CultureInfo.InvariantCulture)]
                : throw new InvalidOperationException($"{program} {arguments} failed: {await errors}");
        });
        return new ProcessCost(medians[0], medians[1]);
    }

    private sealed record ProcessCost(double Milliseconds, double Kilobytes);
}
