using System.Collections.Concurrent;
using ActorOrchestrator.EtcdServer;
using ActorOrchestrator.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace ActorOrchestrator.Tests.Campaign;

/// <summary>
/// Goal: a service of the leader runs in one process at a time, and its successor begins when it has ended.
/// Method: hosts with one etcd in memory; the service looks into it while it ends.
/// </summary>
public sealed class LeaderServiceTests
{
    // Enough for a leader that does not wait to be gone.
    private const int Looks = 50;

    private readonly ConcurrentQueue<string> _happened = new();
    private readonly SemaphoreSlim _news = new(0);

    [Fact]
    public async Task A_host_that_stops_hands_over_when_its_service_has_ended()
    {
        await using EmbeddedEtcd etcd = await EmbeddedEtcd.StartAsync();
        using IHost first = Build(etcd, "first");
        await first.StartAsync().WaitAsync(Hosts.Long);
        await UntilAsync("first leads");
        using IHost second = Build(etcd, "second");
        await second.StartAsync().WaitAsync(Hosts.Long);

        await first.StopAsync().WaitAsync(Hosts.Long);
        await UntilAsync("second leads");
        await second.StopAsync().WaitAsync(Hosts.Long);

        Assert.Equal(["first leads", "first has ended and led", "second leads", "second has ended and led"], _happened);
    }

    [Fact]
    public async Task A_service_that_ends_by_itself_goes_on_leading_and_begins_again_with_the_next_tenure()
    {
        await using EmbeddedEtcd etcd = await EmbeddedEtcd.StartAsync();
        using IHost host = Build(etcd, "short");
        await host.StartAsync().WaitAsync(Hosts.Long);
        await UntilAsync("short leads");
        IOrchestrator election = host.Services.GetRequiredService<IOrchestrator>();
        Assert.True(host.Services.GetRequiredService<ILeadership>().IsLeader);

        await election.AskAsync(new OrchestratorProtocol.Resign("test"));
        await UntilAsync("short leads");
        await host.StopAsync().WaitAsync(Hosts.Long);
    }

    private IHost Build(EmbeddedEtcd etcd, string name) => Hosts.Build(services =>
    {
        services.AddLeaderElection("billing", o =>
        {
            o.UseEtcd(etcd.Address!.ToString());
            o.MemberId = name;

            // A stop must not need it: the drain begins when the service has ended.
            o.Advanced.DrainDelay = TimeSpan.FromMinutes(10);
        });
        services.AddHostedService(provider => new Billing(
            provider.GetRequiredService<ILeadership>(), etcd.Address!.ToString(), name, Tell));
    });

    private void Tell(string what)
    {
        _happened.Enqueue(what);
        _news.Release();
    }

    private async Task UntilAsync(string what)
    {
        do
        {
            Assert.True(await _news.WaitAsync(Hosts.Long), $"Not yet: {what}. Only: {string.Join(", ", _happened)}");
        }
        while (!_happened.Last().Equals(what, StringComparison.Ordinal));
    }

    private sealed class Billing(ILeadership leadership, string etcd, string name, Action<string> tell)
        : LeaderService(leadership)
    {
        protected override async Task LeadAsync(FenceToken token, CancellationToken over)
        {
            tell($"{name} leads");
            if (name is "short")
            {
                return;
            }

            await Task.Delay(Timeout.InfiniteTimeSpan, over).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            await using var client = TestClient.Connect(etcd);
            bool led = true;
            for (int look = 0; look < Looks; look++)
            {
                led &= await client.Kv.GetAsync($"{token.Key}", cancellationToken: CancellationToken.None) is not null;
            }

            tell($"{name} has ended and {(led ? "led" : "led no more")}");
        }
    }
}
