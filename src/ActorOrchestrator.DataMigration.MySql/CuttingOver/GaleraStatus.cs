using System.Globalization;
using ActorOrchestrator.DataMigration.MySql.Verifying;

namespace ActorOrchestrator.DataMigration.MySql.CuttingOver;

/// <summary>What a server says about its Galera cluster. Without one, the size is 0.</summary>
/// <param name="Id">The same on all nodes.</param>
/// <param name="Size">Counts arbitrators too.</param>
/// <param name="Addresses">Where clients reach the nodes. An arbitrator has none.</param>
/// <param name="LastCommitted">The cluster's number of the last transaction that this node has committed.</param>
internal sealed record GaleraStatus(string Id, long Size, string[] Addresses, long LastCommitted)
{
    public static async Task<GaleraStatus> ReadAsync(ComparedServer server, CancellationToken stop)
    {
        List<string[]> rows = await server.QueryAsync(
            "SHOW GLOBAL STATUS WHERE Variable_name IN ('wsrep_cluster_state_uuid','wsrep_cluster_size',"
            + "'wsrep_incoming_addresses','wsrep_last_committed')",
            stop).ConfigureAwait(false);
        return new GaleraStatus(
            Text("wsrep_cluster_state_uuid"), Number("wsrep_cluster_size"),
            Text("wsrep_incoming_addresses").Split(',', StringSplitOptions.RemoveEmptyEntries),
            Number("wsrep_last_committed"));

        string Text(string name) => rows.Find(row => row[0].Is(name))?[1] ?? "";

        long Number(string name) => long.TryParse(Text(name), CultureInfo.InvariantCulture, out long value) ? value : 0;
    }

    /// <param name="address">One of <see cref="Addresses"/>.</param>
    /// <param name="usualPort">For the releases that show no port, or 0.</param>
    /// <returns>Null if the node does not know its address.</returns>
    public static (string Host, int Port)? Parse(string address, int usualPort) =>
        address.Split(':')[0] is not "AUTO" && Uri.TryCreate($"mysql://{address}", UriKind.Absolute, out Uri? uri)
            ? (uri.Host.Trim('[', ']'), uri.Port > 0 ? uri.Port : usualPort)
            : null;
}
