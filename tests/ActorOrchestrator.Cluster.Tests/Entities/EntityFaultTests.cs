using System.Globalization;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Xunit.Abstractions;

namespace ActorOrchestrator.Cluster.Tests.Entities;

/// <summary>
/// Goal: each call to an entity is applied once, on both paths, while hosts and members of etcd are killed and frozen.
/// Method: callers transfer money between accounts on three processes, and all accounts must then agree with the
/// <see cref="Ledger"/>. Each kind of <see cref="Fault"/> occurs once, or there are as many as <c>AO_FAULTS</c> says.
/// </summary>
[Trait(Tier.Name, Tier.Alone)]
public sealed class EntityFaultTests(ITestOutputHelper output)
{
    private const int TransfersBetweenFaults = 200;

    private static readonly int Callers = TestRun.IsLong ? 32 : 16;
    private static readonly Fault[] Kinds = Enum.GetValues<Fault>();

    private static int FaultCount => Environment.GetEnvironmentVariable("AO_FAULTS") is { Length: > 0 } count
        ? int.Parse(count, NumberStyles.None, CultureInfo.InvariantCulture)
        : Kinds.Length;

    [UnixFact]
    public Task Each_transfer_is_applied_once_through_faults()
    {
        Prerequisites.Require(EtcdBinary.Current.Path);
        return Seeds.ForEachAsync(1, RunAsync);
    }

    private static async Task UntilProgressAsync(EtcdDeployment etcd, Ledger ledger, Task[] callers)
    {
        int wanted = ledger.Applied + TransfersBetweenFaults;
        try
        {
            // A caller ends early only by failing.
            await await Task.WhenAny([.. callers, RealTime.UntilAsync(() => ledger.Applied >= wanted)]);
        }
        catch (Exception failure) when (failure is TimeoutException or JobException)
        {
            await using var client = TestClient.Connect(etcd.ConnectionString);
            IEnumerable<JobStatus> stopped = (await new JobClient(client, KeyPrefix.Of(BankHost.Root)).ListAsync())
                .Where(job => job.State is not JobState.Running);
            throw new InvalidOperationException(
                $"{failure.Message} Partitions that do not run:\n{string.Join('\n', stopped)}", failure);
        }
    }

    private async Task RunAsync(int seed)
    {
        var random = new Random(seed);
        Fault[] plan = [.. Enumerable.Range(0, FaultCount).Select(number => Kinds[number % Kinds.Length])];
        random.Shuffle(plan);

        await using EtcdDeployment etcd = await EtcdDeployment.StartRecommendedAsync(BankHost.Root);
        foreach (ServerProcess member in etcd.Cluster.Members)
        {
            // Applies from the member's first restart. By default, each restart would replay up to 100,000 entries.
            member.Flags = member.Flags.Add("--snapshot-count=1000");
        }

        await using var injector = new FaultInjector(etcd, random);
        await injector.EnsureHostsAsync();
        using IHost client = BankHost.CreateClient(etcd.ConnectionString);
        await client.StartAsync();
        try
        {
            var ledger = new Ledger(client.Services.GetRequiredService<IEntities<Balance>>());
            await TransferThroughFaultsAsync(etcd, injector, ledger, plan, random);
            await ledger.CheckAsync();

            output.WriteLine($"Transfers: {ledger.Applied} applied, {ledger.Refused} refused. "
                + $"Calls: {ledger.Retries} retried without an outcome, {ledger.Repeats} repeated after one.");
            Assert.True(ledger is { Refused: > 0, Repeats: > 0 }, "No transfer was refused, or none was repeated.");
        }
        finally
        {
            await client.StopAsync();
        }
    }

    private async Task TransferThroughFaultsAsync(
        EtcdDeployment etcd, FaultInjector injector, Ledger ledger, Fault[] plan, Random random)
    {
        using var stop = new CancellationTokenSource();
        Task[] callers =
            [.. Enumerable.Range(0, Callers).Select(_ => ledger.TransferAsync(new Random(random.Next()), stop.Token))];
        try
        {
            await UntilProgressAsync(etcd, ledger, callers);
            foreach (Fault fault in plan)
            {
                output.WriteLine($"{RealTime.Clock.GetUtcNow():mm:ss.f} {fault}, after {ledger.Applied} transfers");
                await injector.InjectAsync(fault);
                await UntilProgressAsync(etcd, ledger, callers);
            }
        }
        finally
        {
            await stop.CancelAsync();
        }

        await Task.WhenAll(callers);
    }
}
