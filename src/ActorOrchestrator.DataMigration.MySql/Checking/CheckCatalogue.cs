namespace ActorOrchestrator.DataMigration.MySql.Checking;

/// <summary>What the check of a task's servers can find.</summary>
internal static class CheckCatalogue
{
    public static ImmutableArray<AoError> All { get; } =
    [
        new(
            "AO-CHK-4800",
            "The servers of a task are not ready for it.",
            "The check has found errors; the task was not started or changed.",
            "Do what each line says. To skip a check, list its [name] under ignore-checking-items."),
        new(
            "AO-CHK-4801",
            "A server cannot be reached or queried.",
            "Address, login or TLS settings are wrong, or the server is down.",
            "Correct the file. If only workers can reach the server, start the task with --no-check."),
        new(
            "AO-CHK-4802",
            "A server runs an untested version.",
            "Before MySQL 5.6, MariaDB 10.1 and TiDB 7.5 this is an error, otherwise a warning.",
            "Upgrade it, or try the task on a copy first."),
        new(
            "AO-CHK-4803",
            "A source does not write the binlog that a task needs.",
            "The binlog, GTIDs or the logging of replicated changes are off; replication is stopped; or RDS keeps "
                + "the binlog too briefly.",
            "Change the setting that the message names."),
        new(
            "AO-CHK-4804",
            "A source logs statements instead of rows.",
            "Its binlog_format is STATEMENT or MIXED.",
            "Set binlog_format to ROW, and let its clients reconnect."),
        new(
            "AO-CHK-4805",
            "A source logs only partial row images.",
            "Safe mode, and expression filters on non-key columns, need full row images.",
            "Set binlog_row_image to FULL, and let its clients reconnect."),
        new(
            "AO-CHK-4806",
            "A server id is unusable.",
            "The server's is 0, or server-id in the source's file is the same as the server's.",
            "Give the server an id, and leave server-id out of the file."),
        new(
            "AO-CHK-4807",
            "An account may not read the binlog.",
            "It lacks REPLICATION SLAVE or REPLICATION CLIENT.",
            "Run the GRANT statement in the message."),
        new(
            "AO-CHK-4808",
            "A source does not log a schema that is moved.",
            "binlog-do-db, binlog-ignore-db or a replication filter leaves it out.",
            "Change that option, and restart the server."),
        new(
            "AO-CHK-4809",
            "An incremental task has no usable start position.",
            "Its meta is missing, malformed, purged or from another server.",
            "Correct meta, or set task-mode: all."),
        new(
            "AO-CHK-4810",
            "An account may not make the full copy.",
            "It lacks SELECT, or a privilege to lock tables.",
            "Run the GRANT statement in the message."),
        new(
            "AO-CHK-4811",
            "A table is incompatible with the task.",
            "It has no key, uses an unsupported feature or lacks a filter's column; or no table matches.",
            "Alter the table, or correct block-allow-list."),
        new(
            "AO-CHK-4812",
            "The target cannot have a foreign key while the task runs.",
            "Its parent is not moved, or the merge cannot have the key. The binlog lacks the changes made by CASCADE "
            + "and SET NULL.",
            "Do what the message says. A key that changes no rows can wait for the cutover."),
        new(
            "AO-CHK-4813",
            "The tables to be merged are incompatible.",
            "Their columns or keys differ, or the task has no shard-mode.",
            "Make them identical, choose a shard-mode, or route them to different targets."),
        new(
            "AO-CHK-4814",
            "Keys of merged tables can collide.",
            "Each shard generates its AUTO_INCREMENT values independently, or all shards have the same rows.",
            "Give each shard its own range, or set the extract field that the message names in the route. Exclude a "
                + "table that is the same on all shards on all sources but one."),
        new(
            "AO-CHK-4815",
            "An online schema change is in progress.",
            "The task would not see the ALTER of the ghost table.",
            "Start the task when gh-ost or pt-online-schema-change has ended."),
        new(
            "AO-CHK-4816",
            "A server has few free connections.",
            "It is close to max_connections.",
            "Raise that limit, or use fewer threads."),
        new(
            "AO-CHK-4817",
            "An account may not write to the target.",
            "It lacks privileges on a target schema or the meta schema, or the server is read-only.",
            "Run the statement in the message."),
        new(
            "AO-CHK-4818",
            "A target table has rows before the full copy.",
            "The rows are from another task or an earlier run.",
            "Empty the table unless its rows are meant to stay."),
        new(
            "AO-CHK-4819",
            "The target has a checkpoint from DM.",
            "DM has run a task of this name; its position is not taken over automatically.",
            "Continue with task-mode: incremental and meta, as docs/migration/from-dm.md shows."),
        new(
            "AO-CHK-4820",
            "A task would read its own writes.",
            "The source is the target or replicates from it, and a target table is among those that are moved.",
            "Correct target-database, routes or block-allow-list. If the target only shares its server_id with a "
            + "primary of the source, give it another one."),
        new(
            "AO-CHK-4822",
            "The target lacks a feature that the task needs.",
            "It mishandles named locks, cascades, CHECK constraints, latin1, JSON or tables without a primary key.",
            "Change the setting or the table that the message names."),
        new(
            "AO-CHK-4830",
            "A rule of a task has no effect.",
            "It matches no table of its sources, or another rule takes precedence. An exclusion or a filter "
                + "that is overridden, or names something that does not exist, is an error.",
            "Correct its names. For tables that will be created later, use a wildcard."),
        new(
            "AO-CHK-4831",
            "A target table has a trigger, or may have one.",
            "The migrated rows include what the source's triggers did, and a trigger in the target does it again.",
            "Drop it until the migration ends. If it is meant to fire, set ignore-checking-items: [target_trigger]."),
        new(
            "AO-CHK-4832",
            "The target lacks a collation of a table.",
            "Its flavor or version has none that treats case and accents alike.",
            "Create the table in the target with a collation of your choice before the task starts."),
        new(
            "AO-CHK-4833",
            "An update adds tables.",
            "They are copied between servers, unless the target has their rows or the task is incremental.",
            "If ao dm status says that the target lacks their earlier rows, run ao task copy."),
        new(
            "AO-CHK-4834",
            "A table that exists in the target does not fit its source.",
            "A column cannot hold all values, or a key is stricter than the source's or compares differently.",
            "Alter the table in the target, or drop it: the task then creates it."),
        new(
            "AO-CHK-4835",
            "A table cannot be copied again.",
            "Other tasks write to it, or several sources without a shard-mode, or its task has finished or is not "
            + "between database servers.",
            "Run ao task verify --repair, or give the table a task of its own."),
        new(
            "AO-CHK-4840",
            "Source and target cannot be compared.",
            "One is not a server or does not answer, or the task's full copy is not loaded yet.",
            "Remove the cause that the message names, and run the command again. A verify continues where it was."),
        new(
            "AO-CHK-4841",
            "A cutover was refused.",
            "The task has an error, a lock or a difference, a source still takes writes, or an object is refused.",
            "Do what each line says, and run ao task cutover again. The task has not been stopped."),
    ];
}
