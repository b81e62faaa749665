using ActorOrchestrator.DataMigration.Configuration;

namespace ActorOrchestrator.DataMigration.Tests.Configuration;

/// <summary>
/// Goal: a task file means what it says, and whoever has written a wrong one learns all that is wrong with it at once,
/// with the place and what to type.
/// Method: files as people write them; each error with its line.
/// </summary>
public sealed class TaskFileTests
{
    private const string Good = """
        name: "shard_merge"
        task-mode: "all"
        shard-mode: "pessimistic"
        meta-schema: "dm_meta"
        target-database: { kind: "files", directory: "./downstream" }
        mysql-instances:
          - { source-id: "replica-01", route-rules: ["r1"], block-allow-list: "b1" }
          - { source-id: "replica-02", route-rules: ["r1"], block-allow-list: "b1" }
        routes: { r1: { schema-pattern: "shard_*", table-pattern: "t_*", target-schema: "db", target-table: "t" } }
        block-allow-list: { b1: { do-dbs: ["~^shard_"], ignore-tables: [{ db-name: "*", tbl-name: "log" }] } }
        """;

    [Fact]
    public void A_good_file_is_read_whole()
    {
        TaskConfig task = Read(Good);

        Assert.Equal(("shard_merge", TaskMode.All, ShardMode.Pessimistic), (task.Name, task.TaskMode, task.ShardMode));
        Assert.Equal(new TargetDatabase("files", "./downstream"), task.TargetDatabase);
        Assert.Equal(["replica-01", "replica-02"], task.Instances.Select(instance => instance.SourceId));
        Assert.Equal(("r1", "b1"), (task.Instances[1].RouteRules.Single(), task.Instances[1].BlockAllowList));
        Assert.Equal(new RouteRule("shard_*", "t_*", "db", "t"), task.Routes["r1"]);
        Assert.Equal("~^shard_", task.BlockAllowList["b1"].DoDbs.Single());
        Assert.Equal(new TableRule("*", "log"), task.BlockAllowList["b1"].IgnoreTables.Single());
    }

    [Theory]
    [InlineData("is-sharding: true", ShardMode.Pessimistic)]
    [InlineData("is-sharding: false", ShardMode.None)]
    [InlineData("shard-mode: \"\"", ShardMode.None)]
    [InlineData("{ is-sharding: true, shard-mode: optimistic }", ShardMode.Optimistic)]
    public void Sharding_without_a_mode_is_pessimistic(string fields, ShardMode mode) =>
        Assert.Equal(mode, Read(Smallest + "\n" + fields.Trim('{', '}', ' ').Replace(", ", "\n")).ShardMode);

    [Fact]
    public void Fields_that_mean_nothing_here_are_kept()
    {
        TaskConfig task = Read("""
            name: t
            target-database: { kind: memory }
            mysql-instances:
              - { source-id: s1, mydumper-config-name: global, meta: { binlog-pos: 4 } }
            timezone: "+01:00"
            online-ddl: true
            mydumpers: { global: { threads: 4, extra-args: "" } }
            """);

        Assert.Equal("+01:00", task.Unknown!["timezone"].GetString());
        Assert.True(task.Unknown["online-ddl"].GetBoolean());
        Assert.Equal("""{"global":{"threads":4,"extra-args":""}}""", task.Unknown["mydumpers"].GetRawText());
        Assert.Equal(4, task.Instances[0].Unknown!["meta"].GetProperty("binlog-pos").GetInt32());
    }

    [Fact]
    public void All_errors_come_at_once_in_the_order_of_lines()
    {
        const string Wrong = """
            name: orders
            task-mode: everything
            shard-mod: pessimistic
            target-database:
              directory: ./downstream
              kind: file
            mysql-instances:
              - source-id: s1
                route-rules: [merge, merge, marge]
                block-allow-list: my
              - source-id: s1
                route-rule: merge
            routes:
              merge: { schema-pattern: "shard_*", table-pattern: "t_*" }
              other: { table-pattern: "*" }
            """;

        Assert.Equal(
            """
            2 AO-CFG-4102 task-mode (task.yaml:2) is "everything".
              Allowed: all, full, incremental, dump.
            3 AO-CFG-4109 shard-mod (task.yaml:3) is not a known field.
              Did you mean shard-mode?
            6 AO-CFG-4103 target-database.kind (task.yaml:6) is "file".
              Allowed: files, memory, mysql. Did you mean files?
            9 AO-CFG-4107 mysql-instances[0].route-rules[1] (task.yaml:9) is "merge" again.
              Remove it.
            9 AO-CFG-4106 mysql-instances[0].route-rules[2] (task.yaml:9) is "marge", which is not in routes.
              Did you mean merge?
            10 AO-CFG-4106 mysql-instances[0].block-allow-list (task.yaml:10) is "my", which is not in block-allow-list.
              Define it under block-allow-list: or remove it.
            11 AO-CFG-4105 mysql-instances[1].source-id (task.yaml:11) is "s1" again.
              List each source once, with all its rules.
            12 AO-CFG-4109 mysql-instances[1].route-rule (task.yaml:12) is not a known field.
              Did you mean route-rules?
            15 AO-CFG-4108 routes.other (task.yaml:15) is not used by any instance.
              Refer to it in route-rules of an instance, or delete it.
            """,
            string.Join('\n', Errors(Wrong).Select(
                error => $"{error.Line} {error.Code} {error.Message}\n  {error.Fix}")));
    }

    [Theory]
    [InlineData("", 0, "is not a single mapping of fields.")]
    [InlineData("# only a comment", 0, "is not a single mapping of fields.")]
    [InlineData("just a text", 0, "is not a single mapping of fields.")]
    [InlineData("- name: t", 0, "is not a single mapping of fields.")]
    [InlineData("name: t\n---\nname: u", 0, "is not a single mapping of fields.")]
    [InlineData("name: t\nname: u", 2, "is not valid YAML")]
    [InlineData("name: t\n\tmode: all", 1, "is not valid YAML")]
    [InlineData("name: t\nroutes: { r1: {\n", 3, "is not valid YAML")]
    [InlineData("name: 'orders", 1, "is not valid YAML")]
    [InlineData("name: *unknown", 1, "has an alias (*) whose anchor")]
    [InlineData("name: t\n  more: 1", 2, "is not valid YAML")]
    [InlineData("\u0000\u0001", 0, "is not a single mapping of fields.")]
    public void What_is_no_document_is_refused_with_its_line(string text, int line, string problem)
    {
        ConfigError error = Assert.Single(Errors(text));

        Assert.Equal(("AO-CFG-4110", line), (error.Code, error.Line));
        Assert.Contains(problem, error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_text_cannot_harm_who_reads_it()
    {
        string deep = string.Concat(Enumerable.Repeat("[", 100_000));
        string bomb = string.Concat(
            Enumerable.Range(1, 40).Select(i => $", a{i}: &a{i} [*a{i - 1}, *a{i - 1}, *a{i - 1}]"));

        Assert.Contains("nested too deeply", Errors($"routes: {deep}")[0].Message, StringComparison.Ordinal);
        Assert.Contains(
            "has more than", Errors($"syncers: {{ a0: &a0 [1, 2]{bomb} }}")[0].Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("a: &a { b: 1 }\n*a : 2", 2, "is a field name")]
    [InlineData("a: &a [*a]", 1, "has an alias (*) whose anchor is not fully defined")]
    [InlineData("? [a, b]\n: 1", 1, "is a field name")]
    public void Names_are_texts_and_aliases_repeat_what_is_complete(string text, int line, string problem)
    {
        ConfigError error = Assert.Single(Errors(text));

        Assert.Equal(line, error.Line);
        Assert.Contains(problem, error.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("True", true)]
    [InlineData("TRUE", true)]
    [InlineData("False", false)]
    [InlineData("FALSE", false)]
    [InlineData("NULL", false)]
    public void Flags_are_those_of_YAML(string word, bool isSensitive)
    {
        TaskConfig task = Read($"{Smallest}\ncase-sensitive: {word}\nonline-ddl: {word}");

        Assert.Equal(isSensitive, task.CaseSensitive);
        string? kept = task.Unknown?["online-ddl"].GetRawText();
        Assert.Equal(word is "NULL" ? null : isSensitive ? "true" : "false", kept);
    }

    [Theory]
    [InlineData("name: t", "name: ''", "AO-CFG-4101", 1)]
    [InlineData("name: t", "name: t\ntask-mode: some", "AO-CFG-4102", 2)]
    [InlineData("kind: memory", "kind: tidb", "AO-CFG-4103", 2)]
    [InlineData("kind: memory", "kind: files", "AO-CFG-4103", 2)]
    [InlineData("  - { source-id: s1 }", "  []", "AO-CFG-4104", 3)]
    [InlineData("  - { source-id: s1 }", "  - source-id: s1\n  - source-id: s1", "AO-CFG-4105", 5)]
    [InlineData("source-id: s1", "source-id: s1, route-rules: [r1]", "AO-CFG-4106", 4)]
    [InlineData("source-id: s1", "source-id: s1, loader-config-name: fast", "AO-CFG-4106", 4)]
    [InlineData("name: t", "name: t\nfilters: { f1: { events: [all] } }", "AO-CFG-4108", 2)]
    [InlineData("name: t", "name: t\ntask-name: t", "AO-CFG-4109", 2)]
    [InlineData("source-id: s1", "source: s1", "AO-CFG-4109", 4)]
    [InlineData("name: t", "name: t\nis-sharding: maybe", "AO-CFG-4110", 2)]
    [InlineData("name: t", "name: [t]", "AO-CFG-4110", 1)]
    [InlineData("source-id: s1", "source-id: s1, route-rules: r1", "AO-CFG-4110", 4)]
    [InlineData("name: t", "name: t\nroutes: { r1: x }", "AO-CFG-4110", 2)]
    [InlineData("name: t", "name: t\nstrict-optimistic-shard-mode: true", "AO-CFG-4112", 2)]
    [InlineData("name: t", "name: t\nvalidators: { v: { mode: full } }", "AO-CFG-4108", 2)]
    public void A_mistake_has_its_code_and_its_line(string right, string wrong, string code, int line)
    {
        ImmutableArray<ConfigError> errors = Errors(Smallest.Replace(right, wrong, StringComparison.Ordinal));

        ConfigError error = Assert.Single(errors, error => error.Code.Equals(code, StringComparison.Ordinal));
        Assert.Equal(line, error.Line);
        Assert.Contains($"(task.yaml:{line})", error.Message, StringComparison.Ordinal);
    }

    private const string Smallest = """
        name: t
        target-database: { kind: memory }
        mysql-instances:
          - { source-id: s1 }
        """;

    private static TaskConfig Read(string text)
    {
        Parsed<TaskConfig> parsed = TaskFile.Read(text, "task.yaml");
        Assert.Empty(parsed.Errors);
        return parsed.Value!;
    }

    private static ImmutableArray<ConfigError> Errors(string text)
    {
        Parsed<TaskConfig> parsed = TaskFile.Read(text, "task.yaml");
        Assert.Null(parsed.Value);
        return parsed.Errors;
    }
}
