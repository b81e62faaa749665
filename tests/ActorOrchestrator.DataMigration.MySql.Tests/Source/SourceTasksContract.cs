using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.DataMigration.MySql.Source;
using ActorOrchestrator.DataMigration.Workers;

namespace ActorOrchestrator.DataMigration.MySql.Tests.Source;

/// <summary><b>Goal</b>: modes, meta, lists, routes and filters decide what is moved. <b>Method</b>: real servers; the
/// target's rows are spelled out.</summary>
[Collection(nameof(SourceServers))]
public sealed class SourceTasksContract(SourceServers servers)
{
    private const string Table = "CREATE TABLE t (id INT PRIMARY KEY, v INT); INSERT INTO t VALUES (1, 1)";
    private const string Rows = "SELECT * FROM t ORDER BY id";

    [Fact]
    public async Task A_full_task_needs_only_select()
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, Table);
        await subtask.UseAccountAsync("SELECT");
        subtask.Config = subtask.Config with { Mode = TaskMode.Full };

        await subtask.RunUntilAsync(outcome => outcome is StepOutcome.Finished);

        Assert.Equal("1,1", await subtask.ShowAsync(servers.Target, Rows));
    }

    [Theory]
    [InlineData(TaskMode.Full)]
    [InlineData(TaskMode.Dump)]
    public async Task A_finished_copy_knows_where_the_log_continues(TaskMode mode)
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, Table);
        subtask.Config = subtask.Config with { Mode = mode };

        await subtask.RunUntilAsync(outcome => outcome is StepOutcome.Finished);

        Assert.Equal((await subtask.LogEndAsync()).BinlogGtid, LogPosition.Parse(subtask.Status.Position).Gtid);
        Assert.Equal(mode is TaskMode.Dump, File.Exists(Path.Combine(subtask.Folder, "dump", "manifest")));
    }

    [Theory]
    [InlineData("file", "2,2 3,3")]
    [InlineData("gtid", "2,2 3,3")]
    [InlineData("none", "3,3")]
    public async Task An_incremental_task_begins_at_its_meta_or_else_now(string given, string rows)
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, Table);
        BinlogMeta end = await subtask.LogEndAsync();
        await subtask.WriteAsync("INSERT t VALUES (2, 2); CREATE TABLE u (id INT PRIMARY KEY); INSERT u VALUES (1);"
            + "ALTER TABLE u ADD w INT");
        BeginAt(subtask, given is "none" ? null : given is "file" ? end : end with { BinlogName = "" });

        await subtask.CatchUpAsync();
        await subtask.KillAsync();
        await subtask.WriteAsync("INSERT t VALUES (3, 3)");
        await subtask.CatchUpAsync();

        Assert.Equal(rows, await subtask.ShowAsync(servers.Target, Rows));
    }

    [Fact]
    public async Task Old_rows_are_not_decoded_with_a_newer_definition()
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, Table);
        BeginAt(subtask, await subtask.LogEndAsync());

        await subtask.WriteAsync("INSERT t VALUES (2, 20); ALTER TABLE t MODIFY v INT FIRST; INSERT t VALUES (30, 3)");

        await subtask.FailsAsync("AO-WRK-4215", "ao dm schema set");
        subtask.Forced = [new(new TableName(subtask.Name, "t"), "CREATE TABLE t (id INT PRIMARY KEY, v INT)", 1)];
        await subtask.AssertEqualAsync("SELECT id, v FROM t WHERE id > 1 ORDER BY id");
    }

    [Fact]
    public async Task A_meta_within_a_transaction_is_refused()
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, Table);
        BinlogMeta end = await subtask.LogEndAsync();
        await subtask.WriteAsync("INSERT t VALUES (2, 2)");
        IReadOnlyList<string?[]> events =
            await servers.Upstream.QueryAsync($"SHOW BINLOG EVENTS IN '{end.BinlogName}' FROM {end.BinlogPos}");

        BeginAt(subtask, end with { BinlogPos = Queries.Number(events.First(row => row[2] is "Table_map")[1]!) });

        await subtask.RunUntilAsync(outcome =>
            Assert.IsType<StepOutcome.Failed>(outcome).Message.Contains("inside a trans", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_malformed_gtid_set_is_named()
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, Table);

        BeginAt(subtask, new BinlogMeta(BinlogGtid: "yesterday"));

        await subtask.FailsAsync("AO-SRC-4610", "\"yesterday\"");
    }

    [Fact]
    public async Task Lists_routes_and_filters_apply_and_internal_schemas_stay()
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, $"{Table}; CREATE TABLE u LIKE t; CREATE VIEW w "
            + "AS SELECT 1; CREATE DATABASE own_meta; CREATE TABLE own_meta.a LIKE t; INSERT own_meta.a VALUES (7, 7)");
        string name = subtask.Name;
        subtask.Config = subtask.Config with
        {
            MetaSchema = "own_meta",
            Filter = new BlockAllowList { DoDbs = [name, "mysql", "own_meta"], IgnoreTables = [new(name, "u")] },
            Routes = [new RouteRule("*", "*", name, "routed")],
            EventFilters = [new EventFilter(name) { Events = ["delete"], Action = FilterAction.Ignore }],
            ExpressionFilters = [new ExpressionFilter(name, "t") { InsertValueExpr = "v > 10" }],
        };
        await subtask.CatchUpAsync();

        await subtask.WriteAsync("INSERT t VALUES (2, 2), (3, 30); DELETE FROM t WHERE id = 1; INSERT u VALUES (4, 4);"
            + "INSERT own_meta.a VALUES (8, 8); DROP DATABASE own_meta");
        await subtask.CatchUpAsync();

        Assert.Equal("routed", await subtask.ShowAsync(servers.Target, "SHOW TABLES"));
        Assert.Equal("1,1 2,2", await subtask.ShowAsync(servers.Target, "SELECT * FROM routed ORDER BY id"));
    }

    private static void BeginAt(Subtask subtask, BinlogMeta? meta) => subtask.Config =
        subtask.Config with { Mode = TaskMode.Incremental, OwnSettings = new SubtaskSettings { Meta = meta } };
}
