using System.Diagnostics.CodeAnalysis;
using ActorOrchestrator.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace ActorOrchestrator.Tests.Jobs.Contract;

/// <summary>The <see cref="JobContract"/> on <see cref="TestHosts"/>, with the sender on a host of its own.</summary>
[SuppressMessage("Design", "CA1001", Justification = "xunit calls DisposeAsync of IAsyncLifetime.")]
public sealed class TestHostsContractTests : JobContract
{
    private readonly TestHosts _hosts;
    private bool _isClient;

    public TestHostsContractTests() =>
        _hosts = new TestHosts(services => ContractWorker.AddTo(services, "http://127.0.0.1:1", "", _isClient))
        {
            Timeout = RealTime.Patience,
        };

    private IJobs<string> Jobs => _hosts["client"].Services.GetRequiredService<IJobs<string>>();

    public override async Task InitializeAsync()
    {
        await _hosts.StartAsync("a");
        _isClient = true;
        await _hosts.StartAsync("client");
        _isClient = false;
        await Jobs.PutAsync(ContractWorker.Id, Folder);
    }

    public override async Task DisposeAsync()
    {
        await _hosts.DisposeAsync();
        await base.DisposeAsync();
    }

    protected override Task<string> AskAsync(string what, int number = 0) =>
        Jobs.AskAsync<string>(ContractWorker.Id, new Work(what, number));

    protected override Task SendAsync(string what, int number = 0) =>
        Jobs.SendAsync(ContractWorker.Id, new Work(what, number));

    protected override Task LoseAsync() => _hosts.ExpireSessionAsync(_hosts["a"]);

    protected override async Task<bool> StopAsync()
    {
        await _hosts.StopAsync(_hosts["a"]);
        await _hosts.StartAsync("b");
        return true;
    }
}
