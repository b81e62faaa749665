using ActorOrchestrator;
using Akka.Actor;

namespace Tenant_Service;

/// <summary>Runs on one process at a time. It adds the sample tenants t1 to t200, and says where it runs.</summary>
public sealed class SetupActor : ReceiveActor
{
    public SetupActor(IJob job, IJobs<TenantInfo> tenants)
    {
        ReceiveAsync<int[]>(all => Task.WhenAll(all.Select(n => tenants.TryAddAsync($"t{n}", new($"Tenant {n}")))));
        Receive<string>(_ => Sender.Tell($"{job.MemberId} runs the singleton with token {job.Token}"));
        Self.Tell(Enumerable.Range(1, 200).ToArray());
    }
}
