using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.MySql.Tests.Source;
using ActorOrchestrator.DataMigration.MySql.Verifying;

namespace ActorOrchestrator.DataMigration.MySql.Tests.Verifying;

/// <summary>
/// Goal: a comparison is right while the source is written to, and says so if it cannot know.
/// Method: real servers, a subtask that runs by itself, and four sessions that change rows at random.
/// </summary>
[Collection(nameof(Verifiers))]
[Trait(Tier.Name, Tier.Slow)]
public sealed class UnderWritesContract(SourceServers servers)
{
    private const string LargeEvent = "CREATE TABLE noise.large (n INT, b LONGBLOB);"
        + "INSERT noise.large VALUES (1, REPEAT('a', 1500000)); UPDATE noise.large SET n = 2; DROP TABLE noise.large";

    private static readonly string Tables = $"""
        CREATE TABLE k (id INT, v INT); CREATE TABLE t (id INT PRIMARY KEY, v INT);
        INSERT t SELECT n, 0 FROM {Subtask.Numbers(3)}; INSERT k SELECT id % 40, 0 FROM t WHERE id < 100
        """;

    [Fact]
    public async Task Four_writers_raise_no_false_alarm_in_20_runs()
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, Tables);
        await using Comparison comparison = await Comparison.OfAsync(subtask);
        await using (var writers = new Writers(subtask, 4, Change))
        {
            for (int run = 1; run <= 20; run++)
            {
                await RealTime.UntilAsync(() => writers.Done > run * 20);
                Assert.All(await comparison.AllAsync(), table => Assert.True(
                    table.Verdict is not Verdict.Differs && table.Gaps.IsEmpty, string.Join(' ', table.Samples)));
            }
        }

        await comparison.AssertEqualAsync();
    }

    [Fact]
    public async Task A_damage_among_writes_is_found_and_repaired_and_no_write_is_lost()
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, Tables);
        await using (Comparison comparison = await Comparison.OfAsync(subtask))
        await using (new Writers(subtask, 4, Change))
        {
            await comparison.DamageAsync("UPDATE t SET v = 7 WHERE id >= 800; DELETE FROM t WHERE id = 700");

            Assert.Equal("t Differs -1 +0 ~200", Comparison.Brief((await comparison.AllAsync())[1]));
            Assert.Equal(201, (await comparison.AllAsync(new VerifyOptions { Repairs = true }))[1].Repaired);
        }

        await subtask.AssertEqualAsync();
    }

    [Fact]
    public async Task What_a_paused_task_has_not_got_to_is_undecided_and_is_not_repaired()
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, Tables);
        await subtask.CatchUpAsync();
        await subtask.PauseAsync();
        await subtask.WriteAsync("INSERT t VALUES (5000, 1)");

        await using (Comparison comparison = await Comparison.OfAsync(subtask, runs: false))
        {
            TableResult result = (await comparison.AllAsync(new VerifyOptions { Repairs = true }))[1];

            Assert.Equal((Verdict.Incomplete, 1, 0), (result.Verdict, result.Undecided, result.Repaired));
            Assert.Contains("is paused", Assert.Single(result.Gaps), StringComparison.Ordinal);
        }

        await subtask.AssertEqualAsync();
    }

    [Fact]
    public async Task Rows_that_a_filter_keeps_are_neither_a_difference_nor_deleted()
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, Tables);
        subtask.Config = subtask.Config with { EventFilters = [new EventFilter("*", "t") { Events = ["delete"] }] };
        await using Comparison comparison = await Comparison.OfAsync(subtask);
        await subtask.WriteAsync("DELETE FROM t WHERE id = 1");
        await comparison.DamageAsync("UPDATE t SET v = 7 WHERE id = 2");

        TableResult result = (await comparison.AllAsync(new VerifyOptions { Repairs = true }))[1];

        Assert.Equal((Verdict.Incomplete, 1), (result.Verdict, result.Repaired));
        Assert.Equal("1,0 2,0", await subtask.ShowAsync(subtask.Target, "SELECT * FROM t WHERE id IN (1, 2)"));
    }

    [Fact]
    public async Task A_row_that_is_damaged_across_the_line_of_where_is_repaired_and_not_deleted()
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, "CREATE TABLE t (id INT PRIMARY KEY, v INT)");
        subtask.Config = subtask.Config with { Settings = new SubtaskSettings { Where = "v < 10" } };
        await using (Comparison comparison = await Comparison.OfAsync(subtask))
        {
            await subtask.WriteAsync("INSERT t VALUES (1, 1), (2, 50)");
            Assert.Null(await comparison.Progress.WaitAsync(default));
            await comparison.DamageAsync("UPDATE t SET v = IF(id = 1, 99, 2)");

            Assert.Equal(2, (await comparison.AllAsync(new VerifyOptions { Repairs = true }))[0].Repaired);
        }

        await subtask.AssertEqualAsync();
    }

    [Fact]
    public async Task An_event_beyond_max_allowed_packet_hides_the_end_of_the_log_from_nobody()
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, Tables);
        await subtask.CatchUpAsync();
        await subtask.PauseAsync();
        await subtask.WriteAsync(LargeEvent);
        await subtask.SetGlobalAsync("max_allowed_packet", "2097152");

        await using Comparison comparison = await Comparison.OfAsync(subtask);

        Assert.Null(await comparison.Progress.WaitAsync(default));
    }

    [Fact]
    public async Task A_copy_behind_an_event_beyond_max_allowed_packet_knows_its_GTIDs()
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, Tables);
        await subtask.WriteAsync(LargeEvent);
        await subtask.SetGlobalAsync("max_allowed_packet", "2097152");

        await subtask.CatchUpAsync();

        Assert.Equal((await subtask.LogEndAsync()).BinlogGtid, LogPosition.Parse(subtask.Status.Position).Gtid);
    }

    [Fact]
    public async Task An_interrupted_run_continues_behind_its_bound()
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, Tables);
        await using Comparison comparison = await Comparison.OfAsync(subtask);
        await comparison.DamageAsync("DELETE FROM t WHERE id IN (500, 501)");
        var name = new TableName(subtask.Name, "t");

        TableResult result = await comparison.VerifierOf().CompareAsync(
            name, new TableResult(name) { Rows = 501, Extra = 1, Bound = Convert.ToHexString("500"u8) }, default);

        Assert.Equal(("t Differs -1 +1 ~0", 1000), (Comparison.Brief(result), result.Rows));
    }

    [Fact]
    public async Task The_log_names_the_rows_that_have_changed_so_that_only_those_are_read()
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, Tables);
        await using Comparison comparison = await Comparison.OfAsync(subtask);
        var log = new LogChanges(comparison.Servers);
        ImmutableSortedDictionary<string, string> before = await log.EndsAsync(default);
        await subtask.WriteAsync("UPDATE t SET id = 2000 WHERE id = 1; UPDATE t SET v = 1 WHERE id = 2; DELETE FROM k");
        Assert.Null(await comparison.Progress.WaitAsync(default));
        await comparison.DamageAsync("INSERT t VALUES (1, 0); UPDATE t SET v = 9 WHERE id IN (2, 3)");
        TableName[] names = [.. comparison.Servers.Tables.Select(table => table.Key)];

        ChangedRows changes = await log.ReadAsync(before, await log.EndsAsync(default), names, default);
        TableResult result = await comparison.VerifierOf().CompareAsync(names[1], [.. changes.Of(names[1])], default);

        Assert.Equal([true, false], comparison.Servers.Tables.Select(table => changes.WhyWhole(table) is not null));
        Assert.Equal(("t Differs -0 +1 ~1", 2), (Comparison.Brief(result), result.Rows));
    }

    [Theory]
    [InlineData("DROP TABLE @_2.t")]
    [InlineData("DROP DATABASE @_2")]
    [InlineData("RENAME TABLE @_2.t TO @_2.archive")]
    [InlineData("ALTER TABLE @_2.t RENAME @_2.archive")]
    public async Task A_merged_table_that_has_lost_a_shard_is_compared_whole(string statement)
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, Tables);
        string name = subtask.Name;
        await subtask.WriteAsync($"CREATE DATABASE {name}_2; CREATE TABLE {name}_2.t LIKE t");
        SubtaskConfig merging = subtask.Config with
        {
            Filter = new BlockAllowList { DoDbs = [name, $"{name}_2"] },
            Routes = [new RouteRule($"{name}_2", "t", name, "t")],
        };
        await using TaskServers compared = await TaskServers.OpenAsync([merging], default);
        var log = new LogChanges(compared);
        ImmutableSortedDictionary<string, string> before = await log.EndsAsync(default);
        await subtask.WriteAsync(statement.Replace("@", name, StringComparison.Ordinal));
        await compared.ListAsync(default);

        ChangedRows changes = await log.ReadAsync(before, await log.EndsAsync(default), [], default);
        await subtask.WriteAsync($"DROP DATABASE IF EXISTS {name}_2");

        Assert.NotNull(changes.WhyWhole(compared.Tables.Single(table => table.Key == new TableName(name, "t"))));
        Assert.Null(changes.WhyWhole(compared.Tables.Single(table => table.Key == new TableName(name, "k"))));
    }

    [Fact]
    public async Task A_validator_stops_at_a_changed_row_that_differs_and_only_warns_if_that_is_accepted()
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, Tables);
        subtask.Config = subtask.Config with { Settings = new SubtaskSettings { Validates = true } };
        await subtask.CatchUpAsync();
        await subtask.WriteAsync("UPDATE t SET v = 1 WHERE id = 1");
        await subtask.CatchUpAsync();
        await subtask.Target.ExecuteAsync($"UPDATE {subtask.Name}.t SET v = 2 WHERE id = 1");
        await subtask.WriteAsync("UPDATE t SET v = 1 WHERE id = 2");

        await subtask.AcceptLaterAsync("unlogged-changes", "validator has found");
        await subtask.CatchUpAsync();
        await subtask.WriteAsync("UPDATE t SET v = 3 WHERE id = 1");
        await subtask.CatchUpAsync();
        await subtask.Target.ExecuteAsync($"UPDATE {subtask.Name}.t SET v = 2 WHERE id = 1");
        await subtask.RunUntilAsync(_ => !subtask.Status.Warnings.IsEmpty);

        Assert.Contains(
            $"rows that differ in `{subtask.Name}`.`t`", Assert.Single(subtask.Status.Warnings),
            StringComparison.Ordinal);
        await subtask.Target.ExecuteAsync($"UPDATE {subtask.Name}.t SET v = 3 WHERE id = 1");
        await subtask.RunUntilAsync(_ => subtask.Status.Warnings.IsEmpty);
    }

    /// <summary>Only rows below 600; the hot ones change back and forth.</summary>
    private static string Change(Random random) => random.Next(8) switch
    {
        0 or 1 => $"UPDATE t SET v = 1 - v WHERE id = {random.Next(3)}",
        2 => $"UPDATE t SET v = v + 1 WHERE id BETWEEN {random.Next(3, 590)} AND 599 LIMIT 5",
        3 => $"DELETE FROM t WHERE id = {random.Next(3, 600)}",
        4 => $"INSERT t VALUES ({random.Next(600)}, 1)",
        5 => $"UPDATE t SET id = {random.Next(600)} WHERE id = {random.Next(3, 600)}",
        6 => $"UPDATE k SET v = 1 - v WHERE id = {random.Next(40)} LIMIT 1",
        _ => $"DELETE FROM k WHERE id = {random.Next(40)} LIMIT 1; INSERT k VALUES ({random.Next(40)}, 0)",
    };
}
