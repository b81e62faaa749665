using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.MySql.Tests.Source;
using ActorOrchestrator.DataMigration.MySql.Verifying;

namespace ActorOrchestrator.DataMigration.MySql.Tests.Verifying;

/// <summary>
/// Goal: a repair gets a task past any backlog on a damaged target, and no skipped change is forgotten.
/// Method: a real target is damaged, the source's changes stop the subtask, and plain queries judge the repair.
/// </summary>
[Collection(nameof(Verifiers))]
[Trait(Tier.Name, Tier.Slow)]
public sealed class RepairPermitsContract(SourceServers servers)
{
    private const string Missing = "AO-WRK-4237";
    private const string Cascade = "ON DELETE CASCADE ON UPDATE CASCADE";

    private static readonly string Table = "CREATE TABLE t (id INT PRIMARY KEY, u INT UNIQUE, v INT);"
        + $"INSERT t SELECT n, n, 0 FROM {Subtask.Numbers(2)}";

    private static readonly string Family = $"""
        {Table}; CREATE TABLE c (id INT PRIMARY KEY, t INT, FOREIGN KEY (t) REFERENCES t (id) {Cascade});
        CREATE TABLE g (id INT PRIMARY KEY, c INT, FOREIGN KEY (c) REFERENCES c (id) ON DELETE SET NULL);
        INSERT c SELECT id, id FROM t; INSERT g SELECT id, id FROM t
        """;

    [Theory]
    [InlineData("FULL")]
    [InlineData("MINIMAL")]
    public async Task A_backlog_that_meets_every_kind_of_damage_ends_with_equal_rows(string image)
    {
        await using Subtask subtask = await DamagedAsync(
            $"""
            {Family}; CREATE TABLE r (t INT, FOREIGN KEY (t) REFERENCES t (id)); INSERT r VALUES (50), (50), (51);
            CREATE TABLE former (id INT PRIMARY KEY); INSERT former VALUES (1)
            """,
            """
            DELETE FROM t WHERE id IN (1, 2, 3); INSERT t VALUES (200, 200, 9), (201, 201, 9), (202, 202, 9);
            UPDATE t SET v = 9 WHERE id IN (4, 99); UPDATE c SET t = 7 WHERE id = 8; UPDATE r SET t = 9 WHERE t = 51;
            DELETE FROM former
            """);
        await subtask.WriteAsync($"""
            SET binlog_row_image = {image}; UPDATE t SET v = v + 1 WHERE id < 4; DELETE FROM t WHERE id IN (2, 7, 9);
            UPDATE t SET id = 300 WHERE id = 3; UPDATE t SET id = 301 WHERE id = 300; INSERT t VALUES (3, 303, 1);
            INSERT t VALUES (200, 400, 1); UPDATE t SET id = 201 WHERE id = 5; UPDATE t SET u = 202 WHERE id = 6;
            UPDATE t SET u = 6 WHERE id = 4; UPDATE r SET t = t + 2; UPDATE former SET id = 2;
            RENAME TABLE former TO renamed; ALTER TABLE t ADD w INT DEFAULT 1; UPDATE t SET w = id WHERE id <> 99
            """);
        await subtask.FailsAsync(Missing, "ao task verify <task> --repair");

        Assert.Empty(await RepairAsync(subtask));

        foreach (string table in (string[])["t", "c", "g", "r", "renamed"])
        {
            await subtask.AssertEqualAsync($"SELECT * FROM {table} ORDER BY 1");
        }
    }

    [Fact]
    public async Task A_missing_row_that_changes_all_the_time_is_restored()
    {
        await using Subtask subtask = await DamagedAsync(Table, "DELETE FROM t WHERE id = 1");
        await using (new Writers(subtask, 1, _ => "UPDATE t SET v = v + 1 WHERE id = 1"))
        {
            Assert.Empty(await RepairAsync(subtask));
        }

        await subtask.AssertEqualAsync();
    }

    [Fact]
    public async Task Rows_in_different_ranges_get_their_unique_values_back()
    {
        await using Subtask subtask = await DamagedAsync(
            $"{Table}; INSERT t SELECT n + 100, n + 100, 0 FROM {Subtask.Numbers(4)}",
            "DELETE FROM t WHERE id IN (1, 10050); INSERT t VALUES (1, 10050, 0), (10050, 1, 0)");
        await using Comparison comparison = await Comparison.OfAsync(subtask);

        // Time passes so fast that each range is decided by itself.
        var verifier = new Verifier(
            comparison.Servers, comparison.Progress, new VerifyOptions { Repairs = true }, new RacingClock());
        TableResult result = await verifier.CompareAsync(new(subtask.Name, "t"), begun: null, default);

        Assert.Equal((Verdict.Equal, 2, 0), (result.Verdict, result.Repaired, result.Remarks.Length));
        Assert.Equal("", await subtask.ShowAsync(subtask.Target, "SELECT * FROM t WHERE id <> u"));
    }

    [Fact]
    public async Task A_cascade_that_is_skipped_after_its_children_were_compared_is_repaired()
    {
        await using Subtask subtask = await DamagedAsync(Family, "DO 0");

        Assert.Empty(await RepairAsync(subtask, async comparison =>
        {
            await comparison.DamageAsync("DELETE FROM t WHERE id = 1");
            await subtask.WriteAsync("DELETE FROM t WHERE id = 1");
            Assert.Null(await comparison.Progress.WaitAsync(default));
        }));

        await subtask.AssertEqualAsync("SELECT * FROM g LEFT JOIN c USING (id) ORDER BY 1");
    }

    [Fact]
    public async Task After_an_interrupted_repair_the_task_warns_and_skips_no_more()
    {
        await using Subtask subtask = await DamagedAsync(Table, "DELETE FROM t WHERE id = 1");
        await subtask.WriteAsync("UPDATE t SET v = 1");
        await using (Comparison interrupted = await Comparison.OfAsync(subtask, runs: false))
        {
            await PermitsOf(interrupted).OpenAsync([], default);
            await subtask.CatchUpAsync();
        }

        await RealTime.UntilAsync(async () => await WarningsAsync(subtask) is [_], () => "The task does not warn.");
        Assert.Contains("`t` were skipped", subtask.Status.Warnings[0], StringComparison.Ordinal);
        await subtask.WriteAsync("UPDATE t SET v = 2");
        await subtask.FailsAsync(Missing, "");

        Assert.Empty(await RepairAsync(subtask));
        Assert.Empty(await WarningsAsync(subtask));
    }

    [Theory]
    [InlineData("t", "update", "INSERT t VALUES (200, -1, 0)", "AO-TGT-4710")]
    [InlineData("t", "delete", "INSERT t VALUES (200, -1, 0)", "AO-TGT-4710")]
    [InlineData("g", "delete", "DELETE FROM t WHERE id = 1", Missing)]
    public async Task No_change_is_skipped_that_a_filter_keeps_from_being_repaired(
        string table, string filtered, string sql, string code)
    {
        await using Subtask subtask = await DamagedAsync(Family, "UPDATE t SET id = 200 WHERE id = 1");
        subtask.Config = subtask.Config with { EventFilters = [new EventFilter("*", table) { Events = [filtered] }] };
        await using Comparison comparison = await Comparison.OfAsync(subtask, runs: false);
        await PermitsOf(comparison).OpenAsync([], default);
        await subtask.WriteAsync(sql);

        await subtask.FailsAsync(code, "");
    }

    [Fact]
    public Task Random_damage_with_a_random_backlog_is_repaired() => Seeds.ForEachAsync(1, async seed =>
    {
        static string Change(Random random)
        {
            (int one, int other) = (random.Next(130), random.Next(130));
            string[] changes =
            [
                $"DELETE FROM t WHERE id = {one}", $"INSERT IGNORE t VALUES ({one}, {other}, 1)",
                $"UPDATE IGNORE t SET id = {other} WHERE id = {one}", $"UPDATE t SET v = {other} WHERE id = {one}",
                $"UPDATE IGNORE t SET u = {other} WHERE id = {one}", $"INSERT IGNORE c VALUES ({one}, {other})",
                $"UPDATE IGNORE c SET t = {other} WHERE id = {one}", $"DELETE FROM c WHERE id = {one}",
            ];
            return $"SET binlog_row_image = {(one % 2 is 0 ? "FULL" : "MINIMAL")}; {random.GetItems(changes, 1)[0]}";
        }

        var random = new Random(seed);
        string Changes(int count) => string.Join(';', Enumerable.Range(0, count).Select(_ => Change(random)));
        await using Subtask subtask = await DamagedAsync(Family, Changes(60));
        await subtask.WriteAsync(Changes(300));

        Assert.Empty(await RepairAsync(subtask));

        await subtask.WriteAsync(Changes(100));
        foreach (string table in (string[])["t", "c", "g"])
        {
            await subtask.AssertEqualAsync($"SELECT * FROM {table} ORDER BY 1");
        }
    });

    private static RepairPermits PermitsOf(Comparison comparison) =>
        new(comparison.Servers, comparison.Progress, _ => null);

    /// <summary>A new runner asks the target at once.</summary>
    private static async Task<ImmutableArray<string>> WarningsAsync(Subtask subtask)
    {
        await subtask.KillAsync();
        await subtask.CatchUpAsync();
        return subtask.Status.Warnings;
    }

    private static async Task<TableName[]> RepairAsync(Subtask subtask, Func<Comparison, Task>? afterFirstPass = null)
    {
        await using Comparison comparison = await Comparison.OfAsync(subtask, runs: false);
        RepairPermits permits = PermitsOf(comparison);
        var options = new VerifyOptions { Repairs = true, SkipsConflicts = permits.SkipsConflicts };
        await permits.OpenAsync([], default);
        comparison.Resume();
        Assert.Null(await comparison.Progress.WaitAsync(default));
        await permits.BeginComparisonAsync(default);
        List<TableResult> results = await comparison.AllAsync(options);
        await (afterFirstPass?.Invoke(comparison) ?? Task.CompletedTask);
        return await permits.CloseAsync(
            results, name => comparison.VerifierOf(options).CompareAsync(name, begun: null, default), default);
    }

    private async Task<Subtask> DamagedAsync(string tables, string damage)
    {
        Subtask subtask = await Subtask.OnAsync(servers, tables);
        await subtask.CatchUpAsync();
        await subtask.PauseAsync();
        await subtask.Target.ExecuteAsync($"USE {subtask.Name}; SET foreign_key_checks = 0; {damage}");
        return subtask;
    }

    private sealed class RacingClock : TimeProvider
    {
        private long _readings;

        public override long GetTimestamp() => ++_readings * 2 * TimestampFrequency;
    }
}
