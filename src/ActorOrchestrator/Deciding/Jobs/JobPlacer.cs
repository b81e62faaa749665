using ActorOrchestrator.Api.Keys;

namespace ActorOrchestrator.Deciding.Jobs;

/// <summary>The leader's reactor for jobs: it writes the assignments that <see cref="Placement"/> wants.</summary>
/// <remarks>It keeps an index of its keys, and plans only the kinds that a change concerns. A job is reassigned at
/// once, also while it still runs: its next member waits for the claim.</remarks>
/// <param name="keys">Of the orchestrator.</param>
/// <param name="onUnplaced">Told how many jobs fit nowhere, when that changes.</param>
internal sealed class JobPlacer(JobKeys keys, Action<int> onUnplaced) : IReactor, IDisposable
{
    // Each move for balance pauses a job that was well, so only so many are under way.
    private const int MaxMoving = 64;

    // Members that start together are waited for, so that no job moves once for each of them.
    private static readonly TimeSpan Settling = TimeSpan.FromSeconds(2);

    // Longer than a rolling restart takes; older displacements say nothing about the next one.
    private static readonly TimeSpan HopMemory = TimeSpan.FromMinutes(30);

    private readonly Dictionary<string, Dictionary<string, Entry>> _kinds = new(StringComparer.Ordinal);
    private readonly Dictionary<string, (Offer Offer, long Joined)> _offers = new(StringComparer.Ordinal);
    private readonly Dictionary<string, long> _loads = new(StringComparer.Ordinal);
    private readonly HashSet<string> _due = new(StringComparer.Ordinal);
    private readonly HashSet<string> _uneven = new(StringComparer.Ordinal);
    private TimeSpan _settledAt;
    private bool _isLoaded;
    private int _unplaced;

    public TickResult Tick(Snapshot snapshot, TickContext context)
    {
        // An instance that follows one that threw has not seen the earlier changes.
        foreach (KeyChange change in _isLoaded ? snapshot.Changes : ChangeSet.Initial(snapshot.Keys))
        {
            Take(change.Key, change.After, context.Elapsed);
        }

        _isLoaded = true;
        bool isSettled = context.Elapsed >= _settledAt && !_offers.Values.Any(one => one.Offer.Draining);
        List<PatchGroup> groups = [];
        foreach (string kind in _due.Union(isSettled ? _uneven : [], StringComparer.Ordinal).ToList())
        {
            int before = groups.Count;
            Plan(kind, isSettled, context.Now, groups);
            if (groups.Count == before)
            {
                _due.Remove(kind);
            }
        }

        // What is committed brings the next tick. The timer is for what is refused, and for the end of the settling.
        return new TickResult.Continue([.. groups.Take(Limits.GroupsPerTick)])
        {
            RequeueAfter = groups.Count > 0 || (_uneven.Count > 0 && !isSettled) ? Settling / 4 : null,
            Effects = [new Effect(() => onUnplaced(_unplaced))],
        };
    }

    public void Dispose() => onUnplaced(0);

    private void Take(EtcdKey key, KeyState? state, TimeSpan now)
    {
        if (keys.Claims.TryParse(key, out string? path))
        {
            Change(path, job => job.Holder = Read(state, keys.Claims)?.Member, isDue: false);
        }
        else if (keys.Specs.TryParse(key, out path))
        {
            // One that cannot be read stays where it is, and its member reports that.
            Change(path, job => job.Want(state is null ? null : Read(state, keys.Specs) ?? new(), state?.ModRevision));
        }
        else if (keys.Assignments.TryParse(key, out string? both)
            && IdText.Unescape(JobKeys.Split(both).First) is { } member)
        {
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

            _settledAt = now + Settling;
            _due.UnionWith(_kinds.Keys);
        }
    }

    private static T? Read<T>(KeyState? state, KeyFamily<string, T> family)
        where T : class => (state?.Read(family.Form) as Lookup<T>.Found)?.Value;

    private void Change(string path, Action<Entry> change, bool isDue = true)
    {
        if (JobKeys.Split(path) is not (var kind, not ""))
        {
            return;
        }

        if (!_kinds.TryGetValue(kind, out Dictionary<string, Entry>? jobs))
        {
            _kinds[kind] = jobs = new(StringComparer.Ordinal);
        }

        if (!jobs.TryGetValue(path, out Entry? job))
        {
            jobs[path] = job = new Entry(path);
        }

        change(job);
        if (job is { Spec: null, Holder: null, Places.Count: 0 })
        {
            jobs.Remove(path);
        }

        if (isDue)
        {
            _due.Add(kind);
        }
    }

    // A move puts one key and deletes another, and changes come in the order of keys: so a job has a list of places.
    private void Assign(Entry job, string? member, KeyState? state, KeyFamily<string, Assignment> family)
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

    private void Plan(string kind, bool mayBalance, DateTimeOffset now, List<PatchGroup> groups)
    {
        List<Entry> wanted = [];
        int moving = 0;
        foreach (Entry job in _kinds[kind].Values)
        {
            (job.Member, Assignment? place) = job.Places is [var first, ..] ? first : default;
            job.Hops = place is not null && now - place.At < HopMemory ? place.Hops : 0;
            if (job.NeedsMember)
            {
                wanted.Add(job);
                moving += job.Member is null || string.Equals(job.Member, job.Holder, StringComparison.Ordinal) ? 0 : 1;
            }
            else if (place is not null)
            {
                groups.Add(Write(job, null, null));
            }
        }

        PlacementPlan plan = Placement.Plan(wanted, CandidatesFor(kind), mayBalance ? MaxMoving - moving : 0);
        _uneven.Remove(kind);
        if (plan.IsUneven)
        {
            _uneven.Add(kind);
        }

        var moves = plan.Moves.ToDictionary(move => move.Job);
        foreach (Entry job in wanted)
        {
            Move? move = moves.GetValueOrDefault(job);
            if (move is not null && (move.To is not null || !job.WaitsFor(move.Why)))
            {
                groups.Add(Write(job, move.To, new Assignment(job.Revision, move.Why, move.Hops, now)));
            }
            else if (job.Places.Count > 1 || job.Places[0].Value.Revision != job.Revision)
            {
                groups.Add(Write(job, job.Member, job.Places[0].Value with { Revision = job.Revision }));
            }
        }
    }

    private IEnumerable<Candidate> CandidatesFor(string kind) =>
        from member in _offers.OrderBy(one => one.Key, StringComparer.Ordinal)
        let offer = member.Value.Offer.Kinds.GetValueOrDefault(kind)
        where offer is not null && !member.Value.Offer.Draining
        select new Candidate(
            member.Key, offer.Capacity, offer.Labels, member.Value.Joined, _loads.GetValueOrDefault(member.Key));

    /// <summary>Leaves a job with this one assignment, or with none.</summary>
    private PatchGroup Write(Entry job, string? member, Assignment? assignment)
    {
        // Its name is short for any id. A conflict is impossible: only this reactor writes these keys.
        var group = PatchGroup.Named($"place {job.Revision}/{job.Path[..Math.Min(job.Path.Length, 120)]}");
        foreach ((string? old, _) in job.Places)
        {
            if (assignment is null || !string.Equals(old, member, StringComparison.Ordinal))
            {
                group = group.Mutate(keys.Assignment(old, job.Path), static _ => Patch.Delete);
            }
        }

        return assignment is null ? group : group.Mutate(keys.Assignment(member, job.Path), _ => Patch.Set(assignment));
    }

    private sealed class Entry(string path) : Placeable(path)
    {
        public JobSpec? Spec { get; private set; }

        /// <summary>Of the last spec that it had.</summary>
        public long Revision { get; private set; }

        public string? Holder { get; set; }

        public List<(string? Member, Assignment Value)> Places { get; } = [];

        /// <summary>A deleted job needs a member that removes its keys, in case its holder dies first.</summary>
        public bool NeedsMember => Spec is { ShouldRun: true } or { Deleted: true };

        public bool WaitsFor(string why) =>
            Places is [(null, var wait)] && wait.Why.Equals(why, StringComparison.Ordinal);

        public void Want(JobSpec? spec, long? revision)
        {
            (Spec, Revision) = (spec, revision ?? Revision);
            (Weight, Needs, Pin) =
                spec is { Deleted: false } ? (spec.Weight, spec.Needs ?? [], spec.Pin) : (0, [], null);
        }
    }
}
