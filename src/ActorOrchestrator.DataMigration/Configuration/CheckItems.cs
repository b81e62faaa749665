using ActorOrchestrator.DataMigration.Configuration.Reading;

namespace ActorOrchestrator.DataMigration.Configuration;

/// <summary>The names that <c>ignore-checking-items</c> takes: DM's, and some of our own.</summary>
internal static class CheckItems
{
    public const string Field = "ignore-checking-items";
    public const string Everything = "all";
    public const string Version = "version";
    public const string ServerId = "server_id";
    public const string BinlogEnable = "binlog_enable";
    public const string BinlogFormat = "binlog_format";
    public const string RowImage = "binlog_row_image";
    public const string BinlogDb = "binlog_db";
    public const string MetaPosition = "meta_position";
    public const string DumpPrivilege = "dump_privilege";
    public const string ReplicationPrivilege = "replication_privilege";
    public const string TargetPrivilege = "target_privilege";
    public const string TargetTrigger = "target_trigger";
    public const string TargetFeature = "target_feature";
    public const string Rules = "table_rules";
    public const string Tables = "table_schema";
    public const string Shards = "schema_of_shard_tables";
    public const string AutoIncrement = "auto_increment_ID";
    public const string OnlineDdl = "online_ddl";
    public const string ConnectionCount = "conn_number";

    /// <summary>Not a part of <see cref="Everything"/>, since it accepts a loss of changes.</summary>
    public const string Cascades = "foreign_key_cascade";

    public static ImmutableArray<string> Known { get; } =
    [
        Everything, Version, ServerId, BinlogEnable, BinlogFormat, RowImage, BinlogDb, MetaPosition, DumpPrivilege,
        ReplicationPrivilege, TargetPrivilege, Tables, Shards, AutoIncrement, OnlineDdl, ConnectionCount, Cascades,
        TargetTrigger, Rules, TargetFeature,
    ];

    public static ImmutableHashSet<string> Ignored(TaskConfig task) =>
        new KeptFields(task.Unknown).Texts(Field).ToImmutableHashSet(StringComparer.OrdinalIgnoreCase);
}
