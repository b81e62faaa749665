using static ActorOrchestrator.DataMigration.Tests.Workers.Changes.ServerLog;

namespace ActorOrchestrator.DataMigration.Tests.Workers.Changes;

/// <summary>
/// Goal: tracked tables stay like those of a server, and what a target cannot repeat stops the task.
/// Method: statements of a server, with a restart after each.
/// </summary>
public sealed class TrackingTests
{
    [Theory]
    [InlineData("up", "cp1251", "flush logs")]
    [InlineData("up", "cp1251", "create database if not exists up charset gbk")]
    [InlineData("up", "gbk", "alter database charset gbk")]
    [InlineData("up", "greek_bin", "create or replace database up")]
    [InlineData("d", "greek_bin", "create database d")]
    [InlineData("d", "utf8mb4_0900_ai_ci", "create database d charset utf8mb4")]
    public void A_table_inherits_its_character_set(string database, string expected, string before)
    {
        var log = new ServerLog();

        log.Run(before, $"create table {database}.n (a text)");

        Assert.Equal(expected, log.Schema($"{database}.n").Columns[0].Type.Charset.Word);
    }

    [Theory]
    [InlineData("create table unknown.n (a text)", "character set is not known")]
    [InlineData("create table n (a int) with system versioning", "`n` has system versioning")]
    [InlineData("create table n (a int with system versioning)", "`n` has system versioning")]
    [InlineData("alter table t1 add system versioning", "`t1` has system versioning")]
    [InlineData("alter table t1 import tablespace", "without logging")]
    [InlineData("alter table other.p exchange partition p0 with table t1", "without logging")]
    [InlineData("rename table other.x to x", "never migrated")]
    [InlineData("rename table t1 to other.x", "which is not migrated")]
    [InlineData("create table n like other.x", "needs the columns")]
    public void What_would_lose_or_distort_rows_stops_the_task(string sql, string reason) =>
        Assert.Contains(reason, new ServerLog().Stop(sql).Message, StringComparison.Ordinal);

    [Fact]
    public void Shards_keep_their_partitions_to_themselves()
    {
        var log = new ServerLog(ShardMode.Pessimistic, $"{Table} PARTITION BY HASH (id)");

        Assert.DoesNotContain(
            "PARTITION", log.Steps[^1].Plan(null, new(IsMariaDb: true), false), StringComparison.Ordinal);
        log.Run("alter table t1 add partition partitions 2", "alter table t2 add partition partitions 2");
        Assert.Empty(log.Steps);
        Assert.Equal("AO-DDL-5203", log.Stop("alter table t1 truncate partition p0").Code);
    }

    [Fact]
    public void Statements_that_a_filter_leaves_out_are_tracked()
    {
        var log = new ServerLog();
        log.Config = log.Config with { EventFilters = [new("up") { Events = ["alter table", "drop table"] }] };

        log.Run("alter table t1 modify a int first", "drop table t2", "create table if not exists t2 (x int, id int)");

        Assert.Equal(("a,id", "x,id"), (log.Columns("t1"), log.Columns("t2")));
        Assert.Equal(DdlKind.CreateTable, Assert.Single(log.Steps).Kind);
    }

    [Theory]
    [InlineData("", null)]
    [InlineData("other", "AO-DDL-5153")]
    public void A_replacement_without_a_schema_is_executed_or_refused(string used, string? code)
    {
        var log = new ServerLog { Used = used };
        log.Replace(log.Stop("alter table up.t1 frobnicate"), "alter table t1 add key k (a)");

        Exception? refusal = Record.Exception(() => log.Run());

        Assert.Equal((code, code is null ? 1 : 0), ((refusal as RunnerException)?.Code, log.Steps.Count));
    }

    [Fact]
    public void A_replacement_cannot_misplace_columns_and_a_skip_does_not()
    {
        var log = new ServerLog(ShardMode.Pessimistic);
        RunnerException differs = log.Stop("alter table t1 add b int", "alter table t2 add b bigint first");

        log.Replace(differs, "alter table t2 add b int");
        Assert.Equal("AO-DDL-5153", log.Stop().Code);
        log.Replace(differs, "");
        Accept(log, "converted-values");
        log.Run();

        Assert.Equal("b,id,a", log.Columns("t2"));
    }

    [Fact]
    public void A_shards_truncated_partition_is_skipped_only_if_the_file_keeps_its_rows()
    {
        var log = new ServerLog(ShardMode.Pessimistic);
        log.Replace(log.Stop("alter table t1 truncate partition p0"), "");
        Assert.Equal("AO-WRK-4245", log.Stop().Code);

        log.Config = log.Config with { OwnSettings = log.Config.Settings with { FollowShards = false } };
        log.Run();

        Assert.Empty(log.Steps);
    }

    [Theory]
    [InlineData("alter table t2 add b datetime default now()")]
    [InlineData("alter table t2 rename column a to b")]
    [InlineData("alter table t2 modify a smallint")]
    [InlineData("create table _t2_gho like t2; alter table _t2_gho add b int not null;"
        + "rename table t2 to _t2_del, _t2_gho to t2")]
    public void A_column_change_of_a_shard_is_skipped_only_if_the_file_accepts_other_values(string sql)
    {
        var log = new ServerLog(ShardMode.Pessimistic);
        log.Replace(log.Stop(["alter table t1 add c int", .. sql.Split(';')]), "");

        RunnerException stop = log.Stop();
        Assert.Equal("AO-WRK-4245", stop.Code);
        Assert.Contains("accept: { up.t2: [converted-values] }", stop.Reason, StringComparison.Ordinal);
        Accept(log, "converted-values");
        log.Run();

        Assert.Empty(log.Steps);
    }

    [Fact]
    public void An_index_of_a_shard_is_skipped_without_a_line_in_the_file()
    {
        var log = new ServerLog(ShardMode.Pessimistic);
        log.Replace(log.Stop("alter table t1 add c int", "alter table t2 add key (a)"), "");

        log.Run();

        Assert.Empty(log.Steps);
    }

    [Fact]
    public void A_table_that_an_earlier_version_has_parked_agrees_with_one_that_has_details()
    {
        var log = new ServerLog(ShardMode.Pessimistic);
        log.Notes = log.Notes.SetItem("table/`up`.`t1`", """
            {"target":"`up`.`t`","schema":"CREATE TABLE `t` (`id` INT NOT NULL, `a` INT, PRIMARY KEY (`id`))",
             "applied":"log:0","park":{"reason":"","reached":"log:1","ddls":[
             "ALTER TABLE `up`.`t` ADD COLUMN `b` INT DEFAULT 1","ALTER TABLE `up`.`t` ADD KEY `k` (`b`)"]}}
            """);

        log.Run("flush logs", "alter table t2 add B int(3) default '1' comment 'c' first, add key K (B desc)");

        Assert.Single(log.Asked);
        Assert.Equal(log.Schema("up.t1"), log.Schema("up.t2"));
        Assert.Equal(log.Schema("up.t1").Column("b"), log.Schema("up.t2").Column("b"));
    }

    [Theory]
    [InlineData(ShardMode.None, "char(36) default (uuid())", true)]
    [InlineData(ShardMode.None, "int auto_increment unique", true)]
    [InlineData(ShardMode.None, "int default nextval(s)", true)]
    [InlineData(ShardMode.None, "datetime default now()", false)]
    [InlineData(ShardMode.Optimistic, "datetime default now()", true)]
    public void Values_that_the_log_lacks_are_not_made_up(ShardMode mode, string column, bool stops)
    {
        var log = new ServerLog(mode);
        log.Run($"alter table t1 add b {column}");

        Exception? stop = Record.Exception(() => log.Steps[0].Plan(Table, new(IsMariaDb: true), hasRows: true));

        Assert.Equal(stops ? "AO-DDL-5154" : null, stop is null ? null : ((RunnerException)stop).Code);
        Assert.NotNull(log.Steps[0].Plan(Table, new(IsMariaDb: true), hasRows: false));
        Assert.Null(log.Steps[0].Plan($"{Table[..^1]}, b {column})", new(IsMariaDb: true), hasRows: true));
    }

    [Theory]
    [InlineData("(id bigint, a int, own int, key (a), unique (id, a))", null)]
    [InlineData("(id smallint primary key comment 'c')",
        "ALTER TABLE `up`.`t2` CHANGE COLUMN `id` `id` INT NOT NULL COMMENT 'c', ADD COLUMN `a` INT AFTER `id`")]
    public void A_table_that_exists_is_only_widened(string there, string? expected) =>
        Assert.Equal(expected, new ServerLog().Steps[^1].Plan($"CREATE TABLE t {there}", new(IsMariaDb: true), true));

    [Theory]
    [InlineData("(id int primary key, a int unique)", "create table n (id int primary key, a int)")]
    [InlineData("(a date)", "create table n (a int)")]
    [InlineData("(id int, b int default 1)", "alter table t1 add b int default 2")]
    [InlineData("(id int)", "alter table t1 drop partition p0")]
    public void A_table_that_cannot_follow_is_a_conflict(string there, string sql)
    {
        var log = new ServerLog();
        log.Run(sql);

        Assert.Equal("AO-WRK-4234", Assert.Throws<RunnerException>(
            () => log.Steps[0].Plan($"CREATE TABLE t {there}", new(IsMariaDb: true), true)).Code);
    }

    private static void Accept(ServerLog log, string kind) => log.Config = log.Config with
    {
        OwnSettings = log.Config.Settings with
        {
            Accept = ImmutableSortedDictionary<string, ImmutableArray<string>>.Empty.Add("up.t2", [kind]),
        },
    };
}
