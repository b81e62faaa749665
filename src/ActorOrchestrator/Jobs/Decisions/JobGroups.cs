namespace ActorOrchestrator.Jobs;

/// <summary>A set of jobs, grouped by everything that <see cref="Placement"/> decides on. Pure.</summary>
/// <remarks>What holds for one job of a group holds for all, so a search needs to look at only one.</remarks>
internal sealed class JobGroups
{
    private readonly Dictionary<Traits, Group> _groups = [];
    private readonly Dictionary<Placeable, (Group Group, LinkedListNode<Placeable> Node)> _jobs = [];

    public long Weight { get; private set; }

    public IEnumerable<Placeable> All => _jobs.Keys;

    public IEnumerable<Placeable> OneOfEach => _groups.Values.Select(group => group.Jobs.First!.Value);

    public void Add(Placeable job)
    {
        var traits = Traits.Of(job);
        if (!_groups.TryGetValue(traits, out Group? group))
        {
            group = new Group(traits, []);
            _groups[traits] = group;
        }

        _jobs.Add(job, (group, group.Jobs.AddLast(job)));
        Weight += traits.Weight;
    }

    /// <summary>The job may have changed since it was added.</summary>
    public void Remove(Placeable job)
    {
        if (!_jobs.Remove(job, out (Group Group, LinkedListNode<Placeable> Node) entry))
        {
            return;
        }

        Weight -= entry.Group.Traits.Weight;
        entry.Group.Jobs.Remove(entry.Node);
        if (entry.Group.Jobs.Count == 0)
        {
            _groups.Remove(entry.Group.Traits);
        }
    }

    /// <summary>Removes the jobs of each group until one is not taken. Those that run nowhere come first, and then
    /// those that are hardest to place.</summary>
    public void TakeWhile(Func<Placeable, bool> tryTake)
    {
        Group[] groups =
        [
            .. _groups.Values.OrderBy(group => group.Traits.IsClaimed).ThenByDescending(
                group => (group.Traits.Needs.Items.Length, group.Traits.Hops, group.Traits.Weight)),
        ];
        foreach (Group group in groups)
        {
            while (group.Jobs.First?.Value is { } job && tryTake(job))
            {
                Remove(job);
            }
        }
    }

    private sealed record Group(Traits Traits, LinkedList<Placeable> Jobs);

    private readonly record struct Traits(
        int Weight, Sequence<string> Needs, string? Pin, string? Member, string? WhyWaiting, int Hops, bool IsFailing,
        bool IsImmovable, bool IsClaimed, Sequence<long> FailedOn)
    {
        public static Traits Of(Placeable job) => new(
            job.Weight, new(job.Needs), job.Pin, job.Member, job.WhyWaiting, job.Hops, job.IsFailing, job.IsImmovable,
            job.IsClaimed, new(job.FailedOn));
    }

    /// <summary>An array that is compared by its items.</summary>
    private readonly record struct Sequence<T>(T[] Items)
    {
        public bool Equals(Sequence<T> other) => Items.SequenceEqual(other.Items);

        public override int GetHashCode() => Items.Aggregate(0, HashCode.Combine);
    }
}
