using ActorOrchestrator.Activations;
using ActorOrchestrator.Commits;
using ActorOrchestrator.Entities.Bounds;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Inboxes;
using ActorOrchestrator.Keys;

namespace ActorOrchestrator.Entities;

/// <summary>Tells a sender whether the entities of a kind have room for its commands. Thread-safe.</summary>
/// <remarks>An entity need not exist, and its partition reads all its commands. So a sender counts the backlog of the
/// kind now and then, and requires that the partition has not marked the entity as full. It counts an entity's inbox
/// only when it has added much to it.</remarks>
internal sealed class EntityDestination(ICommitStore store, EntityInboxKeys keys, StoreSpace space, TimeProvider time)
    : IDestination
{
    /// <summary>Of the quota.</summary>
    public const double MaxShareForExistingEntities = 0.9;

    private readonly Lock _lock = new();
    private readonly Dictionary<JobAddress, Backlog> _kinds = [];

    public InboxKeys Keys => keys;

    private TimeSpan Now => time.GetElapsedTime(0);

    public async Task<IInboxTarget[]> PrepareAsync(IReadOnlyList<InboxDemand> demands)
    {
        foreach (InboxDemand demand in demands)
        {
            await CountIfDueAsync(demand).ConfigureAwait(false);
            await CountInboxesIfDueAsync(demand).ConfigureAwait(false);
        }

        if (demands.Any(demand => demand.Source is not DemandSource.AcceptedWork))
        {
            await space.CheckAsync().ConfigureAwait(false);
        }

        return [.. demands.Select(demand => new Target(this, keys, demand.Path)
        {
            NoRoomForNew = demand.Source is DemandSource.Outside && space.IsNearlyFull ? space.Refusal : null,
        })];
    }

    private Backlog BacklogOf(JobAddress path)
    {
        lock (_lock)
        {
            if (!_kinds.TryGetValue(path, out Backlog? backlog))
            {
                _kinds[path] = backlog = new Backlog();
            }

            return backlog;
        }
    }

    private Task CountIfDueAsync(InboxDemand demand)
    {
        Backlog backlog = BacklogOf(demand.Path);
        lock (_lock)
        {
            if (demand.Weight == 0 || !backlog.Allowance.NeedsCount(demand.Weight, demand.Limit, Now))
            {
                return Task.CompletedTask;
            }
        }

        // The commits of many partitions may wait for the same count.
        if (backlog.Count.IsCompleted)
        {
            backlog.Count = CountAsync(demand.Path, backlog);
        }

        return InboxGate.Join(backlog.Count);
    }

    private async Task CountAsync(JobAddress path, Backlog backlog)
    {
        RequestOp layout = TxnParts.Count(KeyRange.Single(keys.EntityLayout(path.Kind)));
        RequestOp limit = Op.Get(keys.InboxLimit(path.Kind));
        var read = new TxnRequest { Success = { layout, limit, InboxWeight.Counts(keys, path) } };
        TxnResponse found = await store.TxnAsync(read).ConfigureAwait(false);
        if (found.Responses[0].ResponseRange.Count == 0)
        {
            RequestOp mark = Op.Put(keys.UnhostedMarker(path.Kind), "");
            await store.TxnAsync(new TxnRequest { Success = { mark } }).ConfigureAwait(false);
        }

        lock (_lock)
        {
            backlog.Allowance.OnCounted(InboxWeight.Of(found.Responses.Skip(2)), Now);
            backlog.Inboxes.Limit = EntityInboxKeys.LimitOf(found.Responses[1].ResponseRange);
        }
    }

    private async Task CountInboxesIfDueAsync(InboxDemand demand)
    {
        InboxShares inboxes = BacklogOf(demand.Path).Inboxes;
        string[] due;
        lock (_lock)
        {
            due =
            [
                .. from same in LimitedOf(demand).GroupBy(message => message.Entity!, StringComparer.Ordinal)
                   where inboxes.NeedsCount(same.Key, same.Sum(message => message.Weight), Now)
                   select same.Key,
            ];
        }

        var own = new EntityKeys(keys, demand.Path.Kind);
        foreach (string entity in due)
        {
            IEnumerable<RequestOp> reads =
                from groupName in (string[])[InboxKeys.Commands, InboxKeys.DeadLetters]
                let range = own.Entries(groupName, entity)
                select Op.Get(new RangeRequest { Key = range.Key, RangeEnd = range.End, KeysOnly = true });
            TxnResponse found = await store.TxnAsync(new TxnRequest { Success = { reads } }).ConfigureAwait(false);
            long weight = found.Responses.SelectMany(read => read.ResponseRange.Kvs)
                .Sum(entry => (long)InboxKeys.WeightOf(entry.Key.ToStringUtf8()));
            lock (_lock)
            {
                inboxes.OnCounted(entity, weight, Now);
            }
        }
    }

    private static IEnumerable<OutgoingMessage> LimitedOf(InboxDemand demand) =>
        demand.Messages.Where(message => message is { IsExempt: false, Entity: not null });

    private static JobException InboxFull(string kind, string entity) =>
        new("AO-JOB-0330", $"The inbox of {kind}/{entity} has reached its limit (InboxLimit).");

    private JobException? TryReserve(InboxDemand demand)
    {
        (JobAddress path, int weight, long limit, DemandSource source) = demand;
        double maxShare = source switch
        {
            DemandSource.Outside => MaxShareForExistingEntities,

            // A job could create entities until the store is full.
            DemandSource.Save => StoreUsage.NearlyFullShare,
            _ => double.PositiveInfinity,
        };
        Backlog backlog = BacklogOf(path);
        Allowance allowance = backlog.Allowance;
        lock (_lock)
        {
            if (LimitedOf(demand).FirstOrDefault(message => !backlog.Inboxes.HasRoom(message.Entity!)) is { } refused)
            {
                return InboxFull(path.Kind, refused.Entity!);
            }

            if (weight > 0 && !allowance.HasRoom(weight, limit))
            {
                return new JobException(
                    "AO-JOB-0330",
                    $"The entities of {path.Kind} have reached their limit of {limit} commands (BacklogLimit). "
                        + InboxWeight.Rule);
            }

            if (weight > 0 && space.Share >= maxShare)
            {
                return new JobException("AO-JOB-0330", space.Refusal);
            }

            allowance.Spend(weight);
            foreach (OutgoingMessage message in LimitedOf(demand))
            {
                backlog.Inboxes.Spend(message.Entity!, message.Weight);
            }
        }

        space.Spend(weight, mayWriteState: true);
        return null;
    }

    private sealed class Backlog
    {
        public Allowance Allowance { get; } = new();

        public InboxShares Inboxes { get; } = new();

        public Task Count { get; set; } = Task.CompletedTask;
    }

    private sealed class Target(EntityDestination destination, EntityInboxKeys keys, JobAddress path) : IInboxTarget
    {
        /// <summary>Why only entities that exist get commands; null if all do.</summary>
        public required string? NoRoomForNew { get; init; }

        public JobAddress Path => path;

        public InboxKeys Keys => keys;

        public JobException? FindAbsence(bool isOwn) => null;

        public JobException? TryReserve(InboxDemand demand) =>
            demand.FindOversized("BacklogLimit") ?? destination.TryReserve(demand);

        public string NameOf(OutgoingMessage command) =>
            InboxKeys.CommandName(EntityInboxKeys.HashOf(command), command.Stamp);

        public Action? Require(
            TxnRequest request, IEnumerable<OutgoingMessage> messages, TxnBatch batch, bool readsGuards)
        {
            foreach (OutgoingMessage message in messages.Where(message => !message.IsExempt))
            {
                string marker = FullMarkerOf(message);
                request.Compare.Add(Guard.IsAbsent(marker));
                if (readsGuards)
                {
                    request.Failure.Add(Op.Get(marker));
                }

                if (NoRoomForNew is not null)
                {
                    request.Compare.Add(Guard.CreateRevision(KeyRange.Single(RecordOf(message))).NotEqualTo(0));
                    request.Failure.Add(TxnParts.Read(EtcdKey.Of(RecordOf(message))));
                }
            }

            return null;
        }

        public JobException? FindRefusal(IEnumerable<OutgoingMessage> messages, Dictionary<string, KeyValue> found)
        {
            foreach (OutgoingMessage message in messages.Where(message => !message.IsExempt))
            {
                string entity = $"{path.Kind}/{message.Entity}";
                if (found.ContainsKey(FullMarkerOf(message)))
                {
                    return InboxFull(path.Kind, message.Entity!);
                }

                if (NoRoomForNew is not null && !found.ContainsKey(RecordOf(message)))
                {
                    return new("AO-JOB-0330", $"There is no room for the new entity {entity}: {NoRoomForNew}");
                }
            }

            return null;
        }

        public bool HasSameReceiver(Dictionary<string, KeyValue> found) => true;

        public bool Learn(Dictionary<string, KeyValue> found) => false;

        public void Forget()
        {
            // Its guards depend on nothing that was read.
        }

        private string FullMarkerOf(OutgoingMessage message) =>
            keys.FullMarker(path.Kind, EntityInboxKeys.HashOf(message));

        private string RecordOf(OutgoingMessage message) => keys.EntityRecord(path.Kind, message.Entity!);
    }
}
