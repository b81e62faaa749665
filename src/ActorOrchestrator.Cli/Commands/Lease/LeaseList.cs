using System.CommandLine;
using System.Text.Json.Nodes;
using ActorOrchestrator.Cli.Output;

namespace ActorOrchestrator.Cli.Commands.Lease;

/// <summary><c>ao lease list</c>. Programs get what etcdctl gives them; people also see who holds which lock.</summary>
internal sealed class LeaseList : Verb
{
    private readonly Option<bool> _holders =
        Flag("--holders", "Shows each lock and election, with its holder and fencing token.");

    public LeaseList()
        : base("list", "Shows all active leases, and the locks that they hold.", "ao lease list --holders") =>
        Add(_holders);

    /// <inheritdoc/>
    public override async Task<int> RunAsync(Call call, CancellationToken stop)
    {
        await using IEtcdClient etcd = call.Connect();
        LeaseLeasesResponse found = await etcd.Lease.LeasesAsync(cancellationToken: stop);
        long[] ids = [.. found.Leases.Select(lease => lease.ID)];
        if (call.Arguments.GetValue(_holders))
        {
            return call.Print(Holders(await LockHolders.ReadAsync(etcd, ids, int.MaxValue, stop)));
        }

        LockHolders glance = await LockHolders.ReadAsync(
            etcd, call.Printer.Format is OutputFormat.Table ? ids : [], Limits.LeasesGlanced, stop);
        var leases = new JsonArray([.. ids.Select(id => new JsonObject { ["id"] = id })]);
        return call.Print(new Report(["id"], [.. ids.Select(id => new Row(LeaseIds.Text(id)))])
        {
            Document = EtcdJson.Flat(found.Header, ("leases", leases)),
            Lines = [.. glance.Held.Select(Line)],
            Note = ids is [] ? "There are no leases." : glance.Gap,
        });
    }

    private static string Line(LockHolder held) =>
        $"{LeaseIds.Text(held.Lease)} holds {held.Name}{(held.Value is "" ? "" : $" for {held.Value}")}, "
        + $"with token {held.Token}.";

    private static Report Holders(LockHolders all) => new(
        [new("lock", IsLong: true), new("holder", IsLong: true), "token", "lease"],
        [.. all.Held.Select(held => new Row(held.Name, held.Value, held.Token, LeaseIds.Text(held.Lease)))])
    {
        Note = all.Gap ?? (all.Held.IsEmpty ? "No lock is held." : null),
    };
}
