namespace ActorOrchestrator.DataMigration.Connectors;

/// <summary>Why a subtask cannot continue. Sources and targets throw it; <c>ao dm status</c> shows it.</summary>
/// <param name="code">Such as AO-WRK-4212.</param>
/// <param name="message">What is wrong, and what to type. It is stored in etcd, so it must not contain secrets.</param>
/// <param name="isPassing">Whether the failure is transient.</param>
/// <param name="cause">The underlying exception.</param>
public sealed class RunnerException(string code, string message, bool isPassing = false, Exception? cause = null)
    : Exception($"{code}  {message}", cause)
{
    /// <summary>Identifies the kind of failure.</summary>
    public string Code => code;

    /// <summary>The message without the code.</summary>
    public string Reason => message;

    /// <summary>Whether the subtask retries, after 200 ms at first and 30 s at most. Otherwise it pauses.</summary>
    public bool IsPassing => isPassing;

    /// <summary>The position of the statement that an operator can skip or replace; empty if that would not help.
    /// </summary>
    public string Statement { get; init; } = "";

    /// <summary>Whether the cause may lie with this worker, such as its disk, its program or its address. The next
    /// worker, or this one after a restart, then tries again without a resume.</summary>
    internal bool IsWorkerSpecific { get; init; }

    /// <summary>The beginning of <see cref="Reason"/>, up to its advice; null if that is not set apart.</summary>
    internal string? Fact { get; init; }

    /// <summary>The table whose schema it lacks; null if that is not the problem.</summary>
    internal TableName? Unknown { get; init; }

    /// <summary>The table whose copy has to start over; null if that is not the problem.</summary>
    internal TableName? Spoiled { get; init; }

    /// <summary>The table that was altered without a statement in the log; null if that is not the problem.</summary>
    internal TableName? Redefined { get; init; }

    /// <summary>The table of the target that a definition or a row does not fit.</summary>
    internal TableName? Misfit { get; init; }

    /// <summary>For a duplicate key in <see cref="Misfit"/>: the row's position, and the message without advice.
    /// </summary>
    internal (LogPosition Position, string Fact)? Duplicate { get; init; }

    /// <summary>The source's table whose rows differ in the target; null if that is not the problem.</summary>
    internal TableName? Differing { get; init; }
}
