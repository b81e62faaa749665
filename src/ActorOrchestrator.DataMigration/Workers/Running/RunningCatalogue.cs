namespace ActorOrchestrator.DataMigration.Workers.Running;

/// <summary>Errors of a subtask that are neither its source's nor its target's.</summary>
internal static class RunningCatalogue
{
    public static ImmutableArray<AoError> Lines { get; } =
    [
        new(
            "AO-WRK-4240",
            "A table has to be emptied and copied again.",
            "The files of its copy are on another worker, its key has changed, or a merged table cannot follow a "
            + "statement. A new copy alone would leave rows in the target that the source no longer has.",
            "Start that worker, or run ao task copy if the message offers it. Otherwise empty the "
            + "task's tables in the target, and start the task again with --remove-meta."),
        new(
            "AO-WRK-4241",
            "A sharded table was altered while its full copy was interrupted.",
            "The target has the table as it was when the first copy began.",
            "Drop the task's tables in the target, and start the task again with --remove-meta."),
        new(
            "AO-WRK-4242",
            "The worker has no connector for a source or target.",
            "The flavor or kind is misspelled, or the worker's program has not registered it.",
            "Correct the file, or add the connector to MigrationWorkerOptions.Connectors on all workers."),
        new(
            "AO-WRK-4243",
            "A dump task has the same name as a task that has already migrated data.",
            "With task-mode: dump it would overwrite that task's checkpoint.",
            "Give the dump another task name."),
        new(
            "AO-WRK-4244",
            "A subtask cannot read or write.",
            "A connection broke, or the worker's folder is full or not writable.",
            "Fix what the message names. It will be retried."),
        new(
            "AO-WRK-4245",
            "The target differs from the source, and the task cannot repair that by itself.",
            "A table lacks earlier rows or a unique key, its values cannot be repeated exactly, or the binlog may lack "
            + "changes.",
            "Repair it as the message says, or accept the gap with the line that it prints for the task file."),
    ];
}
