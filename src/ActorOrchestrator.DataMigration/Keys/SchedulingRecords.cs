using System.Text.Json.Serialization;

namespace ActorOrchestrator.DataMigration.Keys;

/// <summary>A worker that the cluster knows.</summary>
internal sealed record WorkerRecord(string Name, string Address, int Capacity = 1) : Stored
{
    /// <summary>What sources can require of it.</summary>
    public ImmutableSortedDictionary<string, string> Labels { get => field ?? NoLabels; init; }

    public static ImmutableSortedDictionary<string, string> NoLabels { get; } =
        ImmutableSortedDictionary.Create<string, string>(StringComparer.Ordinal);
}

/// <summary>Says that a worker lives. It ends with its session.</summary>
/// <param name="Name">The worker.</param>
/// <param name="JoinTime">Unix milliseconds.</param>
/// <param name="Incarnation">New for each session.</param>
internal sealed record AliveRecord(string Name, long JoinTime, string Incarnation) : Stored;

/// <summary>What an operator wants of a worker.</summary>
/// <param name="Cordon">No more sources.</param>
/// <param name="Drain">And its sources go elsewhere.</param>
internal sealed record PlanRecord(bool Cordon = false, bool Drain = false) : Stored;

/// <summary>When a worker was lost, newest last, Unix milliseconds; at most 8.</summary>
internal sealed record HealthRecord : Stored
{
    public ImmutableArray<long> Losses { get => field.IsDefault ? [] : field; init; }
}

/// <summary>Where a source may be served, and when it was moved automatically.</summary>
internal sealed record PlaceRecord(int Weight = 1, string Pin = "") : Stored
{
    /// <summary>Labels that its worker must have.</summary>
    public ImmutableSortedDictionary<string, string> Require { get => field ?? WorkerRecord.NoLabels; init; }

    /// <summary>Workers that it must not be on.</summary>
    public ImmutableArray<string> Avoid { get => field.IsDefault ? [] : field; init; }

    /// <summary>Times of its last automatic moves, Unix milliseconds; at most 16.</summary>
    public ImmutableArray<long> Moves { get => field.IsDefault ? [] : field; init; }

    /// <summary>The worker that it lost, and when, while it waits for that one to return.</summary>
    public string LostWorker { get => field ?? ""; init; }

    /// <summary>Unix milliseconds.</summary>
    public long LostAt { get; init; }
}

/// <summary>Worker <paramref name="Worker"/> is to serve source <paramref name="Source"/>.</summary>
/// <param name="Source">The source.</param>
/// <param name="Worker">The worker.</param>
/// <param name="Epoch">Grows with each decision about the source; a kick keeps it (M11).</param>
internal sealed record BoundRecord(string Source, string Worker, long Epoch) : Stored;

/// <summary>The sources that a worker has served last, newest first.</summary>
internal sealed record LastBoundRecord : Stored
{
    public ImmutableArray<string> Sources { get => field.IsDefault ? [] : field; init; }
}

/// <summary>A worker does serve a source: there is one at most, and the key ends with its session (M12).</summary>
internal sealed record ServingRecord(string Worker, long Epoch, string Incarnation) : Stored
{
    /// <summary>The first file of the log that its subtasks could still read, for others who copy it; null if it is not
    /// known, or nobody's concern.</summary>
    public string? NeededFrom { get; init; }
}

/// <summary>A worker copies the log of a source by explicit order.</summary>
internal sealed record RelayRecord(string Source) : Stored;

/// <summary>A worker has a copy of the log of a source on its disk.</summary>
internal sealed record CopyRecord : Stored;

/// <summary>What the master wants of a subtask or a relay.</summary>
internal sealed record StageRecord(Stage Expect) : Stored;

/// <summary>A task with what its user has written.</summary>
/// <param name="Config">As it was given.</param>
/// <param name="Generation">Grows with each change.</param>
/// <param name="State">Whether all its keys are there.</param>
internal sealed record TaskRecord(TaskConfig Config, long Generation = 1, TaskState State = TaskState.Ready) : Stored
{
    /// <summary>Sources that have a subtask.</summary>
    public ImmutableArray<string> Sources { get => field.IsDefault ? [] : field; init; }

    /// <summary>Sources that were added after the task had started; null for none.</summary>
    public ImmutableArray<string>? LateSources { get; init; }
}

/// <summary>The dump files of a subtask lie on the disk of one worker until they are loaded.</summary>
internal sealed record LoadRecord(string Worker) : Stored;

/// <summary>How far the keys of a task are written (K6).</summary>
[JsonConverter(typeof(KebabEnum<TaskState>))]
internal enum TaskState
{
    /// <summary>Subtasks are still being written.</summary>
    Adding,

    /// <summary>All is there.</summary>
    Ready,

    /// <summary>Subtasks are being deleted.</summary>
    Removing,
}
