namespace ActorOrchestrator.Dashboard.Views;

/// <summary>The difference between two looks, as events.</summary>
internal static class News
{
    public static ImmutableArray<NodeEvent> Between(Look before, Look now)
    {
        NodeEvent[] all =
        [
            .. OfStore(before, now),
            .. OfMembers(before, now),
            .. now.Modules.SelectMany(module => OfModule(before.PartOf(module.Key).Value, module.Value.Value)),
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

    /// <summary>Pairs items by their keys. An item that was added or removed is paired with null.</summary>
    public static IEnumerable<NodeEvent> Compare<T, TKey>(
        IEnumerable<T> before, IEnumerable<T> now, Func<T, TKey> keyOf, Func<T?, T?, NodeEvent?> tell)
        where T : class
    {
        ILookup<TKey, T> old = before.ToLookup(keyOf);
        ILookup<TKey, T> fresh = now.ToLookup(keyOf);
        return old.Concat(fresh).Select(same => same.Key).Distinct()
            .Select(key => tell(old[key].FirstOrDefault(), fresh[key].FirstOrDefault())).OfType<NodeEvent>();
    }

    // What the first look finds is not news.
    private static IEnumerable<NodeEvent> OfMembers(Look before, Look now) => before.Members.ReadAt is null
        ? []
        : Compare(before.Members.Value, now.Members.Value, one => (one.Root, one.Member), OfMember).Distinct();

    private static IEnumerable<NodeEvent> OfModule(IModuleLook? before, IModuleLook? now) =>
        before is null || now is null ? [] : now.EventsSince(before);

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

    public static NodeEvent Told(string kind, string member, string text) => new(0, default, member, kind, text);

    public static string Word(Enum value) => $"{value}".ToLowerInvariant();
}
