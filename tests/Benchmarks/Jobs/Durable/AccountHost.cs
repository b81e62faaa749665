using System.Globalization;
using ActorOrchestrator;
using ActorOrchestrator.EtcdServer;
using Akka.Actor;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Benchmarks.Jobs.Durable;

/// <summary>A host with account jobs, all of whose options are the defaults.</summary>
internal sealed class AccountHost : IAsyncDisposable
{
    private readonly IHost _host;

    private AccountHost(IHost host) => _host = host;

    public IJobs<int> Accounts => _host.Services.GetRequiredService<IJobs<int>>();

    /// <param name="witness">The service through which the actors report to the benchmark.</param>
    public static Task<AccountHost> StartAsync<TActor>(DiskStore store, string member, object witness)
        where TActor : ActorBase =>
        StartAsync<TActor>(store.Server?.Endpoint.ToString(), store.Folder, member, witness);

    /// <param name="etcd">A connection string; null runs the embedded server in <paramref name="folder"/>.</param>
    public static async Task<AccountHost> StartAsync<TActor>(
        string? etcd, string? folder, string member, object witness)
        where TActor : ActorBase
    {
        HostApplicationBuilder builder = IMember.Builder();
        builder.Services.AddSingleton(witness.GetType(), witness);
        if (etcd is null)
        {
            builder.Services.AddEmbeddedEtcd(folder!);
        }

        builder.Services.AddActorOrchestrator("bench", options =>
        {
            _ = etcd is null ? options.UseEmbeddedEtcd() : options.UseEtcd(etcd);
            options.AddJobs<TActor, int, long>("accounts").AddMessage<Deposit>().MemberId = member;
        });
        IHost host = builder.Build();
        await host.StartAsync();
        return new AccountHost(host);
    }

    /// <summary>The id of each account is its number, which is also its value.</summary>
    public Task PutAccountsAsync() => Task.WhenAll(
        Enumerable.Range(0, CommandLoad.Accounts).Select(account => Accounts.PutAsync($"{account}", account)));

    /// <summary>The sum of the stored balances.</summary>
    public async Task<long> TotalAsync()
    {
        JobStatus?[] accounts = await Task.WhenAll(
            Enumerable.Range(0, CommandLoad.Accounts).Select(account => Accounts.GetStatusAsync($"{account}")));
        return accounts.Sum(account => long.Parse(account!.Checkpoint ?? "0", CultureInfo.InvariantCulture));
    }

    public async ValueTask DisposeAsync()
    {
        await _host.StopAsync();
        _host.Dispose();
    }
}
