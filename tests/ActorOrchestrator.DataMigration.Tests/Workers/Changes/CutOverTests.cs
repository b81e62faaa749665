using static ActorOrchestrator.DataMigration.Tests.Workers.Changes.ServerLog;

namespace ActorOrchestrator.DataMigration.Tests.Workers.Changes;

/// <summary>
/// Goal: an online schema change is one ALTER of the real table, or a clear stop.
/// Method: statements of a server, with a restart after each.
/// </summary>
public sealed class CutOverTests
{
    [Fact]
    public void The_changes_of_a_ghost_table_are_one_statement_at_the_cut_over()
    {
        var log = new ServerLog();
        string[] run = Ghost("t1", "add B int default 1 first", "change B C bigint default 2", "drop a");

        log.Run([.. Ghost("t1", "add abandoned int")[..^1], "drop table _t1_gho", .. run[..^1]]);
        Assert.Empty(log.Steps);
        log.Run(run[^1], "drop table _t1_del");

        Assert.Equal(
            "ALTER TABLE `up`.`t1` DROP COLUMN `a`, ADD COLUMN `C` BIGINT DEFAULT 2 FIRST",
            Assert.Single(log.Steps).Plan(Table, new(IsMariaDb: true), hasRows: true));
        Assert.Equal("c,id", log.Columns("t1"));
        Assert.Empty(log.State.Memory.Runs);
    }

    [Theory]
    [InlineData(ShardMode.Pessimistic, "t2 b, t2 c")]
    [InlineData(ShardMode.Optimistic, "t1 b, t2 b, t1 b, t1 c, t2 c")]
    public void A_table_that_has_waited_finds_each_of_its_runs_again(ShardMode mode, string asked)
    {
        var log = new ServerLog(mode) { Parks = mode is ShardMode.Optimistic };

        log.Run(
        [
            .. Ghost("t1", "add b int first"), .. Ghost("t1", "add c int after id"),
            .. Ghost("t1", "add d int")[..^1], "alter table t2 add b int", .. Ghost("t2", "add c int"),
        ]);

        Assert.Equal(
            asked, string.Join(", ", log.Asked.Select(one => $"{one.Table.Table} {one.Ddls.Single().Split('`')[^2]}")));
        Assert.Equal(("b,id,c,a", "id,a,b,c"), (log.Columns("t1"), log.Columns("t2")));
        Assert.Single(Assert.Single(log.State.Memory.Runs.Values, run => run.Ended is null).Statements);
    }

    [Theory]
    [InlineData("middle of the run", "alter table _t1_gho add b int")]
    [InlineData("altered during the run", "create table _t1_gho like t1", "alter table t1 add key (a)")]
    [InlineData("not created like it", "create table _t1_gho like t2")]
    [InlineData("not created like it", "create table _t1_gho (id int primary key, a int, b int)")]
    [InlineData("dropped partition", "create table _t1_gho like t1", "alter table _t1_gho drop partition p")]
    public void A_cut_over_that_cannot_be_followed_waits_for_its_statement(string reason, params string[] before)
    {
        var log = new ServerLog();

        RunnerException stop = log.Stop([.. before, Ghost("t1")[^1]]);
        log.Replace(stop, "alter table t1 add b int");
        log.Run();

        Assert.Equal("AO-DDL-5151", stop.Code);
        Assert.Contains(reason, stop.Message, StringComparison.Ordinal);
        Assert.Equal("id,a,b", log.Columns("t1"));
    }

    [Fact]
    public void A_ghost_table_has_a_limit_of_statements() => Assert.Equal("AO-DDL-5151", new ServerLog()
        .Stop(Ghost("t1", [.. Enumerable.Repeat("comment 'x'", Limits.GhostStatements + 1)])).Code);

    [Fact]
    public void A_swap_by_dropping_never_drops_the_target()
    {
        var log = new ServerLog();

        RunnerException stop =
            log.Stop([.. Ghost("t1", "add b int")[..^1], "drop table t1", "rename table _t1_gho to t1"]);
        log.Replace(stop, "");
        log.Run();

        Assert.Equal("AO-DDL-5152", stop.Code);
        Assert.Equal(DdlKind.AlterTable, Assert.Single(log.Steps).Kind);
    }

    [Fact]
    public void Rules_of_the_task_name_the_tables_of_a_cut_over_in_two_steps()
    {
        var log = new ServerLog();
        log.Config = log.Config with
        {
            Settings = log.Config.Settings with { ShadowTableRules = ["^next_(.+)$"], TrashTableRules = ["^(.+)_x$"] },
        };

        log.Run(
            "create table next_t1 like t1", "alter table next_t1 add b int", "alter table t1 rename t1_x",
            "alter table next_t1 rename t1", "drop table t1_x");

        Assert.Equal("ALTER TABLE `up`.`t1` ADD COLUMN `b` INT", Assert.Single(log.Steps).Sql.Single());
    }

    [Theory]
    [InlineData("rename table", 1)]
    [InlineData("alter table", 0)]
    public void Filters_see_an_alter_and_not_a_rename(string ignored, int executed)
    {
        var log = new ServerLog();
        log.Config = log.Config with { EventFilters = [new EventFilter("up") { Events = [ignored] }] };

        log.Run(Ghost("t1", "add b int first"));

        Assert.Equal((executed, "b,id,a"), (log.Steps.Count, log.Columns("t1")));
    }
}
