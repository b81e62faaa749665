using ActorOrchestrator;
using Akka.Actor;

namespace Tenant_Service;

public sealed record Tenant(string Name);

public sealed record Order;

/// <summary>Numbers the orders of one tenant. It runs on one process at a time, from its last save on.</summary>
public sealed class TenantActor : ReceiveActor
{
    public TenantActor(IJob<Tenant, long> job)
    {
        long orders = job.Checkpoint;
        ReceiveAsync<Order>(async _ =>
        {
            await job.SaveAsync(++orders); // Refused if another process has the tenant by now.
            Sender.Tell(orders);
        });
    }
}
