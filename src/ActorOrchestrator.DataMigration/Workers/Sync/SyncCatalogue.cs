namespace ActorOrchestrator.DataMigration.Workers.Sync;

/// <summary>Errors of runners: what they read, and where they write to.</summary>
internal static class SyncCatalogue
{
    public static ImmutableArray<AoError> Lines { get; } =
    [
        new(
            "AO-WRK-4211",
            "The source cannot be read.",
            "Its directory is empty, missing, or not readable by this worker.",
            "Check from.directory in the source's file, and the worker's permissions. It will be retried."),
        new(
            "AO-WRK-4212",
            "A line of the event log is malformed.",
            "It is not JSON, is not an event, or is truncated; the message names file, line and column.",
            "Fix the line, and run ao dm task resume."),
        new(
            "AO-WRK-4214",
            "An event log file is missing, or shorter than before.",
            "It was deleted or replaced before the subtask had read it to its end.",
            "Restore it, or start the task again with --remove-meta."),
        new(
            "AO-WRK-4215",
            "The schema of a table is not known.",
            "Neither the checkpoint, nor the folder schema/, nor the log has its CREATE TABLE statement.",
            "Pass the statement to ao dm schema set, or add it to schema/ of an event log, and run ao dm task resume; "
            + "or exclude the table."),
        new(
            "AO-WRK-4216",
            "A row does not fit the schema of its table.",
            "It has an unknown column, lacks one that is needed, or a value does not match its column's type.",
            "Correct the schema with ao dm schema set, or the event log's line, and run ao dm task resume."),
        new(
            "AO-WRK-4217",
            "A statement is not supported here.",
            "It renames a table that is being migrated, drops one whose name differs only in case, or a file in "
            + "schema/ is not a CREATE TABLE.",
            "Replace or skip it: ao dm statement replace|skip."),
        new(
            "AO-WRK-4218",
            "A table has no key.",
            "Changes find their row by a primary key, or by a unique key whose columns are NOT NULL.",
            "Add a key to the table, or exclude the table."),
        new(
            "AO-WRK-4230",
            "The target folder cannot be used.",
            "Its folder is missing, full, inaccessible to this worker or damaged, or other writers keep it locked.",
            "Fix what the message names. It will be retried, unless the data is damaged."),
        new(
            "AO-WRK-4231",
            "A worker tried to write for a source that now belongs to another worker.",
            "Its lease expired, and its source was reassigned. Or etcd was rebuilt, or restored in a way that is not "
            + "detected, and its revisions are now lower than the epoch in the target.",
            "Nothing is lost or duplicated, and no action is needed if another worker runs the task. Otherwise stop "
            + "all workers of the old cluster, run `UPDATE dm_meta.ao_owner SET epoch = 0` in the target, and resume "
            + "the task."),
        new(
            "AO-WRK-4232",
            "A batch does not follow the newest checkpoint.",
            "The response to the previous batch was lost.",
            "No action is needed: the subtask reads the checkpoint, and continues from there."),
        new(
            "AO-WRK-4234",
            "A DDL conflicts with the target table.",
            "The table already has the column or index, with a different definition.",
            "Change the target table, or replace the statement: ao dm statement replace."),
        new(
            "AO-WRK-4235",
            "Existing rows in the target do not fit a changed column.",
            "A DDL changes a type or forbids NULL, and an existing value cannot be converted. A database refuses such "
            + "a statement, too.",
            "Replace the statement with one that fits the row: ao dm statement replace."),
        new(
            "AO-WRK-4236",
            "An expression filter cannot be evaluated for a row.",
            "Its expression names a column that the table or the event does not have, or compares values that are not "
                + "comparable.",
            "Correct expression-filter in the task's file, and run ao task pause, ao task update and "
            + "ao task resume."),
        new(
            "AO-WRK-4237",
            "The row to change was not found.",
            "An event changes or deletes a row that is not in the target: it was never copied, it was deleted there, "
            + "or the event has the wrong key.",
            "Between database servers, run ao task verify --repair. Otherwise restore the row in the target or "
            + "correct the event log, and run ao task resume."),
        new(
            "AO-DDL-5008",
            "Shards of one target table have reached different DDLs.",
            "In pessimistic mode all shards have to make the same changes in the same order.",
            "When the shards have the same definition again, copy the merged table with ao task copy. Or replace or "
            + "skip the statement that has stopped the task: ao dm statement replace|skip."),
        new(
            "AO-DDL-5009",
            "A shard was created while other shards of its target table were waiting for a DDL.",
            "It is unclear whether the new table's schema is from before or after the DDL.",
            "Skip the statement, and create the table when the lock is gone."),
        new(
            "AO-DDL-5011",
            "A statement is not allowed with sharding.",
            "It renames a table, or affects several tables at once.",
            "Replace it with one statement per table: ao dm statement replace."),
    ];
}
