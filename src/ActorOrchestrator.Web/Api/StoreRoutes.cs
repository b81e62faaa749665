using System.Globalization;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;

namespace ActorOrchestrator.Dashboard.Api;

/// <summary>etcd itself.</summary>
internal static class StoreRoutes
{
    public static void Map(RouteGroupBuilder store)
    {
        store.MapGet("", async ([AsParameters] ClusterCall call) => (await call.LookAsync()).Store.Fresh)
            .WithSummary("The members of etcd, and the status of each endpoint.");
        store.MapPost("/move-leader", MoveLeaderAsync).WithSummary("Transfers the leadership of etcd.");
        store.MapPost("/defragment", DefragmentAsync).WithSummary("Reclaims the free space of one endpoint.");
    }

    private static async Task<NodeAnswer> MoveLeaderAsync([AsParameters] ClusterCall call, string to, bool? dryRun)
    {
        StoreInfo store = (await call.LookAsync()).Store.Fresh;
        StoreMember target = ClusterCall.Find(store.Members, one => one.Id, to, "member of etcd");

        // Only the leader itself gives the leadership away.
        StoreEndpoint leader = store.Endpoints.FirstOrDefault(one =>
                one.Status is { } status && status.Member.Equals(status.Leader, StringComparison.Ordinal))
            ?? throw ApiException.Missing("endpoint", "of etcd's leader among those of the client");
        if (dryRun is true)
        {
            bool answers = store.Endpoints.Any(one => target.Id.Equals(one.Status?.Member, StringComparison.Ordinal));
            return NodeAnswer.Preview(answers
                ? $"{target.Name} becomes the leader of etcd; writes pause briefly."
                : $"{target.Name} answers at none of the dashboard's endpoints. If it is down, writes pause and the "
                    + "transfer fails. Otherwise it becomes the leader of etcd.");
        }

        await (await call.SubjectAsync()).Etcd.Maintenance.MoveLeaderAsync(
            ulong.Parse(target.Id, NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture),
            new CallOptions { Endpoint = EtcdEndpoint.Parse(leader.Endpoint) }, call.Aborted());
        return new NodeAnswer("done", $"{target.Name} leads etcd.");
    }

    private static async Task<NodeAnswer> DefragmentAsync(
        [AsParameters] ClusterCall call, string endpoint, bool? dryRun)
    {
        IEtcdClient etcd = (await call.SubjectAsync()).Etcd;
        EtcdEndpoint found =
            ClusterCall.Find(etcd.Status.Endpoints, one => $"{one.Endpoint}", endpoint, "endpoint").Endpoint;
        if (dryRun is true)
        {
            return NodeAnswer.Preview($"{found} rewrites its data, and may serve no requests until it is done.");
        }

        await etcd.Maintenance.DefragmentAsync(
            new CallOptions { Endpoint = found, Deadline = Limits.CommandWait }, call.Aborted());
        return new NodeAnswer("done", $"{found} is defragmented.");
    }
}
