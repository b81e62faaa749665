using MySqlConnector;

namespace ActorOrchestrator.MySql.Tests;

/// <summary>
/// Goal: the servers of tests and of ao dev are of the right kind, keep their data, and leave nothing behind.
/// Method: a real server is killed, restarted and disposed.
/// </summary>
public sealed class LocalServerContract
{
    [Fact]
    public async Task A_server_keeps_port_and_data_until_it_is_disposed()
    {
        await using LocalServer server = await TestServers.StartAsync("--max-connections=77");
        string version = (await server.ScalarAsync("SELECT VERSION()"))!;
        Assert.Equal(TestServers.IsMariaDb, version.Contains("MariaDB", StringComparison.Ordinal));
        await server.ExecuteAsync("CREATE DATABASE d; CREATE TABLE d.t (id INT KEY); INSERT INTO d.t VALUES (7)");

        await server.KillAsync();
        await Assert.ThrowsAsync<MySqlException>(() => server.ExecuteAsync("DO 1"));
        await server.RestartAsync(["--wait-timeout=99"]);

        Assert.Equal(
            "7 77 99",
            await server.ScalarAsync("SELECT CONCAT_WS(' ', id, @@max_connections, @@wait_timeout) FROM d.t"));
        await using (var connection = new MySqlConnection(server.ConnectionString))
        {
            await connection.OpenAsync();
        }

        await using var withoutPassword = new MySqlConnection(server.ConnectionString + ";Password=''");
        MySqlException refusal = await Assert.ThrowsAsync<MySqlException>(withoutPassword.OpenAsync);
        Assert.Equal(MySqlErrorCode.AccessDenied, refusal.ErrorCode);

        await server.StopAsync();
        await server.DisposeAsync();
        Assert.False(Directory.Exists(server.Folder));
    }

    [Fact]
    public async Task A_server_that_does_not_start_shows_its_log()
    {
        Exception failure = await Assert.ThrowsAsync<InvalidOperationException>(
            () => TestServers.StartAsync("--binlog-format=SIDEWAYS"));

        Assert.Contains("SIDEWAYS", failure.Message, StringComparison.Ordinal);
    }
}
