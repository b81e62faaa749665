namespace Benchmarks.Jobs.Scale;

/// <summary>What <see cref="ScaleProgram"/> can do with a job.</summary>
internal enum Call
{
    Put,
    Pause,

    /// <summary>Schedules a reminder for next month.</summary>
    Remind,

    /// <summary>Stores a durable command.</summary>
    Enqueue,

    /// <summary>Stores a durable command, and waits until the job has applied it.</summary>
    Command,

    /// <summary>Asks, and waits for the reply.</summary>
    Message,

    /// <summary>Lets the job save. The request goes straight to its actor, so that only the save is measured.</summary>
    Save,

    /// <summary>Puts a new job, and waits for its first reply.</summary>
    PutAndAsk,

    /// <summary>Puts a new job and lets it start. The result is the bytes that the process has allocated.</summary>
    Allocate,
}
