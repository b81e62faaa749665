using ActorOrchestrator.Activations;
using ActorOrchestrator.Commits;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Keys;
using Google.Protobuf;

namespace ActorOrchestrator.Inboxes;

/// <summary>Tells a sender where the entries of a job go, and whether there is room for them. It asks etcd only when
/// what it remembers has run out. Thread-safe.</summary>
/// <param name="totalLimit">The weight that all inboxes together may have.</param>
/// <param name="continuations">Where callers continue.</param>
internal sealed class InboxGate(
    ICommitStore store, IInboxLayout layout, TimeProvider time, long totalLimit, TaskCreationOptions continuations)
{
    private const string Weights = "A message above 1 KiB counts as 4, 16 or 64.";
    private const string StoreFull =
        "etcd has used four fifths of its quota, and the rest is kept for sessions and checkpoints. Handled "
        + "commands stay in its history: start etcd with --auto-compaction-retention=5m, or run ao store "
        + "reclaim. If it is older than 3.6 and its quota is not 2 GiB, set AssumedQuotaBytes.";

    private const int MaxTargets = 100_000;
    private const int SegmentWeight = 32;

    private readonly Lock _lock = new();
    private readonly SharedTxnClient _shared = new(store, layout.PutMarker, continuations);
    private readonly Dictionary<string, Target> _targets = new(StringComparer.Ordinal);
    private readonly Allowance _total = new();
    private readonly SpaceEstimate _space = new();
    private Task _totalCount = Task.CompletedTask;

    /// <summary>As of the last <see cref="CheckSpaceAsync"/>.</summary>
    public bool IsStoreNearlyFull => _space.IsNearlyFull;

    private TimeSpan Now => time.GetElapsedTime(0);

    // Then each count of all inboxes is both expensive and soon used up.
    private bool IsCrowded => _total.Counted >= totalLimit * 4 / 5;

    /// <summary>Learns what <see cref="TryReserve"/> needs.</summary>
    /// <param name="demands">One for each job.</param>
    /// <returns>The tails of those jobs; null for one that does not exist.</returns>
    /// <exception cref="EtcdException">They could not be read.</exception>
    public async Task<Dictionary<JobAddress, InboxTail?>> PrepareAsync(IReadOnlyList<InboxDemand> demands)
    {
        int weight = demands.Sum(demand => demand.Weight);
        await CountTotalIfAsync(weight, () => !IsCrowded).ConfigureAwait(false);
        // All probes begin before the first is awaited, so that they share requests.
        InboxTail?[] tails =
            await Task.WhenAll(demands.Select(one => FindTailAsync(one, weight))).ConfigureAwait(false);
        await CountTotalIfAsync(weight, () => IsCrowded && !demands.All(IsExempt)).ConfigureAwait(false);
        return demands.Zip(tails).ToDictionary(pair => pair.First.Path, pair => pair.Second);
    }

    /// <summary>Asks how full etcd is, if that is due, for <see cref="InboxDemand.MaxStoreShare"/>.</summary>
    /// <param name="assumedQuotaBytes">For an etcd that does not report its quota.</param>
    public async ValueTask CheckSpaceAsync(long assumedQuotaBytes)
    {
        lock (_lock)
        {
            if (!_space.NeedsCheck(Now))
            {
                return;
            }
        }

        StoreUsage? usage = null;
        try
        {
            StatusResponse status = await store.StatusAsync().ConfigureAwait(false);

            var quota = new StoreQuota(store, layout.Inbox.Quota, assumedQuotaBytes);
            usage = await quota.UsageOfAsync(status).ConfigureAwait(false);
        }
        catch (EtcdException)
        {
            // Some releases tell their status only to root, and an outage shows in the write. The limits still hold.
        }

        lock (_lock)
        {
            _space.OnChecked(usage, Now);
        }
    }

    /// <returns>Null if the weight is reserved, and otherwise why it is not.</returns>
    public JobException? TryReserve(InboxDemand demand)
    {
        int weight = demand.Weight;
        lock (_lock)
        {
            Target target = TargetOf(demand.Path);
            if (weight > 0 && WhyFull(demand, target) is { } why)
            {
                return new JobException("AO-JOB-0330", why);
            }

            target.Allowance.Spend(weight);
            if (!demand.Path.IsEntities)
            {
                _total.Spend(weight);
                target.SegmentUse += weight;
            }

            target.AddedReminders += demand.Reminders;
            _space.Spend(demand);
            return null;
        }
    }

    /// <summary>Whether this sender has added so much to the job's segment that it should close it.</summary>
    public bool IsSegmentFull(JobAddress path)
    {
        lock (_lock)
        {
            return !path.IsEntities && TargetOf(path).SegmentUse >= SegmentWeight;
        }
    }

    public void OnSegmentClosed(JobAddress path, InboxTail closed) => Advance(path, closed, closed.Segment + 1);

    /// <summary>A transaction that required tails has failed.</summary>
    /// <param name="required">By the paths of their jobs.</param>
    /// <param name="found">What it has read.</param>
    /// <param name="isExplained">Whether another of its guards is known to have failed.</param>
    public void OnGuardsFailed(
        List<(JobAddress Path, InboxTail Tail)> required, Dictionary<string, KeyValue> found, bool isExplained)
    {
        foreach ((JobAddress path, InboxTail tail) in required)
        {
            long segment = found.GetValueOrDefault(layout.Inbox.Tail(path))?.Version ?? 0;
            if (segment > tail.Segment)
            {
                isExplained = true;
                Advance(path, tail, segment);
            }
        }

        if (!isExplained)
        {
            // One of the jobs has changed, is gone or is another one, or etcd was restored.
            lock (_lock)
            {
                required.ForEach(one => TargetOf(one.Path).Tail = null);
            }
        }
    }

    public static JobException NoSuchJob(JobAddress path) => new(
        "AO-JOB-0301",
        $"There is no job {path.Kind}/{path.Id}. Add it with PutAsync or TryAddAsync first.");

    public static JobException BeingDeleted(JobAddress path) =>
        new("AO-JOB-0301", $"The job {path.Kind}/{path.Id} is being deleted.");

    /// <returns>Null if the message fits into an empty inbox.</returns>
    public static JobException? FindOversized(JobAddress path, int weight, long limit)
    {
        string option = path.IsEntities ? "BacklogLimit" : "InboxLimit";
        return weight <= limit ? null : new JobException(
            "AO-JOB-0302", $"The message counts as {weight}, and the {option} of {path.Kind} is {limit}. {Weights}");
    }

    public static JobException FullEntity(OutgoingMessage message) =>
        new("AO-JOB-0330", $"The inbox of {message.To.Kind}/{message.Entity} has reached its limit (InboxLimit).");

    public static JobException NoRoomForEntity(OutgoingMessage message) =>
        new("AO-JOB-0330", $"There is no room for the new entity {message.To.Kind}/{message.Entity}: {StoreFull}");

    // Of several that await one task, all but the first continue on the thread pool, and so would leave a simulation.
    private static Task Join(Task shared) => shared.ContinueWith(
        static done => done, CancellationToken.None, TaskContinuationOptions.ExecuteSynchronously,
        TaskScheduler.Default).Unwrap();

    private static long WeightOf(IEnumerable<ResponseOp> counts) =>
        counts.Zip([2, .. InboxKeys.LargeWeights], (count, weight) => count.ResponseRange.Count * (weight - 1)).Sum();

    private static RequestOp CountWithFirstKey(KeyRange range) =>
        Op.Get(new RangeRequest { Key = range.Key, RangeEnd = range.End, KeysOnly = true, Limit = 1 });

    // A large entry is counted once among all entries, and for the rest of its weight by its marker.
    private IEnumerable<RequestOp> Counts(string? path) =>
    [
        path is null ? TxnParts.Count(layout.Inbox.All.Range) : CountWithFirstKey(layout.Inbox.Entries(path)),
        .. InboxKeys.LargeWeights.Select(weight => TxnParts.Count(layout.Inbox.WeightMarkers(weight, path))),
    ];

    private bool IsExempt(InboxDemand demand)
    {
        Target target = TargetOf(demand.Path);
        return demand.Weight == 0 || demand.Path.IsEntities
            || demand.IsExempt(target.KeepsUp, target.Reminders + target.AddedReminders);
    }

    private string? WhyFull(InboxDemand demand, Target target)
    {
        (JobAddress path, int weight, long limit) = demand;
        if (!target.Allowance.HasRoom(weight, limit))
        {
            return path.IsEntities
                ? $"The entities of {path.Kind} have reached their limit of {limit} commands (BacklogLimit). {Weights}"
                : $"The inbox of {path} has reached its limit of {limit} (JobOptions.InboxLimit). {Weights}";
        }

        if (!_total.HasRoom(weight, totalLimit) && !IsExempt(demand))
        {
            return $"The inboxes of all jobs together have reached their limit of {totalLimit} (TotalInboxLimit). "
                + $"Only jobs that keep up with their commands take more of them. {Weights}";
        }

        return _space.Share >= demand.MaxStoreShare ? StoreFull : null;
    }

    private Target TargetOf(JobAddress path)
    {
        if (!_targets.TryGetValue(path, out Target? target))
        {
            if (_targets.Count >= MaxTargets)
            {
                _targets.Clear();
            }

            _targets[path] = target = new Target();
        }

        return target;
    }

    private void Advance(JobAddress path, InboxTail seen, long segment)
    {
        lock (_lock)
        {
            Target target = TargetOf(path);
            if (target.Tail == seen)
            {
                (target.Tail, target.SegmentUse) = (seen with { Segment = segment }, 0);
            }
        }
    }

    /// <param name="totalWeight">Of this demand and those that go with it.</param>
    private async Task<InboxTail?> FindTailAsync(InboxDemand demand, int totalWeight)
    {
        Target target;
        bool needsCount;
        Task? running;
        lock (_lock)
        {
            target = TargetOf(demand.Path);
            target.KeepsUp = Now < target.KeepsUpUntil;
            bool needsExemption = IsCrowded || !_total.HasRoom(totalWeight, totalLimit);
            // Added reminders may have replaced others, so only a count can show that they are too many.
            bool mayBecomeExempt = target.Allowance.IsPauseOver(Now)
                || demand.IsExempt(target.KeepsUp, target.Reminders);
            needsCount = (demand.Weight > 0 && target.Allowance.NeedsCount(demand.Weight, demand.Limit, Now))
                || (needsExemption && !IsExempt(demand) && mayBecomeExempt);
            if (target.Tail is { IsDeleted: false } known && !needsCount)
            {
                return known;
            }

            running = target.Probe;
        }

        // The saves of many jobs may wait for the same target.
        if (running is not { IsCompleted: false })
        {
            target.Probe = running = demand.Path.IsEntities
                ? ProbeEntitiesAsync(demand.Path, target, needsCount)
                : ProbeAsync(demand.Path, target, needsCount);
        }

        await Join(running).ConfigureAwait(false);
        return target.Probed;
    }

    private Task CountTotalIfAsync(int weight, Func<bool> isWanted)
    {
        lock (_lock)
        {
            if (weight == 0 || !_total.NeedsCount(weight, totalLimit, Now) || !isWanted())
            {
                return Task.CompletedTask;
            }
        }

        return Join(_totalCount.IsCompleted ? _totalCount = CountTotalAsync() : _totalCount);
    }

    private async Task CountTotalAsync()
    {
        TxnResponse counts = await store.TxnAsync(new TxnRequest { Success = { Counts(path: null) } })
            .ConfigureAwait(false);
        lock (_lock)
        {
            _total.OnCounted(WeightOf(counts.Responses), Now);
        }
    }

    private async Task ProbeEntitiesAsync(JobAddress path, Target target, bool needsCount)
    {
        ResponseOp[] counts = [];
        if (needsCount)
        {
            RequestOp reminders = TxnParts.Count(layout.Inbox.Entries(path, InboxKeys.Reminders));
            RequestOp known = TxnParts.Count(KeyRange.Single(layout.Inbox.EntityLayout(path.Kind)));
            var read = new TxnRequest { Success = { known, Counts(path), reminders } };
            TxnResponse found = await store.TxnAsync(read).ConfigureAwait(false);
            counts = [.. found.Responses.Skip(1)];
            if (found.Responses[0].ResponseRange.Count == 0)
            {
                RequestOp mark = Op.Put(layout.Inbox.UnhostedMarker(path.Kind), "");
                await store.TxnAsync(new TxnRequest { Success = { mark } }).ConfigureAwait(false);
            }
        }

        OnProbed(target, InboxTail.OfEntities, counts);
    }

    private async Task ProbeAsync(JobAddress path, Target target, bool needsCount)
    {
        EtcdKey specKey = layout.ReceiverKey(path);
        var tailKey = EtcdKey.Of(layout.Inbox.Tail(path));
        KeyRange reminders = layout.Inbox.Entries(path, InboxKeys.Reminders);
        while (true)
        {
            var read = new TxnRequest { Success = { TxnParts.Read(specKey, withValue: true), TxnParts.Read(tailKey) } };
            read.Success.AddRange(needsCount ? [.. Counts(path), TxnParts.Count(reminders)] : []);
            TxnResponse found = await _shared.SendAsync(tailKey, read, CancellationToken.None).ConfigureAwait(false);
            KeyState? spec = TxnParts.StateOf(found.Responses[0]), tail = TxnParts.StateOf(found.Responses[1]);
            if (spec is null || tail?.CreateRevision > spec.CreateRevision)
            {
                InboxTail? probed = spec is null
                    ? null
                    : new InboxTail(specKey.Bytes, spec.CreateRevision, tailKey.Bytes, tail!.Version)
                    {
                        SpecModified = spec.ModRevision,
                        IsDeleted = layout.IsBeingDeleted(spec),
                        ShouldRun = layout.ShouldRun(spec),
                    };
                OnProbed(target, probed, [.. found.Responses.Skip(2)]);
                return;
            }

            TxnRequest repair =
                tail is null ? CreateTail(spec, tailKey) : InboxTxn.RemoveInbox(layout.Inbox, path, tail);
            await _shared.SendAsync(tailKey, repair, CancellationToken.None).ConfigureAwait(false);
        }

        static TxnRequest CreateTail(KeyState spec, EtcdKey tail) => new()
        {
            Compare =
            {
                Guard.CreateRevision(KeyRange.Single(spec.Key.Bytes)).EqualTo(spec.CreateRevision),
                TxnParts.IsAt(tail, modRevision: 0),
            },
            Success = { TxnParts.Put(tail, ByteString.Empty, lease: 0) },
        };
    }

    // Commands come first in an inbox, and those of the oldest segment first among them.
    private TimeSpan LongestWait(RangeResponse entries)
    {
        string? name = entries.Kvs is [var first] ? layout.Inbox.Parse(first.Key.ToStringUtf8())?.Name : null;
        bool isCommand = name?.StartsWith(InboxKeys.Commands, StringComparison.Ordinal) is true;
        return isCommand ? time.GetUtcNow() - InboxKeys.StampedAt(name!) : TimeSpan.Zero;
    }

    /// <param name="counts">Empty if the inbox was not counted.</param>
    private void OnProbed(Target target, InboxTail? tail, ResponseOp[] counts)
    {
        long? weight = counts is [] ? null : WeightOf(counts);
        lock (_lock)
        {
            // A backlog that short-lived senders build up must be cut into segments too.
            if (target.Probed is null && weight >= SegmentWeight)
            {
                target.SegmentUse = SegmentWeight;
            }

            target.Tail = target.Probed = tail;
            if (weight is { } counted)
            {
                target.Allowance.OnCounted(counted, Now);
                target.Reminders = counts[^1].ResponseRange.Count;
                target.AddedReminders = 0;
                target.KeepsUpUntil = Now + InboxDemand.MaxWait - LongestWait(counts[0].ResponseRange);
                target.KeepsUp = Now < target.KeepsUpUntil;
            }
        }
    }

    private sealed class Target
    {
        public Allowance Allowance { get; } = new();

        /// <summary>Null if it must be read.</summary>
        public InboxTail? Tail { get; set; }

        /// <summary>What was read last; null if the job did not exist.</summary>
        public InboxTail? Probed { get; set; }

        public Task? Probe { get; set; }

        /// <summary>As last counted.</summary>
        public long Reminders { get; set; }

        public int AddedReminders { get; set; }

        /// <summary>Until then, none of its commands can have waited for too long.</summary>
        public TimeSpan KeepsUpUntil { get; set; }

        /// <summary>As of the last preparation, so that the time does not run out before the reservation.</summary>
        public bool KeepsUp { get => field && Probed is { ShouldRun: true }; set; }

        /// <summary>The weight that this sender has added to the open segment.</summary>
        public int SegmentUse { get; set; }
    }
}
