using ActorOrchestrator.Context.Options;
using ActorOrchestrator.Keys;

namespace ActorOrchestrator.Jobs;

/// <summary>The leader's reactor for jobs: it writes the assignments that <see cref="Placement"/> wants.</summary>
/// <remarks>It keeps an index of its keys, and plans only the jobs that a change concerns. A job is reassigned at
/// once, also while it still runs: its next member waits for the claim.</remarks>
/// <param name="keys">Of the orchestrator.</param>
/// <param name="onCounted">Told how many jobs fit nowhere, and how many are quarantined.</param>
/// <param name="cleanup">Deletes expired jobs and removed schedules.</param>
internal sealed class JobPlacer(JobKeys keys, Action<int, int> onCounted, IJobCleanup cleanup) : IReactor, IDisposable
{
    // Members that start together are waited for, so that no job moves once for each of them.
    private static readonly TimeSpan Settling = TimeSpan.FromSeconds(2);

    // Two builds that run side by side for longer than this, without a change, are not a deploy.
    private static readonly TimeSpan DeployPause = TimeSpan.FromMinutes(5);

    private static readonly TimeSpan RemovalRetry = TimeSpan.FromSeconds(5);

    private readonly JobExpiry _expiry = new();
    private readonly PartitionMoves _partitionMoves = new();
    private readonly HashSet<string> _cordoned = new(StringComparer.Ordinal);
    private readonly HashSet<string> _quarantined = new(StringComparer.Ordinal);
    private readonly Dictionary<string, KindPlacer> _kinds = new(StringComparer.Ordinal);
    private readonly Dictionary<string, (Offer Offer, long Joined)> _offers = new(StringComparer.Ordinal);
    private readonly Dictionary<string, long> _loads = new(StringComparer.Ordinal);
    private readonly HashSet<string> _due = new(StringComparer.Ordinal);

    // The kinds that are to be balanced. A job that finishes adds none: the others would be interrupted for nothing.
    private readonly HashSet<string> _uneven = new(StringComparer.Ordinal);
    private ScheduleOffers _schedules = new([]);
    private TimeSpan _deployEndsAt;
    private bool _wasDeploying;
    private TimeSpan _settledAt;
    private TimeSpan _removeAt;
    private bool _isLoaded;
    private int _unplaced;

    public TickResult Tick(Snapshot snapshot, TickContext context)
    {
        // An instance that follows one that threw has not seen the earlier changes.
        foreach (KeyChange change in _isLoaded ? snapshot.Changes : ChangeSet.Initial(snapshot.Keys))
        {
            Take(change.Key, change.After, context.Elapsed);
        }

        bool isDeploying = context.Elapsed < _deployEndsAt
            && _offers.Values.DistinctBy(one => one.Offer.Build, StringComparer.Ordinal).Skip(1).Any();
        if (!_isLoaded || isDeploying != _wasDeploying)
        {
            _uneven.UnionWith(_kinds.Keys);
        }

        (_isLoaded, _wasDeploying) = (true, isDeploying);
        bool isSettled = context.Elapsed >= _settledAt && !_offers.Values.Any(one => one.Offer.Draining);
        _partitionMoves.AdvanceTo(context.Elapsed);
        bool mayHaveToWait = !isSettled || !_partitionMoves.IsEmpty;
        List<PatchGroup> groups = [];
        foreach (string kind in _due.Union(_uneven.Where(_ => isSettled), StringComparer.Ordinal).ToList())
        {
            // A hundred kinds can wait for their turn through thousands of ticks, which need not plan them.
            bool awaitsTurn = _partitionMoves.IsFull && !_due.Contains(kind) && HasPartitions(kind);
            if (!awaitsTurn)
            {
                groups.AddRange(Plan(kind, isSettled && _uneven.Contains(kind), context.Now));
            }
        }

        groups.AddRange(_schedules.Restore(keys, Exists));
        string[] removed = _schedules.ToDelete(Exists);
        List<Effect> deletions = Deletions(removed, context);

        // What is committed brings the next tick. The timer is for what is refused, and for the ends of waits.
        TimeSpan?[] timers =
        [
            groups.Count > 0 || (_uneven.Count > 0 && mayHaveToWait) ? Settling / 4 : null,
            isDeploying ? _deployEndsAt - context.Elapsed : null,
            _expiry.TimeUntilNext(context.Now),
            removed.Length > 0 ? RemovalRetry : null,
        ];
        return new TickResult.Continue([.. groups.Take(Limits.GroupsPerTick)])
        {
            RequeueAfter = timers.Min(),
            Effects = [new Effect(() => onCounted(_unplaced, _quarantined.Count)), .. deletions],
        };
    }

    public void Dispose() => onCounted(0, 0);

    private List<Effect> Deletions(string[] removedSchedules, TickContext context)
    {
        List<Effect> deletions =
            [.. _expiry.TakeDue(context.Now).Select(job => new Effect(() => cleanup.Expire(job.Path, job.Spec)))];
        if (removedSchedules.Length > 0 && context.Elapsed >= _removeAt)
        {
            _removeAt = context.Elapsed + RemovalRetry;
            deletions.AddRange(removedSchedules.Select(name => new Effect(() => cleanup.DeleteSchedule(name))));
        }

        return deletions;
    }

    private bool Exists(string path) => _kinds.GetValueOrDefault(JobAddress.FromPath(path).Kind)?.Exists(path) is true;

    private void Take(EtcdKey key, KeyState? state, TimeSpan now)
    {
        if (keys.Claims.TryParse(key, out string? path))
        {
            Claim? claim = Read(state, keys.Claims);
            Change(path, job => job.Claim = claim);
        }
        else if (keys.Specs.TryParse(key, out path))
        {
            // One that cannot be read stays where it is, and its member reports that.
            TakeSpec(path, state is null ? null : Read(state, keys.Specs) ?? new(), state);
        }
        else if (keys.Assignments.TryParse(key, out string? both)
            && IdText.Unescape(JobKeys.Split(both).First) is { } member)
        {
            if (JobKeys.Split(both).Others is JobKeys.CordonName)
            {
                Include(_cordoned, member, state is not null);
                OnMembersChanged(now);
            }

            Change(JobKeys.Split(both).Others, job => Assign(job, member, state, keys.Assignments));
        }
        else if (keys.Waits.TryParse(key, out path))
        {
            Change(path, job => Assign(job, null, state, keys.Waits));
        }
        else if (keys.Offers.TryParse(key, out string? offering))
        {
            _offers.Remove(offering);
            if (Read(state, keys.Offers) is { } offer)
            {
                _offers[offering] = (offer, state!.CreateRevision);
            }

            OnMembersChanged(now);
        }
    }

    private void OnMembersChanged(TimeSpan now)
    {
        _settledAt = now + Settling;
        _deployEndsAt = now + DeployPause;
        _schedules = new ScheduleOffers([.. _offers.Values.Select(one => one.Offer)]);
        _due.UnionWith(_kinds.Keys);
        _uneven.UnionWith(_kinds.Keys);
    }

    private void TakeSpec(string path, JobSpec? spec, KeyState? stored)
    {
        _expiry.Take(path, spec, stored);
        Include(_quarantined, path, spec is { Quarantined: true });
        Change(path, job =>
        {
            bool hasEnded = spec is { Finished: true } or { Failed: not null };
            bool changesLoad = spec is not { ShouldRun: true } || spec.Weight != job.Weight
                || !string.Equals(spec.Pin, job.Pin, StringComparison.Ordinal);
            if (job.Spec is { ShouldRun: true } && changesLoad && !hasEnded)
            {
                _uneven.Add(JobAddress.FromPath(path).Kind);
            }

            job.Want(spec, stored?.ModRevision);
        });
    }

    private static void Include(HashSet<string> set, string name, bool isIncluded)
    {
        if (isIncluded)
        {
            set.Add(name);
        }
        else
        {
            set.Remove(name);
        }
    }

    private static T? Read<T>(KeyState? state, KeyFamily<string, T> family)
        where T : class => (state?.Read(family.Form) as Lookup<T>.Found)?.Value;

    private void Change(string path, Action<PlacedJob> change)
    {
        if (JobAddress.FromPath(path) is not { IsJob: true, Id: not "", Kind: var kind })
        {
            return;
        }

        if (!_kinds.TryGetValue(kind, out KindPlacer? placer))
        {
            var placement = new Placement { ExplainWait = kind is ScheduleDefinition.Kind ? ExplainSchedule : null };
            placer = new KindPlacer(keys, kind, placement, _partitionMoves);
            _kinds[kind] = placer;
        }

        change(placer.Change(path));
        _due.Add(kind);
    }

    // A move puts one key and deletes another, and changes come in the order of keys: so a job has a list of places.
    private void Assign(PlacedJob job, string? member, KeyState? state, KeyFamily<string, Assignment> family)
    {
        int added = -job.Places.RemoveAll(place => string.Equals(place.Member, member, StringComparison.Ordinal));
        if (state is not null)
        {
            job.Places.Add((member, Read(state, family) ?? new Assignment(0, "", 0, default)));
            added++;
        }

        if (member is null)
        {
            _unplaced += added;
        }
        else if ((_loads[member] = _loads.GetValueOrDefault(member) + added) == 0)
        {
            _loads.Remove(member);
        }
    }

    private List<PatchGroup> Plan(string kind, bool mayBalance, DateTimeOffset now)
    {
        (List<PatchGroup> writes, bool isBalanced) =
            _kinds[kind].Plan(CandidatesFor(kind), mayBalance, now, HasPartitions(kind));
        Include(_due, kind, writes.Count > 0);
        if (isBalanced)
        {
            _uneven.Remove(kind);
        }

        return writes;
    }

    private bool HasPartitions(string kind) =>
        _offers.Values.Any(one => one.Offer.Kinds.GetValueOrDefault(kind) is { RemembersIds: true });

    private string? ExplainSchedule(Placeable job) =>
        _schedules.IsOffered(JobAddress.FromPath(job.Path).Id) ? null : ScheduleOffers.NotOffered;

    private IEnumerable<Candidate> CandidatesFor(string kind)
    {
        // The new build is the one whose first member joined last. Members of the old one may restart meanwhile.
        var builds = _offers.Values.Where(one => one.Offer.Kinds.GetValueOrDefault(kind) is { Capacity: > 0 })
            .GroupBy(one => one.Offer.Build, StringComparer.Ordinal).ToList();
        bool isDeploying = _wasDeploying && builds.Count > 1;
        string? newBuild = builds.MaxBy(build => build.Min(one => one.Joined))?.Key;
        return from member in _offers.OrderBy(one => one.Key, StringComparer.Ordinal)
               let offer = member.Value.Offer.Kinds.GetValueOrDefault(kind)
               where offer is not null && !member.Value.Offer.Draining
               let isNew = string.Equals(member.Value.Offer.Build, newBuild, StringComparison.Ordinal)
               select new Candidate(
                   member.Key, offer.Capacity, offer.Labels, member.Value.Joined, _loads.GetValueOrDefault(member.Key))
               {
                   Fitness = offer.Fitness,
                   NoBalancing = offer.NoBalancing,
                   IsCordoned = _cordoned.Contains(member.Key),
                   IsIncoming = isDeploying && isNew,
               };
    }
}
