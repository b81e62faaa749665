namespace ActorOrchestrator.Keys.Json;

/// <summary>What a value is used for, which decides what becomes of a member that its reader does not know.</summary>
internal enum JsonRole
{
    /// <summary>A state, value or checkpoint. The next save carries the member along.</summary>
    Stored,

    /// <summary>A command or message. It is gone when it has been handled, so the member makes the reader refuse it.
    /// </summary>
    Command,

    /// <summary>A reply or a row. It reports what has happened already, so the reader takes the members that it wants.
    /// </summary>
    Report,
}
