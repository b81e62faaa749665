using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Workers.Relaying;
using ActorOrchestrator.DataMigration.Workers.Reporting;

namespace ActorOrchestrator.DataMigration.Workers;

/// <summary>Runs at every worker: registers it, takes the sources that the master has bound to it, and tells its
/// runners what to do. It ends with the session, and the next one begins with nothing.</summary>
/// <remarks>
/// <para>
/// <b>Who acts.</b> A worker works on a source while it holds <c>serving/…</c> under its session, and proves that in
/// every transaction (M12). It takes that key when nobody has it: so a new worker begins when the old one has stopped,
/// or when its lease has ended (W2).
/// </para>
/// <para>
/// <b>What it knows.</b> The snapshot, and the last status of its runners. Orders are the whole of what should be done,
/// at each tick: one that is lost is repeated by the next.
/// </para>
/// </remarks>
internal sealed class WorkerReactor(DmKeys keys, WorkerSetting setting, IWorkerDesk desk) : IReactor
{
    /// <summary>By which its orchestrator knows it.</summary>
    public const string Name = "dm-worker";

    private readonly Dictionary<SubtaskId, SubtaskReport> _reports = [];
    private CrewStatus _crew = CrewStatus.None;
    private string _incarnation = "";
    private Enrolment? _enrolment;

    /// <inheritdoc/>
    public TickResult Tick(Snapshot snapshot, TickContext context)
    {
        if (_incarnation is "")
        {
            // Each session has written its member key before, so no two begin at the same revision.
            _incarnation = $"{snapshot.Revision}";
            _enrolment = new Enrolment(keys, setting, _incarnation);
        }

        _crew = context.Inputs.OfType<CrewStatus>().LastOrDefault() ?? _crew;
        var work = new WorkerTick(keys, setting.Name, _incarnation, snapshot, context, _crew);
        if (context.Draining)
        {
            return Drain(work);
        }

        _enrolment!.Join(work, desk);
        ImmutableArray<BoundRecord> served = SourceKeeping.Serve(work);
        var orders = ImmutableSortedDictionary.CreateBuilder<SubtaskId, SubtaskOrder>(SubtaskOrder.ById);
        IEnumerable<(SubtaskId, SubtaskOrder)> wanted = keys.Restore.IsHeld(snapshot)
            ? []
            : served.SelectMany(bound => SubtaskKeeping.Of(work, bound)).Concat(RelayKeeping.Of(work, served));
        foreach ((SubtaskId id, SubtaskOrder order) in wanted)
        {
            orders[id] = order;
        }

        var all = new CrewOrders(_incarnation) { Subtasks = orders.ToImmutable() };
        CrewReports reports = Report(work, all.Subtasks);
        return new TickResult.Continue(work.Groups)
        {
            RequeueAfter = work.Again,
            Effects = [new Effect(() => desk.Take(all)), new Effect(() => desk.Tell(reports)), .. work.Effects],
        };
    }

    /// <summary>Runners stop before the sources are given back, and these before the session ends.</summary>
    private TickResult Drain(WorkerTick work)
    {
        if (!work.Crew.Subtasks.IsEmpty || !work.IsCrewOurs)
        {
            return new TickResult.Continue([])
            {
                RequeueAfter = Limits.DrainLook,
                Effects = [new Effect(() => desk.Take(new CrewOrders(_incarnation)))],
            };
        }

        SourceKeeping.GiveBack(work);
        work.Write(PatchGroup.Named("leave").Mutate(
            keys.Alive, setting.Name,
            old => old is Lookup<AliveRecord>.Found found && work.IsOurs(found.Value)
                ? Patch.Delete : Patch.Unchanged));
        return TickResult.Finish(work.Groups.AsSpan());
    }

    private CrewReports Report(WorkerTick work, ImmutableSortedDictionary<SubtaskId, SubtaskOrder> orders)
    {
        foreach (SubtaskId gone in _reports.Keys.Where(id => !orders.ContainsKey(id)).ToArray())
        {
            _reports.Remove(gone);
        }

        var reports = ImmutableSortedDictionary.CreateBuilder<SubtaskId, ReportRecord>(SubtaskOrder.ById);
        foreach ((SubtaskId id, SubtaskStatus status) in work.Crew.Subtasks.Where(one => orders.ContainsKey(one.Key)))
        {
            if (!_reports.TryGetValue(id, out SubtaskReport? report))
            {
                _reports[id] = report = new SubtaskReport();
            }

            reports[id] = report.Of(work, id, status);
            FailureKeeping.Keep(work, id, orders[id], status, reports[id]);
        }

        return new CrewReports(reports.ToImmutable());
    }
}

/// <summary>Who a worker is.</summary>
/// <param name="Name">Unique in the cluster.</param>
/// <param name="Address">Where others reach it.</param>
/// <param name="Capacity">The sum of weights that it serves.</param>
internal sealed record WorkerSetting(string Name, string Address = "", int Capacity = 1)
{
    /// <summary>What sources can require of it.</summary>
    public ImmutableSortedDictionary<string, string> Labels { get; init; } = WorkerRecord.NoLabels;
}

/// <summary>Where the orders for the runners go.</summary>
internal interface IWorkerDesk
{
    /// <summary>Takes orders, and does not wait. Later ones replace them.</summary>
    void Take(CrewOrders orders);

    /// <summary>Passes on what <see cref="ReportReactor"/> writes. Later reports replace them.</summary>
    void Tell(CrewReports reports);

    /// <summary>Tells people that the leader does not take the worker; it is tried again.</summary>
    void NoteRefusal(string code, string reason);

    /// <summary>The leader knows this worker as it is.</summary>
    void NoteAcceptance()
    {
    }

    /// <summary>Why the leader refuses this worker; null if it does not.</summary>
    Trouble? Refusal => null;
}
