using ActorOrchestrator.DataMigration.Commands;
using ActorOrchestrator.DataMigration.MySql.Source;
using ActorOrchestrator.DataMigration.MySql.Tests.Source;
using MySqlConnector;

namespace ActorOrchestrator.DataMigration.MySql.Tests.Merging;

/// <summary>
/// Goal: releases that reach one shard after the other end with the right rows, or with a stop that names the table.
/// Method: short histories on two shards, each with a source of its own. A # stands for the shard's number.
/// </summary>
[Collection(nameof(Mergers))]
[Trait(Tier.Name, Tier.Slow)]
public sealed class MergeContract(SourceServers servers)
{
    private const string Table = "CREATE TABLE t (id INT PRIMARY KEY, a INT); INSERT t VALUES (#, #)";
    private const string Keeping = "shard-mode: optimistic\nfollow-shards: false";

    private const string ByTenant = """, extract-schema: { schema-regexp: "(.*)", target-column: shard }""";

    private const string TimedTable =
        "CREATE TABLE t (id INT PRIMARY KEY, a DATETIME(6)); INSERT t VALUES (#, '2020-01-01 00:00:00.12345#')";

    [Theory]
    [InlineData("pessimistic")]
    [InlineData("optimistic")]
    public Task A_shard_creates_fills_and_alters_a_table_after_the_other_has_done_so(string mode) =>
        RunAsync($"shard-mode: {mode}", Table, async cluster =>
        {
            await ReleaseAsync(
                cluster,
                "CREATE TABLE n (id INT PRIMARY KEY, old INT); CREATE INDEX i ON n (old); INSERT n VALUES (#, 10#); "
                + "ALTER TABLE n RENAME COLUMN old TO new; INSERT n VALUES (1#, 20#)");

            await cluster.AssertMergedAsync(isLevel: true);
        });

    [Fact]
    public Task A_column_that_one_shard_widens_and_drops_keeps_the_values_of_the_other() =>
        RunAsync("shard-mode: optimistic", Table, async cluster =>
        {
            await cluster.RunAsync(0, "ALTER TABLE t MODIFY a BIGINT; ALTER TABLE t DROP a");
            await cluster.RunAsync(1, "INSERT t VALUES (11, 11)");

            await CatchUpAsync(cluster);
            await cluster.AssertMergedAsync(isLevel: false);
        });

    [Theory]
    [InlineData("TIMESTAMP NULL ON UPDATE CURRENT_TIMESTAMP")]
    [InlineData("INT DEFAULT (a + 1)")]
    public Task A_column_that_an_update_fills_in_the_target_is_copied_when_its_shard_adds_it(string definition) =>
        RunAsync("shard-mode: optimistic\nauto-recopy: true", Table, async cluster =>
        {
            await cluster.RunAsync(0, $"ALTER TABLE t ADD u {definition}");
            await CatchUpAsync(cluster);
            await cluster.RunAsync(1, $"UPDATE t SET a = 9; ALTER TABLE t ADD u {definition}");

            await RealTime.UntilAsync(() => cluster.TryCatchUpAsync(TimeSpan.FromSeconds(1)));
            await cluster.AssertMergedAsync(isLevel: true);
        });

    [Fact]
    public Task A_shard_that_has_rounded_a_column_is_not_caught_up_until_all_have_done_so() =>
        RunAsync("shard-mode: optimistic", TimedTable, async cluster =>
        {
            // The row moves the checkpoint to the end of the binlog.
            await cluster.RunAsync(0, "ALTER TABLE t MODIFY a DATETIME(2); INSERT t VALUES (10, NULL)");
            SubtaskView waiting = await cluster.ExpectReasonAsync($"`{cluster.Name}_0`.`t` has narrowed `a`");
            Assert.Equal(("", true, false), (waiting.Code, waiting.IsBlocked, waiting.Figures.IsCaughtUp));
            Assert.False(await cluster.TryCatchUpAsync(TimeSpan.FromSeconds(5)));

            await cluster.RunAsync(1, "ALTER TABLE t MODIFY a DATETIME(2)");
            await CatchUpAsync(cluster);
            await ExpectNoWarningAsync(cluster);
            await cluster.AssertMergedAsync(isLevel: true);
        });

    [Fact]
    public Task A_rounding_that_was_reverted_stops_the_task_until_the_table_is_copied() =>
        RunAsync("shard-mode: optimistic", TimedTable, async cluster =>
        {
            await cluster.RunAsync(0, "ALTER TABLE t MODIFY a DATETIME; ALTER TABLE t MODIFY a DATETIME(6)");
            await ExpectStopAsync(cluster, "AO-WRK-4245", $"accept: {{ {cluster.Name}_0.t: [converted-values] }}");

            await cluster.CopyAsync("t");
            await CatchUpAsync(cluster);
            await ExpectNoWarningAsync(cluster);
            await cluster.AssertMergedAsync(isLevel: true);
        });

    [Fact]
    public Task A_copy_takes_all_shards_while_only_one_has_narrowed_a_column() =>
        RunAsync("shard-mode: optimistic", TimedTable, async cluster =>
        {
            await cluster.RunAsync(0, "ALTER TABLE t MODIFY a DATETIME NOT NULL");
            await cluster.RunAsync(1, "INSERT t VALUES (11, NULL)");
            await cluster.ExpectReasonAsync("has narrowed");

            await cluster.CopyAsync("t");

            await CatchUpAsync(cluster);
            await ExpectNoWarningAsync(cluster);
            await cluster.AssertMergedAsync(isLevel: false);
        });

    [Theory]
    [InlineData("pessimistic")]
    [InlineData("optimistic")]
    public Task Shards_that_convert_a_column_in_different_time_zones_stop_until_the_table_is_copied(string mode) =>
        RunAsync($"shard-mode: {mode}", TimedTable, async cluster =>
        {
            await ConvertInOwnZonesAsync(cluster);
            await ExpectStopAsync(cluster, "AO-WRK-4245", "has converted `a`");

            await cluster.CopyAsync("t");

            await CatchUpAsync(cluster);
            await ExpectNoWarningAsync(cluster);
            await cluster.AssertMergedAsync(isLevel: true);
        });

    [Theory]
    [InlineData("pessimistic", "TIMESTAMP NULL", "TIMESTAMP NOT NULL DEFAULT CURRENT_TIMESTAMP")]
    [InlineData("optimistic", "TIMESTAMP NULL", "TIMESTAMP NOT NULL DEFAULT CURRENT_TIMESTAMP")]
    [InlineData("pessimistic", "INT", "INT NOT NULL AUTO_INCREMENT")]
    public Task NULLs_that_each_shard_replaces_with_its_own_values_are_copied(string mode, string from, string to) =>
        RunAsync(
            $"shard-mode: {mode}\nauto-recopy: true",
            $"CREATE TABLE t (id INT PRIMARY KEY, a {from}, KEY (a)); INSERT t VALUES (#, NULL)",
            async cluster =>
            {
                string alter = $"ALTER TABLE t MODIFY a {to}, ALGORITHM = COPY; SET timestamp = DEFAULT";
                await cluster.RunAsync(0, $"SET timestamp = UNIX_TIMESTAMP() - 5; {alter}");
                await cluster.RunAsync(1, alter);

                await RealTime.UntilAsync(() => cluster.TryCatchUpAsync(TimeSpan.FromSeconds(1)));
                await cluster.AssertMergedAsync(isLevel: false);
            });

    [Theory]
    [InlineData("BIGINT NOT NULL DEFAULT 1")]
    [InlineData("INT NOT NULL")]
    public Task A_shard_does_not_wait_for_one_that_added_and_changed_the_column_before_the_task(string later) =>
        RunWithShardAheadAsync($"ALTER TABLE t ADD d BIGINT NOT NULL; ALTER TABLE t MODIFY d {later}", async cluster =>
        {
            await RealTime.UntilAsync(() => cluster.TryCatchUpAsync(TimeSpan.FromSeconds(1)));
            await cluster.AssertMergedAsync(isLevel: true);
        });

    [Fact]
    public Task A_copy_ends_the_conflict_with_a_shard_that_changed_the_new_column_before_the_task() =>
        RunWithShardAheadAsync("ALTER TABLE t ADD d INT; ALTER TABLE t MODIFY d VARCHAR(20)", async cluster =>
        {
            await RealTime.UntilAsync(async () => !(await cluster.Client.ReadAsync(default)).Locks.IsEmpty);

            await cluster.CopyAsync("t");

            await RealTime.UntilAsync(() => cluster.TryCatchUpAsync(TimeSpan.FromSeconds(1)));
            await cluster.AssertMergedAsync(isLevel: true);
        });

    [Fact]
    public Task The_advised_copy_repairs_a_release_that_was_rolled_back_on_one_shard_of_a_source() =>
        MergeCluster.RunAsync(servers, ["a", "a"], async cluster =>
        {
            await cluster.RunAsync(0, Table.Replace('#', '0'));
            await cluster.RunAsync(1, Table.Replace('#', '1'));
            await cluster.StartAsync("shard-mode: pessimistic");
            await CatchUpAsync(cluster);
            await cluster.RunAsync(0, "ALTER TABLE t ADD n INT; INSERT t VALUES (10, 1, 2); ALTER TABLE t DROP n");
            await cluster.RunAsync(1, "ALTER TABLE t ADD m INT; INSERT t VALUES (11, 3, 4)");
            await cluster.RunAsync(0, "ALTER TABLE t ADD m INT");

            await RealTime.UntilAsync(cluster.TryRepairAsync);

            await RealTime.UntilAsync(() => cluster.TryCatchUpAsync(TimeSpan.FromSeconds(1)));
            await cluster.AssertMergedAsync(isLevel: true);
        });

    [Fact]
    public Task The_rows_of_a_truncated_shard_stay_on_request_until_the_table_is_copied() =>
        RunAsync("shard-mode: pessimistic\nfollow-shards: false", Table, async cluster =>
        {
            await cluster.RunAsync(0, "TRUNCATE t; INSERT t VALUES (10, 10)");
            await CatchUpAsync(cluster);
            Assert.Equal("0,1,10", await IdsAsync(cluster, "t"));
            await cluster.AssertMergedAsync(isLevel: true);

            await cluster.CopyAsync("t");
            await CatchUpAsync(cluster);
            Assert.Equal("1,10", await IdsAsync(cluster, "t"));
            await ExpectNoWarningAsync(cluster);
        });

    [Fact]
    public Task A_task_that_follows_its_shards_ends_with_only_the_renamed_table_and_its_key() => RunAsync(
        "shard-mode: optimistic\nfollow-shards: true",
        $"{Table}; CREATE TABLE c (id INT PRIMARY KEY, p INT, CONSTRAINT owner FOREIGN KEY (p) REFERENCES t (id) "
        + "ON DELETE CASCADE); INSERT c VALUES (#, #)",
        async cluster =>
        {
            await ReleaseAsync(cluster, "RENAME TABLE c TO d");

            await cluster.AssertMergedAsync(isLevel: true);
            Assert.Equal("d,t", await ListAsync(
                $"TABLE_NAME FROM information_schema.TABLES WHERE TABLE_SCHEMA = '{cluster.Name}'"));
            Assert.Equal("owner", await ListAsync(
                "CONSTRAINT_NAME FROM information_schema.REFERENTIAL_CONSTRAINTS "
                + $"WHERE CONSTRAINT_SCHEMA = '{cluster.Name}'"));
        });

    [Fact]
    public Task A_key_that_a_former_shard_has_left_under_a_needed_name_is_removed_by_a_copy() =>
        RunAsync(Keeping, $"{Table}; CREATE TABLE u LIKE t; INSERT u VALUES (#, #)", async cluster =>
        {
            static string Child(string parent, int shard) =>
                "CREATE TABLE c (id INT PRIMARY KEY, p INT, CONSTRAINT owner FOREIGN KEY (p) "
                + $"REFERENCES {parent} (id) ON DELETE CASCADE); INSERT c VALUES ({shard}, {shard})";

            await cluster.RunAsync(0, $"{Child("u", 0)}; DROP TABLE c");
            await CatchUpAsync(cluster);
            await cluster.RunAsync(1, Child("t", 1));

            await RealTime.UntilAsync(cluster.TryRepairAsync);
            await RealTime.UntilAsync(() => cluster.TryCatchUpAsync(TimeSpan.FromSeconds(1)));
            Assert.Equal("1", await IdsAsync(cluster, "c"));
        });

    [Theory]
    [InlineData("pessimistic", "DATETIME(6) DEFAULT CURRENT_TIMESTAMP(6)", "DATETIME(6) DEFAULT CURRENT_TIMESTAMP(6)")]
    [InlineData("optimistic", "DATETIME(6) DEFAULT CURRENT_TIMESTAMP(6)", "DATETIME(6) DEFAULT CURRENT_TIMESTAMP(6)")]
    [InlineData("pessimistic", "INT DEFAULT 5", "INT")]
    [InlineData("optimistic", "INT DEFAULT 5", "INT NOT NULL")]
    public Task A_column_that_a_former_shard_has_left_needs_a_copy_if_it_has_given_rows_other_values(
        string mode, string left, string added) =>
        RunAsync($"shard-mode: {mode}\nfollow-shards: false", Table, async cluster =>
        {
            await cluster.RunAsync(0, $"CREATE TABLE n (id INT PRIMARY KEY, b {left}); INSERT n (id) VALUES (1)");
            await CatchUpAsync(cluster);
            await cluster.RunAsync(0, "DROP TABLE n; CREATE TABLE n (id INT PRIMARY KEY); INSERT n VALUES (2)");
            await CatchUpAsync(cluster);

            await cluster.RunAsync(0, $"ALTER TABLE n ADD b {added}");

            await RealTime.UntilAsync(cluster.TryRepairAsync);
            await RealTime.UntilAsync(() => cluster.TryCatchUpAsync(TimeSpan.FromSeconds(1)));
            await cluster.AssertMergedAsync(isLevel: false);
        });

    [Fact]
    public Task The_name_of_a_key_is_freed_although_another_statement_has_locked_its_table() => RunAsync(
        Keeping,
        $"{Table}; CREATE TABLE c (id INT PRIMARY KEY, p INT, CONSTRAINT owner FOREIGN KEY (p) REFERENCES t (id) "
        + "ON DELETE CASCADE); INSERT c VALUES (#, #)",
        async cluster =>
        {
            // The rename locks c, and then waits for the reader of z.
            string use = $"USE {cluster.Name};";
            await using MySqlConnection reader = await servers.Target.OpenAsync();
            await reader.RunAsync($"{use} CREATE TABLE z (id INT); BEGIN; DO (SELECT COUNT(*) FROM z)", default);
            Task rename = servers.Target.ExecuteAsync($"{use} RENAME TABLE c TO e, e TO c, z TO zz");
            await UntilTargetHasAsync("INFO LIKE '%RENAME TABLE c%' AND STATE LIKE '%metadata lock'");

            await cluster.RunAsync(0, "RENAME TABLE c TO d");
            await UntilTargetHasAsync($"INFO LIKE 'DO SLEEP%' OR INFO LIKE '%`{cluster.Name}`.%'");
            await reader.RunAsync("COMMIT", default);
            await rename;

            await CatchUpAsync(cluster);
            Assert.Equal("0", await IdsAsync(cluster, "d"));
        });

    [Fact]
    public Task A_new_table_does_not_wait_for_a_shard_that_has_since_renamed_its_next_column_and_reused_the_name() =>
        MergeCluster.RunAsync(servers, ["a", "b"], async cluster =>
        {
            const string First = "ALTER TABLE t ADD d INT DEFAULT 1";
            const string Second = "ALTER TABLE t RENAME COLUMN d TO e; ALTER TABLE t ADD d INT DEFAULT 7";
            await cluster.RunAsync(0, $"{Table.Replace('#', '0')}; {First}");
            await cluster.StartAsync("shard-mode: optimistic\nauto-recopy: true");
            await CatchUpAsync(cluster);
            await cluster.RunAsync(0, Second);
            await CatchUpAsync(cluster);
            await cluster.RunAsync(1, Table.Replace('#', '1'));
            await CatchUpAsync(cluster);

            await cluster.RunAsync(1, $"{First}; {Second}");

            await RealTime.UntilAsync(() => cluster.TryCatchUpAsync(TimeSpan.FromSeconds(1)));
            await cluster.AssertMergedAsync(isLevel: true);
        });

    [Fact]
    public Task A_cascade_reaches_only_its_own_shard_when_ids_collide() => RunAsync(
        "shard-mode: pessimistic",
        "CREATE TABLE t (id INT PRIMARY KEY); INSERT t VALUES (1); CREATE TABLE c (id INT PRIMARY KEY, p INT, "
        + "FOREIGN KEY (p) REFERENCES t (id) ON DELETE CASCADE); INSERT c VALUES (#, 1)",
        async cluster =>
        {
            await ReleaseAsync(cluster, "ALTER TABLE c ADD note INT; DELETE FROM t WHERE # = 0");

            Assert.Equal("1", await IdsAsync(cluster, "c"));
        },
        route: ByTenant);

    [Fact]
    public Task Sources_that_alter_two_tables_in_opposite_orders_do_not_wait_for_each_other() =>
        RunAsync("shard-mode: pessimistic", $"{Table}; CREATE TABLE u LIKE t; INSERT u VALUES (#, #)", async cluster =>
        {
            await cluster.RunAsync(0, "ALTER TABLE t RENAME COLUMN a TO b; ALTER TABLE u DROP a");
            await cluster.RunAsync(1, "ALTER TABLE u DROP a; ALTER TABLE t RENAME COLUMN a TO b");

            await CatchUpAsync(cluster);
            await cluster.AssertMergedAsync(isLevel: true);
        });

    [Theory]
    [InlineData("auto-recopy: true", true)]
    [InlineData("accept: { '*.t': [converted-values] }", false)]
    public Task Values_that_shards_have_converted_differently_are_repaired_or_accepted(string line, bool isRepaired) =>
        RunAsync($"shard-mode: pessimistic\n{line}", TimedTable, async cluster =>
        {
            await ConvertInOwnZonesAsync(cluster);
            await CatchUpAsync(cluster);

            Assert.Equal(isRepaired ? "2" : "1", await ListAsync($"COUNT(DISTINCT HOUR(a)) FROM {cluster.Name}.t"));
        });

    [Theory]
    [InlineData("TRUNCATE t; INSERT t VALUES (10, 10)", "1,10")]
    [InlineData("DROP TABLE t", "1")]
    public Task A_shard_that_loses_its_rows_stops_the_task_until_the_table_is_copied(string sql, string ids) =>
        RunAsync("shard-mode: pessimistic\nauto-recopy: true", Table, async cluster =>
        {
            await cluster.RunAsync(0, sql);
            await ExpectStopAsync(cluster, "AO-WRK-4240", "follow-shards: false");
            Assert.Equal("0,1", await IdsAsync(cluster, "t"));

            Assert.True(await cluster.TryRepairAsync());

            await CatchUpAsync(cluster);
            Assert.Equal(ids, await IdsAsync(cluster, "t"));
        });

    [Theory]
    [InlineData("TRUNCATE t; INSERT t VALUES (10, 10)", "1,10,99")]
    [InlineData("DROP TABLE t", "1,99")]
    public Task A_column_of_the_route_limits_the_deletion_to_the_rows_of_one_shard(string sql, string ids) => RunAsync(
        "shard-mode: pessimistic\nfollow-shards: true",
        Table,
        async cluster =>
        {
            // A new copy would lose this row.
            await servers.Target.ExecuteAsync($"INSERT {cluster.Name}.t VALUES (99, 99, 'target')");

            await cluster.RunAsync(0, sql);

            await CatchUpAsync(cluster);
            Assert.Equal(ids, await IdsAsync(cluster, "t"));
        },
        ByTenant);

    [Fact]
    public Task A_column_that_two_sources_fill_alike_does_not_delete_the_rows_of_both() => RunAsync(
        "shard-mode: pessimistic\nfollow-shards: true",
        Table,
        async cluster =>
        {
            await cluster.RunAsync(0, "DROP TABLE t");

            await CatchUpAsync(cluster);
            Assert.Equal("1", await IdsAsync(cluster, "t"));
        },
        route: """, extract-schema: { schema-regexp: "(merge).*", target-column: shard }""");

    [Fact]
    public Task Rows_that_move_between_shards_in_both_directions_wait_for_their_deletes() =>
        RunAsync("shard-mode: pessimistic", $"{Table}; CREATE TABLE slow LIKE t", async cluster =>
        {
            await using MySqlConnection blocker = await servers.Target.OpenAsync();
            await blocker.RunAsync($"BEGIN; INSERT {cluster.Name}.slow VALUES (0, 0)", default);
            await cluster.RunAsync(0, "INSERT slow VALUES (0, 0); DELETE FROM t");
            await cluster.RunAsync(1, "DELETE FROM t; INSERT t VALUES (0, 7)");
            await cluster.RunAsync(0, "INSERT t VALUES (1, 8)");
            await cluster.ExpectReasonAsync("may have moved");

            await blocker.RunAsync("ROLLBACK", default);

            await CatchUpAsync(cluster);
            await cluster.AssertMergedAsync(isLevel: true);
        });

    [Fact]
    public Task Real_duplicates_stop_both_sources_and_their_values_are_not_quoted() => RunAsync(
        "shard-mode: pessimistic",
        "CREATE TABLE t (id INT PRIMARY KEY, mail VARCHAR(20) UNIQUE); INSERT t VALUES (#, 'secret#')",
        async cluster =>
        {
            await cluster.RunAsync(0, "INSERT t VALUES (10, 'secret1')");
            await cluster.RunAsync(1, "INSERT t VALUES (11, 'secret0')");

            await RealTime.UntilAsync(async () => (await cluster.ReadAsync()).Subtasks
                .All(one => one is { Code: "AO-TGT-4710", NextTry: null }));
            SubtaskView stopped = await cluster.ExpectReasonAsync("mail'");
            Assert.DoesNotContain("secret", stopped.Reason, StringComparison.Ordinal);
        });

    [Fact]
    public Task A_duplicate_of_a_row_that_a_former_shard_has_left_gets_only_the_advice_to_copy() =>
        RunAsync(Keeping, Table, async cluster =>
        {
            await cluster.RunAsync(0, "TRUNCATE t; INSERT t VALUES (0, 5)");

            await ExpectStopAsync(cluster, "AO-TGT-4710", "was truncated. To delete them, run ao task copy");
        });

    [Fact]
    public Task A_unique_key_reaches_the_target_when_the_only_shard_without_it_is_dropped() => RunAsync(
        "shard-mode: optimistic\nfollow-shards: true",
        Table,
        async cluster =>
        {
            await cluster.RunAsync(0, "ALTER TABLE t ADD UNIQUE KEY u (a)");
            await CatchUpAsync(cluster);

            await cluster.RunAsync(1, "DROP TABLE t");

            await ExpectUniqueKeysAsync(cluster, "a,shard");
        },
        ByTenant);

    [Theory]
    [InlineData("", "ADD UNIQUE ua (a)", "ADD UNIQUE ub (a)")]
    [InlineData(", UNIQUE k (a)", "DROP KEY k; ALTER TABLE t ADD UNIQUE k9 (a)", "")]
    [InlineData(", UNIQUE k (a)", "ADD UNIQUE k9 (a); ALTER TABLE t DROP KEY k", "")]
    [InlineData(", UNIQUE k (b)", "DROP KEY k, ADD UNIQUE k (a)", "DROP KEY k; ALTER TABLE t ADD UNIQUE k2 (a)")]
    public Task A_unique_key_that_shards_name_differently_reaches_the_target(string key, string first, string second) =>
        RunAsync("shard-mode: optimistic", TableWith(key), async cluster =>
        {
            await cluster.RunAsync(0, $"ALTER TABLE t {first}");
            await cluster.RunAsync(1, $"ALTER TABLE t {second}");

            await CatchUpAsync(cluster);
            await ExpectUniqueKeysAsync(cluster, "a,shard");
        },
        ByTenant);

    [Fact]
    public Task The_last_shard_adds_a_unique_key_under_its_own_name_before_it_is_caught_up() =>
        RunAsync("shard-mode: optimistic", Table, async cluster =>
        {
            await ReleaseAsync(cluster, "ALTER TABLE t ADD UNIQUE u# (a)");

            Assert.Equal("u1", await ListAsync($"INDEX_NAME {UniqueKeysOf(cluster)}"));
        });

    [Theory]
    [InlineData("optimistic")]
    [InlineData("pessimistic")]
    public Task A_shard_that_drops_a_unique_key_removes_it_from_the_target_under_any_name(string mode) =>
        MergeCluster.RunAsync(servers, ["a", "b"], async cluster =>
        {
            await cluster.RunAsync(0, TableWith(", UNIQUE u0 (a)").Replace('#', '0'));
            await cluster.StartAsync($"shard-mode: {mode}", sources: "a");
            await CatchUpAsync(cluster);
            await cluster.RunAsync(1, TableWith(", UNIQUE u1 (a)").Replace('#', '1'));
            await cluster.StartAsync($"shard-mode: {mode}");
            await CatchUpAsync(cluster);

            await cluster.RunAsync(1, "ALTER TABLE t DROP KEY u1; INSERT t VALUES (11, 1, 1)");

            await CatchUpAsync(cluster);
            await cluster.AssertMergedAsync(isLevel: false);
        });

    [Fact]
    public Task A_shard_that_joins_without_a_unique_key_removes_it_from_the_target_under_any_name() =>
        MergeCluster.RunAsync(servers, ["a", "a", "b"], async cluster =>
        {
            await cluster.RunAsync(0, TableWith(", UNIQUE u0 (a)").Replace('#', '0'));
            await cluster.RunAsync(1, TableWith(", UNIQUE u1 (a)").Replace('#', '1'));
            await cluster.StartAsync(Keeping, sources: "a");
            await CatchUpAsync(cluster);
            await servers.Target.ExecuteAsync($"ALTER TABLE {cluster.Name}.t RENAME INDEX u0 TO of_a_former_shard");

            await cluster.RunAsync(2, $"{TableWith("").Replace('#', '2')}, (12, 2, 2)");
            await cluster.StartAsync(Keeping);

            await CatchUpAsync(cluster);
            await cluster.AssertMergedAsync(isLevel: false);
        });

    [Theory]
    [InlineData(0, "DROP KEY k")]
    [InlineData(1, "DROP KEY k")]
    [InlineData(1, "DROP KEY k, ADD KEY k (a)")]
    public Task A_unique_key_returns_when_the_shard_that_has_just_dropped_it_is_dropped(int shard, string change) =>
        RunAsync("shard-mode: optimistic\nfollow-shards: true", TableWith(", UNIQUE k (a)"), async cluster =>
        {
            await cluster.RunAsync(shard, $"ALTER TABLE t {change}; DROP TABLE t");

            await CatchUpAsync(cluster);
            await ExpectUniqueKeysAsync(cluster, "a,shard");
        },
        ByTenant);

    [Theory]
    [InlineData("pessimistic")]
    [InlineData("optimistic")]
    public Task A_table_that_keeps_former_rows_gets_the_unique_key_that_its_new_shard_has_added_alone(string mode) =>
        RunAsync($"shard-mode: {mode}\nfollow-shards: false", TableWith(""), async cluster =>
        {
            // The second shard keeps the new table outside until it has its key.
            await cluster.RunAsync(
                0, "DROP TABLE t; CREATE TABLE t (id INT PRIMARY KEY, a INT, c INT); ALTER TABLE t ADD UNIQUE u (c)");
            await CatchUpAsync(cluster);

            await cluster.RunAsync(1, "DROP TABLE t");

            await ExpectUniqueKeysAsync(cluster, "c");
        });

    [Fact]
    public Task Former_rows_that_a_unique_key_refuses_stop_the_task_until_the_table_is_copied() =>
        RunAsync("shard-mode: pessimistic\nfollow-shards: false", TableWith(""), async cluster =>
        {
            await cluster.RunAsync(0, "UPDATE t SET a = 1; DROP TABLE t");
            await cluster.RunAsync(1, "DROP TABLE t");
            await CatchUpAsync(cluster);

            await cluster.RunAsync(0, "CREATE TABLE t (id INT PRIMARY KEY, a INT UNIQUE); INSERT t VALUES (5, 5)");

            await ExpectStopAsync(cluster, "AO-WRK-4245", "[unique-keys]");
            Assert.True(await cluster.TryRepairAsync());
            await RealTime.UntilAsync(() => cluster.TryCatchUpAsync(TimeSpan.FromSeconds(1)));
            await ExpectUniqueKeysAsync(cluster, "a");
        });

    private static string TableWith(string key) =>
        $"CREATE TABLE t (id INT PRIMARY KEY, a INT, b INT{key}); INSERT t VALUES (#, #, #)";

    private static string UniqueKeysOf(MergeCluster cluster) => "FROM information_schema.STATISTICS "
        + $"WHERE TABLE_SCHEMA = '{cluster.Name}' AND INDEX_NAME <> 'PRIMARY' AND NOT NON_UNIQUE";

    private static async Task ConvertInOwnZonesAsync(MergeCluster cluster)
    {
        const string Sql =
            "SET time_zone = '+0#:00'; ALTER TABLE t MODIFY a TIMESTAMP(6) NULL; SET time_zone = DEFAULT";
        await cluster.RunAsync(0, Sql.Replace('#', '0'));
        await cluster.RunAsync(1, Sql.Replace('#', '1'));
    }

    private static async Task ExpectStopAsync(MergeCluster cluster, string code, string text)
    {
        SubtaskView stopped = await cluster.ExpectReasonAsync(text);
        Assert.Equal((code, null), (stopped.Code, stopped.NextTry));
    }

    private static Task CatchUpAsync(MergeCluster cluster) => RealTime.UntilAsync(async () =>
    {
        Assert.DoesNotContain((await cluster.ReadAsync()).Subtasks, one => one is { Code: not "", NextTry: null });
        return await cluster.TryCatchUpAsync(TimeSpan.FromSeconds(1));
    });

    private static Task ExpectNoWarningAsync(MergeCluster cluster) =>
        RealTime.UntilAsync(async () => (await cluster.ReadAsync()).Subtasks.All(one => one.Warnings.IsEmpty));

    /// <summary>The second shard begins when the task has gone as far as it can without it.</summary>
    private static async Task ReleaseAsync(MergeCluster cluster, string sql)
    {
        await cluster.RunAsync(0, sql.Replace('#', '0'));
        await RealTime.UntilAsync(async () => await cluster.TryCatchUpAsync(TimeSpan.FromSeconds(0.3))
            || !(await cluster.Client.ReadAsync(default)).Locks.IsEmpty);
        await cluster.RunAsync(1, sql.Replace('#', '1'));
        await CatchUpAsync(cluster);
    }

    private Task RunAsync(string settings, string setup, Func<MergeCluster, Task> test, string route = "") =>
        MergeCluster.RunAsync(servers, ["a", "b"], async cluster =>
        {
            await cluster.RunAsync(0, setup.Replace('#', '0'));
            await cluster.RunAsync(1, setup.Replace('#', '1'));
            await cluster.StartAsync(settings, route);
            await CatchUpAsync(cluster);
            await test(cluster);
        });

    /// <summary>The second shard runs a release before the task starts, and the first one afterwards.</summary>
    private Task RunWithShardAheadAsync(string release, Func<MergeCluster, Task> test) =>
        MergeCluster.RunAsync(servers, ["a", "b"], async cluster =>
        {
            await cluster.RunAsync(0, Table.Replace('#', '0'));
            await cluster.RunAsync(1, $"{Table.Replace('#', '1')}; {release}");
            await cluster.StartAsync("shard-mode: optimistic\nauto-recopy: true");
            await CatchUpAsync(cluster);
            await cluster.RunAsync(0, release);
            await test(cluster);
        });

    /// <param name="columns">Of all unique keys except the primary key.</param>
    private Task ExpectUniqueKeysAsync(MergeCluster cluster, string columns) =>
        RealTime.UntilAsync(async () => columns.Is(await ListAsync($"COLUMN_NAME {UniqueKeysOf(cluster)}")));

    private Task UntilTargetHasAsync(string session) => RealTime.UntilAsync(async () =>
        await ListAsync($"ID FROM information_schema.PROCESSLIST WHERE ID <> CONNECTION_ID() AND ({session})") != "");

    private Task<string> IdsAsync(MergeCluster cluster, string table) => ListAsync($"id FROM {cluster.Name}.{table}");

    private async Task<string> ListAsync(string what) =>
        string.Join(',', (await servers.Target.QueryAsync($"SELECT {what} ORDER BY 1")).Select(row => row[0]));
}
