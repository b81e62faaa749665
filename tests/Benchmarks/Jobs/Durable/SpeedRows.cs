using System.Globalization;
using ActorOrchestrator;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.EtcdServer;
using ActorOrchestrator.TestSupport;
using Benchmarks.Core;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Benchmarks.Jobs.Durable;

/// <summary>One <see cref="CommandLoad"/> on each side. Only one side runs at a time, on a new store.</summary>
internal sealed class SpeedRows
{
    public const string Wolverine = "wolverine";

    private const double MinEmbeddedRateRatio = 5;
    private const double MinEtcdRateRatio = 1.5;
    private const double MaxEmbeddedLoneRatio = 1.2;

    private readonly Dictionary<StoreKind, CommandSpeed> _bare = [];
    private CommandSpeed? _wolverine;
    private string? _peersProgram;

    public async IAsyncEnumerable<Figure> PeerAsync(string peer)
    {
        using PostgreSqlProcess server = await PostgreSqlProcess.StartAsync(DiskStore.NewFolder());
        string folder = SourceTree.PathOf("Peers");
        _peersProgram ??= await BuildTools.BuildAsync(folder);
        string output = await BuildTools.RunAsync(folder, "dotnet", _peersProgram, peer, server.ConnectionString);
        double[] numbers = [.. output.Split(' ').Select(text => double.Parse(text, CultureInfo.InvariantCulture))];
        var speed = new CommandSpeed(numbers[0], numbers[1]);
        if (peer is Wolverine)
        {
            _wolverine = speed;
        }

        yield return Rate(speed, peer: null);
        yield return Lone(speed, peer: null);
    }

    public async IAsyncEnumerable<Figure> BareAsync(StoreKind kind)
    {
        CommandSpeed speed = _bare[kind] = await MeasureBareAsync(kind);
        yield return Rate(speed, _wolverine);
        yield return Lone(speed, _wolverine);
    }

    public async IAsyncEnumerable<Figure> JobsAsync(StoreKind kind)
    {
        CommandSpeed speed = await MeasureJobsAsync(kind);
        yield return Rate(speed, _wolverine);
        yield return Lone(speed, _wolverine);
        if (_bare.TryGetValue(kind, out CommandSpeed? bare))
        {
            yield return new Figure("rate over that of bare transactions", speed.Rate / bare.Rate, "times");
        }

        if (_wolverine is null)
        {
            yield break;
        }

        yield return new Figure("rate over Wolverine's", speed.Rate / _wolverine.Rate, "times")
            .AtLeast(kind is StoreKind.Embedded ? MinEmbeddedRateRatio : MinEtcdRateRatio);
        if (kind is StoreKind.Embedded)
        {
            double ratio = speed.LoneMilliseconds / _wolverine.LoneMilliseconds;
            yield return new Figure("time of a lone command over Wolverine's", ratio, "times")
                .AtMost(MaxEmbeddedLoneRatio);
        }
    }

    public static async IAsyncEnumerable<Figure> RecommendedAsync()
    {
        Console.WriteLine($"  on {await EtcdBinary.Current.VersionAsync()}");
        CommandSpeed root = await MeasureRecommendedAsync(EtcdDeployment.Root);
        CommandSpeed login = await MeasureRecommendedAsync(EtcdDeployment.PrefixUser);
        yield return Rate(login, root);
        yield return Lone(login, root);
    }

    private static Figure Rate(CommandSpeed speed, CommandSpeed? peer) =>
        new($"commands of {CommandLoad.Callers} callers", speed.Rate, "1/s") { Peer = peer?.Rate };

    private static Figure Lone(CommandSpeed speed, CommandSpeed? peer) =>
        new("a lone command", speed.LoneMilliseconds, "ms") { Peer = peer?.LoneMilliseconds };

    private static async Task<CommandSpeed> MeasureJobsAsync(StoreKind kind)
    {
        using DiskStore store = await DiskStore.ForOneHostAsync(kind);
        using var applied = new SemaphoreSlim(0);
        await using AccountHost host = await AccountHost.StartAsync<AccountActor>(store, "bank", applied);
        return await MeasureJobsAsync(host, applied);
    }

    private static async Task<CommandSpeed> MeasureRecommendedAsync(string user)
    {
        await using EtcdDeployment etcd = await EtcdDeployment.StartRecommendedAsync("/bench/", user);
        using var applied = new SemaphoreSlim(0);
        await using AccountHost host =
            await AccountHost.StartAsync<AccountActor>(etcd.ConnectionString, folder: null, "bank", applied);
        return await MeasureJobsAsync(host, applied);
    }

    private static async Task<CommandSpeed> MeasureJobsAsync(AccountHost host, SemaphoreSlim applied)
    {
        await host.PutAccountsAsync();
        IJobs<int> accounts = host.Accounts;
        var load = new CommandLoad(
            (number, account) => accounts.EnqueueAsync($"{account}", new Deposit(1), $"{number}"), applied);
        CommandSpeed speed = await load.MeasureAsync();
        load.CheckTotal(await host.TotalAsync());
        return speed;
    }

    private static async Task<CommandSpeed> MeasureBareAsync(StoreKind kind)
    {
        using DiskStore store = await DiskStore.ForOneHostAsync(kind);
        HostApplicationBuilder builder = IMember.Builder();
        if (store.Server is null)
        {
            builder.Services.AddEmbeddedEtcd(store.Folder);
        }

        using IHost host = builder.Build();
        await host.StartAsync();
        try
        {
            EtcdEndpoint endpoint =
                store.Server?.Endpoint ?? host.Services.GetRequiredService<EtcdAddress>().Endpoints[0];
            await using var etcd = EtcdClient.Connect($"{endpoint}");
            return await BareAccounts.MeasureAsync(etcd);
        }
        finally
        {
            await host.StopAsync();
        }
    }
}
