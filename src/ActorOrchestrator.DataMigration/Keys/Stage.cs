using System.Text.Json.Serialization;
using ActorOrchestrator.DataMigration.Keys;

namespace ActorOrchestrator.DataMigration;

/// <summary>
/// The stage of a subtask or a relay. <see cref="Running"/>, <see cref="Paused"/> and <see cref="Stopped"/> can be
/// requested.
/// </summary>
[JsonConverter(typeof(KebabEnum<Stage>))]
public enum Stage
{
    /// <summary>There is none.</summary>
    Invalid,

    /// <summary>Not begun.</summary>
    New,

    /// <summary>At work.</summary>
    Running,

    /// <summary>Paused by a command or by an error.</summary>
    Paused,

    /// <summary>Stopped by a command.</summary>
    Stopped,

    /// <summary>All is done.</summary>
    Finished,

    /// <summary>About to pause.</summary>
    Pausing,

    /// <summary>About to resume.</summary>
    Resuming,

    /// <summary>About to stop.</summary>
    Stopping,
}
