using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.Commands;
using ActorOrchestrator.DataMigration.Keys;
using static ActorOrchestrator.Dashboard.Views.News;

namespace ActorOrchestrator.Dashboard.Views;

/// <summary>A migration cluster at one moment.</summary>
internal sealed record MigrationLook(
    MigrationPicture Picture,
    ImmutableArray<SourceInfo> Sources,
    ImmutableArray<TaskInfo> Tasks,
    ImmutableArray<LockInfo> Locks,
    WorkloadReport Report) : IModuleLook
{
    public IEnumerable<Flow> Flows => Tasks.Select(task =>
        new Flow(task.Task, task.Subtasks.Sum(one => one.RowsPerSecond), task.Subtasks.Max(one => one.Delay)));

    private IEnumerable<SubtaskInfo> Subtasks => Tasks.SelectMany(task => task.Subtasks);

    public IEnumerable<NodeEvent> EventsSince(IModuleLook before)
    {
        var old = (MigrationLook)before;
        return
        [
            .. Compare(old.Sources, Sources, one => one.Source, OfSource),
            .. Compare(old.Subtasks, Subtasks, one => (one.Task, one.Source), OfSubtask),
            .. Compare(old.Locks, Locks, one => one.Lock, OfLock),
        ];
    }

    private static NodeEvent? OfSource(SourceInfo? old, SourceInfo? now) => (old, now) switch
    {
        ({ } one, null) => Told("source", "", $"Source {one.Source} was removed."),
        (null, { Worker: null } one) => Told("source", "", $"Source {one.Source} was added."),
        _ when string.Equals(old?.Worker, now?.Worker, StringComparison.Ordinal) => null,
        (_, { Worker: { } worker }) => Told("source", worker, $"Source {now?.Source} moved to {worker}."),
        _ => Told("source", "", $"Source {now?.Source} has no worker."),
    };

    private static NodeEvent? OfSubtask(SubtaskInfo? old, SubtaskInfo? now) => (old, now) switch
    {
        ({ } one, null) => Told("subtask", "", $"Task {one.Task} was removed from {one.Source}."),
        (_, { } one) when KeyOf(old) != KeyOf(one) => Told(
            "subtask", one.Worker ?? "",
            $"Task {one.Task} {StateOf(one)} on {one.Source}{(one.Code is null ? "." : $": {one.Reason}")}") with
        { Code = one.Code },
        _ => null,
    };

    private static (Stage?, string?, bool) KeyOf(SubtaskInfo? subtask) =>
        (subtask?.Stage, subtask?.Code, subtask?.Health is HealthState.Failed);

    private static string StateOf(SubtaskInfo subtask) => subtask.Health switch
    {
        HealthState.Failed => "has failed",
        HealthState.Retrying => "is retrying",
        HealthState.NoWorker => "has no worker",
        _ => $"is {Word(subtask.Stage)}",
    };

    private bool IsStopped(string task) =>
        !Tasks.Any(one => one.Task.Equals(task, StringComparison.Ordinal) && one.State is not TaskState.Removing);

    private NodeEvent? OfLock(LockInfo? old, LockInfo? now) => (old, now) switch
    {
        ({ } one, null) when IsStopped(one.Task) => Told("lock", "", $"Lock {one.Lock} was removed with its task."),
        ({ } one, null) => Told("lock", "", $"Lock {one.Lock} was resolved."),
        (_, { } one) when !one.State.Equals(old?.State, StringComparison.Ordinal) =>
            Told("lock", "", $"Lock {one.Lock}: {one.Waits[0].Reason}"),
        _ => null,
    };
}
