using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.DataMigration.MySql.Checking;
using ActorOrchestrator.DataMigration.Workers;
using ActorOrchestrator.DataMigration.Workers.EventLog;
using ActorOrchestrator.DataMigration.Workers.Running;

namespace ActorOrchestrator.DataMigration.MySql.Tests.Checking;

/// <summary>
/// Goal: the check finds what would stop a task or lose its data, nothing else, and its advice helps.
/// Method: real servers with one fault at a time. Findings are written as E or W and the number of their code.
/// </summary>
[Collection(nameof(CheckedServers))]
public sealed class MySqlCheckContract(CheckedServers servers) : IAsyncLifetime
{
    private const string Table = "CREATE TABLE a_b.";
    private const string Child = $"{Table}c (id INT PRIMARY KEY, FOREIGN KEY (id) REFERENCES a_b.t1 (id)";
    private const string Wider = $"{Table}t2 (id INT PRIMARY KEY, v INT, w INT)";
    private const string Twins = "ALTER TABLE a_b.t1 ADD p POINT, ADD j JSON, ADD b BIT(3); "
        + $"INSERT a_b.t1 VALUES (1, NULL, POINT(1, 2), '[]', 5); {Table}t2 LIKE a_b.t1; "
        + "INSERT a_b.t2 SELECT * FROM a_b.t1";

    private const string Trigger = "CREATE TRIGGER a_b.g AFTER INSERT ON";
    private const string Sharded = "shard-mode: pessimistic";
    private const string Incremental = "task-mode: incremental";

    private string _from = CheckedServers.Login(servers.Source);
    private string _to = CheckedServers.Login(servers.Target);
    private string _sourceFields = "";

    private SourceConfig Source => servers.ReadSource(_from, _sourceFields);

    public async Task InitializeAsync()
    {
        await servers.Source.ExecuteAsync(
            "SET GLOBAL binlog_format = ROW, GLOBAL binlog_row_image = FULL, GLOBAL max_connections = 151; "
            + "DROP DATABASE IF EXISTS unlogged; DROP DATABASE IF EXISTS a_b; CREATE DATABASE a_b; "
            + $"{Table}t1 (id INT PRIMARY KEY, v INT)");
        await servers.Target.ExecuteAsync(
            "SET GLOBAL read_only = OFF; DROP DATABASE IF EXISTS a_b; DROP DATABASE IF EXISTS dm_meta");
    }

    public Task DisposeAsync() => Task.CompletedTask;

    [Theory]
    [InlineData("CREATE VIEW a_b.v AS SELECT 1", "", "")]
    [InlineData("SET GLOBAL binlog_format = MIXED", "", "E4804")]
    [InlineData("SET GLOBAL binlog_format = MIXED", "task-mode: full", "")]
    [InlineData("SET GLOBAL binlog_format = MIXED", "ignore-checking-items: [binlog_format]", "")]
    [InlineData("SET GLOBAL binlog_format = MIXED", "ignore-checking-items: [all]", "")]
    [InlineData("SET GLOBAL max_connections = 12", "", "W4816")]
    [InlineData("CREATE DATABASE unlogged; CREATE TABLE unlogged.u (id INT PRIMARY KEY)", "", "E4808")]
    [InlineData("DROP TABLE a_b.t1", "", "W4811 W4830")]
    [InlineData($"{Table}`no``key` (v INT UNIQUE)", "", "W4811")]
    [InlineData($"{Child} ON DELETE CASCADE)", "", "")]
    [InlineData($"{Child})", Sharded, "W4812")]
    [InlineData($"{Child} ON DELETE CASCADE)", Sharded, "")]
    [InlineData($"{Child} ON DELETE CASCADE)", $"{Sharded}\nignore-checking-items: [foreign_key_cascade]", "W4812")]
    [InlineData($"{Table}e (e ENUM('?') CHARSET utf8mb4 KEY)", "", "E4811")]
    [InlineData($"{Table}e (e ENUM('?') CHARSET utf8mb4 KEY)", "accept: { a_b.e: [inexact-values] }", "")]
    [InlineData($"{Table}t2 LIKE a_b.t1", "", "W4813")]
    [InlineData(Wider, "shard-mode: pessimistic", "E4813")]
    [InlineData(Wider, "shard-mode: optimistic", "")]
    [InlineData($"{Table}t2 (id INT PRIMARY KEY, v DATE)", "shard-mode: optimistic", "E4813")]
    [InlineData($"ALTER TABLE a_b.t1 MODIFY id INT AUTO_INCREMENT; {Table}t2 LIKE a_b.t1", "is-sharding: on", "W4814")]
    [InlineData(Twins, Sharded, "E4814")]
    [InlineData($"{Twins}; UPDATE a_b.t2 SET id = 2", Sharded, "")]
    [InlineData($"{Twins}; {Table}t3 LIKE a_b.t1", Sharded, "E4814")]
    [InlineData(Twins, $"{Sharded}\n{Incremental}", "W4809 W4814")]
    [InlineData($"{Table}_t1_gho LIKE a_b.t1", "online-ddl: true", "E4815")]
    [InlineData("DO 0", Incremental, "W4809")]
    public async Task A_fault_of_the_source_is_found(string sql, string fields, string expected)
    {
        await servers.Source.ExecuteAsync(sql);

        await ExpectAsync(expected, fields);
    }

    [Theory]
    [InlineData("SET GLOBAL read_only = ON", "E4817")]
    [InlineData($"CREATE DATABASE a_b; {Table}merged (v INT); {Trigger} a_b.merged FOR EACH ROW DO 0", "E4831")]
    [InlineData($"CREATE DATABASE a_b; {Table}t1 (v INT); {Trigger} a_b.t1 FOR EACH ROW DO 0", "")]
    [InlineData($"CREATE DATABASE a_b; {Table}merged (id INT); INSERT a_b.merged VALUES (1)", "W4818")]
    [InlineData($"CREATE DATABASE a_b; {Table}merged (id BIGINT PRIMARY KEY, v DECIMAL(12,2), more INT)", "")]
    [InlineData($"CREATE DATABASE a_b; {Table}merged (id INT PRIMARY KEY, v DATE)", "E4834")]
    [InlineData($"CREATE DATABASE a_b; {Table}merged (id INT PRIMARY KEY, v INT UNIQUE)", "E4834")]
    [InlineData("CREATE DATABASE dm_meta; CREATE TABLE dm_meta.t_syncer_checkpoint SELECT 1 id", "E4819")]
    public async Task A_fault_of_the_target_is_found(string sql, string expected)
    {
        await servers.Target.ExecuteAsync(sql);

        await ExpectAsync(expected);
    }

    [Fact]
    public async Task One_line_of_the_check_accepts_all_gaps_that_it_has_found()
    {
        await servers.Source.ExecuteAsync($"{Table}e (e ENUM('?') CHARSET utf8mb4 KEY); {Child} ON DELETE CASCADE)");
        await servers.Target.ExecuteAsync(
            $"CREATE DATABASE a_b; {Table}e (e ENUM('?') CHARSET utf8mb4 KEY); {Trigger} a_b.e FOR EACH ROW DO 0");
        const string Filter =
            "block-allow-list: { b: { do-dbs: [a_b], ignore-tables: [{ db-name: a_b, tbl-name: t1 }] } }";

        string line = (await ExpectAsync("E4811 E4812 E4831 W4830", Filter, "block-allow-list: b"))
            .Select(finding => finding.Message.Split("write accept")).Single(parts => parts.Length is 2)[1];

        Assert.Equal(": { a_b.c: [cascades], a_b.e: [inexact-values, target-triggers] }", line);
        await ExpectAsync("W4812 W4830", $"{Filter}\naccept{line}", "block-allow-list: b");
    }

    [Theory]
    [InlineData("delete-value-expr: v = 1", "E4805")]
    [InlineData("delete-value-expr: ID = 1, insert-value-expr: v = 1", "")]
    [InlineData("insert-value-expr: x = 1", "E4811")]
    public async Task A_filter_needs_its_columns_in_the_row_image(string filter, string expected)
    {
        await servers.Source.ExecuteAsync("SET GLOBAL binlog_row_image = MINIMAL");

        await ExpectAsync(
            expected, $"expression-filter: {{ f: {{ schema: a_b, table: t1, {filter} }} }}", "expression-filters: [f]");
    }

    [Theory]
    [InlineData("binlog-name: binlog.000001", "")]
    [InlineData("binlog-name: binlog.000099", "E4809")]
    [InlineData("binlog-name: binlog.000001, binlog-pos: 99999999", "E4809")]
    [InlineData("binlog-name: binlog.000001, binlog-pos: 9", "E4809")]
    [InlineData("binlog-name: binlog.000001, binlog-gtid: unused without enable-gtid", "")]
    [InlineData("binlog-gtid: nonsense", "E4809")]
    public Task The_start_of_an_incremental_task_is_tried(string meta, string expected) =>
        ExpectAsync(expected, Incremental, $"meta: {{ {meta} }}");

    [Fact]
    public async Task A_task_that_is_given_a_target_without_its_checkpoint_is_warned()
    {
        TaskConfig task = ReadTask("", "") with { Name = "any name: `'😀" };

        CheckFinding finding = Assert.Single(await new MySqlCheck { Running = ["s"] }.RunAsync(task, [Source]));

        Assert.Contains("starts over", finding.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_target_that_is_the_source_under_another_name_is_refused()
    {
        _to = _from.Replace(servers.Source.Host, "localhost", StringComparison.Ordinal);

        Assert.NotEqual(_from, _to, StringComparer.Ordinal);
        await ExpectAsync("E4820");
    }

    [Fact]
    public async Task A_target_that_is_the_primary_of_the_source_is_refused_but_not_one_with_the_same_server_id()
    {
        await using LocalServer primary = await TestServers.StartAsync();
        await using LocalServer replica = await TestServers.StartAsync("--log-slave-updates");
        await using LocalServer other = await TestServers.StartAsync();
        await other.ExecuteAsync($"SET GLOBAL server_id = {await primary.ScalarAsync("SELECT @@server_id")}");
        await replica.ReplicateAsync(primary);
        await primary.ExecuteAsync("CREATE DATABASE shop; CREATE TABLE shop.t (id INT PRIMARY KEY)");
        await replica.CatchUpAsync(primary);

        Assert.Equal((true, false), (await LoopsAsync(primary), await LoopsAsync(other)));

        async Task<bool> LoopsAsync(LocalServer target)
        {
            string task = $"name: loop\ntask-mode: all\ntarget-database: {Login(target)}\n"
                + "mysql-instances: [{ source-id: s }]";
            SourceConfig source = SourceFile.Read($"source-id: s\nfrom: {Login(replica)}", "source").Value!;
            return (await new MySqlCheck().RunAsync(TaskFile.Read(task, "task").Value!, [source]))
                .Any(finding => finding.Code is "AO-CHK-4820");
        }

        static string Login(LocalServer server) =>
            $"{{ host: {server.Host}, port: {server.Port}, user: {server.User}, password: '{server.Password}' }}";
    }

    [Fact]
    public async Task Wrong_servers_and_logins_are_found()
    {
        (string source, string target) = (_from, _to);
        (_from, _to) = (target, source);
        await ExpectAsync("E4803 W4811 W4830");
        (_from, _sourceFields) = (source, $"server-id: {await servers.Source.ScalarAsync("SELECT @@server_id")}");
        await ExpectAsync("E4806 E4820");

        _from = _to = source.Replace(servers.Source.Password, "hunter2", StringComparison.Ordinal);
        string text = string.Join('\n', await ExpectAsync("E4801 E4801"));

        Assert.Contains("Check user and password", text, StringComparison.Ordinal);
        Assert.DoesNotContain("hunter2", text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_grants_that_it_names_let_the_task_run_and_a_checkpoint_ends_the_checks_of_a_start()
    {
        string user = $"CREATE USER bare IDENTIFIED BY '{servers.Source.Password}'";
        await servers.Source.ExecuteAsync($"{user}; GRANT INSERT ON a_b.* TO bare; INSERT a_b.t1 VALUES (1, 2)");
        await servers.Target.ExecuteAsync(user);
        (_from, _to) = (CheckedServers.Login(servers.Source, "bare"), CheckedServers.Login(servers.Target, "bare"));

        foreach (CheckFinding finding in
            await ExpectAsync($"E4807 E4810 E4817 E4817{(TestServers.IsMariaDb ? "" : " W4810")}"))
        {
            await (finding.Item is "target_privilege" ? servers.Target : servers.Source)
                .ExecuteAsync(finding.Message.Split(": ")[^1]);
        }

        await ExpectAsync("");
        await RunAsync(ReadTask("task-mode: full", ""));
        Assert.Equal("2", await servers.Target.ScalarAsync("SELECT v FROM a_b.merged"));
        await ExpectAsync("", Incremental, "meta: { binlog-name: purged.000001 }");
    }

    [Fact]
    public async Task Privileges_of_a_default_role_and_of_patterns_count()
    {
        await servers.Source.ExecuteAsync(
            $"CREATE USER acting IDENTIFIED BY '{servers.Source.Password}'; CREATE ROLE mover; "
            + @"GRANT RELOAD, REPLICATION SLAVE, REPLICATION CLIENT ON *.* TO mover; GRANT SELECT ON `a\_%`.* TO "
            + $"acting; GRANT mover TO acting; SET DEFAULT ROLE mover {(TestServers.IsMariaDb ? "FOR" : "TO")} acting");
        _from = CheckedServers.Login(servers.Source, "acting");

        // It would lock the whole server without seeing the other databases.
        await ExpectAsync(TestServers.IsMariaDb ? "" : "W4810");
    }

    [Fact]
    public async Task Triggers_can_be_accepted_and_an_account_that_cannot_see_them_is_warned()
    {
        await servers.Target.ExecuteAsync(
            $"CREATE DATABASE a_b; {Table}merged (v INT); {Trigger} a_b.merged FOR EACH ROW DO 0; "
            + $"CREATE USER blind IDENTIFIED BY '{servers.Target.Password}'; "
            + "GRANT SELECT, INSERT, UPDATE, DELETE, CREATE, ALTER, DROP, INDEX ON *.* TO blind");
        await ExpectAsync("", "ignore-checking-items: [target_trigger]");
        _to = CheckedServers.Login(servers.Target, "blind");

        Assert.Contains(
            await new MySqlCheck().RunAsync(ReadTask("", ""), [Source]), finding => finding.Code is "AO-CHK-4831");
    }

    [Fact]
    public async Task An_update_names_the_tables_that_it_adds()
    {
        await servers.Source.ExecuteAsync($"{Table}late LIKE a_b.t1");
        TaskConfig task = ReadTask("", "");
        SubtaskConfig earlier = TaskSplitter.Split(task, _ => Source)[0] with
        {
            Filter = new BlockAllowList { IgnoreTables = [new TableRule("a_b", "late")] },
        };

        CheckFinding finding = Assert.Single(await new MySqlCheck { Replaced = [earlier] }.RunAsync(task, [Source]));

        Assert.Contains("adds `a_b`.`late`. ", finding.Message, StringComparison.Ordinal);
    }

    private async Task RunAsync(TaskConfig task)
    {
        TimeProvider time = TimeProvider.System;
        ConnectorSet connectors = new MigrationWorkerOptions("w", servers.Folder).WithMySql().Connectors;
        await using ISubtaskRunner runner = new RunnerFactory(new(time), new FolderFiles(), connectors).Create(
            new RunnerSetting(TaskSplitter.Split(task, _ => Source)[0], 1, Path.Combine(servers.Folder, "w"), time));
        using var patience = new CancellationTokenSource(RealTime.Patience);
        StepOutcome outcome = await runner.OpenAsync(patience.Token);
        while (outcome is not StepOutcome.Finished)
        {
            Assert.False(outcome is StepOutcome.Failed || patience.IsCancellationRequested, $"{outcome}");
            outcome = await runner.StepAsync(patience.Token);
        }
    }

    private TaskConfig ReadTask(string fields, string instance) => MigrationFiles.ReadTask(servers.Write("t.yaml", $$"""
        name: t
        target-database: { {{_to}} }
        mysql-instances: [{ source-id: s, route-rules: [r], {{instance}} }]
        routes: { r: { schema-pattern: a_b, table-pattern: "t?", target-table: merged } }
        {{fields}}
        """));

    private async Task<ImmutableArray<CheckFinding>> ExpectAsync(string codes, string fields = "", string instance = "")
    {
        ImmutableArray<CheckFinding> findings = await new MySqlCheck().RunAsync(ReadTask(fields, instance), [Source]);
        string found = string.Join(' ', findings.Select(one => $"{(one.IsError ? 'E' : 'W')}{one.Code[^4..]}"));
        Assert.True(found.Equals(codes, StringComparison.Ordinal), $"Found:\n{string.Join('\n', findings)}");
        return findings;
    }
}
