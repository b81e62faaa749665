using ActorOrchestrator.EtcdServer.Mvcc;

namespace ActorOrchestrator.EtcdServer.Services;

/// <summary>How large a store may become, and how much of it may be history. Pure.</summary>
/// <param name="QuotaBytes">0 for no limit.</param>
internal sealed record SpaceRules(long QuotaBytes)
{
    /// <summary>The share of the quota that history may fill. Clients warn at four fifths.</summary>
    public const double UsualShare = 0.75;

    // Each compaction is hashed, so they must not follow each other closely in a store that is nearly full.
    private const double MinHistoryShare = 0.01;
    private const double KeptShare = 0.75;

    // The leader usually comes first, so that the members do not each propose a compaction.
    private const double FollowerTolerance = 1.05;

    // An alarm that ended just below the quota would be raised again by the next write.
    private const double RoomyShare = 0.95;

    /// <summary>Whether history is compacted before it exhausts the quota.</summary>
    public bool CompactsBySize { get; init; }

    /// <summary>Limits the history also where the quota has room for more.</summary>
    public long MaxHistoryBytes { get; init; } = long.MaxValue;

    /// <summary>Whether the NOSPACE alarm ends when there is room. That of etcd stays until it is disarmed.</summary>
    public bool ClearsAlarm { get; init; }

    public bool Fits(StoreView view, long cost) => QuotaBytes == 0 || view.SizeBytes + cost < QuotaBytes;

    /// <param name="view">The store.</param>
    /// <param name="refusedCost">Of the request that has raised the alarm. One that can hardly ever fit does not count
    /// in full.</param>
    public bool HasRoomAgain(StoreView view, long refusedCost) => QuotaBytes == 0
        || (view.SizeBytes < QuotaBytes * RoomyShare && Fits(view, Math.Min(refusedCost, QuotaBytes / 2)));

    /// <summary>How many bytes of history are to be compacted now; 0 for none.</summary>
    /// <param name="view">The store.</param>
    /// <param name="cost">Of a request that is to fit afterwards.</param>
    /// <param name="isLeader">Whether this member leads.</param>
    public long ExcessOf(StoreView view, long cost, bool isLeader)
    {
        if (!CompactsBySize)
        {
            return 0;
        }

        double allowed = Math.Min(MaxHistoryBytes, AllowedBeside(view.SizeBytes - view.HistoryBytes + cost));
        if (!Fits(view, cost))
        {
            long lacking = view.SizeBytes + cost - QuotaBytes + 1;
            return lacking > view.HistoryBytes ? 0 : Math.Max(lacking, view.HistoryBytes - (long)(allowed * KeptShare));
        }

        return view.HistoryBytes > allowed * (isLeader ? 1 : FollowerTolerance)
            ? view.HistoryBytes - (long)(allowed * KeptShare)
            : 0;
    }

    private double AllowedBeside(long liveBytes) => QuotaBytes == 0
        ? double.MaxValue
        : Math.Max(
            Math.Max((QuotaBytes * UsualShare) - liveBytes, (QuotaBytes - liveBytes) / 2.0),
            QuotaBytes * MinHistoryShare);
}
