namespace ActorOrchestrator.Jobs;

/// <summary>Decides where the jobs of one kind should run. Pure.</summary>
/// <remarks>
/// <para>
/// A job stays where it is for as long as it may. Those without a member go to the lightest one that has their labels
/// and room. Then jobs move from heavy members to light ones, but only while a move makes the two more even: the sum
/// of the squared loads falls with each, so nothing moves back and forth.
/// </para>
/// <para>
/// A rolling restart displaces jobs and then takes some back. To keep that to two moves for each job, balancing takes
/// those first that were displaced once, and a job that is displaced again goes to the newest member, which has been
/// restarted already.
/// </para>
/// <para>
/// A deploy is recognized by members of different builds. During it nothing moves for balance, and displaced jobs go
/// to the new build, so each job moves once. Only one job moves early, to show whether a new member can run the kind.
/// </para>
/// <para>
/// The loads are kept from one plan to the next. A plan looks at the jobs that have changed, and otherwise at only one
/// job of each of the <see cref="JobGroups"/>, so its cost does not depend on the number of jobs.
/// </para>
/// </remarks>
internal sealed class Placement
{
    private readonly Dictionary<Placeable, (Seat Seat, int Weight)> _seated = [];
    private readonly Queue<Placeable> _added = new();
    private readonly JobGroups _unassigned = new();

    // These have a member, but fail there or are pinned to another.
    private readonly JobGroups _misplaced = new();
    private Dictionary<string, Seat> _seats = [with(StringComparer.Ordinal)];
    private List<Move> _moves = [];

    /// <summary>A more specific reason why a job fits nowhere; null if there is none.</summary>
    public Func<Placeable, string?>? ExplainWait { get; init; }

    /// <summary>Plans once, for a caller that keeps no state.</summary>
    public static PlacementPlan Plan(IEnumerable<Placeable> jobs, IEnumerable<Candidate> members, int budget)
    {
        var placement = new Placement();
        foreach (Placeable job in jobs)
        {
            placement.Add(job);
        }

        return placement.Plan(members, budget, maxPlaced: int.MaxValue);
    }

    /// <summary>Adds a job that should run. It must not change or be removed before the next plan.</summary>
    public void Add(Placeable job) => _added.Enqueue(job);

    /// <summary>Removes a job, if an earlier plan has seen it. To change a job, remove it and add it again.</summary>
    public void Remove(Placeable job)
    {
        _unassigned.Remove(job);
        _misplaced.Remove(job);
        if (_seated.Remove(job, out (Seat Seat, int Weight) place))
        {
            place.Seat.Jobs.Remove(job);
            place.Seat.Load -= place.Weight;
        }
    }

    /// <remarks>A move may not be carried out, so its job must be removed and added before the next plan.</remarks>
    /// <param name="members">All that offer the kind, and are not draining.</param>
    /// <param name="budget">How many jobs may be moved for balance alone.</param>
    /// <param name="maxPlaced">After this many moves, the other unassigned jobs are left to the next plan.</param>
    public PlacementPlan Plan(IEnumerable<Candidate> members, int budget, int maxPlaced)
    {
        _moves = [];
        UpdateSeats(members);
        while (_added.TryDequeue(out Placeable? job))
        {
            if (!TryKeep(job))
            {
                _unassigned.Add(job);
            }
        }

        _misplaced.TakeWhile(TryFollowPin);
        _misplaced.TakeWhile(TryMoveFailing);
        long total = _seats.Values.Sum(seat => seat.Load) + _unassigned.Weight;
        _unassigned.TakeWhile(job => _moves.Count < maxPlaced && (TryKeep(job) || TryPlace(job, total)));

        // The loads say nothing about balance while jobs are left to place.
        bool isUneven = _moves.Count >= maxPlaced || Balance(budget);
        return new PlacementPlan(_moves, isUneven);
    }

    private void UpdateSeats(IEnumerable<Candidate> members)
    {
        Dictionary<string, Seat> outdated = _seats;
        _seats = new(StringComparer.Ordinal);
        foreach (Candidate member in members)
        {
            if (outdated.TryGetValue(member.Id, out Seat? seat) && seat.KeepsJobsAs(member))
            {
                outdated.Remove(member.Id);
                seat.Of = member;
                _seats[member.Id] = seat;
            }
            else
            {
                _seats[member.Id] = new Seat(member);
            }
        }

        foreach (Placeable job in outdated.Values.SelectMany(seat => seat.Jobs.All).ToList())
        {
            Remove(job);
            Add(job);
        }
    }

    private bool TryKeep(Placeable job)
    {
        if (SeatOf(job.Member) is not { } seat || !seat.Takes(job))
        {
            return false;
        }

        MoveLoad(job, seat);
        seat.Jobs.Add(job);
        if ((job.IsFailing || job.Pin is not null) && !job.IsPinnedTo(seat.Of.Id))
        {
            _misplaced.Add(job);
        }

        return true;
    }

    private bool TryFollowPin(Placeable job)
    {
        if (SeatOf(job.Pin) is not { } pinned || !pinned.IsOpenTo(job))
        {
            return false;
        }

        Assign(job, pinned, "it was moved there by hand", hops: 0);
        return true;
    }

    // A job that has failed on every member stays where it is, and is retried there.
    private bool TryMoveFailing(Placeable job)
    {
        Seat now = _seated[job].Seat;
        if (!job.IsFailing || Lightest(_seats.Values.Where(seat => seat != now && seat.Suits(job))) is not { } next)
        {
            return false;
        }

        long[] present = [.. job.FailedOn.Where(joined => _seats.Values.Any(seat => seat.Of.Joined == joined))];
        job.FailedOn = [.. present.Union([now.Of.Joined])];
        Assign(job, next, $"it failed on {now.Of.Id}", hops: 0);
        return true;
    }

    private static Seat? Lightest(IEnumerable<Seat> seats) =>
        seats.MinBy(seat => (seat.Load, seat.Of.OtherLoad, -seat.Of.Joined));

    /// <returns>False if the job keeps waiting for the same reason.</returns>
    private bool TryPlace(Placeable job, long total)
    {
        if (TryFollowPin(job))
        {
            return true;
        }

        long share = (total + _seats.Count - 1) / Math.Max(1, _seats.Count);
        IEnumerable<Seat> suitable = _seats.Values.Where(seat => seat.Suits(job));
        Seat? best = Lightest(suitable.Where(seat => seat.Of.IsIncoming));
        if (best is null && job.Hops > 0)
        {
            best = suitable.Where(seat => seat.Load + job.Weight <= share).MaxBy(seat => seat.Of.Joined);
        }

        best ??= Lightest(suitable) ?? Lightest(_seats.Values.Where(seat => seat.IsOpenTo(job)));
        if (best is null)
        {
            string why = ExplainWait?.Invoke(job) ?? WhyNowhere(job);
            if (why.Equals(job.WhyWaiting, StringComparison.Ordinal))
            {
                return false;
            }

            _moves.Add(new Move(job, null, why, job.Hops));
        }
        else if (job.Member is null)
        {
            Assign(job, best, "that process had the least load", job.Hops);
        }
        else
        {
            string left = SeatOf(job.Member) is null ? "left" : "cannot keep it";
            Assign(job, best, $"{job.Member} {left}", job.Hops + 1);
        }

        return true;
    }

    /// <returns>Whether a move is left that the budget did not allow.</returns>
    private bool Balance(int budget)
    {
        bool isDeploying = _seats.Values.Any(seat => seat.Of.IsIncoming);
        while ((FindTrial() ?? (isDeploying ? null : FindMove())) is var (job, from, to))
        {
            if (budget-- <= 0)
            {
                return true;
            }

            string why = to.NeedsTrial ? "it is the first job of its kind there" : $"{from.Of.Id} had more load";
            Assign(job, to, why, hops: 0);
        }

        return false;
    }

    private (Placeable Job, Seat From, Seat To)? FindTrial()
    {
        foreach (Seat untried in _seats.Values.Where(seat => seat.NeedsTrial))
        {
            // A job that has reached the new build must not move again.
            foreach (Seat other in _seats.Values.Where(seat => !seat.Of.IsIncoming || untried.IsOnTrial)
                .OrderByDescending(seat => seat.Load))
            {
                if (other.Jobs.OneOfEach.Where(job => MayLeave(job, other) && !job.IsFailing && untried.Suits(job))
                    .MinBy(job => (job.FailedOn.Length, job.Weight)) is { } found && !other.IsOnTrial)
                {
                    return (found, other, untried);
                }
            }
        }

        return null;
    }

    private (Placeable Job, Seat From, Seat To)? FindMove()
    {
        Seat[] byLoad = [.. _seats.Values.OrderBy(seat => seat.Load)];
        foreach (Seat light in byLoad)
        {
            for (int i = byLoad.Length - 1; byLoad[i].Load > light.Load + 1; i--)
            {
                Seat heavy = byLoad[i];
                long gap = heavy.Load - light.Load;
                if (heavy.Jobs.OneOfEach.Where(job => MayLeave(job, heavy) && job.Weight < gap && light.Suits(job))
                    .MinBy(job => (job.Hops != 1, job.Hops, Math.Abs(gap - (2L * job.Weight)))) is { } found)
                {
                    return (found, heavy, light);
                }
            }
        }

        return null;
    }

    private static bool MayLeave(Placeable job, Seat seat) =>
        job.Weight > 0 && !job.IsImmovable && !job.IsPinnedTo(seat.Of.Id)
        && seat.Of is { IsCordoned: false, NoBalancing: false };

    private string WhyNowhere(Placeable job)
    {
        if (!_seats.Values.Any(seat => seat.Of.Capacity > 0))
        {
            return "no process runs jobs of this kind";
        }

        if (_seats.Values.Any(seat => seat.Takes(job)))
        {
            return "every process that could run it is cordoned";
        }

        return _seats.Values.Any(seat => seat.HasLabels(job))
            ? $"no process that could run it has capacity left for its weight of {job.Weight}"
            : $"no process has all of its labels: {string.Join(", ", job.Needs)}";
    }

    private Seat? SeatOf(string? member) => member is null ? null : _seats.GetValueOrDefault(member);

    // A job that this plan has moved is not among the seat's jobs, so it is not moved again by it.
    private void Assign(Placeable job, Seat seat, string why, int hops)
    {
        MoveLoad(job, seat);
        _moves.Add(new Move(job, seat.Of.Id, why, hops));
    }

    private void MoveLoad(Placeable job, Seat seat)
    {
        Remove(job);
        _seated[job] = (seat, job.Weight);
        seat.Load += job.Weight;
    }

    private sealed class Seat(Candidate member)
    {
        public Candidate Of { get; set; } = member;

        public JobGroups Jobs { get; } = new();

        public long Load { get; set; }

        public bool HasLabels(Placeable job) => job.Needs.Length == 0 || job.Needs.All(Of.Labels.Contains);

        public bool Takes(Placeable job) => Load + job.Weight <= Of.Capacity && HasLabels(job);

        public bool IsOnTrial => Of.Fitness is Fitness.OnTrial;

        public bool NeedsTrial => Load == 0 && (IsOnTrial || Of.IsIncoming);

        public bool IsOpenTo(Placeable job) => !Of.IsCordoned && Takes(job);

        /// <summary>Whether the job can be expected to run here.</summary>
        public bool Suits(Placeable job) => IsOpenTo(job) && Of.Fitness switch
        {
            Fitness.Fit => !job.FailedOn.Contains(Of.Joined),
            Fitness.OnTrial => Load == 0,
            _ => false,
        };

        public bool KeepsJobsAs(Candidate changed) =>
            Load <= changed.Capacity && Of.Labels.SequenceEqual(changed.Labels, StringComparer.Ordinal);
    }
}

/// <summary>A job, as far as placement is concerned.</summary>
internal class Placeable(string path)
{
    public string Path => path;

    public int Weight { get; set; } = 1;

    public string[] Needs { get; set; } = [];

    public string? Pin { get; set; }

    /// <summary>Where it is assigned; null for nowhere.</summary>
    public string? Member { get; set; }

    /// <summary>Whether a member holds it, so that it can work while it waits for a new assignment.</summary>
    public bool IsClaimed { get; set; }

    /// <summary>The stored reason why it has no member; null if there is none.</summary>
    public string? WhyWaiting { get; set; }

    /// <summary>How often in a row it has had to leave a member, of late.</summary>
    public int Hops { get; set; }

    /// <summary>Whether it keeps failing on <see cref="Member"/>.</summary>
    public bool IsFailing { get; set; }

    /// <summary>See <see cref="Claim.IsImmovable"/>.</summary>
    public bool IsImmovable { get; set; }

    /// <summary>The <see cref="Candidate.Joined"/> of the members on which it has failed recently.</summary>
    public long[] FailedOn { get; set; } = [];

    public bool IsPinnedTo(string member) => string.Equals(Pin, member, StringComparison.Ordinal);
}

/// <summary>A member that offers the kind.</summary>
/// <param name="Id">Its member id.</param>
/// <param name="Capacity">The weight that it takes.</param>
/// <param name="Labels">What it has.</param>
/// <param name="Joined">Larger for a newer one.</param>
/// <param name="OtherLoad">How many jobs it has in all; it decides between equals.</param>
internal sealed record Candidate(string Id, int Capacity, string[] Labels, long Joined, long OtherLoad = 0)
{
    public Fitness Fitness { get; init; }

    /// <summary>Whether it keeps its jobs, and gets no others.</summary>
    public bool IsCordoned { get; init; }

    public bool NoBalancing { get; init; }

    /// <summary>Whether a deploy is in progress, and this member has the new build.</summary>
    public bool IsIncoming { get; init; }
}

/// <summary>Where a job goes, and why. Without a member, why it fits nowhere.</summary>
internal sealed record Move(Placeable Job, string? To, string Why, int Hops);

/// <param name="Moves">Every job that changes its member, or has none for a new reason.</param>
/// <param name="IsUneven">Whether more would move with a larger budget.</param>
internal sealed record PlacementPlan(IReadOnlyList<Move> Moves, bool IsUneven);
