using System.Text.Json.Nodes;
using ActorOrchestrator.Cli.Output;

namespace ActorOrchestrator.Cli.Commands.Lease;

/// <summary><c>ao lease list</c>.</summary>
internal sealed class LeaseList : Verb
{
    public LeaseList()
        : base("list", "Shows all active leases.", "ao lease list")
    {
    }

    /// <inheritdoc/>
    public override async Task<int> RunAsync(Call call, CancellationToken stop)
    {
        await using IEtcdClient etcd = call.Connect();
        LeaseLeasesResponse found = await etcd.Lease.LeasesAsync(cancellationToken: stop);
        var leases = new JsonArray([.. found.Leases.Select(lease => new JsonObject { ["id"] = lease.ID })]);
        return call.Print(new Report(["id"], [.. found.Leases.Select(lease => new Row(LeaseIds.Text(lease.ID)))])
        {
            Document = EtcdJson.Flat(found.Header, ("leases", leases)),
            Note = found.Leases.Count == 0 ? "There are no leases." : null,
        });
    }
}
