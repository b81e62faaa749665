using Akka.Actor;
using Akka.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Options;

namespace ActorOrchestrator.Tests.Hosting;

/// <summary>
/// Goal: an orchestrator fits into an actor system that an application has already.
/// Method: hosts with their own actor system, whose etcd refuses connections.
/// </summary>
public sealed class WithOrchestratorTests
{
    [Fact]
    public async Task Its_actor_is_found_by_its_reactor()
    {
        using IHost host = Hosts.Build(services =>
        {
            services.AddAkka("app", akka => akka
                .WithOrchestrator<Teller>("a", Hosts.Prefix, o => o.UseEtcd(Hosts.Nowhere()))
                .WithOrchestrator<Clerk>("b", Hosts.Prefix, o => o
                    .UseEtcd(Hosts.Nowhere()).AddReactor<Teller>(KeyPrefix.Of("/other/"), ReactorScope.Member)));
            services.AddHealthChecks().AddActorOrchestrator("a", "b");
        });
        await host.StartAsync().WaitAsync(Hosts.Long);

        IActorRef teller = host.Services.GetRequiredService<IRequiredActor<Orchestrator<Teller>>>().ActorRef;
        IActorRef clerk = host.Services.GetRequiredService<IRequiredActor<Orchestrator<Clerk>>>().ActorRef;
        var status = await clerk.Ask<OrchestratorStatus>(new OrchestratorProtocol.GetStatus(), Hosts.Long);

        Assert.Equal("/user/ao-a", teller.Path.ToStringWithoutAddress());
        Assert.Equal("b", status.Name);
        Assert.Equal(["Clerk", "Teller"], status.Trees.Select(tree => tree.Reactor));
        Assert.Equal(
            [
                "actororchestrator", "actororchestrator-a-alerts", "actororchestrator-a-live",
                "actororchestrator-a-ready", "actororchestrator-b-alerts", "actororchestrator-b-live",
                "actororchestrator-b-ready",
            ],
            (await host.HealthAsync()).Keys.Order(StringComparer.Ordinal));
        Assert.True(
            host.Services.GetRequiredService<ActorSystem>().Settings.Config
                .GetTimeSpan("akka.coordinated-shutdown.phases.before-service-unbind.timeout")
                > TimeSpan.FromMinutes(10),
            "Akka ends the actors before DrainTimeout is over.");
        await host.StopAsync().WaitAsync(Hosts.Long);
    }

    [Fact]
    public async Task A_wrong_configuration_stops_the_start()
    {
        using IHost host = Hosts.Build(services => services.AddAkka("app", akka => akka
            .WithOrchestrator<Teller>(
                "a", Hosts.Prefix, o => o.UseEtcd(Hosts.Nowhere()), r => r.Advanced.TickBurst = 0)));

        OptionsValidationException refused =
            await Assert.ThrowsAsync<OptionsValidationException>(() => host.StartAsync());

        Assert.Contains("reactors.Teller.tick-burst = 0 (code)", refused.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Beside_the_actor_system_of_the_application_none_is_added()
    {
        using IHost host = Hosts.Build(services => services
            .AddAkka("app", _ => { })
            .AddActorOrchestrator("a", o => o.UseEtcd(Hosts.Nowhere()).AddReactor<Teller>(Hosts.Prefix)));
        await host.StartAsync().WaitAsync(Hosts.Long);

        Assert.Equal("app", Assert.Single(host.Services.GetServices<ActorSystem>()).Name);
        await host.StopAsync().WaitAsync(Hosts.Long);
    }

    [Fact]
    public async Task An_actor_system_that_comes_too_late_is_refused()
    {
        using IHost host = Hosts.Build(services => services
            .AddActorOrchestrator("a", o => o.UseEtcd(Hosts.Nowhere()).AddReactor<Teller>(Hosts.Prefix))
            .AddAkka("app", _ => { }));

        var refused = await Assert.ThrowsAsync<InvalidOperationException>(() => host.StartAsync());

        Assert.EndsWith("Call AddAkka before AddActorOrchestrator.", refused.Message, StringComparison.Ordinal);
    }
}
