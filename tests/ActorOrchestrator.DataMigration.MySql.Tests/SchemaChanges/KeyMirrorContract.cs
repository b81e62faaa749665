using ActorOrchestrator.DataMigration.MySql.Tests.Differential;
using ActorOrchestrator.DataMigration.MySql.Tests.Source;

namespace ActorOrchestrator.DataMigration.MySql.Tests.SchemaChanges;

/// <summary>
/// Goal: a target has the source's indexes and foreign keys by name, except where an operator has decided otherwise.
/// Method: real servers. The statements of a test are one backlog, so no comparison comes between them.
/// </summary>
[Collection(nameof(SourceServers))]
[Trait(Tier.Name, Tier.Slow)]
public sealed class KeyMirrorContract(SourceServers servers)
{
    private const string Cascade = "FOREIGN KEY (p) REFERENCES p (id) ON DELETE CASCADE";
    private const string Declared = $"KEY (p), {Cascade}";
    private const string Named = $"CONSTRAINT old {Cascade}";
    private const string Unlogged = "SET sql_log_bin = 0";
    private const string NextDdl = "SET sql_log_bin = 1; ALTER TABLE c COMMENT 'next'";

    private const string Indexes = "SELECT DISTINCT LOWER(INDEX_NAME) FROM information_schema.STATISTICS "
        + "WHERE TABLE_SCHEMA = DATABASE() AND TABLE_NAME = 'c' AND INDEX_NAME <> 'PRIMARY' ORDER BY 1";

    [Theory]
    [InlineData(Named, $"ADD CONSTRAINT new {Cascade}", "DROP FOREIGN KEY old")]
    [InlineData(Named, "ADD FOREIGN KEY (p) REFERENCES p (id) ON DELETE SET NULL", "DROP FOREIGN KEY old")]
    [InlineData(Declared, "ADD KEY (p, n)", "DROP KEY p")]
    [InlineData(Declared, "ADD KEY (p)", "ADD KEY (p)", "DROP KEY p_2")]
    [InlineData(Cascade, "ADD KEY (p, n)")]
    [InlineData(Cascade, "ADD KEY (p, n)", "ADD KEY (p, id)", "RENAME KEY p TO first", "DROP KEY p_2")]
    [InlineData(Cascade, "ADD KEY wide (p, n)", "ADD KEY p (n)")]
    [InlineData(Cascade, "ADD UNIQUE (p)", "ADD KEY wide (p, n), DROP KEY p; INSERT c VALUES (3, 2, 3)")]
    [InlineData(Cascade, $"DROP FOREIGN KEY c_ibfk_1, ADD {Cascade} ON UPDATE CASCADE", "DROP FOREIGN KEY c_ibfk_2")]
    public async Task A_backlog_ends_with_the_keys_and_cascades_of_the_source(string keys, params string[] changes)
    {
        await using Subtask subtask = await CopyAsync(keys);

        await subtask.WriteAsync(
            string.Concat(changes.Select(change => $"ALTER TABLE c {change};")) + "DELETE FROM p WHERE id = 1");

        await subtask.AssertMirroredAsync();
        Assert.Empty(subtask.Status.Warnings);
    }

    [Fact]
    public async Task What_a_statement_has_revealed_about_an_index_survives_a_restart()
    {
        await using Subtask subtask = await CopyAsync("KEY (n)");
        await subtask.WriteAsync($"ALTER TABLE c ADD {Named}");
        await subtask.CatchUpAsync();
        await subtask.PauseAsync();

        await subtask.WriteAsync("ALTER TABLE c ADD KEY wide (p, n)");

        await subtask.AssertMirroredAsync();
        Assert.EndsWith("DROP INDEX `old`, ADD KEY `wide` (`p`,`n`)", await LastDdlAsync(subtask));
    }

    [Fact]
    public async Task A_quiet_source_is_compared_after_a_rotation_and_the_correction_builds_no_index()
    {
        await using Subtask subtask = await CopyAsync(Cascade);

        await subtask.WriteAsync("ALTER TABLE c ADD UNIQUE (p); FLUSH BINARY LOGS");

        await RealTime.Eventually(async () =>
        {
            await subtask.RunUntilAsync(_ => true);
            Assert.EndsWith("DROP INDEX `p`, RENAME INDEX `p_2` TO `p`", await LastDdlAsync(subtask));
        });
    }

    [Fact]
    public async Task A_cascade_that_was_changed_without_logging_stops_the_task_and_is_corrected_once_accepted()
    {
        await using Subtask subtask = await CopyAsync("CONSTRAINT old FOREIGN KEY (p) REFERENCES p (id)");

        await subtask.WriteAsync(
            $"{Unlogged}; ALTER TABLE c DROP FOREIGN KEY old; ALTER TABLE c ADD {Named}; {NextDdl}");

        await subtask.AcceptAsync("unlogged-changes", "cascading foreign keys");
        await subtask.AssertMirroredAsync();
    }

    [Fact]
    public async Task A_column_that_was_changed_without_logging_stops_the_task_until_the_table_is_copied()
    {
        await using Subtask subtask = await CopyAsync(Cascade);

        await subtask.WriteAsync($"{Unlogged}; ALTER TABLE c ADD unlogged INT DEFAULT 5; {NextDdl}");

        await subtask.FailsAsync("AO-WRK-4245", "has other columns");
        subtask.CopyOrder = new([new(subtask.Name, "c")], 1);
        await subtask.KillAsync();
        await subtask.AssertEqualAsync("SELECT * FROM c ORDER BY 1");
    }

    [Fact]
    public async Task A_unique_key_that_the_target_refuses_stops_the_task_until_that_is_accepted()
    {
        await using Subtask subtask = await CopyAsync(Cascade);
        await subtask.Target.ExecuteAsync($"UPDATE {subtask.Name}.c SET n = 0");

        await subtask.WriteAsync($"{Unlogged}; ALTER TABLE c ADD UNIQUE (n); {NextDdl}");
        await subtask.AcceptAsync("unique-keys", "refused to correct");
        await subtask.CatchUpAsync();
        await subtask.WriteAsync("INSERT p VALUES (3)");

        await subtask.AssertEqualAsync("SELECT * FROM p ORDER BY 1");
        Assert.Contains("Duplicate entry", Assert.Single(subtask.Status.Warnings));
    }

    [Fact]
    public async Task The_keys_of_an_operator_stand_in_for_those_of_the_source_and_stay()
    {
        await using Subtask subtask = await CopyAsync(Named);
        await subtask.Target.ExecuteAsync($"""
            USE {subtask.Name}; ALTER TABLE c DROP FOREIGN KEY old, ADD KEY early (n), ADD KEY id (n, p);
            ALTER TABLE c ADD CONSTRAINT mine {Cascade}
            """);

        await subtask.WriteAsync($"""
            ALTER TABLE c ADD KEY (n), ADD KEY (id, n), ADD CONSTRAINT new {Cascade};
            ALTER TABLE c DROP FOREIGN KEY old; DELETE FROM p WHERE id = 1;
            ALTER TABLE c DROP FOREIGN KEY new; DELETE FROM p
            """);

        await subtask.AssertEqualAsync("SELECT * FROM c");
        Assert.Equal("early id id_2 new", await subtask.ShowAsync(subtask.Target, Indexes));
    }

    [Theory]
    [InlineData("", "p", 0)]
    [InlineData("ALTER TABLE c ADD KEY plain (n)", "p plain", 1)]
    public async Task A_skipped_or_replaced_statement_is_not_made_up_for(string instead, string indexes, int warnings)
    {
        await using Subtask subtask = await CopyAsync(Cascade);
        await subtask.Target.ExecuteAsync($"UPDATE {subtask.Name}.c SET n = 0");
        await subtask.WriteAsync("ALTER TABLE c ADD UNIQUE (n)");
        string position = (await subtask.FailsAsync("AO-TGT-4720", "Duplicate")).Statement;
        await subtask.Target.ExecuteAsync($"UPDATE {subtask.Name}.c SET n = id");

        subtask.Replaced = subtask.Replaced.Add(position, instead);

        await subtask.CatchUpAsync();
        Assert.Equal(indexes, await subtask.ShowAsync(subtask.Target, Indexes));
        Assert.Equal(warnings, subtask.Status.Warnings.Length);
    }

    [Fact]
    public async Task A_foreign_key_keeps_an_index_that_the_target_cannot_do_without()
    {
        await using Subtask subtask = await CopyAsync($"KEY wide (p, n), {Declared}");
        await subtask.Target.ExecuteAsync($"ALTER TABLE {subtask.Name}.c DROP KEY wide");

        await subtask.WriteAsync("""
            ALTER TABLE c DROP KEY p; DELETE FROM p WHERE id = 1; ALTER TABLE c DROP KEY wide, ADD KEY last (p, id)
            """);

        await subtask.AssertMirroredAsync();
    }

    [Theory]
    [InlineData("ADD KEY (p, n)")]
    [InlineData($"ADD CONSTRAINT new {Cascade}")]
    public async Task An_index_that_only_the_target_has_implied_stays_as_in_a_rollback(string change)
    {
        await using Subtask subtask = await CopyAsync(Declared);
        await subtask.Target.ExecuteAsync(
            $"USE {subtask.Name}; ALTER TABLE c DROP FOREIGN KEY c_ibfk_1, DROP KEY p; ALTER TABLE c ADD {Cascade}");

        await subtask.WriteAsync($"ALTER TABLE c {change}");

        await subtask.AssertMirroredAsync();
    }

    [Fact]
    public async Task A_foreign_key_counts_only_if_the_engine_of_its_time_has_kept_it()
    {
        await using Subtask subtask = await CopyAsync("KEY (p)");
        await subtask.WriteAsync(
            "CREATE TABLE m (p INT) ENGINE = MyISAM; INSERT m VALUES (1), (2); ALTER TABLE c ENGINE = MyISAM");
        await subtask.CatchUpAsync();
        await subtask.PauseAsync();

        await subtask.WriteAsync($"""
            ALTER TABLE c ADD {Cascade}; ALTER TABLE m ADD {Cascade}; DELETE FROM p WHERE id = 1;
            SET foreign_key_checks = 0; ALTER TABLE c ENGINE = InnoDB; ALTER TABLE m ENGINE = InnoDB, ADD {Named};
            ALTER TABLE c ADD {Cascade}; SET foreign_key_checks = 1; DELETE FROM p
            """);

        await subtask.AssertMirroredAsync();
    }

    [Fact]
    public async Task A_table_without_a_primary_key_is_clustered_by_the_same_unique_key()
    {
        await using Subtask subtask = await Subtask.OnAsync(
            servers, "CREATE TABLE t (a INT NOT NULL, z INT NOT NULL, UNIQUE (z), UNIQUE (a))");

        await subtask.AssertEqualAsync("SHOW COLUMNS FROM t");
    }

    private static Task<string> LastDdlAsync(Subtask subtask) => subtask.ShowAsync(
        subtask.Target,
        $"SELECT statement FROM dm_meta.ao_ddl WHERE table_schema = '{subtask.Name}' ORDER BY id DESC LIMIT 1");

    private async Task<Subtask> CopyAsync(string keys)
    {
        Subtask subtask = await Subtask.OnAsync(servers, $"""
            CREATE TABLE p (id INT PRIMARY KEY); CREATE TABLE c (id INT PRIMARY KEY, p INT, n INT, {keys});
            INSERT p VALUES (1), (2); INSERT c VALUES (1, 1, 1), (2, 2, 2)
            """);
        await subtask.CatchUpAsync();
        return subtask;
    }
}
