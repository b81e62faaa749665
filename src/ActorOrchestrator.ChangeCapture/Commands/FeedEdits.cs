using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using ActorOrchestrator.ChangeCapture.Changes;
using ActorOrchestrator.ChangeCapture.Files;
using ActorOrchestrator.ChangeCapture.Keys;
using ActorOrchestrator.ChangeCapture.Planning;
using ActorOrchestrator.MySql;
using ActorOrchestrator.MySql.Positions;

namespace ActorOrchestrator.ChangeCapture.Commands;

/// <summary>What commands make of a stored feed; each throws <see cref="FeedException"/> to refuse. Pure.</summary>
internal static class FeedEdits
{
    public static FeedRecord Create(FeedRecord fresh, long feeds)
    {
        RequireRoomFor(feeds + 1);
        return fresh;
    }

    public static void RequireRoomFor(long feeds)
    {
        if (feeds > Limits.Feeds)
        {
            throw Refused($"A cluster has at most {Limits.Feeds} feeds. Use another cluster.");
        }
    }

    public static FeedRecord? Change(
        KeyValue feed, KeyValue? status, Func<FeedRecord, StatusRecord, FeedRecord?> change)
    {
        (FeedRecord old, StatusRecord last) = Read(feed, status);
        return change(old, last);
    }

    public static (FeedRecord Feed, StatusRecord Status) Read(KeyValue feed, KeyValue? status)
    {
        Stored<FeedRecord> stored = StoredJson.Read<FeedRecord>(feed.Value.Span);
        FeedRecord old = stored.Value
            ?? throw new FeedException("AO-CAP-8304", $"{feed.Key.ToStringUtf8()} cannot be read. {stored.Fault}");
        StatusRecord? last = status is null ? null : StoredJson.Read<StatusRecord>(status.Value.Span).Value;
        return (old, old.Id.Equals(last?.Feed, StringComparison.Ordinal) ? last : new StatusRecord());
    }

    public static FeedRecord? Apply(FeedRecord old, FeedRecord fresh) =>
        JsonElement.DeepEquals(old.Spec, fresh.Spec) ? null
        : string.Equals(PrefixOf(old), PrefixOf(fresh), StringComparison.Ordinal)
            ? old with { Spec = fresh.Spec, Excluded = null }
        : throw Refused(
            "The feed's position would be meaningless with another source type or prefix. Remove the feed first.");

    public static FeedRecord Resume(FeedRecord old, StatusRecord status, FeedStart? start)
    {
        FeedRecord resumed = old with { Paused = false };
        StartPosition? from = start?.Position is { } typed ? PositionOf(typed.Trim(), old) : null;
        return start switch
        {
            null => resumed,
            { Skipped: { } gtid } =>
                Ask(resumed, status.RequestDone, new FeedRequest { Skip = GtidOf(gtid.Trim(), old, status) }),
            _ => Ask(resumed, status.RequestDone, new FeedRequest
            {
                Restart = true,
                From = from?.Text,
                Offset = from?.Offset,
                Snapshot = start.HasSnapshot ? SnapshotPlan.Everything : [],
            }),
        };
    }

    public static FeedRecord Snapshot(FeedRecord old, long done, ImmutableArray<string> tables)
    {
        try
        {
            TableFilter own = FeedReader.Read(JsonObject.Create(old.Spec) ?? [], "The feed", new Reading()).Filter;
            ImmutableArray<TableRule> rules = new TableFilter(tables).Rules;
            return rules.All(rule => rule.IsNot) ? throw Refused("Name a table, such as shop.orders.")
                : rules.FirstOrDefault(rule => rule is { IsNot: false, Schema.Glob: null }
                    && !own.Passes(new(rule.Schema.Text, rule.Table.Glob is null ? rule.Table.Text : ""))) is { } other
                    ? throw Refused($"{other.Schema.Text}.{other.Table.Text} is not among the tables of the feed.")
                : Ask(old, done, new FeedRequest { Snapshot = tables });
        }
        catch (FormatException wrong)
        {
            throw Refused(wrong.Message);
        }
    }

    public static FeedRecord Exclude(FeedRecord old, string table)
    {
        string[] declared = FeedLabels.DeclaredTables(old);
        if (declared is [])
        {
            throw Refused("The feed is not declared in code. Change the tables in its file, and apply that.");
        }

        return declared.Contains(table, StringComparer.OrdinalIgnoreCase)
            ? old with { Excluded = [.. (old.Excluded ?? []).Union([table], StringComparer.OrdinalIgnoreCase)] }
            : throw Refused($"{table} is not among the tables of the feed: {string.Join(", ", declared)}.");
    }

    private static FeedException Refused(string reason) => new("AO-CAP-8302", reason);

    private static string? PrefixOf(FeedRecord feed) => feed.TypeOf("source") is "etcd"
        && feed.Spec.GetProperty("source").TryGetProperty("prefix", out JsonElement prefix) ? $"{prefix}" : null;

    private static FeedRecord Ask(FeedRecord old, long done, FeedRequest request)
    {
        ImmutableArray<FeedRequest> waiting = old.Requests.RemoveAll(one => one.Number <= done);
        return waiting.Length < Limits.Requests
            ? old with
            {
                Requests =
                waiting.Add(request with { Number = (waiting.LastOrDefault()?.Number ?? done) + 1 })
            }
            : throw Refused($"{Limits.Requests} requests are waiting for the feed. Resume it, or start a capture.");
    }

    /// <returns>Its <see cref="ChangeOrigin.Id"/>, as the log spells it.</returns>
    private static string GtidOf(string typed, FeedRecord feed, StatusRecord status)
    {
        if (feed.TypeOf("source") is "etcd" || status.Checkpoint.Position is not { } position)
        {
            throw Refused("Only a feed that has read from MySQL or MariaDB can skip a transaction.");
        }

        var checkpoint = BinlogCheckpoint.Parse(position);
        if (checkpoint.Gtids is not { } passed)
        {
            return StartPosition.IsFilePosition(typed, out BinlogPosition begin) && begin >= checkpoint.Position
                ? $"{begin}"
                : throw Refused($"'{typed}' is not the start of a transaction at or after {position}.");
        }

        if (!GtidSet.TryParse(passed.Flavor, typed, out GtidSet? set) || !IsOneTransaction(set))
        {
            throw Refused($"'{typed}' is not the GTID of one transaction of this source. The feed's error names it.");
        }

        return passed.Contains(set) ? throw Refused($"The feed has already passed {set}.") : $"{set}";
    }

    private static bool IsOneTransaction(GtidSet set) => set.RangeCount is 1
        && (set.Flavor is ServerFlavor.MariaDb || !$"{set}".Split(':')[^1].Contains('-', StringComparison.Ordinal));

    private static StartPosition PositionOf(string typed, FeedRecord feed)
    {
        try
        {
            return StartPosition.Of(typed, isEtcd: feed.TypeOf("source") is "etcd");
        }
        catch (FormatException wrong)
        {
            throw Refused(wrong.Message);
        }
    }
}
