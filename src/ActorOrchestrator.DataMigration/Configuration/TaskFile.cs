using System.Text.Json;
using ActorOrchestrator.DataMigration.Configuration.Reading;
using ActorOrchestrator.DataMigration.Configuration.Rules;

namespace ActorOrchestrator.DataMigration.Configuration;

/// <summary>Reads <c>task.yaml</c>.</summary>
internal static class TaskFile
{
    /// <summary>What DM called its lists before version 2.</summary>
    private const string OldList = "black-white-list";

    /// <summary>Fields, mostly of DM, that are stored as they were written.</summary>
    private static ReadOnlySpan<string> Kept => new[]
    {
        "ignore-checking-items", "timezone", "online-ddl", "online-ddl-scheme", "shadow-table-rules",
        "trash-table-rules", "enable-heartbeat", "heartbeat-update-interval", "heartbeat-report-interval",
        "clean-dump-file", "ansi-quotes", "remove-meta", "collation_compatible", "experimental", "description",
        "auto-recopy", "follow-shards", "accept",
    };

    /// <summary>The same for instances.</summary>
    private static ReadOnlySpan<string> KeptByInstances => new[]
    {
        LogStart.Field, "mydumper", "loader", "syncer", "mydumper-thread", "loader-thread", "syncer-thread",
    };

    /// <param name="text">The document.</param>
    /// <param name="file">Its name, for messages.</param>
    public static Parsed<TaskConfig> Read(string text, string file) => Read(text, file, new FileContext());

    /// <summary>The same, with the passwords and certificates that it names.</summary>
    public static Parsed<TaskConfig> Read(string text, string file, FileContext context)
    {
        var findings = new Findings(file, text);
        TaskConfig? task = Document.Open(text, findings) is { } root ? Read(root, context) : null;
        if (task is not null)
        {
            task = WithSettings(task, findings);
            TaskRules.Check(task, findings);
        }

        ImmutableArray<ConfigError> errors = findings.All;
        return new Parsed<TaskConfig>(errors.IsEmpty ? task : null, errors);
    }

    private static TaskConfig WithSettings(TaskConfig task, Findings findings) => task with
    {
        Instances =
        [
            .. task.Instances.Select((instance, index) =>
                instance with { Settings = new InstanceFields(task, index).Settings(findings) }),
        ],
    };

    private static TaskConfig Read(Fields root, FileContext context)
    {
        string mode = root.Word("task-mode", "AO-CFG-4102", "all", "full", "incremental", "dump");
        string shardMode = root.Word("shard-mode", "AO-CFG-4110", "pessimistic", "optimistic", "none");
        bool isSharding = root.Flag("is-sharding");
        var task = new TaskConfig(
            root.Text("name"),
            mode is "" ? TaskMode.All : Enum.Parse<TaskMode>(mode, ignoreCase: true),
            shardMode is not "" ? Enum.Parse<ShardMode>(shardMode, ignoreCase: true)
                : isSharding ? ShardMode.Pessimistic
                : ShardMode.None,
            root.Text("meta-schema", "dm_meta"))
        {
            TargetDatabase = Target(root.Object("target-database"), context),
            Instances = [.. root.Objects("mysql-instances").Select(Instance)],
            Routes = root.Named("routes", (all, name) => Route(all.Object(name))),
            BlockAllowList = root.Named("block-allow-list", (all, name) => List(all.Object(name)))
                .SetItems(root.Named(OldList, (all, name) => List(all.Object(name)))),
            Filters = root.Named("filters", (all, name) => Filter(all.Object(name))),
            ExpressionFilter = root.Named("expression-filter", (all, name) => Expressions(all.Object(name))),
            StrictOptimisticShardMode = root.Flag("strict-optimistic-shard-mode"),
            CaseSensitive = root.Flag("case-sensitive"),
            Unknown = root.Keep([.. Kept, .. References.KeptByTasks]),
        };
        RefuseColumns(root, "column-mappings");
        root.End();
        return task;
    }

    private static TargetDatabase Target(Fields? target, FileContext context)
    {
        if (target is null)
        {
            return new TargetDatabase();
        }

        string kind = target.Word("kind", "AO-CFG-4103", "files", "memory", Flavors.MySql);
        TargetDatabase database = kind is Flavors.MySql || (kind is "" && (target.Has("host") || target.Has("user")))
            ? new TargetDatabase(Flavors.MySql) { Server = ServerFields.Read(target, context) }
            : new TargetDatabase(kind is "" ? "files" : kind, target.Text("directory"));
        target.End();

        // A wrong kind is one error; its missing directory is not a second.
        return target.IsRefused("kind") ? new TargetDatabase("memory") : database;
    }

    private static TaskInstance Instance(Fields fields)
    {
        var instance = new TaskInstance(
            fields.Text("source-id"), fields.Text("block-allow-list", fields.Text(OldList)))
        {
            RouteRules = fields.Texts("route-rules"),
            FilterRules = fields.Texts("filter-rules"),
            ExpressionFilters = fields.Texts("expression-filters"),
            Unknown = fields.Keep([.. KeptByInstances, .. References.KeptByInstances]),
        };
        RefuseColumns(fields, "column-mapping-rules");
        fields.End();
        return instance;
    }

    private static RouteRule Route(Fields? fields)
    {
        if (fields is null)
        {
            return new RouteRule("");
        }

        var route = new RouteRule(
            fields.Text("schema-pattern"), fields.Text("table-pattern"), fields.Text("target-schema"),
            fields.Text("target-table"))
        {
            ExtractTable = Extract(fields, "table"),
            ExtractSchema = Extract(fields, "schema"),
            ExtractSource = Extract(fields, "source"),
        };
        fields.End();
        return route;
    }

    private static NameColumn? Extract(Fields route, string what)
    {
        if (route.Object($"extract-{what}") is not { } fields)
        {
            return null;
        }

        // A task is shown with the name that it is stored under.
        var column = new NameColumn(fields.Text($"{what}-regexp", fields.Text("regexp")), fields.Text("target-column"));
        fields.End();
        return column;
    }

    private static void RefuseColumns(Fields fields, params string[] names)
    {
        var kept = new KeptFields(fields.Keep([.. names.Where(fields.Has)]));
        foreach (string name in kept.Names.Where(kept.IsSet))
        {
            fields.Refuse(
                name, "AO-CFG-4131", "is not supported: rows would lack the values that tell shards apart.",
                "Write extract-source, extract-schema or extract-table in a route instead.");
        }
    }

    /// <summary>A filter of a task, or of a source.</summary>
    internal static EventFilter Filter(Fields? fields)
    {
        if (fields is null)
        {
            return new EventFilter("");
        }

        WithholdingRules.RefuseBlankLists(fields, "events", "sql-pattern");
        string action = fields.Word("action", "AO-CFG-4110", "Ignore", "Do", "Error");
        var filter = new EventFilter(
            fields.Text("schema-pattern"), fields.Text("table-pattern"),
            action is "" ? FilterAction.Ignore : Enum.Parse<FilterAction>(action))
        {
            Events = fields.Texts("events"),
            SqlPattern = fields.Texts("sql-pattern"),
        };
        fields.End();
        return filter;
    }

    private static ExpressionFilter Expressions(Fields? fields)
    {
        if (fields is null)
        {
            return new ExpressionFilter("", "");
        }

        var filter = new ExpressionFilter(
            fields.Text("schema"), fields.Text("table"), fields.Text("insert-value-expr"),
            fields.Text("update-old-value-expr"), fields.Text("update-new-value-expr"),
            fields.Text("delete-value-expr"));
        fields.End();
        return filter;
    }

    private static BlockAllowList List(Fields? fields)
    {
        if (fields is null)
        {
            return new BlockAllowList();
        }

        WithholdingRules.RefuseBlankLists(fields, "do-dbs", "ignore-dbs", "do-tables", "ignore-tables");
        var list = new BlockAllowList
        {
            DoDbs = fields.Texts("do-dbs"),
            IgnoreDbs = fields.Texts("ignore-dbs"),
            DoTables = [.. fields.Objects("do-tables").Select(Table)],
            IgnoreTables = [.. fields.Objects("ignore-tables").Select(Table)],
        };
        fields.End();
        return list;
    }

    private static TableRule Table(Fields fields)
    {
        var table = new TableRule(fields.Text("db-name"), fields.Text("tbl-name"));
        fields.End();
        return table;
    }
}
