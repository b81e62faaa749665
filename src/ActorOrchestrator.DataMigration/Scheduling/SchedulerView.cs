using ActorOrchestrator.DataMigration.Keys;

namespace ActorOrchestrator.DataMigration.Scheduling;

/// <summary>What the store says about workers and sources, ready to be asked. It does not change once it is made.
/// </summary>
/// <remarks>All that schedules is a projection of one snapshot: so a new leader knows as much as the old one.
/// </remarks>
internal sealed class SchedulerView
{
    private readonly Dictionary<string, WorkerView> _workers;
    private readonly Dictionary<string, SourceView> _sources;

    private SchedulerView(DmKeys keys, Snapshot snapshot)
    {
        Keys = keys;
        Snapshot = snapshot;
        Operations = ImmutableSortedDictionary.CreateRange(StringComparer.Ordinal, snapshot.All(keys.Operations));
        Sources = SourcesOf(keys, snapshot);
        _sources = Sources.ToDictionary(source => source.Id, StringComparer.Ordinal);
        Workers = WorkersOf(keys, snapshot);
        _workers = Workers.ToDictionary(worker => worker.Name, StringComparer.Ordinal);
        Strays = Bind();
        foreach (IGrouping<string, string> holders in Holding())
        {
            _sources[holders.Key].Holders = [.. holders.Order(StringComparer.Ordinal).Select(name => _workers[name])];
        }
    }

    public DmKeys Keys { get; }

    public Snapshot Snapshot { get; }

    /// <summary>In the order of their names.</summary>
    public ImmutableArray<WorkerView> Workers { get; }

    /// <summary>In the order of their ids.</summary>
    public ImmutableArray<SourceView> Sources { get; }

    /// <summary>Bounds that are to be deleted; nothing else here knows them.</summary>
    public ImmutableArray<StrayBound> Strays { get; }

    /// <summary>All operations, those that have ended included.</summary>
    public ImmutableSortedDictionary<string, OperationRecord> Operations { get; }

    public static SchedulerView Of(DmKeys keys, Snapshot snapshot) => new(keys, snapshot);

    /// <summary>Whether what a view shows has changed since the tick before. Reports are not in it.</summary>
    public static bool HasChanged(DmKeys keys, ChangeSet changes) => changes.Count > 0
        && (changes.Touches(keys.Alive) || changes.Touches(keys.Bounds) || changes.Touches(keys.Workers)
            || changes.Touches(keys.Sources) || changes.Touches(keys.Plans) || changes.Touches(keys.Places)
            || changes.Touches(keys.LoadTasks) || changes.Touches(keys.Subtasks) || changes.Touches(keys.LastBounds)
            || changes.Touches(keys.RelayWorkers) || changes.Touches(keys.RelayStages)
            || changes.Touches(keys.Operations) || changes.Touches(keys.Health));

    /// <returns>Null if it is not registered.</returns>
    public WorkerView? Worker(string name) => _workers.GetValueOrDefault(name);

    /// <returns>Null if it is not configured.</returns>
    public SourceView? Source(string id) => _sources.GetValueOrDefault(id);

    private static ImmutableArray<SourceView> SourcesOf(DmKeys keys, Snapshot snapshot)
    {
        Dictionary<string, PlaceRecord> places = Index(snapshot.All(keys.Places));

        // The id is that of the key: a value can say something else only if somebody has written it by hand.
        return
        [
            .. snapshot.All(keys.Sources).OrderBy(source => source.Key, StringComparer.Ordinal)
                .Select((source, index) => new SourceView(
                    index, source.Value with { SourceId = source.Key }, places.GetValueOrDefault(source.Key))),
        ];
    }

    private static Dictionary<string, T> Index<T>(IEnumerable<KeyValuePair<string, T>> values) =>
        new(values, StringComparer.Ordinal);

    private ImmutableArray<WorkerView> WorkersOf(DmKeys keys, Snapshot snapshot)
    {
        Dictionary<string, Lookup<AliveRecord>.Found> alive = Index(snapshot.Entries(keys.Alive));
        Dictionary<string, PlanRecord> plans = Index(snapshot.All(keys.Plans));
        Dictionary<string, HealthRecord> health = Index(snapshot.All(keys.Health));
        Dictionary<string, RelayRecord> relays = Index(snapshot.All(keys.RelayWorkers));
        Dictionary<string, LastBoundRecord> lasts = Index(snapshot.All(keys.LastBounds));
        return
        [
            .. snapshot.All(keys.Workers).OrderBy(worker => worker.Key, StringComparer.Ordinal)
                .Select((worker, index) => new WorkerView(index, worker.Value with { Name = worker.Key })
                {
                    Alive = alive.GetValueOrDefault(worker.Key)?.State.ModRevision ?? 0,
                    Plan = plans.GetValueOrDefault(worker.Key) ?? new PlanRecord(),
                    Losses = health.GetValueOrDefault(worker.Key)?.Losses ?? [],
                    Relay = RelayOf(relays.GetValueOrDefault(worker.Key)),
                    Last = lasts.GetValueOrDefault(worker.Key)?.Sources ?? [],
                }),
        ];
    }

    // A relay of an unknown source is ignored, and so is an explicit one of a source that has its own.
    private string RelayOf(RelayRecord? relay) =>
        relay is not null && _sources.TryGetValue(relay.Source, out SourceView? source) && !source.Config.EnableRelay
            ? relay.Source
            : "";

    // S1: what is valid goes into the view; the rest is answered. Of two bounds of a source the higher epoch stays.
    private ImmutableArray<StrayBound> Bind()
    {
        ImmutableArray<StrayBound>.Builder strays = ImmutableArray.CreateBuilder<StrayBound>();
        foreach ((BoundId id, Lookup<BoundRecord>.Found found) in Snapshot.Entries(Keys.Bounds))
        {
            if (Snapshot.IsUnreadable(Keys.Sources, id.Source))
            {
                continue;
            }

            var stray = new StrayBound(id, "");
            SourceView? source = Source(id.Source);
            WorkerView? worker = Worker(id.Worker);
            if (source is null || !source.Config.Enable)
            {
                strays.Add(stray with { Reason = source is null ? "there is no such source" : "it is disabled" });
            }
            else if (worker is not { IsOnline: true })
            {
                strays.Add(stray with { Reason = $"worker {id.Worker} is lost", IsLost = worker is not null });
            }
            else if (worker.IsRelayOfOther(id.Source))
            {
                strays.Add(stray with { Reason = $"worker {id.Worker} relays {worker.Relay}" });
            }
            else if (source.Bound is { } other && other.Epoch >= found.Value.Epoch)
            {
                strays.Add(stray with { Reason = $"worker {other.Worker.Name} serves it" });
            }
            else
            {
                if (source.Bound is { } older)
                {
                    strays.Add(new StrayBound(
                        new BoundId(older.Worker.Name, id.Source), $"worker {id.Worker} serves it"));
                }

                source.Bound = new BoundView(worker, found.Value.Epoch, found.State.ModRevision);
            }
        }

        foreach (SourceView source in Sources)
        {
            source.Bound?.Worker.Sources.Add(source);
            source.Bound?.Worker.Used += source.Weight;
        }

        return strays.DrainToImmutable();
    }

    // A load task counts only while its subtask exists; what a stopped task has left over moves nothing.
    private ILookup<string, string> Holding() => Snapshot.All(Keys.LoadTasks)
        .Where(load => Source(load.Key.Source) is not null && Worker(load.Value.Worker) is { IsOnline: true }
            && Snapshot.Get(Keys.Subtasks, new SubtaskId(load.Key.Source, load.Key.Task)) is not
                Lookup<Configuration.SubtaskConfig>.Absent)
        .Select(load => (load.Key.Source, load.Value.Worker)).Distinct()
        .ToLookup(load => load.Source, load => load.Worker, StringComparer.Ordinal);
}
