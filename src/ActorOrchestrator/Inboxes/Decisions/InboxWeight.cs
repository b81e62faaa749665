using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Keys;

namespace ActorOrchestrator.Inboxes;

/// <summary>Counts how much an inbox holds. Pure.</summary>
/// <remarks>A large entry is counted once among all entries, and for the rest of its weight by its marker.</remarks>
internal static class InboxWeight
{
    public const string Rule = "A message above 1 KiB counts as 4, 16 or 64.";

    /// <param name="path">Null for all inboxes. Otherwise the first answer also has the key of the first entry.</param>
    public static IEnumerable<RequestOp> Counts(InboxKeys keys, string? path) =>
    [
        path is null ? TxnParts.Count(keys.All.Range) : CountWithFirstKey(keys.Entries(path)),
        .. InboxKeys.LargeWeights.Select(weight => TxnParts.Count(keys.WeightMarkers(weight, path))),
    ];

    /// <param name="counts">They begin with the answers to <see cref="Counts"/>.</param>
    public static long Of(IEnumerable<ResponseOp> counts) =>
        counts.Zip([2, .. InboxKeys.LargeWeights], (count, weight) => count.ResponseRange.Count * (weight - 1)).Sum();

    private static RequestOp CountWithFirstKey(KeyRange range) =>
        Op.Get(new RangeRequest { Key = range.Key, RangeEnd = range.End, KeysOnly = true, Limit = 1 });
}
