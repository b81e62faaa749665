using System.IO.Hashing;
using System.Text;
using ActorOrchestrator.ChangeCapture.Changes;
using ActorOrchestrator.ChangeCapture.Definitions;
using ActorOrchestrator.ChangeCapture.Files;
using ActorOrchestrator.ChangeCapture.Keys;

namespace ActorOrchestrator.ChangeCapture.Planning;

/// <summary>Turns what users have asked for since the last status into the checkpoint to start from. Pure.</summary>
internal static class StartPlan
{
    /// <summary>A status has to fit into one value of etcd.</summary>
    private const int MaxFormerTables = 2_000;

    /// <summary>The status that a processor takes over: an earlier feed of the same name leaves nothing.</summary>
    public static StatusRecord Inherit(StatusRecord? stored, FeedOrder order)
    {
        string id = order.Feed.Value?.Id ?? stored?.Feed ?? "";
        StatusRecord status = stored is not null && stored.Feed.Equals(id, StringComparison.Ordinal) ? stored : new();

        // A command, such as a resume, ends a failure. A move or a restart does not.
        FeedFailure? failure = status.Revision == order.Revision ? status.OpenFailure() : null;
        return status with
        {
            Feed = id,
            Epoch = order.Epoch,
            Revision = order.Revision,
            FormerFailure = failure is null ? null : failure with { Epoch = order.Epoch },
        };
    }

    /// <summary>Doing it twice is as good as once.</summary>
    public static StatusRecord Apply(StatusRecord status, FeedRecord feed, FeedSpec spec)
    {
        if (spec.Source is MySqlSpec)
        {
            Lineage? lineage = new ColumnGuard(spec, status.Checkpoint.Lineage).Lineage;
            status = status with { Checkpoint = status.Checkpoint with { Lineage = lineage } };
        }

        status = WithStart(WithRules(WithRemovals(status, feed, spec), spec), spec);
        Cursor cursor = status.Checkpoint with { Gaps = status.Checkpoint.Gaps?.Within(spec) };
        bool hasOtherTables = !spec.Tables.SequenceEqual(status.Tables, StringComparer.Ordinal);
        if (hasOtherTables)
        {
            // A table that leaves the feed gets its rows unseen.
            cursor = cursor with { EmptyTables = null };
        }

        if (spec.HasSnapshot && hasOtherTables)
        {
            cursor = SnapshotPlan.Queue(cursor, new SnapshotJob
            {
                Tables = spec.Tables,
                Except = status.Tables,
                IsInOrderOfRules = spec.Debezium?.ListsTables is true,
            });
        }

        foreach (FeedRequest request in feed.Requests.Where(request => request.Number > status.RequestDone))
        {
            status = status with { RequestDone = request.Number };
            if (request.Skip is { } gtid)
            {
                IEnumerable<string> skips = cursor.Skips.Union([gtid], StringComparer.Ordinal);
                cursor = cursor with { Skips = [.. skips.TakeLast(Limits.Requests)] };
                continue;
            }

            if (request.Restart)
            {
                cursor = Restart(request.Snapshot.IsEmpty ? cursor : WithFormerTables(cursor, spec), request);
                status = status with { BehindSince = null };
            }

            if (!request.Snapshot.IsEmpty)
            {
                cursor = SnapshotPlan.Queue(cursor, new SnapshotJob { Tables = request.Snapshot });
            }

            status = status with { Notes = [], SinkLoss = null };
        }

        bool isSame = FileOf(feed, status).Equals(status.Sent?.File, StringComparison.Ordinal);
        return status with { Checkpoint = cursor, Tables = spec.Tables, Sent = isSame ? status.Sent : null };
    }

    /// <summary>The consumer has no rows of a table that has yet to get its first snapshot, and so misses none.
    /// </summary>
    public static StatusRecord WithGaps(StatusRecord status, IEnumerable<Gap> found)
    {
        Cursor cursor = status.Checkpoint;
        Gap[] gaps = [.. found.Where(gap => !SnapshotPlan.Awaits(cursor, gap.Table))];
        return gaps is [] || cursor.Position is null
            ? status
            : status with { Checkpoint = cursor with { Gaps = TableGaps.Of(cursor.Position, gaps) } };
    }

    /// <summary>See <see cref="SentMark.File"/>.</summary>
    public static string FileOf(FeedRecord feed, StatusRecord status) => Convert.ToHexStringLower(
        XxHash64.Hash(Encoding.UTF8.GetBytes($"{feed.Spec}"), status.RequestDone));

    /// <summary>A slip in it can be corrected for as long as nothing has been sent.</summary>
    private static StatusRecord WithStart(StatusRecord status, FeedSpec spec)
    {
        if (spec.Start is null || spec.Start.Equals(status.Start, StringComparison.Ordinal))
        {
            return status;
        }

        var note = new Finding(
            "AO-CAP-8209",
            "The new start has no effect, because the feed has already sent changes. To move it there, run "
            + $"`ao feed resume {spec.Name} --from {spec.Start}`.");
        status = status with { Start = spec.Start };
        return status.Changes > 0
            ? NoteList.Add(status, note)
            : status with { Checkpoint = Restart(status.Checkpoint, new FeedRequest { From = spec.Start }) };
    }

    /// <summary>Whoever declares such a table again may not know that it was removed.</summary>
    private static StatusRecord WithRemovals(StatusRecord status, FeedRecord feed, FeedSpec spec)
    {
        string[] removed = [.. status.Tables.Except(spec.Tables, StringComparer.OrdinalIgnoreCase).Take(Limits.Notes)];
        var note = new Finding(
            "AO-CAP-8209",
            $"The application no longer declares {string.Join(", ", removed)}. If a later version declares a table "
            + "again, it does not get the deletes in between: empty its copy of the table first.");
        return removed is [] || FeedLabels.DeclaredTables(feed) is [] ? status : NoteList.Add(status, note);
    }

    /// <summary>What was sent stays where the former rules have put it, which no consumer could tell.</summary>
    private static StatusRecord WithRules(StatusRecord status, FeedSpec spec)
    {
        string text = string.Concat(spec.Rules.Select(rule => $"{rule.Table}\0{rule.Effect}\n"))
            + (spec.TopicNames is TopicNames.Escaped ? "_u" : "") + spec.Debezium?.Routing;
        string? rules = text is "" ? null : Convert.ToHexStringLower(XxHash64.Hash(Encoding.UTF8.GetBytes(text)));
        var note = new Finding(
            "AO-CAP-8209",
            "The feed's rules or topic names have changed. Rows that were sent keep their former topic, key and "
            + $"partition. Run `ao feed snapshot {spec.Name} TABLE` to send them by the new ones, and remove those "
            + "that a consumer should no longer have.");
        bool isWorthANote = status.Checkpoint.Ts > 0 && !string.Equals(rules, status.Rules, StringComparison.Ordinal);
        return (isWorthANote ? NoteList.Add(status, note) : status) with { Rules = rules };
    }

    /// <summary>A table that is dropped or renamed in the skipped part of the binlog needs a truncate too, but the
    /// server no longer lists it.</summary>
    private static Cursor WithFormerTables(Cursor cursor, FeedSpec spec)
    {
        if (!spec.SendsTruncates || cursor.Definitions is not { } known)
        {
            return cursor;
        }

        IEnumerable<string> tables = known.Tables.Keys.Where(spec.Filter.Passes).Select(one => $"{TableRule.Of(one)}");
        IEnumerable<string> all = (cursor.FormerTables ?? []).Union(tables, StringComparer.Ordinal);
        return cursor with { FormerTables = [.. all.Take(MaxFormerTables)] };
    }

    /// <summary>A snapshot of all tables makes those that wait needless. The column rules are compared with the server
    /// again, because of the gap.</summary>
    private static Cursor Restart(Cursor cursor, FeedRequest request) => cursor with
    {
        Position = request.From,
        Server = 0,
        Proof = null,
        Snapshots = request.Snapshot.IsEmpty ? [.. cursor.Snapshots.Select(job => job with { JoinedAt = null })] : [],
        Skips = [],
        Gaps = null,
        EmptyTables = null,
        StartsOver = cursor.StartsOver || !request.Snapshot.IsEmpty,
        Definitions = cursor.Definitions is { } known ? TableDefinitions.Empty with { History = known.History } : null,
        Lineage = cursor.Lineage is not { } lineage ? null : lineage with
        {
            Marks = lineage.Marks.RemoveAll(mark => mark.Kind is MarkKind.Expected),
            FormerUntil = null,
            HasGap = true,
        },
    };
}
