using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace ActorOrchestrator.Cluster.Tests.Entities;

/// <summary>Hosts that run or call the accounts, with direct calls, short sessions and constant passivation.</summary>
internal static class BankHost
{
    public const string Verb = "bank";
    public const string Root = "/app/";

    public static readonly TimeSpan SessionTtl = TimeSpan.FromSeconds(3);

    private const string StartedLine = "The bank has started.";

    /// <summary>Starts a process that runs accounts.</summary>
    public static ToolProcess StartProcess(string name, string etcd) =>
        ToolProcess.Start("dotnet", [typeof(BankHost).Assembly.Location, Verb, name, etcd]);

    public static Task UntilStartedAsync(ToolProcess process) =>
        process.LineAsync(line => line is StartedLine, "the start of a host");

    /// <summary>The program of <see cref="StartProcess"/>.</summary>
    public static async Task RunAsync(string name, string etcd)
    {
        HostApplicationBuilder builder =
            CreateBuilder(name, etcd, options => options.AddEntities<Account, Balance>(Account.Kind, Configure));
        builder.Logging.SetMinimumLevel(LogLevel.Warning).AddSimpleConsole(console => console.SingleLine = true);
        using IHost host = builder.Build();
        await host.StartAsync();
        Console.WriteLine(StartedLine);
        await host.WaitForShutdownAsync();
    }

    /// <summary>A host for this process, which only calls accounts.</summary>
    public static IHost CreateClient(string etcd) =>
        CreateBuilder("caller", etcd, options => options.AddEntityClient<Balance>(Account.Kind, Configure)).Build();

    private static HostApplicationBuilder CreateBuilder(
        string name, string etcd, Action<OrchestratorOptions> addAccounts)
    {
        HostApplicationBuilder builder = Host.CreateEmptyApplicationBuilder(null);
        builder.Services.AddActorOrchestrator("app", options =>
        {
            options.MemberId = name;
            options.SessionTtl = SessionTtl;
            addAccounts(options.UseEtcd(etcd).UseDirectCalls("127.0.0.1"));
        });
        return builder;
    }

    private static void Configure(EntityOptions<Balance> entities)
    {
        entities.MaxActive = 2 * entities.Partitions;
        entities.IdleTimeout = TimeSpan.FromMilliseconds(100);
        entities.CallTimeout = TimeSpan.FromSeconds(2); // Less than a failover, so that callers must retry.
        entities.DuplicateWindow = TimeSpan.FromDays(1); // The ledger repeats calls of any age.
    }
}
