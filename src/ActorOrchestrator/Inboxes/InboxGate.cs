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
    ICommitStore store, IInboxLayout layout, StoreSpace space, TimeProvider time, long totalLimit,
    TaskCreationOptions continuations) : IDestination
{
    private const int MaxTargets = 100_000;
    private const int SegmentWeight = 32;

    private readonly Lock _lock = new();
    private readonly SharedTxnClient _shared = new(store, layout.PutMarker, continuations);
    private readonly Dictionary<string, Target> _targets = new(StringComparer.Ordinal);
    private readonly Allowance _total = new();
    private Task _totalCount = Task.CompletedTask;

    public InboxKeys Keys => layout.Inbox;

    private TimeSpan Now => time.GetElapsedTime(0);

    // Then each count of all inboxes is both expensive and soon used up.
    private bool IsCrowded => _total.Counted >= totalLimit * 4 / 5;

    public async Task<IInboxTarget[]> PrepareAsync(IReadOnlyList<InboxDemand> demands)
    {
        int weight = demands.Sum(demand => demand.Weight);
        await CountTotalIfAsync(weight, () => !IsCrowded).ConfigureAwait(false);
        // All probes begin before the first is awaited, so that they share requests.
        InboxTail?[] tails =
            await Task.WhenAll(demands.Select(one => FindTailAsync(one, weight))).ConfigureAwait(false);
        await CountTotalIfAsync(weight, () => IsCrowded && !demands.All(IsExempt)).ConfigureAwait(false);
        if (demands.Any(demand => demand.Source is DemandSource.Outside))
        {
            await space.CheckAsync().ConfigureAwait(false);
        }

        return [.. demands.Zip(tails, (demand, tail) => new JobTarget(this, demand, tail))];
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
            _total.Spend(weight);
            target.SegmentUse += weight;

            target.AddedReminders += demand.Reminders;
            space.Spend(weight, mayWriteState: false);
            return null;
        }
    }

    /// <summary>Whether this sender has added so much to the job's segment that it should close it.</summary>
    public bool IsSegmentFull(JobAddress path)
    {
        lock (_lock)
        {
            return TargetOf(path).SegmentUse >= SegmentWeight;
        }
    }

    /// <summary>The segment that was seen is closed.</summary>
    public void Advance(JobAddress path, InboxTail seen, long segment)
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

    /// <summary>The job may have changed, be gone or be another one, or etcd was restored.</summary>
    public void Forget(JobAddress path)
    {
        lock (_lock)
        {
            TargetOf(path).Tail = null;
        }
    }

    public static JobException NoSuchJob(JobAddress path) => new(
        "AO-JOB-0301",
        $"There is no job {path.Kind}/{path.Id}. Add it with PutAsync or TryAddAsync first.");

    public static JobException BeingDeleted(JobAddress path) =>
        new("AO-JOB-0301", $"The job {path.Kind}/{path.Id} is being deleted.");

    // Of several that await one task, all but the first continue on the thread pool, and so would leave a simulation.
    public static Task Join(Task shared) => shared.ContinueWith(
        static done => done, CancellationToken.None, TaskContinuationOptions.ExecuteSynchronously,
        TaskScheduler.Default).Unwrap();

    private bool IsExempt(InboxDemand demand)
    {
        Target target = TargetOf(demand.Path);
        return demand.Weight == 0 || demand.IsExempt(target.KeepsUp, target.Reminders + target.AddedReminders);
    }

    private string? WhyFull(InboxDemand demand, Target target)
    {
        (JobAddress path, int weight, long limit, DemandSource source) = demand;
        if (!target.Allowance.HasRoom(weight, limit))
        {
            return $"The inbox of {path} has reached its limit of {limit} (JobOptions.InboxLimit). {InboxWeight.Rule}";
        }

        if (!_total.HasRoom(weight, totalLimit) && !IsExempt(demand))
        {
            return $"The inboxes of all jobs together have reached their limit of {totalLimit} (TotalInboxLimit). "
                + $"Only jobs that keep up with their commands take more of them. {InboxWeight.Rule}";
        }

        return source is DemandSource.Outside && space.IsNearlyFull ? space.Refusal : null;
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
            target.Probe = running = ProbeAsync(demand.Path, target, needsCount);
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
        TxnResponse counts = await store.TxnAsync(new() { Success = { InboxWeight.Counts(Keys, path: null) } })
            .ConfigureAwait(false);
        lock (_lock)
        {
            _total.OnCounted(InboxWeight.Of(counts.Responses), Now);
        }
    }

    private async Task ProbeAsync(JobAddress path, Target target, bool needsCount)
    {
        EtcdKey specKey = layout.ReceiverKey(path);
        var tailKey = EtcdKey.Of(layout.Inbox.Tail(path));
        KeyRange reminders = layout.Inbox.Entries(path, InboxKeys.Reminders);
        while (true)
        {
            var read = new TxnRequest { Success = { TxnParts.Read(specKey, withValue: true), TxnParts.Read(tailKey) } };
            read.Success.AddRange(needsCount ? [.. InboxWeight.Counts(Keys, path), TxnParts.Count(reminders)] : []);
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
        long? weight = counts is [] ? null : InboxWeight.Of(counts);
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
