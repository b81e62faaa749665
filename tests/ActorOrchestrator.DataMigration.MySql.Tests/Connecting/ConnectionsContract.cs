using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.DataMigration.MySql.Checking;
using ActorOrchestrator.DataMigration.MySql.Connecting;
using ActorOrchestrator.DataMigration.MySql.Target;
using ActorOrchestrator.DataMigration.MySql.Tests.Checking;
using ActorOrchestrator.MySql;
using MySqlConnector;

namespace ActorOrchestrator.DataMigration.MySql.Tests.Connecting;

/// <summary>
/// Goal: SQL and replication connections log in as the file says, and refuse the same servers.
/// Method: a real server with certificates of the test.
/// </summary>
[Collection(nameof(CheckedServers))]
public sealed class ConnectionsContract(CheckedServers servers)
{
    private const string Own = "ssl-cert: own.pem, ssl-key: own.key";
    private const string OtherPin = "sha256:00112233445566778899aabbccddeeff00112233445566778899aabbccddeeff";

    private string Pin
    {
        get
        {
            using X509Certificate2 own =
                X509CertificateLoader.LoadCertificateFromFile(Path.Combine(servers.Folder, "own.pem"));
            return $"sha256:{Convert.ToHexStringLower(SHA256.HashData(own.RawData))}";
        }
    }

    [Theory]
    [InlineData("127.0.0.1", $"ssl-ca: ca.pem, verify-host: true, {Own}", true)]
    [InlineData("localhost", $"ssl-ca: ca.pem, {Own}", true)]
    [InlineData("localhost", $"ssl-ca: ca.pem, verify-host: true, {Own}", false)]
    [InlineData("127.0.0.1", $"ssl-ca: other.pem, {Own}", false)]
    [InlineData("127.0.0.1", Own, false)]
    [InlineData("127.0.0.1", "ssl-ca: ca.pem", false)]
    public async Task Both_sides_verify_certificates(string host, string security, bool connects)
    {
        await servers.Source.ExecuteAsync(
            "CREATE USER IF NOT EXISTS tls IDENTIFIED BY 'a;b=\"ü ' REQUIRE X509; GRANT ALL ON *.* TO tls");
        DatabaseServer server = servers.ReadSource(
            $"host: {host}, port: {servers.Source.Port}, user: tls, password: 'a;b=\"ü ', security: {{ {security} }}")
            .From.Server!;

        Exception? sql = await Record.ExceptionAsync(
            async () => await (await Connections.OpenAsync(server, default)).DisposeAsync());
        Exception? log = await Record.ExceptionAsync(async () =>
            await (await BinlogClient.ConnectAsync(ReplicationOptions.Of(server, 7), null, default)).DisposeAsync());

        Assert.True(connects ? sql is null : sql is MySqlException or BinlogException, $"SQL: {sql}");
        Assert.True(connects ? log is null : log is BinlogException, $"Replication: {log}");
        if (security is Own)
        {
            Assert.Contains("security: { ssl-ca: ca.pem }", sql!.Message, StringComparison.Ordinal);
        }
    }

    [Theory]
    [InlineData("tls: PIN", true)]
    [InlineData($"tls: {OtherPin} PIN", true)]
    [InlineData("tls: required", true)]
    [InlineData("tls: verify, security: { ssl-ca: ca.pem }", true)]
    [InlineData($"tls: {OtherPin}", false)]
    [InlineData("tls: verify", false)]
    public async Task Every_kind_of_connection_accepts_the_same_certificates_and_prints_the_same_line(
        string setting, bool connects)
    {
        SourceConfig source = servers.ReadSource(
            $"{CheckedServers.Login(servers.Source)}, {setting.Replace("PIN", Pin, StringComparison.Ordinal)}");
        DatabaseServer server = source.From.Server!;

        Exception? sql = await Record.ExceptionAsync(
            async () => await (await Connections.OpenAsync(server, default)).DisposeAsync());
        Exception? rows = await Record.ExceptionAsync(
            async () => await (await TargetSession.OpenAsync(server, default)).DisposeAsync());
        CheckVerdict added = await CommandCheck.TlsAsync(source, default);

        Assert.Equal((connects, connects, connects), (sql is null, rows is null, added.HasPassed));
        if (!connects)
        {
            Assert.All(
                [sql!.Message, rows!.Message, added.Lines[0]],
                said => Assert.Contains($"`tls: {Pin}` beside host", said, StringComparison.Ordinal));
            Assert.Equal("AO-TGT-4702", Assert.IsType<RunnerException>(rows).Code);
        }
    }

    [Theory]
    [InlineData("")]
    [InlineData(", security: { ssl-ca: '' }")]
    public async Task Beyond_loopback_a_server_without_a_setting_is_refused_and_tls_off_accepts_it(string setting)
    {
        DatabaseServer written = servers.ReadSource(CheckedServers.Login(servers.Target) + setting).From.Server!;
        DatabaseServer server = written with { Host = "db.example" };

        BinlogException refusal = await Assert.ThrowsAsync<BinlogException>(() => OpenAsync(server));

        // MySQL generates a certificate; MariaDB does so from 11.4 on.
        Assert.Matches("`tls: (off|sha256:[0-9a-f]{64})` beside host", refusal.Detail);
        await (await OpenAsync(server with { Tls = "off" })).DisposeAsync();

        Task<MySqlConnection> OpenAsync(DatabaseServer login) =>
            Connections.OpenAsync(login, options => options.Server = servers.Target.Host, default);
    }

    [Fact]
    public async Task Session_variables_are_set_but_for_reserved_ones_and_those_of_TiDB()
    {
        DatabaseServer server = servers.ReadSource(CheckedServers.Login(servers.Source)
            + ", session: { lock_wait_timeout: 7, lc_time_names: de_DE, unique_checks: off, autocommit: 0, "
            + "time_zone: '+08:00', tidb_txn_mode: optimistic }").From.Server!;

        await using MySqlConnection connection = await Connections.OpenAsync(server, default);

        await using var command = new MySqlCommand(
            "SELECT CONCAT_WS(' ', @@lock_wait_timeout, @@lc_time_names, @@unique_checks + 0, @@autocommit + 0, "
            + "@@time_zone)", connection);
        Assert.Equal("7 de_DE 0 1 +00:00", await command.ExecuteScalarAsync());
    }

    [Fact]
    public async Task Limits_for_the_queries_of_applications_do_not_apply_to_a_target()
    {
        string time = TestServers.IsMariaDb ? "max_statement_time" : "max_execution_time";
        DatabaseServer server = servers.ReadSource(
            $"{CheckedServers.Login(servers.Source)}, session: {{ max_join_size: 9, {time}: 5000 }}").From.Server!;

        await using TargetSession session = await TargetSession.OpenAsync(server, default);

        Assert.Equal([["1", "1"]], await session.QueryAsync($"SELECT @@sql_big_selects + 0, @@{time} = 0", default));
    }
}
