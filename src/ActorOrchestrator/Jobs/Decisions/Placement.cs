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
/// </remarks>
internal sealed class Placement
{
    private readonly Dictionary<string, Seat> _seats;
    private readonly List<Move> _moves = [];

    private Placement(IEnumerable<Candidate> members) =>
        _seats = members.ToDictionary(member => member.Id, member => new Seat(member), StringComparer.Ordinal);

    /// <param name="jobs">All that should run.</param>
    /// <param name="members">All that offer the kind, and are not draining.</param>
    /// <param name="budget">How many jobs may be moved for balance alone.</param>
    public static PlacementPlan Plan(IReadOnlyCollection<Placeable> jobs, IEnumerable<Candidate> members, int budget)
    {
        var placement = new Placement(members);
        List<Placeable> homeless = placement.Keep(jobs);
        placement.FollowPins(jobs);
        placement.MoveFailing(jobs);
        long total = jobs.Sum(job => (long)job.Weight);
        foreach (Placeable job in homeless.OrderByDescending(job => job.Needs.Length)
            .ThenByDescending(job => job.Hops).ThenByDescending(job => job.Weight))
        {
            placement.Place(job, total);
        }

        bool isUneven = placement.Balance(budget);
        return new PlacementPlan(placement._moves, isUneven);
    }

    private List<Placeable> Keep(IEnumerable<Placeable> jobs)
    {
        List<Placeable> homeless = [];
        foreach (Placeable job in jobs)
        {
            if (SeatOf(job.Member) is { } seat && seat.Takes(job))
            {
                seat.Add(job);
            }
            else
            {
                homeless.Add(job);
            }
        }

        return homeless;
    }

    private void FollowPins(IEnumerable<Placeable> jobs)
    {
        foreach (Placeable job in jobs)
        {
            if (SeatOf(job.Pin) is { } wanted && SeatOf(job.Member) is { } now && wanted != now
                && wanted.IsOpenTo(job) && now.Remove(job))
            {
                Assign(job, wanted, "it was moved there by hand", hops: 0);
            }
        }
    }

    // A job that has failed on every member stays where it is, and is retried there.
    private void MoveFailing(IEnumerable<Placeable> jobs)
    {
        foreach (Placeable job in jobs.Where(job => job.IsFailing))
        {
            if (SeatOf(job.Member) is { } now && !job.IsPinnedTo(now.Of.Id)
                && Lightest(_seats.Values.Where(seat => seat != now && seat.Suits(job))) is { } next
                && now.Remove(job))
            {
                long[] present = [.. job.FailedOn.Where(joined => _seats.Values.Any(seat => seat.Of.Joined == joined))];
                job.FailedOn = [.. present.Union([now.Of.Joined])];
                Assign(job, next, $"it failed on {now.Of.Id}", hops: 0);
            }
        }
    }

    private static Seat? Lightest(IEnumerable<Seat> seats) =>
        seats.MinBy(seat => (seat.Load, seat.Of.OtherLoad, -seat.Of.Joined));

    private void Place(Placeable job, long total)
    {
        if (SeatOf(job.Pin) is { } pinned && pinned.IsOpenTo(job))
        {
            Assign(job, pinned, "it was moved there by hand", hops: 0);
            return;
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
            _moves.Add(new Move(job, null, WhyNowhere(job), job.Hops));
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

            from.Remove(job);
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
                if (other.Jobs.Where(job => MayLeave(job, other) && !job.IsFailing && untried.Suits(job))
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
                if (heavy.Jobs.Where(job => MayLeave(job, heavy) && job.Weight < gap && light.Suits(job))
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
        seat.Load += job.Weight;
        _moves.Add(new Move(job, seat.Of.Id, why, hops));
    }

    private sealed class Seat(Candidate member)
    {
        public Candidate Of => member;

        public List<Placeable> Jobs { get; } = [];

        public long Load { get; set; }

        public bool HasLabels(Placeable job) => job.Needs.Length == 0 || job.Needs.All(member.Labels.Contains);

        public bool Takes(Placeable job) => Load + job.Weight <= member.Capacity && HasLabels(job);

        public bool IsOnTrial => member.Fitness is Fitness.OnTrial;

        public bool NeedsTrial => Load == 0 && (IsOnTrial || member.IsIncoming);

        public bool IsOpenTo(Placeable job) => !member.IsCordoned && Takes(job);

        /// <summary>Whether the job can be expected to run here.</summary>
        public bool Suits(Placeable job) => IsOpenTo(job) && member.Fitness switch
        {
            Fitness.Fit => !job.FailedOn.Contains(member.Joined),
            Fitness.OnTrial => Load == 0,
            _ => false,
        };

        public void Add(Placeable job)
        {
            Jobs.Add(job);
            Load += job.Weight;
        }

        public bool Remove(Placeable job)
        {
            bool wasHere = Jobs.Remove(job);
            Load -= wasHere ? job.Weight : 0;
            return wasHere;
        }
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

/// <param name="Moves">Every job that changes its member, or has none.</param>
/// <param name="IsUneven">Whether more would move with a larger budget.</param>
internal sealed record PlacementPlan(IReadOnlyList<Move> Moves, bool IsUneven);
