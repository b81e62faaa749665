namespace ActorOrchestrator.ChangeCapture;

/// <summary>The errors of this package.</summary>
internal static class Errors
{
    public static ImmutableArray<AoError> All { get; } =
    [
        new(
            "AO-CAP-8100",
            "A feed definition is invalid.",
            "A field is unknown, missing or wrong, or a variable or file that it names does not exist.",
            "Correct what the message lists. Variables and files are read where the capture runs."),
        new(
            "AO-CAP-8101",
            "The source is not set up for a feed.",
            "The binlog lacks full row images, several hosts have no GTIDs, or the account lacks a privilege.",
            "Run `ao feed check FILE`: it lists the SQL that fixes the source. Then run `ao feed resume NAME`."),
        new(
            "AO-CAP-8102",
            "The binlog or etcd history that a feed needs is gone.",
            "The source has purged or compacted it while the feed was behind.",
            "Empty the consumer's tables, and run `ao feed resume NAME --snapshot`. `--from-now` skips the gap."),
        new(
            "AO-CAP-8103",
            "The binlog that a feed needs will be purged soon.",
            "The feed lags by more than half of the source's binlog retention period.",
            "Fix or resume the feed, or raise binlog_expire_logs_seconds (on RDS: binlog retention hours)."),
        new(
            "AO-CAP-8104",
            "The source is unavailable.",
            "It is down, refuses the login, or does not have the feed's position yet.",
            "The feed retries automatically. Check the source, and hosts, user, password and tls in the file."),
        new(
            "AO-CAP-8105",
            "The changes of a table cannot be decoded.",
            "A session did not use binlog_row_image = FULL.",
            "Set FULL, reconnect the writers, empty the consumer's tables, and run `ao feed resume NAME --snapshot`."),
        new(
            "AO-CAP-8106",
            "Another client is reading the binlog with the feed's server id.",
            "A replica has the same id, or a capture that has lost the feed has not noticed it yet.",
            "The feed retries automatically. If this persists, set another source.server-id."),
        new(
            "AO-CAP-8107",
            "A value cannot be read exactly.",
            "Its type or character set is not supported, or the binlog is damaged.",
            "Drop the column in the file's column rules, or run `ao feed resume NAME --skip GTID`."),
        new(
            "AO-CAP-8108",
            "The binlog does not say which rows have changed.",
            "A change was logged as a statement, the server has lost events, or sent rows were rolled back.",
            "Set binlog_format = 'ROW', empty the consumer's tables, and run `ao feed resume NAME --snapshot`."),
        new(
            "AO-CAP-8109",
            "A feed is blocked by its source.",
            "An XA transaction is still prepared, a snapshot's table is locked, or the host lacks the latest changes.",
            "The feed continues automatically. Check XA RECOVER, SHOW PROCESSLIST and SHOW REPLICA STATUS."),
        new(
            "AO-CAP-8110",
            "A setting of the source or of a table puts changes at risk.",
            "Binlog retention is too short, a variable has changed, or binlog_row_metadata is not FULL.",
            "Follow the advice in the message. It disappears when its cause is fixed."),
        new(
            "AO-CAP-8111",
            "The source does not have the history that the feed has sent.",
            "It was restored from a backup, its binlog was reset, or a replica was promoted without all transactions.",
            "Empty the consumer's tables, and run `ao feed resume NAME --snapshot`. Or add a host with that history."),
        new(
            "AO-CAP-8113",
            "A feed cannot start at the given position or time.",
            "It is purged, beyond the end of the binlog, inside a transaction, or from another server.",
            "Correct `start` or `--from`. Without `--from`, `ao feed resume NAME` continues at the checkpoint."),
        new(
            "AO-CAP-8114",
            "A start time is approximate.",
            "MariaDB and MySQL 5.7 log when a statement began, not when it committed.",
            "If a long autocommit statement was running at that time, start before it began."),
        new(
            "AO-CAP-8115",
            "A snapshot is waiting for older changes, or for a privilege.",
            "Snapshot rows must not overtake the backlog, or the account may not read a table yet.",
            "Wait until the feed reaches the position in the message, or grant SELECT on the table."),
        new(
            "AO-CAP-8116",
            "The backlog of an outbox may be out of order.",
            "Its primary key is not AUTO_INCREMENT, or too many rows changed while the backlog was sent.",
            "Let the previous publisher empty the table before the first start, or use increasing keys."),
        new(
            "AO-CAP-8119",
            "A feed stops before changes that it cannot send.",
            "The binlog lacks rows, as after a cascade, a TRUNCATE or a filter, or the format cannot hold a value.",
            "Apply the remedy in the message, or paste its `accept` line. Then run `ao feed resume NAME`."),
        new(
            "AO-CAP-8120",
            "A protected column would be sent unmasked.",
            "Its table or the column was renamed or copied, or may have been in a binlog that is gone.",
            "Add or check the column rules as the message says, apply the file, and run `ao feed resume NAME`."),
        new(
            "AO-CAP-8124",
            "A transaction was skipped.",
            "The feed was resumed with `--skip`.",
            "Run `ao feed snapshot NAME TABLE` for its tables. Rows that it deleted stay at the consumer."),
        new(
            "AO-CAP-8125",
            "A rule of a feed matches no table.",
            "It is misspelled, the table does not exist yet, or the account cannot see it.",
            "Correct the rule, unless the table will be created later."),
        new(
            "AO-CAP-8129",
            "A feed skips keys that contain the cluster's credentials.",
            "Its prefix covers an API token, or the sources, tasks and commands of migration below /dm/.",
            "Nothing, if the consumer does not need them: all other keys are sent. A narrower prefix avoids the note."),
        new(
            "AO-CAP-8130",
            "A member of a row's type is not filled.",
            "Its table has no column of its name, or the member has no setter. It keeps its default.",
            "Name its column with [Column], or use a flat record without that member."),
        new(
            "AO-CAP-8131",
            "The application lacks the existing values of a column.",
            "With `snapshot: none`, a version newly reads the column, or the column has taken the name of another.",
            "Run `ao feed snapshot NAME TABLE`."),
        new(
            "AO-CAP-8132",
            "A feed waits because its code and the database have different names for a table.",
            "Only one of them has the new name, so the application would miss the table's changes.",
            "Run the migration, and deploy a version that declares the new name and calls RemoveTable for the old "
                + "one."),
        new(
            "AO-CAP-8201",
            "The sink has permanently rejected a message.",
            "A retry would get the same response.",
            "Fix the receiver or the file, and run `ao feed resume NAME`. Nothing was skipped."),
        new(
            "AO-CAP-8202",
            "A message is too large for the sink.",
            "The row is larger than the receiver or the producer allows.",
            "Raise the limit that the message names, drop the column, or, for Kafka, set too-large: key-only."),
        new(
            "AO-CAP-8203",
            "The sink is not accepting changes.",
            "It is down, slow or full, or rejects the login. In an application, a handler throws or hangs, a "
                + "row cannot be mapped, a stream does not acknowledge, or an actor's inbox is full.",
            "Fix what the message names. The feed retries, and loses nothing while the source keeps its binlog."),
        new(
            "AO-CAP-8204",
            "A table's snapshot is read with a single query.",
            "Reading in chunks needs a primary key, which on MariaDB must have no CHAR with a NO PAD collation.",
            "Add a key, or make that column a VARCHAR, if the table is large or is written to during the snapshot."),
        new(
            "AO-CAP-8205",
            "A table is incompatible with the feed.",
            "A rule names an unknown table or column, is overridden, removes a key or cannot be evaluated, an outbox "
                + "lacks columns, two tables would share a topic, or the table is system-versioned.",
            "Correct the file or the table, as the message says."),
        new(
            "AO-CAP-8206",
            "A row cannot be written as a message.",
            "It has a value that JSON cannot represent, or its message exceeds the available memory or 2 GiB.",
            "Drop the column in the file's column rules, or run `ao feed resume NAME --skip GTID`."),
        new(
            "AO-CAP-8207",
            "The sink no longer has what the feed has sent.",
            "The Kafka cluster or a topic was deleted and recreated, or the brokers belong to another cluster.",
            "Run `ao feed snapshot NAME TABLE` for the affected tables, and resume. Or resume with `--from`."),
        new(
            "AO-CAP-8208",
            "A topic may not suit the feed.",
            "It is missing, its name collides with another, or compaction would delete or reject messages.",
            "Follow the advice in the message. This warning does not fail the check."),
        new(
            "AO-CAP-8209",
            "A changed setting does not apply to messages that were already sent.",
            "The rules, topic-names or start were changed, or an application no longer declares a table.",
            "Run `ao feed snapshot NAME TABLE` for new rules, or `ao feed resume NAME --from POSITION` for a start."),
        new(
            "AO-CAP-8210",
            "A connector setting was not imported as it is.",
            "It has no meaning for a feed, is a secret, is not supported, or depends on the release of Debezium.",
            "Follow the advice in the message before you apply the feed."),
        new(
            "AO-CAP-8211",
            "The feed's keys or partitions differ from those in a topic.",
            "Changes of a row could be consumed out of order, and compaction would keep its old record.",
            "Copy the connector's key converter and settings, or list the topic under accept-key-changes."),
        new(
            "AO-CAP-8212",
            "The feed's value schema differs from that in a topic.",
            "The connector has other settings, types or another release, or the table was altered after the record. "
                + "The feed sends nothing while a value would change its type.",
            "Correct the settings or declared-types. If consumers can read both types, accept changed-types."),
        new(
            "AO-CAP-8213",
            "The feed could not be compared with the records of a topic.",
            "The topic could not be read, or its records do not belong to the feed's tables. The feed sends nothing "
                + "while no key of a topic with records could be compared.",
            "Grant the Read permission. Or compare the topic with `ao feed tail`, and accept uncompared-keys."),
        new(
            "AO-CAP-8215",
            "Compaction can delete outbox events.",
            "A topic for events is compacted, the feed asks for compacted topics, or the policy could not be read.",
            "Set the topic's cleanup.policy to delete, and remove compact from sink.create-topics."),
        new(
            "AO-CAP-8216",
            "Flink cannot read the watermarks of canal-json.",
            "By default, the format includes TiCDC's watermark messages, which Flink's canal-json reader rejects.",
            "Set tidb-extension: false if Flink reads the topics. This warning does not fail the check."),
        new(
            "AO-CAP-8217",
            "A message may have overtaken an earlier one with the same key.",
            "A batch expired in part, which needs a stalled process, AWS IAM, another partitioner or a dotnet option. "
                + "The feed has sent both again, in order.",
            "Check consumers that deduplicate by id. Set sink.transactional.id to prevent it."),
        new(
            "AO-CAP-8218",
            "A Kafka broker throttles the feed.",
            "The feed's user or client.id has reached a quota. The feed only slows down, and its delay may grow.",
            "If the delay is too long, raise the quota, or set sink.compression.type."),
        new(
            "AO-CAP-8301",
            "There is no such feed.",
            "It was removed, or belongs to another cluster.",
            "Run `ao feed list`. --root chooses the cluster, such as /cdc/default/."),
        new(
            "AO-CAP-8302",
            "A feed command was rejected.",
            "An argument is invalid, a limit is reached, or the feed keeps being modified concurrently.",
            "Correct what the message names. Nothing was changed."),
        new(
            "AO-CAP-8303",
            "No capture runs the feed.",
            "No capture is running, none has the feed's sink or declares all its tables, or it is being assigned.",
            "Start one with `ao node --with cdc`, or in your application with AddChangeCapture."),
        new(
            "AO-CAP-8304",
            "A stored value of a feed cannot be read.",
            "A newer version or another program has written it.",
            "Upgrade this process. Otherwise apply the file again, or remove the feed."),
        new(
            "AO-CAP-8305",
            "A feed has failed unexpectedly.",
            "This is a bug; the log of its capture has the exception.",
            "Run `ao feed resume NAME`, and report it if it repeats."),
        new(
            "AO-CAP-8306",
            "A feed or its status could not be written to etcd.",
            "etcd is unreachable, is full, or denies the user access.",
            "The write is retried. After a crash, changes since the last stored status are repeated."),
        new(
            "AO-CAP-8307",
            "A connection beyond loopback would not be verified or not be encrypted.",
            "The source's certificate is unknown or has changed, or the source, the brokers or the webhook use no TLS.",
            "Add the line that the message prints, and apply the feed. It then continues at its checkpoint."),
    ];
}
