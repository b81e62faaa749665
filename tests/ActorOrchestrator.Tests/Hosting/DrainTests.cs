using Akka.Actor;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace ActorOrchestrator.Tests.Hosting;

/// <summary>
/// Goal: a host that stops hands the work over first, whatever else takes its time.
/// Method: a service that does not stop before the orchestrator has drained.
/// </summary>
public sealed class DrainTests
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Work_is_handed_over_while_another_service_stops(bool isWithAkka)
    {
        var slow = new SlowService();
        using IHost host = Hosts.Build(services => Hosts
            .AddBank(services, isWithAkka, o => o.Advanced.DrainDelay = TimeSpan.FromMilliseconds(10))
            .AddHostedService(_ => slow));
        await host.StartAsync().WaitAsync(Hosts.Long);
        slow.Last = DrainedAsync(host.Services.GetRequiredService<IOrchestrator>());

        await host.StopAsync().WaitAsync(Hosts.Long);

        Assert.True(slow.HasStopped, "The work was not handed over before the service had stopped.");
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_request_to_an_ended_system_is_refused_at_once(bool isWithAkka)
    {
        using IHost host = Hosts.Build(services =>
            Hosts.AddBank(services, isWithAkka, o => o.Advanced.AskTimeout = TimeSpan.FromMinutes(10)));
        await host.StartAsync().WaitAsync(Hosts.Long);
        IOrchestrator bank = host.Services.GetRequiredService<IOrchestrator>();
        await host.Services.GetRequiredService<ActorSystem>().Terminate().WaitAsync(Hosts.Long);

        WriteResult write = await bank.PutAsync(KeySchema.Under(Hosts.Prefix).Single("n", Codec.Int64), 1)
            .AsTask().WaitAsync(Hosts.Long);
        TimeoutException status = await Assert.ThrowsAsync<TimeoutException>(
            () => bank.AskAsync(new OrchestratorProtocol.GetStatus()).AsTask().WaitAsync(Hosts.Long));

        Assert.Equal("AO-ORC-0103", Assert.IsType<WriteResult.Refused>(write).Code);
        Assert.Contains("its actor system has ended", status.Message, StringComparison.Ordinal);
        await host.StopAsync().WaitAsync(Hosts.Long);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_phase_timeout_of_the_application_does_not_cut_the_drain(bool isWithAkka)
    {
        using IHost host = Hosts.Build(services => Hosts.AddBank(
            services, isWithAkka, o => o.Advanced.ResignDrain = TimeSpan.FromMinutes(2),
            "akka.coordinated-shutdown.phases.before-service-unbind.timeout = 1s"));
        await host.StartAsync().WaitAsync(Hosts.Long);

        TimeSpan timeout = CoordinatedShutdown.Get(host.Services.GetRequiredService<ActorSystem>())
            .Timeout(CoordinatedShutdown.PhaseBeforeServiceUnbind);

        Assert.True(timeout > TimeSpan.FromMinutes(2), $"Akka waits for {timeout}.");
        await host.StopAsync().WaitAsync(Hosts.Long);
    }

    private static async Task DrainedAsync(IOrchestrator orchestrator)
    {
        await foreach (OrchestratorEvent happened in orchestrator.EventsAsync())
        {
            if (happened is OrchestratorEvent.DrainProgressed { TreesLeft: 0 })
            {
                return;
            }
        }
    }

    /// <summary>Such as a web server with an open stream.</summary>
    private sealed class SlowService : IHostedService
    {
        public Task Last { get; set; } = Task.CompletedTask;

        public bool HasStopped { get; private set; }

        public Task StartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

        public async Task StopAsync(CancellationToken cancellationToken)
        {
            await Last.WaitAsync(cancellationToken);
            HasStopped = true;
        }
    }
}
