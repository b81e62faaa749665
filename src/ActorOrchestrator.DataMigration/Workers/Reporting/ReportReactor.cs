using ActorOrchestrator.DataMigration.Keys;

namespace ActorOrchestrator.DataMigration.Workers.Reporting;

/// <summary>Runs at every worker beside <see cref="WorkerReactor"/>, and writes how far its subtasks are.</summary>
/// <remarks>It watches the reports of its own worker alone. What is written every second by a thousand workers would
/// else be sent to each of them a thousand times a second.</remarks>
internal sealed class ReportReactor(DmKeys keys, string worker) : IReactor
{
    /// <summary>By which its orchestrator knows it.</summary>
    public const string Name = "dm-reports";

    private readonly Dictionary<SubtaskId, ReportPace> _paces = [];
    private CrewReports? _now;

    /// <inheritdoc/>
    public TickResult Tick(Snapshot snapshot, TickContext context)
    {
        _now = context.Inputs.OfType<CrewReports>().LastOrDefault() ?? _now;
        if (context.Draining)
        {
            return TickResult.Finish(); // They end with the session.
        }

        if (_now is not { Subtasks: var reports })
        {
            return TickResult.Nothing;
        }

        TimeSpan? again = null;
        var groups = ImmutableArray.CreateBuilder<PatchGroup>();
        foreach ((SubtaskId id, ReportRecord report) in reports)
        {
            TimeSpan? wait = PaceOf(id).Wait(
                snapshot.ValueOf(keys.Reports, new ReportId(worker, id)), report, context.Elapsed);
            if (wait == TimeSpan.Zero)
            {
                groups.Add(Write(id, Patch.Set(report, LeaseBinding.Session)));
            }
            else if (wait < (again ?? TimeSpan.MaxValue))
            {
                again = wait;
            }
        }

        foreach (SubtaskId gone in snapshot.All(keys.Reports).Select(told => told.Key.Subtask)
            .Where(id => !reports.ContainsKey(id)))
        {
            _paces.Remove(gone);
            groups.Add(Write(gone, Patch.Delete));
        }

        return new TickResult.Continue(groups.DrainToImmutable()) { RequeueAfter = again };
    }

    private ReportPace PaceOf(SubtaskId id) =>
        _paces.TryGetValue(id, out ReportPace? pace) ? pace : _paces[id] = new ReportPace();

    private PatchGroup Write(SubtaskId id, PatchResult<ReportRecord> what)
    {
        var key = new ReportId(worker, id);
        return PatchGroup.Named($"{key}").Mutate(keys.Reports, key, _ => what);
    }
}

/// <summary>What a worker has to say of all its subtasks now.</summary>
internal sealed record CrewReports(ImmutableSortedDictionary<SubtaskId, ReportRecord> Subtasks);
