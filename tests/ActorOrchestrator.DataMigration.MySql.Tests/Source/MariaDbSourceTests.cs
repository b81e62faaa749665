using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.MySql.Checking;

namespace ActorOrchestrator.DataMigration.MySql.Tests.Source;

/// <summary><b>Goal</b>: what only MariaDB has. <b>Method</b>: real servers, compared by SELECT.</summary>
[Collection(nameof(SourceServers))]
public sealed class MariaDbSourceTests(SourceServers servers)
{
    [Theory]
    [InlineData("NO_LOG")]
    [InlineData("'FULL'")]
    public async Task Uuids_addresses_compressed_columns_and_numbers_of_sequences_arrive(string metadata)
    {
        const string Insert = """
            INSERT INTO t VALUES (NEXTVAL(s), UUID(), '2001:db8::', '10.0.0.0', REPEAT('ä', 500)),
                (NEXTVAL(s), '01234567-89ab-7def-8123-456789ab0000', '::ffff:1.2.3.4', '0.0.0.0', ''),
                (NEXTVAL(s), '01234567-89ab-4def-8123-456789ab2020', '::', '1.2.32.32', NULL)
            """;
        await using Subtask subtask = await Subtask.OnAsync(servers, "CREATE SEQUENCE s NOCACHE;"
            + $"CREATE TABLE t (id INT PRIMARY KEY, u UUID, a INET6, b INET4, c TEXT COMPRESSED); {Insert}");
        await subtask.SetGlobalAsync("binlog_row_metadata", metadata);
        await subtask.CatchUpAsync();

        await subtask.WriteAsync(Insert);

        await subtask.AssertEqualAsync("SELECT id, HEX(u), HEX(a), HEX(b), c FROM t ORDER BY id");
    }

    [Fact]
    public async Task A_login_method_that_the_driver_lacks_is_named_by_check_source_and_target()
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, "CREATE TABLE t (id INT PRIMARY KEY)");
        await subtask.WriteAsync($"INSTALL SONAME 'auth_pam_v1'; CREATE USER {subtask.Name} IDENTIFIED VIA pam");
        SubtaskConfig usual = subtask.Config;
        DatabaseServer pam = usual.From.Server! with { User = subtask.Name };
        var task = new TaskConfig("t") { TargetDatabase = new("mysql") { Server = pam }, Instances = [new("s")] };

        ImmutableArray<CheckFinding> findings =
            await new MySqlCheck().RunAsync(task, [new SourceConfig("s", "mysql") { From = new() { Server = pam } }]);

        Assert.Equal(2, findings.Count(one => one.Message.Contains("'dialog'", StringComparison.Ordinal)));
        subtask.Config = usual with { From = new Upstream { Server = pam } };
        await subtask.FailsAsync("AO-SRC-4601", "'dialog'");
        subtask.Config = usual with { To = task.TargetDatabase };
        await subtask.FailsAsync("AO-TGT-4702", "'dialog'");
    }

    [Fact]
    public async Task An_account_with_ed25519_serves_the_copy_and_the_log()
    {
        await using Subtask subtask =
            await Subtask.OnAsync(servers, "CREATE TABLE t (id INT PRIMARY KEY); INSERT INTO t VALUES (1)");
        await subtask.UseAccountAsync("SELECT, REPLICATION SLAVE, REPLICATION CLIENT");
        await subtask.WriteAsync("INSTALL SONAME 'auth_ed25519';"
            + $"ALTER USER {subtask.Name} IDENTIFIED VIA ed25519 USING PASSWORD('{servers.Upstream.Password}')");
        await subtask.CatchUpAsync();

        await subtask.WriteAsync("INSERT INTO t VALUES (2)");

        await subtask.AssertEqualAsync();
    }
}
