namespace ActorOrchestrator.DataMigration;

/// <summary>A wait, a verification or a cutover of a migration task has failed or was refused.</summary>
public sealed class MigrationException : Exception
{
    internal MigrationException(
        string code, string reason, ImmutableArray<string> details = default, Exception? cause = null)
        : base(string.Join('\n', [$"{code}  {reason}", .. details.IsDefault ? [] : details]), cause)
    {
        Code = code;
        Reason = reason;
        Details = details.IsDefault ? [] : details;
    }

    /// <summary>Identifies the error, such as AO-CHK-4841. For a failed task it is the code of the task's error.
    /// </summary>
    public string Code { get; }

    /// <summary>The message without the code and the details.</summary>
    public string Reason { get; }

    /// <summary>The individual reasons, and what to do about them.</summary>
    public ImmutableArray<string> Details { get; }

    /// <summary>Lets <c>ao</c> choose its exit code.</summary>
    internal MigrationFailure Kind { get; init; }

    /// <summary>The name of the task; set for an unknown task, an unknown table and a paused task.</summary>
    internal string TaskName { get; init; } = "";

    /// <summary>The tasks that exist; set for an unknown task.</summary>
    internal ImmutableArray<string> KnownTasks { get; init; } = [];
}

internal enum MigrationFailure
{
    Other,
    UnknownTask,
    UnknownTable,
    TaskFailed,
    TaskPaused,
    TimedOut,
}
