namespace ActorOrchestrator.DataMigration.Workers;

/// <summary>Errors of workers and their subtasks.</summary>
internal static class WorkerCatalogue
{
    public static ImmutableArray<AoError> Lines { get; } =
    [
        new(
            "AO-WRK-4202",
            "A worker no longer serves a source.",
            "Its session was lost, or the leader has given the source or the task to another worker.",
            "No action is needed: its write was refused, and the worker that now serves the source continues."),
        new(
            "AO-WRK-4206",
            "A source is now bound to another worker.",
            "The leader reassigned it while the worker was about to take it.",
            "Nothing."),
        new(
            "AO-WRK-4208",
            "A source is still served by another worker.",
            "That worker has not stopped yet, or its lease has not expired.",
            "No action is needed: it is taken over once it is free, within one session TTL."),
        new(
            "AO-WRK-4219",
            "The runner of a subtask has failed.",
            "It hit an unexpected error.",
            "Check the worker's log, and report it. `ao dm task resume` lets it try again."),
        new(
            "AO-WRK-4260",
            "The target server cannot be read.",
            "`ao dm downstream` connects directly, with the task's account; the server is unreachable or refused it.",
            "Run it on a machine from which that account can connect, and grant the account SELECT."),
        new(
            "AO-WRK-4261",
            "The value of --after is not a key of this table.",
            "It is misspelled, belongs to another table, or the table's key has changed.",
            "Pass the key that the previous page printed, or omit --after."),
        .. Sync.SyncCatalogue.Lines,
        .. Running.RunningCatalogue.Lines,
    ];
}
