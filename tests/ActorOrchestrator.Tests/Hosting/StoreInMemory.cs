using ActorOrchestrator.EtcdServer;
using Microsoft.Extensions.Hosting;

namespace ActorOrchestrator.Tests.Hosting;

/// <summary>A program that starts and stops an embedded etcd without a folder.</summary>
internal static class StoreInMemory
{
    /// <returns>What has happened: "started", or the error.</returns>
    public static async Task<string> TryAsync(string environment, string method)
    {
        HostApplicationBuilder builder = Host.CreateEmptyApplicationBuilder(new() { EnvironmentName = environment });
        if (method is nameof(EmbeddedEtcdExtensions.AddInMemoryEtcd))
        {
            builder.Services.AddInMemoryEtcd();
        }
        else
        {
            builder.Services.AddEmbeddedEtcd();
        }

        using IHost host = builder.Build();
        try
        {
            await host.StartAsync();
            await host.StopAsync();
            return "started";
        }
        catch (ServerException refused)
        {
            return refused.Message;
        }
    }

    public static async Task RunAsync(string environment, string method) =>
        await Console.Out.WriteLineAsync(await TryAsync(environment, method));
}
