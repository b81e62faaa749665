using ActorOrchestrator.DataMigration.Configuration.Reading;

namespace ActorOrchestrator.DataMigration.Configuration.Rules;

/// <summary>Knows which settings of DM's task files have no effect here, and why.</summary>
/// <param name="task">Without errors.</param>
/// <param name="readsServer">Whether one of its sources is a server.</param>
internal sealed class IdleSettings(TaskConfig task, bool readsServer)
{
    public const string Retired = "DM itself no longer uses this";
    private const string Unknown = "unknown setting; check the spelling";
    private const string Batching = "the target sizes its batches, and commits each with its checkpoint";
    private const string AnsiQuotes = "each statement is read in the sql_mode that the log names";
    private const string CopyFiles =
        "the full copy is stored in the worker's folder, in its own format, until it is loaded";

    private string? Writers => task.TargetDatabase.Server is null ? "this target has one writer" : null;

    private string? Readers => readsServer ? null : "the dump of an event log is migrated in full, as it is";

    public IEnumerable<IdleField> All()
    {
        var root = new KeptFields(task.Unknown);
        InstanceFields[] instances = [.. task.Instances.Select((_, index) => new InstanceFields(task, index))];
        KeptFields validators = root.Object("validators");
        return
        [
            .. Of(root, OfTask),
            .. Of(root.Object("experimental"), (_, _) => Batching),
            .. instances.SelectMany(one => Of(one.Own, (_, name) => OfInstance(name))),
            .. instances.SelectMany(one => Of(one.Unit("mydumper"), OfDumper)),
            .. instances.SelectMany(one => Of(one.Unit("loader"), OfLoader)),
            .. instances.SelectMany(one => Of(one.Unit("syncer"), (_, name) => OfSyncer(name))),
            .. validators.Names.SelectMany(name => Of(validators.Object(name), OfValidator)),
            .. from item in root.Texts(CheckItems.Field).Except(CheckItems.Known, StringComparer.OrdinalIgnoreCase)
               select new IdleField($"{CheckItems.Field} \"{item}\"", "there is no such check"),
            .. ServerRules.Idle("target-database", task.TargetDatabase.Server),
        ];
    }

    private static IEnumerable<IdleField> Of(KeptFields fields, Func<KeptFields, string, string?> why) =>
        from name in fields.Names
        where fields.IsSet(name) != (name is "clean-dump-file") // Its default is true.
        let reason = why(fields, name)
        where reason is not null
        select new IdleField(fields.PathOf(name), reason);

    private string? OfTask(KeptFields fields, string name) => name switch
    {
        "timezone" => "TIMESTAMP values are moved, and compared by expression filters, in UTC",
        "auto-recopy" or "follow-shards" when !readsServer || task.TargetDatabase.Server is null =>
            "tables are copied again only between database servers",
        "follow-shards" when task.ShardMode is ShardMode.None => "the task has no shard-mode",
        "remove-meta" => "it is an option of ao task start",
        "enable-heartbeat" or "heartbeat-update-interval" or "heartbeat-report-interval" =>
            "the delay is measured without a heartbeat table",
        "clean-dump-file" => CopyFiles,
        "ansi-quotes" => AnsiQuotes,
        "collation_compatible" => "tables are created with the collations that the source reports",
        "shadow-table-rules" or "trash-table-rules"
            when !fields.IsSet("online-ddl") && !fields.IsSet("online-ddl-scheme") => "online-ddl is not true",
        _ => null,
    };

    private string? OfInstance(string name) => name switch
    {
        "mydumper-thread" => Readers,
        "loader-thread" or "syncer-thread" => Writers,
        _ => null,
    };

    private string? OfDumper(KeptFields fields, string name) => name switch
    {
        "threads" or "where" => Readers,
        "extra-args" => Readers ?? (InstanceFields.Consistency.Match(fields.Text(name)) is var option
            && option.Length == fields.Text(name).Trim().Length && option.Groups["how"].Value is not "lock"
            ? null
            : "only --consistency auto, flush or none is read there; block-allow-list chooses the tables"),
        "chunk-filesize" or "statement-size" or "rows" or "skip-tz-utc" or "mydumper-path" => CopyFiles,
        _ => Unknown,
    };

    private string? OfLoader(KeptFields fields, string name) => name switch
    {
        "pool-size" => Writers,
        "dir" => CopyFiles,
        "import-mode" when fields.Text(name) is "logical" or "sql" or "loader" => null,
        "on-duplicate" or "on-duplicate-logical" =>
            fields.Text(name) is "ignore" && task.TargetDatabase.Server is null ? "the target is not a server" : null,
        "import-mode" or "sorting-dir-physical" or "disk-quota-physical" or "checksum-physical" or "analyze"
            or "on-duplicate-physical" or "range-concurrency" or "compress-kv-pairs" or "pd-addr" =>
            "rows are loaded by SQL, never by physical import",
        _ => Unknown,
    };

    private string? OfValidator(KeptFields fields, string name) => name switch
    {
        _ when fields.Text("mode") is "" or "none" => null,
        "mode" => readsServer && task.TargetDatabase.Server is not null ? null : "only servers are compared",
        _ => "the validator compares the changed rows every 10 seconds, on one connection",
    };

    private string? OfSyncer(string name) => name switch
    {
        "safe-mode" or "safe-mode-duration" => null,
        "worker-count" => Writers,
        "batch" or "queue-size" or "checkpoint-flush-interval" or "compact" or "multiple-rows" => Batching,
        "enable-ansi-quotes" => AnsiQuotes,
        "enable-gtid" => "it belongs in the source's file",
        "meta-file" or "max-retry" or "auto-fix-gtid" or "disable-detect" => Retired,
        _ => Unknown,
    };
}
