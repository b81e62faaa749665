using ActorOrchestrator;
using Akka.Actor;

namespace Tenant_Service;

/// <summary>Runs only on the leader. It adds the sample tenants t1 to t200, and says where it runs.</summary>
public sealed class LeaderActor : ReceiveActor
{
    public LeaderActor(IJob job, IJobs<Tenant> tenants)
    {
        ReceiveAsync<int[]>(all => Task.WhenAll(all.Select(n => tenants.TryAddAsync($"t{n}", new($"Tenant {n}")))));
        Receive<string>(_ => Sender.Tell($"{job.MemberId} leads with token {job.Token}"));
        Self.Tell(Enumerable.Range(1, 200).ToArray());
    }
}
