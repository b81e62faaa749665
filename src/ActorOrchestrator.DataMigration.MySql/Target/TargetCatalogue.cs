namespace ActorOrchestrator.DataMigration.MySql.Target;

/// <summary>Errors of a MySQL, MariaDB or TiDB target.</summary>
internal static class TargetCatalogue
{
    public static ImmutableArray<AoError> All { get; } =
    [
        new(
            "AO-TGT-4701",
            "The target cannot be reached.",
            "The server is down, has too many connections, or has not answered for five minutes.",
            "Check the server, its disk and the network. The task retries from its checkpoint."),
        new(
            "AO-TGT-4702",
            "The target refuses the login.",
            "The user, the password or a session variable in target-database is wrong.",
            "Correct the account, or the file with ao task update, then run ao task resume."),
        new(
            "AO-TGT-4703",
            "The target denies a privilege.",
            "The account may not change a migrated schema or the meta schema.",
            "Run the GRANT statement from the message on the target, then ao task resume."),
        new(
            "AO-TGT-4704",
            "The target is out of disk space.",
            "Its disk or a tablespace is full. The batch was rolled back.",
            "Free or add space. The task continues by itself."),
        new(
            "AO-TGT-4705",
            "The target is read-only.",
            "It is a replica, or a failover is under way.",
            "Run SET GLOBAL read_only = 0 there if it is the right server. The task continues by itself."),
        new(
            "AO-TGT-4706",
            "The task waits for a lock on the target.",
            "Another session holds rows or a table, or the DDL of another worker is still running.",
            "Wait, or find the session with SHOW PROCESSLIST. The task continues by itself."),
        new(
            "AO-TGT-4707",
            "The target answered with an unexpected error.",
            "The message quotes the server.",
            "Remove the cause, then run ao task resume."),
        new(
            "AO-TGT-4708",
            "The meta tables on the target cannot be used.",
            "A newer version has written them, or a redo record is damaged.",
            "Upgrade this worker, or start the task again with --remove-meta and another meta-schema."),
        new(
            "AO-TGT-4709",
            "The task was cut over, and must not write to its target again.",
            "etcd was restored from a backup that was made before the cutover, or the cutover was interrupted.",
            "Run `ao task stop`. A task that is started again afterwards may write to the target."),
        new(
            "AO-TGT-4710",
            "A row has a duplicate key on the target.",
            "Shards use the same keys, the table had rows before, or its collation treats two keys as equal.",
            "Change the key or its collation on the target, or run ao task verify --repair for a wrong row. "
                + "Exclude a table that is the same on all shards on all sources but one."),
        new(
            "AO-TGT-4711",
            "A row does not fit its table on the target.",
            "A column is missing or too narrow, or a constraint or trigger refuses the row.",
            "Alter the table on the target, then run ao task resume."),
        new(
            "AO-TGT-4712",
            "A statement is larger than the target allows.",
            "One row needs more than max_allowed_packet.",
            "Raise max_allowed_packet on the target, then run ao task resume."),
        new(
            "AO-TGT-4713",
            "A table on the target is missing, or is not transactional.",
            "It was dropped there, or is a view, or uses an engine such as MyISAM.",
            "Create it, or alter it to ENGINE=InnoDB, then run ao task resume."),
        new(
            "AO-TGT-4714",
            "A change matches several rows on the target.",
            "The table there lacks the upstream key, and the binlog has only a part of the old row.",
            "Give the table a unique key on those columns, and set binlog_row_image = FULL upstream."),
        new(
            "AO-TGT-4716",
            "A foreign key of the target refuses a change.",
            "The target has an extra child row, lacks a parent row, or has foreign keys disabled.",
            "Run ao task verify --repair. Or drop the key until the cutover, and run ao task resume."),
        new(
            "AO-TGT-4720",
            "The target refuses a DDL.",
            "Its rows do not fit the change, or the server lacks a feature of the source.",
            "If the rows do not fit, copy the table again with ao task copy. Otherwise make the change by hand and "
            + "resume, or run ao dm statement replace."),
        new(
            "AO-TGT-4721",
            "The target lacks a collation.",
            "The target's flavor or version differs from the source's, and has no equivalent collation.",
            "Create or alter the table by hand with another collation, or replace the statement."),
        new(
            "AO-TGT-4730",
            "A row or a transaction is larger than TiDB allows.",
            "TiDB limits the size of each row, and the size and the memory of each transaction.",
            "Raise the limit that the message names, then run ao task resume."),
    ];
}
