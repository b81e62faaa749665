namespace ActorOrchestrator.DataMigration.MySql.Source;

/// <summary>Errors of MySQL and MariaDB sources.</summary>
internal static class SourceCatalogue
{
    public static ImmutableArray<AoError> All { get; } =
    [
        new(
            "AO-SRC-4600",
            "The source server cannot be reached.",
            "It is down or restarting, the network failed, or the source's file names a wrong address.",
            "The subtask retries automatically. If this persists, check the server and `from` in the source's file."),
        new(
            "AO-SRC-4601",
            "The source server refused the login.",
            "The user or the password in the source's file is wrong.",
            "Correct the file. Run `ao source update`, then `ao task resume`."),
        new(
            "AO-SRC-4602",
            "The source account lacks a privilege.",
            "It needs SELECT on the migrated tables, REPLICATION SLAVE and REPLICATION CLIENT.",
            "Run the GRANT statement from the message on the source server, and run `ao task resume`."),
        new(
            "AO-SRC-4603",
            "The source server does not log what the task needs.",
            "Its binlog is off or not in ROW format, it lacks the GTIDs that enable-gtid requires, or it is a replica "
            + "without log_slave_updates.",
            "Change the setting that the message names, and run `ao task resume`."),
        new(
            "AO-SRC-4604",
            "The binlog that the task needs was purged.",
            "The task was paused or behind for longer than the server keeps its binlog.",
            "Raise binlog_expire_logs_seconds. Drop the target's tables, and start the task with --remove-meta."),
        new(
            "AO-SRC-4605",
            "The source server refused a query.",
            "The message includes the server's error.",
            "Fix the cause on the source, and run `ao task resume`."),
        new(
            "AO-SRC-4610",
            "A task's meta is not a valid binlog position.",
            "binlog-gtid is missing or malformed, or has MySQL's format for a MariaDB server or vice versa.",
            "Correct meta in the task's file. Stop the task, and start it again."),
        new(
            "AO-SRC-4611",
            "The source server cannot continue at the task's position.",
            "It was restored from a backup, its binlog was reset, or it is another server with other transactions or "
                + "without GTIDs.",
            "Go back to the former server, or drop the target's tables and start the task with --remove-meta."),
        new(
            "AO-SRC-4612",
            "The source server lacks transactions that the target has.",
            "After a failover the new server is behind the former one.",
            "The subtask retries automatically. If the transactions are lost, make a new full copy."),
        new(
            "AO-SRC-4613",
            "The columns of logged rows do not match their table.",
            "A DDL was skipped, filtered out, or run with sql_log_bin = 0.",
            "Alter the target's table. Run `ao dm schema set`, then `ao task resume`."),
        new(
            "AO-SRC-4614",
            "A value cannot be migrated exactly.",
            "It is not valid in its character set, not an element of its ENUM, or only a part of a JSON document.",
            "Fix the cause on the source and make a new full copy, or exclude the table."),
        new(
            "AO-SRC-4615",
            "A transaction in the binlog cannot be replicated.",
            "It was rolled back after a part was applied, or it exceeds a limit.",
            "Drop the target's tables, and start the task with --remove-meta."),
        new(
            "AO-SRC-4616",
            "Changes are missing from the binlog.",
            "The server logged an incident, or an XA transaction was prepared before the task's first position.",
            "If no migrated table is affected, run `ao dm statement skip`. Otherwise make a new full copy."),
        new(
            "AO-SRC-4617",
            "The target cannot have a foreign key with CASCADE or SET NULL.",
            "Its parent is not migrated, or tables are merged. The binlog lacks the rows that such a key changes.",
            "Do what the message says, or paste its `accept` line into the task file."),
        new(
            "AO-SRC-4618",
            "A logged statement cannot be replayed as is.",
            "It failed partway on the source, or contains bytes that are not valid text.",
            "Run `ao dm statement replace` with a statement that has its actual effect, or `ao dm statement skip`."),
        new(
            "AO-SRC-4630",
            "The full copy did not get the lock that it needs.",
            "The account lacks the privilege to lock, or a long statement or transaction is blocking it.",
            "Grant RELOAD or LOCK TABLES, or wait for the statement. Then run `ao task resume`."),
        new(
            "AO-SRC-4631",
            "The full copy needs a new snapshot.",
            "A DDL changed a migrated table before it was read, or an XA transaction was prepared as the copy began.",
            "The subtask retries automatically. If it repeats, postpone DDLs and TRUNCATE until the copy is complete."),
        new(
            "AO-SRC-4632",
            "The worker cannot store the full copy.",
            "Its disk is full or failing, or its folder is not writable.",
            "Free space or fix the permissions, and run `ao task resume`."),
        new(
            "AO-SRC-4633",
            "The full copy on the worker cannot be read.",
            "Its files are damaged, or a newer version wrote them.",
            "Check the disk, delete the folder that the message names, and run `ao task resume`."),
    ];
}
