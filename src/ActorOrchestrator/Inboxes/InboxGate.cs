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
    private const int MaxTargets = 100_000;
    private const int SegmentWeight = 32;
    private const int WeightBetweenSpaceChecks = 1_024;

    private static readonly TimeSpan FullStoreAge = TimeSpan.FromSeconds(1);

    private readonly Lock _lock = new();
    private readonly SharedTxnClient _shared = new(store, layout.PutMarker, continuations);
    private readonly Dictionary<string, Target> _targets = new(StringComparer.Ordinal);
    private readonly Allowance _total = new();
    private Task _totalCount = Task.CompletedTask;
    private long _weightSinceSpaceCheck = WeightBetweenSpaceChecks;
    private TimeSpan? _foundFullAt;

    private TimeSpan Now => time.GetElapsedTime(0);

    /// <summary>Learns what <see cref="TryReserve"/> needs.</summary>
    /// <param name="path">The job.</param>
    /// <param name="weight">Of all that is about to be added to it; 0 if that is reserved already.</param>
    /// <param name="limit">Of the job's inbox.</param>
    /// <returns>Null if there is no such job.</returns>
    /// <exception cref="EtcdException">It could not be read.</exception>
    public async ValueTask<InboxTail?> PrepareAsync(JobAddress path, int weight, long limit)
    {
        Target target;
        bool needsCount;
        Task? running;
        lock (_lock)
        {
            target = TargetOf(path);
            needsCount = weight > 0 && target.Allowance.NeedsCount(weight, limit, Now);
            if (target.Tail is { IsDeleted: false } known && !needsCount)
            {
                return known;
            }

            running = target.Probe;
        }

        // The saves of many jobs may wait for the same target.
        if (running is not { IsCompleted: false })
        {
            target.Probe = running = ProbeAsync(path, target, needsCount);
        }

        await Join(running).ConfigureAwait(false);
        return target.Probed;
    }

    /// <summary>Counts all inboxes, if that is due.</summary>
    /// <exception cref="EtcdException">They could not be counted.</exception>
    public Task PrepareTotalAsync(int weight)
    {
        lock (_lock)
        {
            if (weight == 0 || !_total.NeedsCount(weight, totalLimit, Now))
            {
                return Task.CompletedTask;
            }
        }

        return Join(_totalCount.IsCompleted ? _totalCount = CountTotalAsync() : _totalCount);
    }

    /// <summary>Asks how full etcd is, if that is due. From then on <see cref="TryReserve"/> refuses what would take
    /// the last fifth of its quota.</summary>
    /// <param name="assumedQuotaBytes">For an etcd that does not report its quota.</param>
    public async ValueTask CheckSpaceAsync(long assumedQuotaBytes)
    {
        lock (_lock)
        {
            if (_weightSinceSpaceCheck < WeightBetweenSpaceChecks && !(Now - _foundFullAt >= FullStoreAge))
            {
                return;
            }
        }

        bool isFull = false;
        try
        {
            StatusResponse status = await store.StatusAsync().ConfigureAwait(false);

            // A file that has outgrown the assumed quota shows that the real one is larger.
            var usage = StoreUsage.Of(status);
            bool isAsAssumed = usage.IsAssumed && status.DbSize <= assumedQuotaBytes;
            isFull = (isAsAssumed ? usage with { QuotaBytes = assumedQuotaBytes } : usage).IsNearlyFull;
        }
        catch (EtcdException)
        {
            // Some releases tell their status only to root, and an outage shows in the write. The limits still hold.
        }

        lock (_lock)
        {
            (_weightSinceSpaceCheck, _foundFullAt) = (0, isFull ? Now : null);
        }
    }

    /// <returns>Null if the weight is reserved, and otherwise why it is not.</returns>
    public JobException? TryReserve(JobAddress path, int weight, long limit)
    {
        lock (_lock)
        {
            Target target = TargetOf(path);
            if (weight > 0 && WhyFull(path, target, weight, limit) is { } why)
            {
                return new JobException("AO-JOB-0330", why);
            }

            target.Allowance.Spend(weight);
            _total.Spend(weight);
            target.SegmentUse += weight;
            _weightSinceSpaceCheck += weight;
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

    // Of several that await one task, all but the first continue on the thread pool, and so would leave a simulation.
    private static Task Join(Task shared) => shared.ContinueWith(
        static done => done, CancellationToken.None, TaskContinuationOptions.ExecuteSynchronously,
        TaskScheduler.Default).Unwrap();

    private static long WeightOf(IEnumerable<ResponseOp> counts) =>
        counts.Zip([2, .. InboxKeys.LargeWeights], (count, weight) => count.ResponseRange.Count * (weight - 1)).Sum();

    // A large entry is counted once among all entries, and for the rest of its weight by its marker.
    private IEnumerable<RequestOp> Counts(string? path) =>
    [
        TxnParts.Count(path is null ? layout.Inbox.All.Range : layout.Inbox.Entries(path)),
        .. InboxKeys.LargeWeights.Select(weight => TxnParts.Count(layout.Inbox.WeightMarkers(weight, path))),
    ];

    private string? WhyFull(JobAddress path, Target target, int weight, long limit)
    {
        if (!target.Allowance.HasRoom(weight, limit))
        {
            return $"The inbox of {path} has reached its limit of {limit} (JobOptions.InboxLimit). {Weights}";
        }

        if (!_total.HasRoom(weight, totalLimit))
        {
            return $"The inboxes of all jobs together have reached their limit of {totalLimit} (TotalInboxLimit). "
                + Weights;
        }

        return _foundFullAt is null
            ? null
            : "etcd has used four fifths of its quota, and the rest is kept for sessions and checkpoints. Handled "
                + "commands stay in its history: start etcd with --auto-compaction-retention=5m, or run ao store "
                + "reclaim. If it is older than 3.6 and its quota is not 2 GiB, set AssumedQuotaBytes.";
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

    private async Task CountTotalAsync()
    {
        TxnResponse counts = await store.TxnAsync(new TxnRequest { Success = { Counts(path: null) } })
            .ConfigureAwait(false);
        lock (_lock)
        {
            _total.OnCounted(WeightOf(counts.Responses), Now);
        }
    }

    private async Task ProbeAsync(JobAddress path, Target target, bool needsCount)
    {
        EtcdKey specKey = layout.ReceiverKey(path);
        var tailKey = EtcdKey.Of(layout.Inbox.Tail(path));
        while (true)
        {
            var read = new TxnRequest { Success = { TxnParts.Read(specKey, withValue: true), TxnParts.Read(tailKey) } };
            read.Success.AddRange(needsCount ? Counts(path) : []);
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
                    };
                OnProbed(target, probed, needsCount ? WeightOf(found.Responses.Skip(2)) : null);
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

    private void OnProbed(Target target, InboxTail? tail, long? weight)
    {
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

        /// <summary>The weight that this sender has added to the open segment.</summary>
        public int SegmentUse { get; set; }
    }
}
