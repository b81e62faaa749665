namespace ActorOrchestrator.Jobs;

/// <summary>Tells the <see cref="Placement"/> of one kind which jobs have changed, and turns its moves into writes.
/// Pure.</summary>
/// <param name="partitionMoves">Shared by all kinds.</param>
internal sealed class KindPlacer(JobKeys keys, string kind, Placement placement, PartitionMoves partitionMoves)
{
    // Each move for balance pauses a job that was well, so only so many are under way.
    private const int MaxMoving = 64;

    // A tick commits nothing before it has evaluated all its writes, and the first jobs should not wait for that.
    private const int MaxPlaced = 1_000;

    private readonly Dictionary<string, PlacedJob> _jobs = new(StringComparer.Ordinal);
    private readonly PriorityQueue<string, DateTimeOffset> _histories = new();
    private HashSet<PlacedJob> _changed = [];
    private int _moving;

    public bool Exists(string path) => _jobs.GetValueOrDefault(path)?.Spec is not null;

    /// <returns>The job, which the next plan will look at.</returns>
    public PlacedJob Change(string path)
    {
        if (!_jobs.TryGetValue(path, out PlacedJob? job))
        {
            job = new PlacedJob(path);
            _jobs[path] = job;
        }

        _changed.Add(job);
        return job;
    }

    /// <param name="hasPartitions">Whether the jobs are the partitions of entities.</param>
    public (List<PatchGroup> Writes, bool IsBalanced) Plan(
        IEnumerable<Candidate> members, bool mayBalance, DateTimeOffset now, bool hasPartitions = false)
    {
        while (_histories.TryPeek(out _, out DateTimeOffset expiresAt) && expiresAt <= now)
        {
            Change(_histories.Dequeue());
        }

        HashSet<PlacedJob> changed = _changed;
        _changed = [];
        foreach (PlacedJob job in changed)
        {
            Refresh(job, now);
        }

        int room = hasPartitions ? partitionMoves.RoomFor(kind) : MaxMoving - _moving;
        PlacementPlan plan = placement.Plan(members, mayBalance ? room : 0, MaxPlaced);
        List<PatchGroup> writes = [];
        foreach (Move move in plan.Moves)
        {
            var job = (PlacedJob)move.Job;
            changed.Remove(job);
            bool isHandover = hasPartitions && job.IsClaimed && move.To is not null;
            if (isHandover)
            {
                partitionMoves.Add(job.Path);
            }

            writes.Add(Write(job, move.To, new Assignment(job.Revision, move.Why, move.Hops, now)
            {
                FailedOn = job.FailedOn.Length > 0 ? job.FailedOn : null,
                IsHandover = isHandover,
            }));
        }

        foreach (PlacedJob job in changed.Where(job => job.Places.Count > 0))
        {
            if (!job.NeedsMember)
            {
                writes.Add(Write(job, null, null));
            }
            else if (job.Places.Count > 1 || job.Places[0].Value.Revision != job.Revision)
            {
                writes.Add(Write(job, job.Member, job.Places[0].Value with { Revision = job.Revision }));
            }
        }

        return (writes, mayBalance && !plan.IsUneven && plan.Moves.All(move => move.To is null));
    }

    private void Refresh(PlacedJob job, DateTimeOffset now)
    {
        DateTimeOffset? queuedExpiry = job.HistoryExpiresAt;
        _moving -= job.IsMoving ? 1 : 0;
        job.Refresh(now);
        _moving += job.IsMoving ? 1 : 0;
        if (!job.IsMoving && job.Claim is not { IsOpening: true })
        {
            partitionMoves.Remove(job.Path);
        }

        if (job.HistoryExpiresAt is { } expiry && expiry != queuedExpiry)
        {
            _histories.Enqueue(job.Path, expiry);
        }

        placement.Remove(job);
        if (job.NeedsMember)
        {
            placement.Add(job);
        }
        else if (job is { Spec: null, Claim: null, Places.Count: 0 })
        {
            _jobs.Remove(job.Path);
        }
    }

    /// <summary>Leaves a job with this one assignment, or with none.</summary>
    private PatchGroup Write(PlacedJob job, string? member, Assignment? assignment)
    {
        // The write may be refused, so the next plan starts from what is stored then.
        _changed.Add(job);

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
}
