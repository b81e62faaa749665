using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Master;
using ActorOrchestrator.DataMigration.Scheduling.Placing;

namespace ActorOrchestrator.DataMigration.Scheduling.Commands;

/// <summary>Moves sources from worker to worker by order.</summary>
internal static class Transfers
{
    /// <summary>The step of a transfer in which nothing has moved yet.</summary>
    public const string Pausing = "pausing";

    /// <summary>Two workers exchange what they serve: (a, 1) and (b, 2) become (a, 2) and (b, 1). Each part may be
    /// empty: a worker with room, a source that nobody serves.</summary>
    public static Replacement Plan(
        SchedulerView view, string leftWorker, string leftSource, string rightWorker, string rightSource)
    {
        string[] unknownWorkers = [.. Named(leftWorker, rightWorker).Where(name => view.Worker(name) is null)];
        string[] unknownSources = [.. Named(leftSource, rightSource).Where(id => view.Source(id) is null)];
        if (unknownWorkers is [var missing, ..])
        {
            return new Replacement(Refusal.UnknownWorker(missing));
        }

        if (unknownSources is [var absent, ..])
        {
            return new Replacement(Refusal.UnknownSource(absent));
        }

        (WorkerView? left, WorkerView? right) = (view.Worker(leftWorker), view.Worker(rightWorker));
        (SourceView? one, SourceView? two) = (view.Source(leftSource), view.Source(rightSource));
        Ruling.Refuse? refusal = WhyNotAt(one, left) ?? WhyNotAt(two, right)
            ?? WhyNotTo(two, one, left) ?? WhyNotTo(one, two, right);
        return new Replacement(refusal)
        {
            Moves =
            [
                .. one is null ? Array.Empty<Replaced>() : [new Replaced(one, left, right)],
                .. two is null ? Array.Empty<Replaced>() : [new Replaced(two, right, left)],
            ],
        };
    }

    public static Ruling Begin(MigrationCommand.TransferSource command, MasterTick tick, SchedulerView view)
    {
        if (view.Source(command.Source) is not { } source)
        {
            return Refusal.UnknownSource(command.Source);
        }

        if (view.Worker(command.Worker) is not { } worker)
        {
            return Refusal.UnknownWorker(command.Worker);
        }

        PatchGroup group = tick.Group($"transfer/{source.Id}");
        WorkerView? from = source.Bound?.Worker;
        if (from == worker)
        {
            return new Ruling.Accept(group) { Notes = [$"Worker {worker.Name} already serves it."] };
        }

        Replacement plan = Plan(view, from?.Name ?? "", source.Id, worker.Name, "");
        if ((plan.Refusal ?? WhyAgainstRules(source.Place, worker)) is { } refusal)
        {
            return refusal;
        }

        ImmutableArray<string> running = from is null ? [] : TasksOf(view, source.Id, Stage.Running);
        ImmutableArray<(string Task, ReportRecord? Report)> reports =
            [.. running.Select(task => (task, ReportOf(view, source, task)))];
        if (WhyNotPausable(source, reports) is { } busy)
        {
            return busy;
        }

        // A failed task is stopped already. If the transfer paused it, it would also resume it.
        ImmutableArray<string> pausing =
        [
            .. from task in reports
               where task.Report is not { Stage: Stage.Finished }
                   && view.Keys.FailureOf(view.Snapshot, new SubtaskId(source.Id, task.Task)) is null
               select task.Task,
        ];
        if (pausing.IsEmpty)
        {
            return new Ruling.Accept(tick.Journaled(
                plan.Write(group, Writer(tick)), $"source:{source.Id}",
                $"The source is assigned to {worker.Name} on request."));
        }

        string id = $"transfer-{source.Id}-{tick.Snapshot.Revision}";
        var record = new OperationRecord(
            command, Pausing, tick.Now.ToUnixTimeMilliseconds(),
            (tick.Now + tick.Options.TransferPauseTimeout).ToUnixTimeMilliseconds())
        {
            Memory = pausing,
            Notes = [$"These tasks are paused first: {string.Join(", ", pausing)}."],
        };
        group = SetStages(group, tick.Keys, source.Id, pausing, Stage.Running, Stage.Paused)
            .Mutate(tick.Keys.Operations, id, _ => Patch.Set(record));
        return new Ruling.Accept(tick.Journaled(
            group, $"source:{source.Id}", $"It will move from {from!.Name} to {worker.Name} on request."))
        {
            Operation = id,
        };
    }

    /// <summary>Tasks on a source whose stage is to be this one; null for any.</summary>
    public static ImmutableArray<string> TasksOf(SchedulerView view, string source, Stage? expect = null) =>
    [
        .. view.Snapshot.Entries(view.Keys.SubtaskStages, source)
            .Where(task => expect is null || task.Value.Value.Expect == expect).Select(task => task.Key.Task),
    ];

    /// <summary>What the worker that serves a source says of a task; null if it has not said anything yet.</summary>
    public static ReportRecord? ReportOf(SchedulerView view, SourceView source, string task) =>
        source.Bound is { } bound
        && view.Keys.ReportOf(view.Snapshot, bound.Worker.Name, new SubtaskId(source.Id, task)) is { } report
        && report.Epoch == bound.Epoch
            ? report
            : null;

    /// <summary>Changes the stage of tasks, as many as fit. Others have nothing to say about them meanwhile.</summary>
    public static PatchGroup SetStages(
        PatchGroup group, DmKeys keys, string source, ImmutableArray<string> tasks, Stage from, Stage to) =>
        tasks.Take(Limits.StagesPerStep).Aggregate(group, (some, task) => some.Mutate(
            keys.SubtaskStages, new SubtaskId(source, task), old => old is Lookup<StageRecord>.Found found
                && found.Value.Expect == from ? Patch.Set(new StageRecord(to)) : Patch.Unchanged));

    /// <summary>Why an operator has ruled a worker out for a source; null if nobody has.</summary>
    public static Ruling.Refuse? WhyAgainstRules(PlaceRecord place, WorkerView worker) =>
        PlacementBoard.WhyAgainstRules(place, worker) is { } rule
            ? new Ruling.Refuse(
                "AO-SCH-4037", $"Worker \"{worker.Name}\" must not serve it: {rule} Run ao dm placement set to change "
                + "that.")
            : worker.Plan.Cordon || worker.Plan.Drain
                ? new Ruling.Refuse(
                    "AO-SCH-4039", $"Worker \"{worker.Name}\" accepts no new sources. Run ao dm worker uncordon "
                    + $"{worker.Name} to change that.")
                : null;

    public static BoundWriter Writer(MasterTick tick) =>
        new(tick.Keys, tick.Options, tick.Snapshot.Revision, tick.Now);

    private static Ruling.Refuse? WhyNotPausable(
        SourceView source, ImmutableArray<(string Task, ReportRecord? Report)> reports)
    {
        ImmutableArray<string> silent = [.. reports.Where(task => task.Report is null).Select(task => task.Task)];
        if (silent.Length > 0)
        {
            return new Ruling.Refuse(
                "AO-SCH-4036", $"Worker \"{source.Bound?.Worker.Name}\" has not reported {string.Join(", ", silent)} "
                + "yet. Try again when ao dm status shows them.");
        }

        ImmutableArray<string> early =
        [
            .. reports.Where(task => task.Report is { Unit: not "sync", Stage: not Stage.Finished })
                .Select(task => $"Task {task.Task} is in unit {task.Report!.Unit}."),
        ];
        return early.IsEmpty ? null : new Ruling.Refuse(
            "AO-SCH-4019", $"Source \"{source.Id}\" cannot leave its worker before all its tasks are in unit sync.")
        {
            Details = early,
        };
    }

    private static IEnumerable<string> Named(params string[] names) => names.Where(name => name is not "");

    private static Ruling.Refuse? WhyNotAt(SourceView? source, WorkerView? worker) =>
        source is null || source.Bound?.Worker == worker ? null : new Ruling.Refuse(
            "AO-SCH-4026", $"Source \"{source.Id}\" is served by {source.Bound?.Worker.Name ?? "no worker"}, not by "
            + $"{worker?.Name ?? "no worker"}. Check it and retry.");

    private static Ruling.Refuse? WhyNotTo(SourceView? source, SourceView? leaving, WorkerView? worker)
    {
        if (source is null || worker is null)
        {
            return null;
        }

        int room = worker.Capacity - worker.Used + (leaving?.Weight ?? 0);
        return !worker.IsOnline || room < source.Weight
            ? new Ruling.Refuse(
                "AO-SCH-4006", $"Worker \"{worker.Name}\" is {worker.Stage}, and cannot take source \"{source.Id}\": "
                + $"{Math.Max(0, room)} of its capacity {worker.Capacity} is free. Choose another worker.")
            : worker.IsRelayOfOther(source.Id)
                ? new Ruling.Refuse(
                    "AO-SCH-4027", $"Worker \"{worker.Name}\" relays {worker.Relay}, so it cannot serve "
                    + $"\"{source.Id}\". Stop the relay first.")
                : null;
    }
}

/// <summary>Sources that change places in one step.</summary>
/// <param name="Refusal">Why they must not; null if they may.</param>
internal sealed record Replacement(Ruling.Refuse? Refusal)
{
    public ImmutableArray<Replaced> Moves { get; init; } = [];

    /// <summary>Adds all of it to a group: first everybody leaves, then everybody arrives.</summary>
    public PatchGroup Write(PatchGroup group, BoundWriter writer)
    {
        PatchGroup left = Moves.Where(move => move.From is not null).Aggregate(
            group, (some, move) => writer.Unbind(some, move.From!.Name, move.Source.Id));
        return Moves.Where(move => move.To is not null).Aggregate(left, (some, move) => writer.Bind(
            writer.RequireSource(some, move.Source.Id), move.Source.Id, move.To!, []));
    }
}

/// <summary>A source goes from one worker to another.</summary>
/// <param name="Source">The source.</param>
/// <param name="From">Null if nobody serves it.</param>
/// <param name="To">Null if it is to be placed anew.</param>
internal sealed record Replaced(SourceView Source, WorkerView? From, WorkerView? To);
