using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.DataMigration.MySql.Tests.Target.Support;

namespace ActorOrchestrator.DataMigration.MySql.Tests.Target;

/// <summary>
/// Goal: each everyday failure of a target has its message, and writing continues after the repair.
/// Method: a server of its own with unfriendly defaults and a small tablespace, and an account with few privileges.
/// </summary>
[Trait(Tier.Name, Tier.Slow)]
public sealed class TargetFailureContract(TargetFailureContract.Unfriendly fixture)
    : TargetScene(fixture), IClassFixture<TargetFailureContract.Unfriendly>
{
    [Fact]
    public async Task A_wrong_password_pauses_the_task_and_is_not_shown()
    {
        RunnerException failure = await FailsAsync(
            "AO-TGT-4702", "password", () => WorkerAsync(Root with { Password = new Secret("wrong-7") }));

        Assert.False(failure.IsPassing);
        Assert.DoesNotContain("wrong-7", failure.ToString(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("REVOKE INSERT ON t FROM $", "GRANT INSERT ON t TO $", "AO-TGT-4703", "GRANT", false)]
    [InlineData("SET GLOBAL read_only=1", "SET GLOBAL read_only=0", "AO-TGT-4705", "read_only = 0", true)]
    [InlineData("RENAME TABLE t TO u", "RENAME TABLE u TO t", "AO-TGT-4713", ".t, or restore it", false)]
    [InlineData("ALTER TABLE t ENGINE=MyISAM", "ALTER TABLE t ENGINE=InnoDB", "AO-TGT-4713", "InnoDB", false)]
    public async Task A_failure_says_what_to_type(string harm, string repair, string code, string text, bool isPassing)
    {
        TestTable table = await TableAsync("id INT PRIMARY KEY");
        const string Rights = "SELECT, INSERT, UPDATE, DELETE, CREATE";
        await SqlAsync($"CREATE USER {Schema} IDENTIFIED BY '{Server.Password}';"
            + $"GRANT {Rights} ON dm_meta.* TO {Schema};GRANT {Rights} ON t TO {Schema}");
        await WorkerAsync(Root with { User = Schema });
        TestWorker worker = await WorkerAsync(Root with { User = Schema });

        await SqlAsync(harm.Replace("$", Schema, StringComparison.Ordinal));
        RunnerException failure = await FailsAsync(code, text, () => worker.WriteAsync(table.Insert("1")));
        await SqlAsync(repair.Replace("$", Schema, StringComparison.Ordinal));
        await worker.WriteAsync(table.Insert("1"));

        Assert.Equal((isPassing, "1"), (failure.IsPassing, await RowsAsync()));
    }

    [Fact]
    public async Task A_full_tablespace_rolls_the_batch_back()
    {
        await SqlAsync("SET GLOBAL innodb_file_per_table=0");
        TestTable table = await TableAsync("id INT PRIMARY KEY, v LONGTEXT");
        await SqlAsync("SET GLOBAL innodb_file_per_table=1");
        TestWorker worker = await WorkerAsync();
        IEnumerable<RowChange> rows = Enumerable.Range(0, 700).Select(id => table.Insert($"{id}|\"{id,30_000}\""));

        RunnerException failure = await FailsAsync("AO-TGT-4704", "disk space", () => worker.WriteAsync(rows));

        Assert.Equal((true, "0"), (failure.IsPassing, await RowsAsync("COUNT(*)")));
        await SqlAsync("DROP TABLE t");
    }

    [Fact]
    public async Task A_transaction_beyond_the_binlog_cache_names_the_setting()
    {
        TestTable table = await TableAsync("id INT PRIMARY KEY, v LONGTEXT");
        RowChange[] rows = [.. Enumerable.Range(0, 30).Select(id => table.Insert($"{id}|\"{id,30_000}\""))];
        await SqlAsync("SET GLOBAL max_binlog_cache_size=65536");
        try
        {
            TestWorker worker = await WorkerAsync();

            await FailsAsync("AO-TGT-4730", "Raise max_binlog_cache_size", () => worker.WriteAsync(rows));
        }
        finally
        {
            await SqlAsync("SET GLOBAL max_binlog_cache_size=DEFAULT");
        }

        await (await WorkerAsync()).WriteAsync(rows);
        Assert.Equal("30", await RowsAsync("COUNT(*)"));
    }

    [Fact]
    public async Task The_defaults_of_the_server_change_no_value()
    {
        TestTable table = await TableAsync("v VARCHAR(3), at TIMESTAMP NULL");
        TestWorker worker = await WorkerAsync();

        await worker.WriteAsync(table.Insert("\"\\\\\"|\"1970-01-02 00:00:00\""));

        Assert.Equal("\\|86400", await RowsAsync("v,UNIX_TIMESTAMP(at)"));
    }

    [Fact]
    public async Task A_restart_of_the_server_between_batches_is_not_an_error()
    {
        TestTable table = await TableAsync("id INT PRIMARY KEY");
        TestWorker worker = await WorkerAsync();
        await worker.WriteAsync(table.Insert("1"));

        await Server.KillAsync();
        await Server.RestartAsync();
        await worker.WriteAsync(table.Insert("2"));

        Assert.Equal("1 2", await RowsAsync());
    }

    [Fact]
    public async Task Meta_tables_of_a_newer_format_are_refused()
    {
        await SqlAsync("CREATE TABLE ao_format (version INT);INSERT INTO ao_format VALUES (2)");

        await FailsAsync("AO-TGT-4708", "format 2", () => WorkerAsync(null, task => task with { MetaSchema = Schema }));
    }

    public sealed class Unfriendly : ServerFixture
    {
        protected override IEnumerable<string> Flags =>
        [
            "--sql-mode=ANSI_QUOTES,NO_BACKSLASH_ESCAPES", "--default-time-zone=+05:00",
            "--innodb-data-file-path=ibdata1:12M:autoextend:max:20M",
        ];
    }
}
