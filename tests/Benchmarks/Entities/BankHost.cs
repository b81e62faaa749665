using ActorOrchestrator;
using ActorOrchestrator.Cluster;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.EtcdServer;
using ActorOrchestrator.TestSupport;
using Benchmarks.Jobs;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Npgsql;

namespace Benchmarks.Entities;

/// <param name="Etcd">A connection string.</param>
internal sealed record BankSettings(string Name, string Etcd)
{
    public bool IsClient { get; init; }

    /// <summary>How many kinds of accounts there are.</summary>
    public int Kinds { get; init; } = 1;

    /// <summary>Whether calls to other processes go through etcd.</summary>
    public bool StoresCalls { get; init; }

    /// <summary>If set, the host runs the embedded server at <see cref="Etcd"/>, with its data here.</summary>
    public string? EmbeddedFolder { get; init; }

    /// <summary>The connection string of a PostgreSQL for <see cref="BalanceRows"/>; null for no projection.</summary>
    public string? ProjectsTo { get; init; }

    /// <summary>For a host in a process of its own; 0 for none.</summary>
    public ulong HeapLimitBytes { get; init; }
}

/// <summary>A host that runs the accounts, or only calls them.</summary>
internal sealed class BankHost(IHost host) : IAsyncDisposable
{
    public const string Root = "/app/";

    public static int Partitions { get; } = new EntityOptions<Balance>().Partitions;

    public IEntities<Balance> Accounts { get; } =
        host.Services.GetRequiredKeyedService<IEntities<Balance>>(Account.Kind);

    public static string KindName(int kind) => kind == 0 ? Account.Kind : $"{Account.Kind}{kind}";

    public static async Task<BankHost> StartAsync(BankSettings settings)
    {
        HostApplicationBuilder builder = IMember.Builder();
        if (settings.EmbeddedFolder is { } folder)
        {
            builder.Services.AddEmbeddedEtcd(
                folder, server => server.ListenClientUrls.Add(EtcdEndpoint.Parse(settings.Etcd)));
        }

        if (settings.ProjectsTo is { } postgres)
        {
            builder.Services.AddSingleton(_ => NpgsqlDataSource.Create(postgres));
        }

        builder.Services.AddActorOrchestrator("app", options => Configure(options, settings));
        IHost host = builder.Build();
        await host.StartAsync();
        return new BankHost(host);
    }

    /// <summary>Waits until all partitions run, on exactly these members and in equal shares.</summary>
    public static Task UntilBalancedAsync(IEtcdClient etcd, params string[] members)
    {
        var jobs = new JobClient(etcd, KeyPrefix.Of(Root));
        return RealTime.UntilAsync(IsBalancedAsync, every: TimeSpan.FromMilliseconds(250));

        async Task<bool> IsBalancedAsync()
        {
            ILookup<string?, JobStatus> running = (await jobs.ListAsync(Account.Kind))
                .Where(job => job.State is JobState.Running).ToLookup(job => job.Member, StringComparer.Ordinal);
            int[] shares = [.. members.Select(member => running[member].Count())];
            return shares.Sum() == Partitions && shares.Max() - shares.Min() <= 1;
        }
    }

    public Task<long> DepositAsync(string account) =>
        Accounts.CallAsync<long>(account, new Deposit(1), $"{Guid.NewGuid():N}");

    public Task<long> DepositAsync(int kind, string account) =>
        host.Services.GetRequiredKeyedService<IEntities<Balance>>(KindName(kind))
            .CallAsync<long>(account, new Deposit(1), $"{Guid.NewGuid():N}");

    public Task WaitForShutdownAsync() => host.WaitForShutdownAsync();

    public async ValueTask DisposeAsync()
    {
        await host.StopAsync();
        host.Dispose();
    }

    private static void Configure(OrchestratorOptions options, BankSettings settings)
    {
        options.MemberId = settings.Name;
        if (settings.EmbeddedFolder is null)
        {
            options.UseEtcd(settings.Etcd);
        }
        else
        {
            options.UseEmbeddedEtcd();
        }

        if (!settings.StoresCalls)
        {
            options.UseDirectCalls("127.0.0.1");
        }

        if (settings.ProjectsTo is not null)
        {
            options.AddProjection<BalanceRows, Balance>(BalanceRows.Name);
        }

        foreach (string kind in Enumerable.Range(0, settings.Kinds).Select(KindName))
        {
            if (settings.IsClient)
            {
                options.AddEntityClient<Balance>(kind);
            }
            else
            {
                options.AddEntities<Account, Balance>(kind);
            }
        }
    }
}
