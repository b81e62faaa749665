using ActorOrchestrator.DataMigration.Keys;

namespace ActorOrchestrator.DataMigration.ShardDdl;

/// <summary>Finds the membership orders that their sources may still carry out.</summary>
internal static class OpenOrders
{
    /// <returns>By source.</returns>
    public static Dictionary<string, MembershipRecord> Of(DmKeys keys, Snapshot snapshot, string task) => snapshot
        .Entries(keys.Memberships, task)
        .Where(entry => snapshot.ValueOf(keys.ShardSources, entry.Key)?.Ticket == entry.Value.Value.Ticket)
        .ToDictionary(entry => entry.Key.Source, entry => entry.Value.Value, StringComparer.Ordinal);

    public static HashSet<ShardTableId> Joining(string task, Dictionary<string, MembershipRecord> open) =>
    [
        .. from source in open
           from order in source.Value.Orders
           where order.Table is not null
           select new ShardTableId(task, source.Key, order.Table!.Value.Schema, order.Table.Value.Table),
    ];
}
