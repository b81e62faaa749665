using ActorOrchestrator;
using Akka.Actor;

namespace Tenant_Service;

/// <summary>Runs on the leader alone. It puts the sample tenants t1 to t200, and says where it is.</summary>
public sealed class LeaderActor : ReceiveActor
{
    public LeaderActor(IJob job, IJobs<Tenant> tenants)
    {
        ReceiveAsync<int[]>(all => Task.WhenAll(all.Select(n => tenants.PutAsync($"t{n}", new($"Tenant {n}")))));
        Receive<string>(_ => Sender.Tell($"{job.MemberId} leads with token {job.Token}"));
        Self.Tell(Enumerable.Range(1, 200).ToArray());
    }
}
