using Akka.Actor;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Options;

namespace ActorOrchestrator.Tests.Hosting;

/// <summary>
/// Goal: a host with orchestrators starts, says how it is and stops, also while etcd is not there.
/// Method: whole hosts whose etcd refuses connections.
/// </summary>
public sealed class HostTests
{
    [Fact]
    public async Task Without_etcd_a_host_starts_says_why_it_is_not_ready_and_stops()
    {
        using IHost host = Hosts.Build(services =>
        {
            services.AddHealthChecks().AddActorOrchestrator();
            services.AddActorOrchestrator("bank", o => o.UseEtcd(Hosts.Nowhere()).AddReactor<Teller>(Hosts.Prefix));
        });
        await host.StartAsync().WaitAsync(Hosts.Long);

        var health = await host.HealthAsync();

        Assert.Equal(HealthStatus.Healthy, health["actororchestrator-bank-live"].Status);
        HealthReportEntry ready = health["actororchestrator-bank-ready"];
        Assert.Equal((HealthStatus.Unhealthy, "AO-SES-1503"), (ready.Status, ready.Data["code"]));
        Assert.Equal("there is no session with etcd yet", ready.Data["reason"]);
        Assert.IsType<DateTimeOffset>(ready.Data["since"]);
        Assert.Equal(["ready"], ready.Tags);
        await host.StopAsync().WaitAsync(Hosts.Long);
        Assert.Equal("AO-ORC-0105", (await host.HealthAsync())["actororchestrator-bank-live"].Data["code"]);
    }

    [Fact]
    public async Task Several_live_in_one_host_and_are_asked_for_by_name()
    {
        using IHost host = Hosts.Build(services => services
            .AddActorOrchestrator("a", o => o.UseEtcd(Hosts.Nowhere()).AddReactor<Teller>(Hosts.Prefix))
            .AddActorOrchestrator("b", o => o.UseEtcd(Hosts.Nowhere()).AddReactor<Teller>(Hosts.Prefix)));
        await host.StartAsync().WaitAsync(Hosts.Long);

        foreach (string name in new[] { "a", "b" })
        {
            IOrchestrator one = host.Services.GetRequiredKeyedService<IOrchestrator>(name);
            OrchestratorStatus status = await one.AskAsync(new OrchestratorProtocol.GetStatus());
            Assert.Equal((name, OrchestratorPhase.Starting), (status.Name, status.Phase));
            Assert.False(one.Leadership.IsLeader);
        }

        var unnamed = Assert.Throws<InvalidOperationException>(
            () => host.Services.GetRequiredService<IOrchestrator>());
        Assert.Equal(
            "There are several orchestrators: a, b. Name one: [FromKeyedServices(\"a\")] IOrchestrator orchestrator.",
            unnamed.Message);
        await host.StopAsync().WaitAsync(Hosts.Long);
    }

    [Fact]
    public async Task A_host_stops_at_once_after_its_actor_system_has_ended()
    {
        using IHost host = Hosts.Build(services => services
            .AddActorOrchestrator("a", o => o.UseEtcd(Hosts.Nowhere()).AddReactor<Teller>(Hosts.Prefix)));
        await host.StartAsync().WaitAsync(Hosts.Long);
        await host.Services.GetRequiredService<ActorSystem>().Terminate().WaitAsync(Hosts.Long);

        await host.StopAsync().WaitAsync(Hosts.Long);
    }

    [Fact]
    public void The_only_one_needs_no_name()
    {
        using IHost host = Hosts.Build(services => services
            .AddActorOrchestrator("a", o => o.UseEtcd(Hosts.Nowhere()).AddReactor<Teller>(Hosts.Prefix)));

        IOrchestrator named = host.Services.GetRequiredKeyedService<IOrchestrator>("a");
        Assert.Same(named, host.Services.GetRequiredService<IOrchestrator>());
    }

    [Fact]
    public async Task A_wrong_configuration_stops_the_start_with_all_its_errors()
    {
        using IHost host =
            Hosts.Build(services => services.AddActorOrchestrator("bank", o => o.Advanced.TxnTimeout = default));

        OptionsValidationException refused =
            await Assert.ThrowsAsync<OptionsValidationException>(() => host.StartAsync());

        Assert.Equal(
            [
                "Configuration of orchestrator \"bank\" is not usable (3 errors):",
                "AO-CFG-0008  No etcd is chosen. Call o.UseConfiguredEtcd(), o.UseEtcd(\"http://127.0.0.1:2379\"), "
                    + "or o.UseEmbeddedEtcd().",
                "AO-CFG-0001  There are 0 reactors. Allowed: 1 to 64. "
                    + "Call o.AddReactor<MyReactor>(KeyPrefix.Of(\"/orders/\")).",
                "AO-CFG-0001  txn-timeout = 0 s (code) is below 100 ms. "
                    + "Allowed: 100 ms to 1 m; 10 s is the default.",
            ],
            refused.Message.Split("\n  "));
        await host.StopAsync();
    }

    [Theory]
    [InlineData("b", "AO-CFG-0005")]
    [InlineData("B", "AO-CFG-0005")]
    [InlineData("a.b", "AO-CFG-0001")]
    [InlineData("-a", "AO-CFG-0001")]
    public void A_name_is_simple_and_taken_once(string name, string code)
    {
        IServiceCollection services = new ServiceCollection().AddActorOrchestrator("b", _ => { });

        ArgumentException refused =
            Assert.Throws<ArgumentException>(() => services.AddActorOrchestrator(name, _ => { }));

        Assert.StartsWith(code, refused.Message, StringComparison.Ordinal);
    }
}
