using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Scheduling;

namespace ActorOrchestrator.DataMigration.Commands;

/// <summary>A source as people see it.</summary>
/// <param name="Source">The source, and who is to serve it.</param>
/// <param name="State">How far it is served.</param>
internal sealed record SourceStatus(SourceView Source, SourceState State)
{
    /// <summary>Why it is not served; empty if it is.</summary>
    public string Reason { get; init; } = "";

    /// <summary>What is wanted of its relay; null if it has none.</summary>
    public Stage? Relay { get; init; }

    /// <summary>The copies of its log at workers that are online: how far each is, and what has stopped it.</summary>
    public ImmutableArray<string> Copies { get; init; } = [];

    /// <summary>Tasks that have a subtask on it.</summary>
    public ImmutableArray<string> Tasks { get; init; } = [];

    /// <summary>The last decision about it; null if the store has none any more.</summary>
    public JournalView? LastMove { get; init; }

    /// <summary>All sources, by name.</summary>
    public static ImmutableArray<SourceStatus> Of(SchedulerView view)
    {
        (DmKeys keys, Snapshot snapshot) = (view.Keys, view.Snapshot);
        ILookup<string, string> tasks = snapshot.All(keys.Subtasks)
            .ToLookup(one => one.Key.Source, one => one.Key.Task, StringComparer.Ordinal);
        ILookup<string, string> copies = snapshot.All(keys.RelayCopies)
            .Where(one => view.Worker(one.Key.Worker) is { IsOnline: true })
            .ToLookup(
                one => one.Key.Source,
                one => TextOf(one.Key.Worker, keys.ReportOf(
                    snapshot, one.Key.Worker, SubtaskId.RelayOf(one.Key.Source))),
                StringComparer.Ordinal);
        ILookup<string, JournalView> decisions =
            JournalView.Of(keys, snapshot).SelectMany(entry => entry.Parts)
                .ToLookup(entry => entry.Subject, StringComparer.Ordinal);
        return
        [
            .. from source in view.Sources
               let serving = snapshot.ValueOf(keys.Serving, source.Id)?.Worker ?? ""
               let state = StateOf(source, serving)
               select new SourceStatus(source, state)
               {
                   Reason = ReasonOf(source, state, serving),
                   Relay = snapshot.ValueOf(keys.RelayStages, source.Id)?.Expect,
                   Copies = [.. copies[source.Id]],
                   Tasks = [.. tasks[source.Id]],
                   LastMove = decisions[$"source:{source.Id}"].LastOrDefault(),
               },
        ];
    }

    private static string TextOf(string worker, ReportRecord? copy) => copy is null
        ? $"{worker}: not in use"
        : $"{worker}: {copy.Stage}, {copy.BytesDone} of {copy.BytesKnown} bytes"
            + (copy.Code is "" ? "" : $", {copy.Code} {copy.Error}");

    private static SourceState StateOf(SourceView source, string serving) => source.Bound switch
    {
        null when !source.Config.Enable => SourceState.Disabled,
        null => SourceState.Unbound,
        var bound when bound.Worker.Name.Equals(serving, StringComparison.Ordinal) => SourceState.Served,
        _ => SourceState.Bound,
    };

    private static string ReasonOf(SourceView source, SourceState state, string serving) => state switch
    {
        SourceState.Disabled => "The source is disabled (enable: false).",
        SourceState.Unbound => "It is waiting for a worker.",
        SourceState.Bound when serving is "" => $"{source.Bound!.Worker.Name} is about to take it.",
        SourceState.Bound => $"{source.Bound!.Worker.Name} is waiting for {serving} to release it.",
        _ => "",
    };
}

/// <summary>How far a source is served.</summary>
internal enum SourceState
{
    /// <summary>It is not to be.</summary>
    Disabled,

    /// <summary>There is no worker for it.</summary>
    Unbound,

    /// <summary>A worker is to serve it, and does not yet.</summary>
    Bound,

    /// <summary>Its worker serves it.</summary>
    Served,
}
