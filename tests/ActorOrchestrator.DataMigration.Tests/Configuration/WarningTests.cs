using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Configuration.Rules;

namespace ActorOrchestrator.DataMigration.Tests.Configuration;

/// <summary>
/// Goal: whoever writes something that has no effect is told so before any row is moved; nobody else is.
/// Method: files as people bring them from DM.
/// </summary>
public sealed class WarningTests
{
    private const string Task = """
        name: t
        task-mode: incremental
        target-database: { kind: memory }
        mysql-instances:
          - { source-id: s1, block-allow-list: b, mydumper-config-name: g, syncer-config-name: g }
        mydumpers: { g: { threads: 4, extra-args: "--where 'id > 100'" } }
        syncers: { g: { worker-count: 16 } }
        block-allow-list:
          b:

        """;

    [Theory]
    [InlineData("timezone: Asia/Tokyo", "timezone has no effect")]
    [InlineData("online-ddl: true", null)]
    [InlineData("online-ddl: false", null)]
    [InlineData("ignore-checking-items: [all]\nenable-heartbeat: true", "enable-heartbeat has no effect")]
    [InlineData("ignore-checking-items: []", null)]
    [InlineData("meta-schema: meta", "meta-schema has no effect")]
    [InlineData("case-sensitive: true", null)]
    public void A_field_that_nothing_heeds_is_named(string field, string? warning)
    {
        ImmutableArray<string> warnings = Warnings($"{Task}    do-dbs: [shop]\n{field}");

        Assert.Equal(warning is null ? 2 : 3, warnings.Length);
        Assert.Contains(warnings, line => line.Contains(warning ?? "", StringComparison.Ordinal));
        Assert.Contains(
            "AO-CFG-4129  mydumpers.g.extra-args, mydumpers.g.threads have no effect: the dump of an event log is "
            + "migrated in full, as it is.",
            warnings);
        Assert.Contains("AO-CFG-4129  syncers.g.worker-count has no effect: this target has one writer.", warnings);
    }

    [Theory]
    [InlineData("do-dbs: [db1], do-tables: [{ db-name: db2, tbl-name: b }]", "do-tables[0] has no effect: do-dbs")]
    [InlineData("do-dbs: [db1], do-tables: [{ db-name: 'db[12]', tbl-name: b }]", null)]
    [InlineData("do-dbs: [~^db], do-tables: [{ db-name: xy, tbl-name: b }]", "do-tables[0] has no effect: do-dbs")]
    [InlineData("do-dbs: [~^db], do-tables: [{ db-name: 'x*', tbl-name: b }]", null)]
    [InlineData("do-tables: [{ db-name: db2, tbl-name: b }]", null)]
    [InlineData("do-dbs: [db1, MySQL]", "do-dbs[1] has no effect: schema MySQL is a system schema")]
    [InlineData("do-dbs: ['db*'], ignore-dbs: [other]", null)]
    public void A_rule_that_another_one_beats_is_named(string rules, string? warning)
    {
        string[] warnings =
        [
            .. Warnings($"{Task}    {{ {rules} }}").Where(line => line.Contains("list.b", StringComparison.Ordinal)),
        ];

        Assert.Equal(warning is null ? 0 : 1, warnings.Length);
        Assert.All(warnings, line => Assert.Contains(warning!, line, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("incremental", "{ binlog-name: 2.jsonl, binlog-pos: 7 }", "2.jsonl:7", null)]
    [InlineData("incremental", "{ binlog-name: 2.jsonl }", "2.jsonl:0", null)]
    [InlineData("incremental", "{ binlog-gtid: x }", "", "is read from binlog-name")]
    [InlineData("all", "{ binlog-name: 2.jsonl }", "", "it only applies with task-mode: incremental")]
    public void A_place_to_begin_at_counts_or_is_named(string mode, string meta, string start, string? warning)
    {
        TaskConfig task = Read($$"""
            name: t
            task-mode: {{mode}}
            target-database: { kind: memory }
            mysql-instances: [{ source-id: s1, meta: {{meta}} }]
            """);

        Assert.Equal(start, TaskSplitter.Split(task, id => new SourceConfig(id))[0].Start);
        Assert.Equal(warning is null ? 0 : 1, TaskWarnings.Of(task).Length);
        Assert.All(TaskWarnings.Of(task), line => Assert.Contains(warning!, line, StringComparison.Ordinal));
    }

    [Fact]
    public void Older_names_and_fields_of_DM_are_taken()
    {
        TaskConfig task = Read("""
            name: t
            target-database: { kind: memory }
            mysql-instances: [{ source-id: s1, black-white-list: b, syncer-thread: 4 }]
            black-white-list: { b: { do-dbs: [shop] } }
            """);

        Assert.Equal(["shop"], TaskSplitter.Split(task, id => new SourceConfig(id))[0].Filter.DoDbs.AsEnumerable());
        Assert.Equal(
            ["AO-CFG-4129  mysql-instances[0].syncer-thread has no effect: this target has one writer."],
            TaskWarnings.Of(task).AsEnumerable());
    }

    [Fact]
    public void A_place_that_no_event_log_has_is_refused()
    {
        TaskConfig task = Read("""
            name: t
            task-mode: incremental
            target-database: { kind: memory }
            mysql-instances: [{ source-id: s1, meta: { binlog-name: mysql-bin.000001, binlog-pos: 4 } }]
            """);

        ConfigError error = Assert.Single(TaskCheck.Run(task, id => new SourceConfig(id)));
        Assert.Equal(
            "mysql-instances[0].meta names mysql-bin.000001 at 4, which is not a position in an event log.",
            error.Message);
    }

    [Fact]
    public void Fields_of_databases_are_named_in_an_event_log()
    {
        SourceConfig log = SourceFile.Read(
            "{ source-id: s, from: { directory: d, port: 3306 }, enable-gtid: false, server-id: 7 }", "s.yaml").Value!;
        SourceConfig database = SourceFile.Read("{ source-id: s, flavor: mysql, from: { host: h } }", "s.yaml").Value!;

        Assert.Equal(
            ["AO-CFG-4129  No effect on an event log: server-id, from.port."], SourceWarnings.Of(log).AsEnumerable());
        Assert.Empty(SourceWarnings.Of(database));
    }

    private static ImmutableArray<string> Warnings(string text) => TaskWarnings.Of(Read(text));

    private static TaskConfig Read(string text)
    {
        Parsed<TaskConfig> parsed = TaskFile.Read(text, "task.yaml");
        Assert.Empty(parsed.Errors);
        return parsed.Value!;
    }
}
