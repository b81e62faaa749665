using ActorOrchestrator.EtcdServer;
using ActorOrchestrator.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace ActorOrchestrator.Tests.Hosting;

/// <summary>
/// Goal: outside Development, a store in memory must be asked for, in a test as in production.
/// Method: hosts in the process of the test run.
/// </summary>
public sealed class StoreInMemoryTests
{
    [Fact]
    public async Task A_store_without_a_folder_is_refused_in_a_test_as_in_production()
    {
        using IHost host = Build(Environments.Production, services => services.AddEmbeddedEtcd());

        ServerException refusal = await Assert.ThrowsAsync<ServerException>(() => host.StartAsync());

        Assert.Equal("AO-SRV-7001", refusal.Code);
        Assert.Contains("AddInMemoryEtcd()", refusal.Message, StringComparison.Ordinal);
    }

    [Fact]
    public Task A_store_without_a_folder_starts_in_Development() =>
        AssertServesAsync(Environments.Development, services => services.AddEmbeddedEtcd());

    [Fact]
    public Task A_store_in_memory_starts_in_production_if_it_is_asked_for() =>
        AssertServesAsync(Environments.Production, services => services.AddInMemoryEtcd());

    [Fact]
    public async Task TestHosts_replaces_the_store_of_a_program_in_any_environment()
    {
        await using var hosts = new TestHosts(services => services.AddEmbeddedEtcd()
            .AddLeaderElection("app", o => o.UseEmbeddedEtcd()));

        await hosts.StartAsync("a");

        Assert.Same(hosts["a"], await hosts.LeaderAsync());
        Assert.True(hosts["a"].Services.GetRequiredService<IHostEnvironment>().IsProduction());
    }

    private static IHost Build(string environment, Action<IServiceCollection> addStore)
    {
        HostApplicationBuilder builder = Host.CreateEmptyApplicationBuilder(new() { EnvironmentName = environment });
        addStore(builder.Services);
        return builder.Build();
    }

    private static async Task AssertServesAsync(string environment, Action<IServiceCollection> addStore)
    {
        using IHost host = Build(environment, addStore);
        await host.StartAsync();
        await using (var client = TestClient.Connect($"{host.Services.GetRequiredService<EtcdAddress>()}"))
        {
            Assert.Single((await client.Cluster.MemberListAsync()).Members);
        }

        await host.StopAsync();
    }
}
