using ActorOrchestrator.DataMigration.MySql.Checking;
using ActorOrchestrator.DataMigration.MySql.Tests.Target.Support;

namespace ActorOrchestrator.DataMigration.MySql.Tests.Checking;

/// <summary>
/// Goal: the check finds a feature that the target lacks, and its probes do no harm.
/// Method: a real target with minimal grants, behind a proxy that rewrites queries to take one feature away.
/// </summary>
[Collection(nameof(CheckedServers))]
[Trait(Tier.Name, Tier.Slow)]
public sealed class FeatureCheckContract(CheckedServers servers) : IAsyncLifetime
{
    private const string Privileges = "SELECT, INSERT, UPDATE, DELETE, CREATE, ALTER, DROP, INDEX, REFERENCES";
    private const string Rds = "version=8.0.36 basedir=/rdsdbbin/mysql";

    private CuttingProxy Proxy { get; } = new(servers.Target);

    public async Task InitializeAsync()
    {
        await servers.Source.ExecuteAsync("""
            SET GLOBAL binlog_format = ROW, GLOBAL binlog_row_image = FULL, GLOBAL max_connections = 151;
            CREATE DATABASE needs; USE needs; CREATE TABLE p (id INT PRIMARY KEY, v TEXT CHARSET latin1, j JSON);
            CREATE TABLE c (id INT, n INT, CHECK (n > 0), FOREIGN KEY (id) REFERENCES p (id) ON DELETE CASCADE)
            """);
        await servers.Target.ExecuteAsync(
            $"SET GLOBAL read_only = OFF; CREATE USER prober IDENTIFIED BY '{servers.Target.Password}';"
            + $"GRANT {Privileges} ON needs.* TO prober; GRANT {Privileges} ON `me``ta`.* TO prober");
    }

    public async Task DisposeAsync()
    {
        await Proxy.DisposeAsync();
        await servers.Source.ExecuteAsync("DROP DATABASE needs");
        await servers.Target.ExecuteAsync(
            "SET GLOBAL read_only = OFF; DROP USER prober; DROP DATABASE IF EXISTS `me``ta`");
    }

    [Theory]
    [InlineData("foreign_key_checks=1", "foreign_key_checks=0", "4822  The target does not cascade")]
    [InlineData(", CHECK (id > 0)", "", "Warning: The target does not enforce CHECK")]
    [InlineData("(id INT)", "(id NO_TYPE)", "4822  The target refuses a table without a primary key")]
    [InlineData("'sql_require_primary_key'", "'autocommit'", "4822  The target refuses a table without a primary key")]
    [InlineData("CONVERT(_latin1 x'E9' USING utf8mb4)", "x'E9'", "4822  The target does not convert the latin1")]
    [InlineData("GET_LOCK(", "GET_LOCK(,", "4822  The target does not grant GET_LOCK")]
    [InlineData("GET_LOCK('ao:probe", "0*GET_LOCK('ao:probe", "4801  The target could not be checked: another check")]
    public async Task A_probe_finds_what_the_target_only_claims(string text, string replacement, string expected)
    {
        Proxy.Rewrite = sql => sql.Replace(text, replacement, StringComparison.Ordinal);

        Assert.Contains(expected, Assert.Single(await CheckAsync()), StringComparison.Ordinal);
        Assert.Equal("0", await CountMetaTablesAsync());
    }

    [Fact]
    public async Task A_JSON_type_that_rounds_numbers_is_found()
    {
        Proxy.Rewrite = sql => sql.Replace("740993", "740992", StringComparison.Ordinal);

        // MariaDB has no such type.
        Assert.Equal(TestServers.IsMariaDb ? 0 : 1, (await CheckAsync()).Length);
    }

    [Theory]
    [InlineData(Disguise.TiDb, "Warning: .* TiDB is untested")]
    [InlineData(Disguise.TiDb, "Warning: .* tidb_enable_check_constraint")]
    [InlineData(Disguise.TiDb, "Warning: .* stores latin1 as UTF-8")]
    [InlineData("version=5.7.25-TiDB-v6.5.0", "4822  The target does not cascade")]
    [InlineData("version=5.7.25-TiDB-v7.1.0", "4802  The target .* 7.5 or later")]
    [InlineData("version=8.0.36 sql_generate_invisible_primary_key=ON", "Warning: .* GRANT SESSION_VARIABLES_ADMIN")]
    [InlineData($"{Rds} read_only=ON", "read_only to 0 in its parameter group")]
    public async Task What_the_variables_of_a_target_show_is_found_without_writing(string variables, string expected)
    {
        Proxy.Rewrite = Disguise.As(variables);

        Assert.Matches(expected, string.Join('\n', await CheckAsync(mayWrite: false)));
    }

    [Fact]
    public async Task Concurrent_checks_pass_and_drop_the_table_of_a_killed_one()
    {
        await servers.Target.ExecuteAsync("CREATE DATABASE `me``ta`; CREATE TABLE `me``ta`.ao_probe (old INT)");

        Assert.All(await Task.WhenAll(CheckAsync(), CheckAsync(), CheckAsync()), Assert.Empty);
        Assert.Equal("0", await CountMetaTablesAsync());
    }

    [Fact]
    public async Task The_meta_schema_needs_no_REFERENCES()
    {
        await servers.Target.ExecuteAsync("REVOKE REFERENCES ON `me``ta`.* FROM prober");

        Assert.Empty(await CheckAsync());
    }

    [Fact]
    public async Task Nothing_is_written_in_a_dry_run_or_to_a_read_only_server()
    {
        Assert.Empty(await CheckAsync(mayWrite: false));
        await servers.Target.ExecuteAsync("SET GLOBAL read_only = ON");
        Assert.Contains("is read-only", Assert.Single(await CheckAsync()), StringComparison.Ordinal);

        Assert.All(Proxy.Queries, sql => Assert.Matches("^(SELECT|SHOW|SET) ", sql));
    }

    private Task<string?> CountMetaTablesAsync() =>
        servers.Target.ScalarAsync("SELECT COUNT(*) FROM information_schema.TABLES WHERE TABLE_SCHEMA = 'me`ta'");

    private async Task<string[]> CheckAsync(bool mayWrite = true)
    {
        TaskConfig task = MigrationFiles.ReadTask(servers.Write("needs.yaml", $$"""
            name: t
            meta-schema: me`ta
            target-database:
              { host: 127.0.0.1, port: {{Proxy.Port}}, user: prober, password: '{{servers.Target.Password}}' }
            mysql-instances: [{ source-id: s, block-allow-list: b }]
            block-allow-list: { b: { do-dbs: [needs] } }
            ignore-checking-items: [table_schema]
            """));
        ImmutableArray<CheckFinding> findings = await new MySqlCheck { CreatesProbeTable = mayWrite }
            .RunAsync(task, [servers.ReadSource(CheckedServers.Login(servers.Source))]);
        return [.. findings.Select(finding => $"{finding}")];
    }
}
