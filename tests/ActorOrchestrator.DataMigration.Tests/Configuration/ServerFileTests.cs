using System.Text.Json;
using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Configuration.Rules;
using ActorOrchestrator.DataMigration.Keys;

namespace ActorOrchestrator.DataMigration.Tests.Configuration;

/// <summary>
/// Goal: what a file says about servers reaches the subtask, or is named as wrong or without effect.
/// Method: one pair of files, and one change at a time.
/// </summary>
public sealed class ServerFileTests
{
    private const string Source =
        "{ source-id: s, server-id: 4000000000, enable-gtid: Yes, from: { host: '::1', user: repl } }";

    private const string Task = """
        name: t
        task-mode: incremental
        online-ddl-scheme: gh-ost
        shadow-table-rules: ['^(.+)_ghost$']
        ignore-checking-items: [foreign_key_cascade]
        target-database: { host: db3, port: 4000, user: dm, session: { lock_wait_timeout: 7 } }
        mysql-instances:
          - source-id: s
            meta: { binlog-name: b.000002, binlog-pos: 5000000000, binlog-gtid: 0-1-5 }
            syncer-config-name: g
            syncer-thread: 3
            mydumper: { threads: 2, extra-args: --consistency none }
        syncers:
          g: { <<: { safe-mode: on, worker-count: 9 }, worker-count: 16, safe-mode-duration: 1m30s }
        """;

    [Fact]
    public void Settings_reach_the_stored_subtask()
    {
        TaskConfig task = TaskFile.Read(Task, "t.yaml").Value!;
        SubtaskConfig split = TaskSplitter.Split(task, SourceOf)[0];

        SubtaskConfig read = new StoredCodec<SubtaskConfig>(DmJson.Default.SubtaskConfig)
            .Read(JsonSerializer.SerializeToUtf8Bytes(split, DmJson.Default.SubtaskConfig));

        (Upstream from, SubtaskSettings settings) = (read.From, read.Settings);
        Assert.Equal((4, "mysql", "mysql", ""), (read.Form, read.Flavor, read.To.Kind, read.Start));
        Assert.Equal(("[::1]:3306", 4_000_000_000, true), (from.Server!.Address, from.ServerId, from.EnableGtid));
        Assert.Equal(("db3:4000", "7"), (read.To.Server!.Address, read.To.Server.Session["lock_wait_timeout"]));
        Assert.Equal(new BinlogMeta("b.000002", 5_000_000_000, "0-1-5"), settings.Meta);
        Assert.Equal((true, TimeSpan.FromSeconds(90)), (settings.SafeMode, settings.SafeModeDuration));
        Assert.Equal((2, 3, DumpConsistency.None), (settings.DumpThreads, settings.SyncThreads, settings.Consistency));
        Assert.True(settings is { OnlineDdl: true, AllowCascades: true, ShadowTableRules: ["^(.+)_ghost$"] });
        Assert.Empty(TaskWarnings.Of(task, SourceOf));
    }

    [Theory]
    [InlineData("db3", "'db3:4000'", "target-database.host (t.yaml:6)")]
    [InlineData("user: dm", "tls: yes", "target-database.tls (t.yaml:6)")]
    [InlineData("user: dm", "tls: verify-ca", "target-database.tls")]
    [InlineData("user: dm", "tls: required, security: { verify-host: true }", "target-database.security.verify-host")]
    [InlineData("4000", "70000", "target-database.port")]
    [InlineData("lock_wait_timeout", "'a b'", "target-database.session.a b")]
    [InlineData("binlog-pos", "binlog-position", "mysql-instances[0].meta (t.yaml:9)")]
    [InlineData("5000000000", "-1", "mysql-instances[0].meta.binlog-pos")]
    [InlineData("mode: on", "mode: maybe", "syncers.g.safe-mode (t.yaml:14)")]
    [InlineData("1m30s", "90", "syncers.g.safe-mode-duration")]
    [InlineData("(.+)", ".+", "shadow-table-rules[0]")]
    [InlineData("syncer-thread: 3", "syncer: { batch: 3 }", "mysql-instances[0].syncer ")]
    [InlineData("syncer-thread: 3", "column-mapping-rules: [m]", "mysql-instances[0].column-mapping-rules")]
    public void A_wrong_value_is_refused(string right, string wrong, string start) =>
        Assert.StartsWith(start, Assert.Single(Read(right, wrong).Errors).Message, StringComparison.Ordinal);

    [Theory]
    [InlineData("safe-mode:", "safe-mod:", "syncers.g.safe-mod has no effect: unknown")]
    [InlineData("lock_wait_timeout", "sql_mode", "session.sql_mode has no effect")]
    [InlineData("host: db3", "host: localhost, security: { ssl-ca: '' }", "TLS is not used")]
    [InlineData("name: t", "name: t\nclean-dump-file: false", "clean-dump-file has no effect")]
    [InlineData("foreign_key_cascade", "free_space", "\"free_space\" has no effect")]
    public void A_field_without_effect_is_named(string before, string after, string warning) => Assert.Contains(
        warning, Assert.Single(TaskWarnings.Of(Read(before, after).Value!, SourceOf)), StringComparison.Ordinal);

    [Theory]
    [InlineData("\tsyncer-thread: 3")]
    [InlineData("    syncer-thread:\u00A03")]
    public void An_invisible_character_is_named_with_its_line(string line) => Assert.StartsWith(
        "Line 11 has", Assert.Single(Read("    syncer-thread: 3", line).Errors).Fix, StringComparison.Ordinal);

    [Theory]
    [InlineData("off")]
    [InlineData("required")]
    [InlineData("verify")]
    [InlineData("sha256:00112233445566778899aabbccddeeff00112233445566778899aabbccddeeff")]
    public void A_tls_setting_is_stored_and_shown_again(string mode)
    {
        TaskConfig task = Read("user: dm", $"tls: {mode}").Value!;
        TaskConfig stored = JsonSerializer.Deserialize(
            JsonSerializer.Serialize(task, DmJson.Default.TaskConfig), DmJson.Default.TaskConfig)!;

        DatabaseServer shown = TaskFile.Read($"{TaskFileWriter.Write(stored)}", "").Value!.TargetDatabase.Server!;

        Assert.Equal((mode, mode), (shown.Tls, stored.TargetDatabase.Server!.TlsMode));
    }

    [Fact]
    public void A_copy_of_some_rows_is_refused()
    {
        TaskConfig task = Read("--consistency none", "--where=id>5").Value! with { TaskMode = TaskMode.All };

        Assert.Equal("AO-CFG-4131", Assert.Single(TaskCheck.Run(task, SourceOf)).Code);
    }

    [Fact]
    public void A_server_that_an_earlier_release_stored_unchecked_asks_for_its_file()
    {
        SourceConfig old = new StoredCodec<SourceConfig>(DmJson.Default.SourceConfig).Read(
            """{"source-id":"s","flavor":"mysql","server-id":"x","from":{"host":1,"port":"p","security":[]}}"""u8);

        Assert.Equal("AO-CFG-4126", Assert.Single(TaskCheck.Run(TaskFile.Read(Task, "").Value!, _ => old)).Code);
    }

    [Theory]
    [InlineData("/* tool */ create unique index i on t (a)", false)]
    [InlineData("DROP INDEX i ON t", true)]
    [InlineData("ALTER TABLE t ADD c INT COMMENT 'CREATE INDEX'", true)]
    public void A_filter_can_name_index_statements(string sql, bool passes) => Assert.Equal(
        passes,
        new LogFilter([new EventFilter("*") { Events = ["create index"] }], Matching.AnyCase)
            .Passes(new TableName("d", "t"), EventKinds.AlterTable, sql));

    private static SourceConfig? SourceOf(string id) => SourceFile.Read(Source, id).Value;

    private static Parsed<TaskConfig> Read(string before, string after) =>
        TaskFile.Read(Task.Replace(before, after, StringComparison.Ordinal), "t.yaml");
}
