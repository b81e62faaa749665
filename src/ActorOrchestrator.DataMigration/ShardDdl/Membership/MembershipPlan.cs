using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Master;
using ActorOrchestrator.DataMigration.ShardDdl.Optimism;
using ActorOrchestrator.DataMigration.ShardDdl.Pessimism;

namespace ActorOrchestrator.DataMigration.ShardDdl.Membership;

/// <summary>The next orders for the sources of one task, from one snapshot.</summary>
/// <remarks>An order is never withdrawn: until its source has another ticket, it may be carried out at any moment. So a
/// table that was told to join counts as a member, and a source gets one list of orders at a time. All that a copy has
/// reached is in the sources' checkpoints, so it continues even if these keys are lost.</remarks>
internal sealed class MembershipPlan(MasterTick tick, string task, TaskRecord record, SchemaShelf schemas)
{
    private const int MaxOrders = 500;

    private readonly Dictionary<string, ShardSourceRecord> _sources =
        tick.Snapshot.Entries(tick.Keys.ShardSources, task)
            .Where(entry => record.Sources.Contains(entry.Key.Source, StringComparer.Ordinal))
            .ToDictionary(entry => entry.Key.Source, entry => entry.Value.Value, StringComparer.Ordinal);

    private readonly Dictionary<string, MembershipRecord> _open = OpenOrders.Of(tick.Keys, tick.Snapshot, task);
    private readonly Dictionary<string, List<MembershipOrder>> _next = new(StringComparer.Ordinal);

    private PessimistBoard PessimistLocks => field ??= PessimistBoard.Read(tick.Keys, tick.Snapshot);

    private ImmutableArray<LockReading>? _optimistLocks;

    /// <returns>The sources whose key changes; null deletes it.</returns>
    public IEnumerable<(string Source, MembershipRecord? Record)> Changes()
    {
        bool hasWork = _sources.Values.Any(
            source => source.Outsiders > 0 || source.Remains.Any(left => left.Fate is not RemainsFate.Kept));
        if (hasWork && !tick.Snapshot.HasUnreadable(tick.Keys.ShardTables, task))
        {
            Plan();
        }

        foreach ((string source, ShardSourceRecord marker) in _sources.Where(one => !_open.ContainsKey(one.Key)))
        {
            List<MembershipOrder> orders = _next.GetValueOrDefault(source, []);
            if (orders.Count > 0 || marker.IsAsking)
            {
                yield return (source, new(marker.Ticket) { Orders = [.. orders], HasMore = orders.Count == MaxOrders });
            }
            else if (tick.Snapshot.ValueOf(tick.Keys.Memberships, new ShardId(task, source)) is not null)
            {
                yield return (source, null);
            }
        }
    }

    private void Plan()
    {
        HashSet<ShardTableId> joining = OpenOrders.Joining(task, _open);
        ILookup<TableName, Shard> tables = tick.Snapshot.Entries(tick.Keys.ShardTables, task)
            .Where(entry => record.Sources.Contains(entry.Key.Source, StringComparer.Ordinal))
            .Select(entry => new Shard(
                entry.Key, entry.Value.Value, !entry.Value.Value.IsOutside || joining.Contains(entry.Key)))
            .ToLookup(shard => shard.Record.Target);
        ILookup<TableName, (string Source, Remains Remains)> remains = _sources
            .SelectMany(source => source.Value.Remains, (source, left) => (source.Key, left))
            .ToLookup(one => one.left.Target);
        HashSet<TableName> ordered =
        [
            .. from order in _open.Values.SelectMany(open => open.Orders)
               where order is not { Action: MembershipAction.Join, Remains: null }
               select order.Target,
        ];
        IEnumerable<TableName> targets = tables.Select(one => one.Key).Union(remains.Select(one => one.Key));
        foreach (TableName target in targets.Except(ordered))
        {
            if (IsBeingPublished(target, tables[target]))
            {
                continue;
            }

            if (remains[target].Any(one => one.Remains.Fate is not RemainsFate.Kept))
            {
                Empty(target, [.. tables[target]], remains[target].ToDictionary(StringComparer.Ordinal));
            }
            else if (tables[target].Any(shard => !shard.IsMember) && !IsChanging(new LockId(task, target)))
            {
                Admit(target, [.. tables[target]], Sum(remains[target].Select(one => one.Remains)));
            }
        }
    }

    /// <summary>A source publishes its tables before its remains.</summary>
    private bool IsBeingPublished(TableName target, IEnumerable<Shard> shards)
    {
        HashSet<string> writers =
        [
            with(StringComparer.Ordinal),
            .. shards.Where(shard => !shard.Record.IsOutside).Select(shard => shard.Id.Source),
        ];
        return _sources.Any(source => source.Value.Targets.Contains(target) != writers.Contains(source.Key));
    }

    /// <summary>First all members leave. Then one source takes over the remains of all, so that exactly one checkpoint
    /// says that the table has yet to be emptied. That source empties it.</summary>
    private void Empty(TableName target, Shard[] shards, Dictionary<string, Remains> remains)
    {
        Shard? founder = shards.FirstOrDefault();
        string executor = founder?.Id.Source ?? remains.Keys.Min(StringComparer.Ordinal)!;
        Remains all = Sum(remains.OrderBy(one => !one.Key.Is(executor)).Select(one => one.Value))!;
        string[] leaving =
        [
            .. shards.Where(shard => shard.IsMember).Select(shard => shard.Id.Source),
            .. remains.Where(one => one.Value.Fate is RemainsFate.Kept).Select(one => one.Key),
        ];
        if (leaving is [] && remains.GetValueOrDefault(executor) != all)
        {
            leaving = [executor];
        }

        if (leaving is not [])
        {
            TryOrderAll(leaving, new MembershipOrder(MembershipAction.Leave, target) { Remains = all });
        }
        else if (remains.Count > 1)
        {
            TryOrderAll(remains.Keys.Where(source => !source.Is(executor)), new(MembershipAction.Forget, target));
        }
        else if (_sources.Count == record.Sources.Length)
        {
            TryOrder(executor, new(MembershipAction.Empty, target) { Table = founder?.Name, Sources = record.Sources });
        }
    }

    private static Remains? Sum(IEnumerable<Remains> all) =>
        all.Aggregate(default(Remains), (sum, one) => sum?.With(one) ?? one);

    private void Admit(TableName target, Shard[] shards, Remains? remains)
    {
        ImmutableHashSet<string> ignored = CheckItems.Ignored(record.Config);
        var admission = new Admission(
            record.Config.ShardMode, ignored.Contains(CheckItems.Shards) || ignored.Contains(CheckItems.Everything));
        ShardVersion?[] versions = [.. shards.Where(shard => shard.IsMember).Select(VersionOf)];
        if (versions.Contains(null))
        {
            return;
        }

        HashSet<ShardVersion> members = [.. versions.OfType<ShardVersion>()];
        foreach (Shard shard in shards.Where(shard => !shard.IsMember))
        {
            string source = shard.Id.Source;
            bool isLate = record.LateSources?.Contains(source, StringComparer.Ordinal) is true;

            // A source that waits in the lock has said that all its tables have reached the DDL.
            bool waits = tick.Snapshot.ValueOf(tick.Keys.PessimistInfos, shard.Id.Shard)?.Target == target;
            if (waits || VersionOf(shard) is not { } version
                || !admission.Allows(version, shard.Record, members, isLate))
            {
                continue;
            }

            ImmutableArray<string> lost = record.Config.ShardMode is ShardMode.Optimistic
                ? [.. Admission.UniqueKeysLackedBy(version, members)]
                : [];
            var order = new MembershipOrder(MembershipAction.Join, target)
            {
                Table = shard.Name,
                LostKeys = lost.IsEmpty ? null : lost,
            };
            if (members.Count == 0 && remains is not null)
            {
                // It may create the table anew, so the others wait.
                TryOrder(source, order with { Remains = remains, Sources = record.Sources });
                return;
            }

            if (TryOrder(source, order))
            {
                members.Add(version);
            }
        }
    }

    /// <summary>Whether the target may not be what the members have published, now or after this tick.</summary>
    private bool IsChanging(LockId id)
    {
        if (tick.IsTouched($"lock:{id}"))
        {
            return true;
        }

        if (record.Config.ShardMode is ShardMode.Pessimistic)
        {
            return PessimistLocks.Find(id) is { IsSynced: true } or { Execution: not null };
        }

        // The optimist decides from the same snapshot, and so without the table that would be admitted now.
        _optimistLocks ??= new LockReader(tick.Keys, tick.Snapshot, schemas).Read();
        return _optimistLocks.Value.Any(reading => reading.Lock.Id == id
            && (reading.IsChanging || !ReferenceEquals(Judgement.Of(reading, schemas), reading.Lock)));
    }

    private ShardVersion? VersionOf(Shard shard) =>
        ShardVersion.TryRead(shard.Record.LockSchema ?? shard.Record.Schema, shard.Record.Trail, schemas.Read);

    private void TryOrderAll(IEnumerable<string> sources, MembershipOrder order)
    {
        foreach (string source in sources.Distinct(StringComparer.Ordinal))
        {
            TryOrder(source, order);
        }
    }

    private bool TryOrder(string source, MembershipOrder order)
    {
        _next.TryAdd(source, []);

        // A source without a ticket has a record that its worker has not rewritten since release 0.4.0.
        if (_open.ContainsKey(source) || _sources.GetValueOrDefault(source) is not { Ticket: > 0 }
            || _next[source].Count == MaxOrders)
        {
            return false;
        }

        _next[source].Add(order);
        return true;
    }

    private sealed record Shard(ShardTableId Id, ShardTableRecord Record, bool IsMember)
    {
        public TableName Name => new(Id.Schema, Id.Table);
    }
}
