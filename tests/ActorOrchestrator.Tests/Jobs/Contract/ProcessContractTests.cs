using ActorOrchestrator.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace ActorOrchestrator.Tests.Jobs.Contract;

/// <summary>The <see cref="JobContract"/> on real processes and a real etcd. This process is their client.</summary>
[Trait(Tier.Name, Tier.Slow)]
public class ProcessContractTests : JobContract
{
    private readonly List<ToolProcess> _workers = [];
    private EtcdDeployment? _etcd;
    private IHost? _client;

    private IJobs<string> Jobs => _client!.Services.GetRequiredService<IJobs<string>>();

    public override async Task InitializeAsync()
    {
        _etcd = await StartEtcdAsync();
        StartWorker("a");
        string etcd = _etcd.ConnectionString;
        _client = Hosts.Build(services => ContractWorker.AddTo(services, etcd, "client", isClient: true));
        await _client.StartAsync();
        await Jobs.PutAsync(ContractWorker.Id, Folder);
    }

    public override async Task DisposeAsync()
    {
        await (_client?.StopAsync() ?? Task.CompletedTask);
        _client?.Dispose();
        foreach (ToolProcess worker in _workers)
        {
            await worker.DisposeAsync();
        }

        await (_etcd?.DisposeAsync() ?? ValueTask.CompletedTask);
        await base.DisposeAsync();
    }

    protected virtual Task<EtcdDeployment> StartEtcdAsync() => EtcdDeployment.StartPlainAsync();

    protected override Task<string> AskAsync(string what, int number = 0) =>
        Jobs.AskAsync<string>(ContractWorker.Id, new Work(what, number));

    protected override Task SendAsync(string what, int number = 0) =>
        Jobs.SendAsync(ContractWorker.Id, new Work(what, number));

    protected override async Task LoseAsync()
    {
        await using var etcd = TestClient.Connect(_etcd!.ConnectionString);
        RangeResponse claims = await etcd.Kv.GetAsync(KeyRange.Prefix("/app/__ao__/jobs/plan/claim/"));
        await etcd.Lease.RevokeAsync(claims.Kvs.Single().Lease);
    }

    protected override async Task<bool> StopAsync()
    {
        Signals.Send(_workers[0].Id, Signals.Terminate);
        await _workers[0].EndAsync("the end of the first worker");
        StartWorker("b");
        return true;
    }

    private void StartWorker(string member) => _workers.Add(ToolProcess.Start(
        "dotnet", [typeof(ContractWorker).Assembly.Location, nameof(ContractWorker), _etcd!.ConnectionString, member]));
}
