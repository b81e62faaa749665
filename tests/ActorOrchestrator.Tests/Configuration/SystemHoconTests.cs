using ActorOrchestrator.Hosting;
using ActorOrchestrator.Tests.Hosting;
using Akka.Hosting;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Options;

namespace ActorOrchestrator.Tests.Configuration;

/// <summary>
/// Goal: the HOCON of an actor system counts for its orchestrators, as it does for all that lives in it.
/// Method: hosts with their own actor system, whose etcd refuses connections.
/// </summary>
public sealed class SystemHoconTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("ao-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task It_counts_below_the_host_and_above_files(bool isWithAkka)
    {
        string file = Path.Combine(_folder, "a.conf");
        await File.WriteAllTextAsync(
            file, "actororchestrator.bank { session-ttl = 40s, txn-timeout = 40s, ask-timeout = 40s }");
        using IHost host = new HostBuilder()
            .ConfigureAppConfiguration(app => app
                .AddInMemoryCollection([new("ActorOrchestrator:bank:TxnTimeout", "20s")]))
            .ConfigureServices(services => Hosts.AddBank(
                services, isWithAkka, o => o.WithHocon(file),
                "actororchestrator.bank { session-ttl = 30s, txn-timeout = 30s, reactors.Teller.tick-burst = 7 }"))
            .Build();
        await host.StartAsync().WaitAsync(Hosts.Long);

        OrchestratorOptions options =
            host.Services.GetRequiredService<OrchestratorDirectory>().Find("bank")!.Setting.Options;

        Assert.Equal(
            [30, 20, 40],
            new[] { options.SessionTtl, options.Advanced.TxnTimeout, options.Advanced.AskTimeout }
                .Select(time => time.TotalSeconds));
        Assert.Equal(7, options.Reactors[0].Options.Advanced.TickBurst);
        await host.StopAsync().WaitAsync(Hosts.Long);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Its_mistakes_stop_the_start_with_all_others(bool isWithAkka)
    {
        using IHost host = Hosts.Build(services => Hosts.AddBank(
            services, isWithAkka, o => o.Advanced.TxnTimeout = default,
            "actororchestrator.bank { campain-rate = 1, ask-timeout = 3, session-ttl = 1s, drain-timeout { a = 1 } }"));

        OptionsValidationException refused =
            await Assert.ThrowsAsync<OptionsValidationException>(() => host.StartAsync());

        Assert.Equal(
            [
                "Configuration of orchestrator \"bank\" is not usable (5 errors):",
                "AO-CFG-0002  campain-rate (HOCON of the actor system) is not a key. Did you mean campaign-rate?",
                "AO-CFG-0001  ask-timeout = 3 (HOCON of the actor system) has no unit. Use 3ms or 3s.",
                "AO-CFG-0001  drain-timeout (HOCON of the actor system) is a section or a list. "
                    + "Use a single value.",
                "AO-CFG-0001  session-ttl = 1 s (HOCON of the actor system) is below 2 s. "
                    + "Allowed: 2 s to 1 h, in whole seconds; 10 s is the default.",
                "AO-CFG-0001  txn-timeout = 0 s (code) is below 100 ms. Allowed: 100 ms to 1 m; 10 s is the default.",
            ],
            refused.Message.Split("\n  "));
    }

    [Fact]
    public async Task An_actor_system_may_be_configured_with_an_orchestrator_in_hand()
    {
        int configured = 0;
        using IHost host = Hosts.Build(services => services
            .AddAkka("app", (_, provider) =>
            {
                configured++;
                Assert.Equal("bank", provider.GetRequiredService<IOrchestrator>().Name);
            })
            .AddActorOrchestrator("bank", o => o.UseEtcd(Hosts.Nowhere()).AddReactor<Teller>(Hosts.Prefix)));

        await host.StartAsync().WaitAsync(Hosts.Long);

        Assert.Equal(1, configured);
        await host.StopAsync().WaitAsync(Hosts.Long);
    }
}
