using ActorOrchestrator.ChangeCapture.Files;
using ActorOrchestrator.ChangeCapture.Keys;

namespace ActorOrchestrator.ChangeCapture.Planning;

/// <summary>Turns what users have asked for since the last status into the checkpoint to start from. Pure.</summary>
internal static class StartPlan
{
    /// <summary>The status that a processor takes over: an earlier feed of the same name leaves nothing.</summary>
    public static StatusRecord Inherit(StatusRecord? stored, FeedOrder order)
    {
        string id = order.Feed.Value?.Id ?? stored?.Feed ?? "";
        StatusRecord status = stored is not null && stored.Feed.Equals(id, StringComparison.Ordinal) ? stored : new();
        return status with { Feed = id, Epoch = order.Epoch, Revision = order.Revision };
    }

    /// <summary>Doing it twice is as good as once.</summary>
    public static StatusRecord Apply(StatusRecord status, FeedRecord feed, FeedSpec spec)
    {
        Cursor cursor = status.Checkpoint;
        if (spec.HasSnapshot && !spec.Tables.SequenceEqual(status.Tables, StringComparer.Ordinal))
        {
            cursor = Add(cursor, new SnapshotJob { Tables = spec.Tables, Except = status.Tables });
        }

        foreach (FeedRequest request in feed.Requests.Where(request => request.Number > status.RequestDone))
        {
            if (request.Restart)
            {
                // A snapshot of all tables makes those that wait needless.
                cursor = cursor with
                {
                    Position = request.From,
                    Server = 0,
                    Proof = null,
                    Snapshots = request.Snapshot.IsEmpty ? cursor.Snapshots : [],
                };
            }

            cursor = request.Snapshot.IsEmpty ? cursor : Add(cursor, new SnapshotJob { Tables = request.Snapshot });
            status = status with
            {
                RequestDone = request.Number,
                Notes = [],
                BehindSince = request.Restart ? null : status.BehindSince,
            };
        }

        return status with { Checkpoint = cursor, Tables = spec.Tables };
    }

    /// <summary>At the limit, one snapshot of everything replaces all.</summary>
    private static Cursor Add(Cursor cursor, SnapshotJob job) => cursor with
    {
        Snapshots = cursor.Snapshots.Length < Limits.Requests
            ? cursor.Snapshots.Add(job)
            : [new SnapshotJob { Tables = SnapshotPlan.Everything }],
    };
}
