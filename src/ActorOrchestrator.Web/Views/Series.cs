namespace ActorOrchestrator.Dashboard.Views;

/// <summary>The figures of the last looks, for charts. Thread-safe.</summary>
internal sealed class Series
{
    private readonly Lock _gate = new();
    private readonly Queue<Point> _points = new();

    /// <summary>Adds a point. Rates are of the time between two looks.</summary>
    public void Add(Look before, Look now)
    {
        double seconds = (now.At - before.At).TotalSeconds;
        bool hasRevisions =
            seconds > 0 && now.Members.Failure is null && before.Members is { Failure: null, ReadAt: not null };
        var point = new Point(
            new Sample(
                now.At, Rate(before, now, tree => tree.Ticks), Rate(before, now, tree => tree.Commits),
                Answering(now).SelectMany(status => status.Trees).Where(tree => tree.Phase is TreePhase.Ready)
                    .Max(tree => (long?)LagOf(tree)),
                hasRevisions ? Math.Round(Math.Max(0, now.Revision - before.Revision) / seconds, 2) : null,
                Rows: null, TaskDelay: null, Changes: null, FeedDelay: null),
            FlowsOf(now.PartOf(Area.Task)), FlowsOf(now.PartOf(Area.Changefeed)));
        lock (_gate)
        {
            _points.Enqueue(point);
            if (_points.Count > Limits.SamplesKept)
            {
                _points.Dequeue();
            }
        }
    }

    /// <param name="since">Only later points; null for all.</param>
    /// <param name="task">Whose rows and delay; null for those of all tasks.</param>
    /// <param name="feed">Whose changes and delay; null for those of all feeds.</param>
    public ImmutableArray<Sample> After(DateTimeOffset? since, string? task, string? feed)
    {
        lock (_gate)
        {
            return
            [
                .. from point in _points
                   where since is null || point.Sample.At > since
                   let rows = Sum(point.Tasks, task)
                   let changes = Sum(point.Feeds, feed)
                   select point.Sample with
                   {
                       Rows = rows.PerSecond,
                       TaskDelay = rows.Delay,
                       Changes = changes.PerSecond,
                       FeedDelay = changes.Delay,
                   },
            ];
        }
    }

    private static ImmutableArray<Flow> FlowsOf(Part<IModuleLook?> part) =>
        part is { Failure: null, Value: { } module } ? [.. module.Flows] : [];

    private static (double? PerSecond, TimeSpan? Delay) Sum(ImmutableArray<Flow> flows, string? name)
    {
        Flow[] chosen = [.. flows.Where(flow => name is null || flow.Name.Equals(name, StringComparison.Ordinal))];
        return chosen is [] ? (null, null)
            : (Math.Round(chosen.Sum(flow => flow.PerSecond), 2), chosen.Max(flow => flow.Delay));
    }

    // The store's revision also grows by writes to other keys, of which a watch hears only now and then. That is no
    // lag: a reactor is behind if it has a trouble, or if it waits long for its own commit.
    private static long LagOf(TreeStatus tree) =>
        tree is { Troubles.IsEmpty: false } or { Waits: WaitReason.Barrier, WaitsSince.TotalSeconds: >= 1 }
            ? tree.Lag
            : 0;

    private static IEnumerable<NodeStatus> Answering(Look look) =>
        look.Members.Value.Where(member => member.Silence is null).Select(member => member.Status).OfType<NodeStatus>();

    // By member and tree: a counter begins at 0 when its tree is rebuilt, and a member that leaves takes its own along.
    private static double? Rate(Look before, Look now, Func<TreeStatus, long> counter)
    {
        double[] rates =
        [
            .. from member in now.Members.Value
               join earlier in before.Members.Value on (member.Member, member.Lease)
                   equals (earlier.Member, earlier.Lease)
               let seconds = (member.StatusAt - earlier.StatusAt)?.TotalSeconds ?? 0
               where seconds > 0
               from tree in member.Status?.Trees ?? []
               let old = (earlier.Status?.Trees ?? [])
                   .Where(one => one.Reactor.Equals(tree.Reactor, StringComparison.Ordinal)).Sum(counter)
               select (counter(tree) - (counter(tree) >= old ? old : 0)) / seconds,
        ];
        return rates is [] ? null : Math.Round(rates.Sum(), 2);
    }

    private sealed record Point(Sample Sample, ImmutableArray<Flow> Tasks, ImmutableArray<Flow> Feeds);
}

/// <summary>The rate and the lag of one item of a module.</summary>
internal readonly record struct Flow(string Name, double PerSecond, TimeSpan? Delay);
