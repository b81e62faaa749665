using ActorOrchestrator.ChangeCapture;
using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.Keys;

namespace ActorOrchestrator.Dashboard.Views;

/// <summary>The difference between two looks, as events.</summary>
internal static class News
{
    public static ImmutableArray<NodeEvent> Between(Look before, Look now)
    {
        NodeEvent[] all =
        [
            .. OfStore(before, now),
            .. Compare(before.Members, now.Members, members => members, one => (one.Root, one.Member), OfMember)
                .Distinct(),
            .. Compare(before.Migration, now.Migration, dm => dm?.Sources ?? [], one => one.Source, OfSource),
            .. Compare(
                before.Migration, now.Migration, dm => dm?.Tasks.SelectMany(task => task.Subtasks) ?? [],
                one => (one.Task, one.Source), OfSubtask),
            .. Compare(before.Migration, now.Migration, dm => dm?.Locks ?? [], one => one.Lock, OfLock),
            .. Compare(before.Feeds, now.Feeds, feeds => feeds, one => one.Feed, OfFeed),
        ];
        IEnumerable<NodeEvent> kept = all.Length <= Limits.EventsPerLook ? all : all.Take(Limits.EventsPerLook)
            .Append(Told("eventsLost", "", $"{all.Length - Limits.EventsPerLook} more events were omitted."));
        return [.. kept.Select(told => told with { At = now.At })];
    }

    /// <summary>A tenure has begun or ended.</summary>
    public static NodeEvent Of(Tenure tenure, DateTimeOffset at) => Told("leader", tenure.Member, tenure.Ending switch
    {
        null => $"{tenure.Member} became leader.",
        TenureEnding.Resigned => $"{tenure.Member} resigned.",
        TenureEnding.SessionLost => $"{tenure.Member} lost leadership: its session was lost.",
        TenureEnding.KeyDeleted => $"{tenure.Member} lost leadership: its election key was deleted.",
        _ => $"{tenure.Member} is no longer leader.",
    }) with
    { At = at };

    // What the first look finds is not news.
    private static IEnumerable<NodeEvent> Compare<TPart, T, TKey>(
        Part<TPart> before, Part<TPart> now, Func<TPart, IEnumerable<T>> items, Func<T, TKey> keyOf,
        Func<T?, T?, NodeEvent?> tell)
        where T : class
    {
        ILookup<TKey, T> old = items(before.Value).ToLookup(keyOf);
        ILookup<TKey, T> fresh = items(now.Value).ToLookup(keyOf);
        return before.ReadAt is null ? [] : old.Concat(fresh).Select(same => same.Key).Distinct()
            .Select(key => tell(old[key].FirstOrDefault(), fresh[key].FirstOrDefault())).OfType<NodeEvent>();
    }

    private static IEnumerable<NodeEvent> OfStore(Look before, Look now)
    {
        if (now.Members.Failure is { } failure && before.Members.Failure is null)
        {
            yield return Told("store", "", failure.Text) with { Code = failure.Code };
        }

        if (now.Members.Failure is null && before.Members.Failure is not null)
        {
            yield return Told("store", "", "etcd is reachable again.");
        }

        if (before.Store.ReadAt is not null && LeaderOf(now) is { } leader
            && !leader.Id.Equals(LeaderOf(before)?.Id, StringComparison.Ordinal))
        {
            yield return Told("store", "", $"{leader.Name} became the etcd leader.");
        }

        static StoreMember? LeaderOf(Look look) =>
            look.Store.Value.Members.FirstOrDefault(member => member.Role is StoreRole.Leader);
    }

    private static NodeEvent? OfMember(ClusterMember? old, ClusterMember? now) => (old, now) switch
    {
        (null, { } one) => Told("member", one.Member, $"{one.Member} joined."),
        ({ } one, null) => Told("member", one.Member, $"{one.Member} left the cluster."),
        ({ Silence: null }, { Silence: { } why } one) =>
            Told("member", one.Member, $"{one.Member} is not responding: {why}.") with { Code = "AO-API-9505" },
        ({ Silence: not null }, { Silence: null } one) =>
            Told("member", one.Member, $"{one.Member} is responding again."),
        _ => null,
    };

    private static NodeEvent? OfSource(SourceInfo? old, SourceInfo? now) => (old, now) switch
    {
        ({ } one, null) => Told("source", "", $"Source {one.Source} was removed."),
        (null, { Worker: null } one) => Told("source", "", $"Source {one.Source} was added."),
        _ when string.Equals(old?.Worker, now?.Worker, StringComparison.Ordinal) => null,
        (_, { Worker: { } worker }) => Told("source", worker, $"Source {now?.Source} moved to {worker}."),
        _ => Told("source", "", $"Source {now?.Source} has no worker."),
    };

    private static NodeEvent? OfSubtask(SubtaskInfo? old, SubtaskInfo? now) => (old, now) switch
    {
        ({ } one, null) => Told("subtask", "", $"Task {one.Task} was removed from {one.Source}."),
        (_, { } one) when KeyOf(old) != KeyOf(one) => Told(
            "subtask", one.Worker ?? "",
            $"Task {one.Task} {StateOf(one)} on {one.Source}{(one.Code is null ? "." : $": {one.Reason}")}") with
        { Code = one.Code },
        _ => null,
    };

    private static (Stage?, string?, bool) KeyOf(SubtaskInfo? subtask) =>
        (subtask?.Stage, subtask?.Code, subtask?.Health is HealthState.Failed);

    private static string StateOf(SubtaskInfo subtask) => subtask.Health switch
    {
        HealthState.Failed => "has failed",
        HealthState.Retrying => "is retrying",
        HealthState.NoWorker => "has no worker",
        _ => $"is {Word(subtask.Stage)}",
    };

    private static NodeEvent? OfLock(LockInfo? old, LockInfo? now) => (old, now) switch
    {
        ({ } one, null) => Told("lock", "", $"Lock {one.Lock} was resolved."),
        (_, { } one) when !one.State.Equals(old?.State, StringComparison.Ordinal) =>
            Told("lock", "", $"Lock {one.Lock}: {one.Waits[0].Reason}"),
        _ => null,
    };

    private static NodeEvent? OfFeed(ChangefeedInfo? old, ChangefeedInfo? now) => (old, now) switch
    {
        ({ } one, null) => Told("changefeed", "", $"Feed {one.Feed} was removed."),
        (_, { } one) when (old?.State, old?.Capture) != (one.State, one.Capture) => Told(
            "changefeed", one.Capture ?? "", $"Feed {one.Feed} {StateOf(one)}. {one.Reason}".TrimEnd())
            with
        { Code = one.Code },
        _ => null,
    };

    private static string StateOf(ChangefeedInfo feed) => feed.State switch
    {
        FeedState.Normal => "is running",
        FeedState.Stopped => "is paused",
        FeedState.Warning => "is retrying",
        FeedState.Failed => "has failed",
        _ => $"is {Word(feed.State)}",
    };

    private static NodeEvent Told(string kind, string member, string text) => new(0, default, member, kind, text);

    private static string Word(Enum value) => $"{value}".ToLowerInvariant();
}
