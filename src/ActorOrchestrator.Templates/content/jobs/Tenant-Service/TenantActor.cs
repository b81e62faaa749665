using ActorOrchestrator;
using Akka.Actor;

namespace Tenant_Service;

public sealed record TenantInfo(string Name);

public sealed record PlaceOrder;

/// <summary>Numbers the orders of one tenant. It runs on one process at a time, from its last save on.</summary>
public sealed class TenantActor : ReceiveActor
{
    public TenantActor(IJob<TenantInfo, long> job)
    {
        long orders = job.Checkpoint;
        ReceiveAsync<PlaceOrder>(async _ =>
        {
            await job.SaveAsync(++orders); // Refused if another process has the tenant by now.
            Sender.Tell(orders);
        });
    }
}
